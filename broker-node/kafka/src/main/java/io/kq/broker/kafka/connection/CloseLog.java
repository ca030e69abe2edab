package io.kq.broker.kafka.connection;

import io.kq.runtime.Clock;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs why connections were closed, which is all that an operator has to go by: the client only
 * sees a disconnect. One warning per reason and interval, so that no client can fill the log. Any
 * thread.
 */
final class CloseLog {

    private static final Logger LOG = LoggerFactory.getLogger(CloseLog.class);

    private static final Duration INTERVAL = Duration.ofSeconds(10);
    private static final int CLIENT_ID_CHARS_MAX = 100;
    private static final int DETAIL_CHARS_MAX = 400;

    private final Clock clock;
    private final Map<CloseReason, Long> lastWarningNanos = new EnumMap<>(CloseReason.class);

    CloseLog(Clock clock) {
        this.clock = clock;
    }

    void closed(ChannelConnection connection, CloseReason reason, String detail) {
        (reason.isFailure() && isDue(reason) ? LOG.atWarn() : LOG.atDebug())
                .log(
                        "Closed a Kafka connection: {} reason={} address={} clientId={}",
                        printable(detail, DETAIL_CHARS_MAX),
                        reason,
                        connection.remoteAddress(),
                        printable(connection.clientId(), CLIENT_ID_CHARS_MAX));
    }

    private synchronized boolean isDue(CloseReason reason) {
        long now = clock.nanoTime();
        Long last = lastWarningNanos.get(reason);
        if (last != null && now - last < INTERVAL.toNanos()) {
            return false;
        }
        lastWarningNanos.put(reason, now);
        return true;
    }

    private static String printable(String text, int charsMax) {
        return text.substring(0, Math.min(text.length(), charsMax)).replaceAll("\\p{Cc}", "?");
    }
}
