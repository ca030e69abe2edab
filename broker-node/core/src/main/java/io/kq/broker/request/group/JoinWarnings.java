package io.kq.broker.request.group;

import io.kq.broker.request.RequestContext;
import io.kq.protocol.RejectedException;
import io.kq.runtime.Clock;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs why a join was rejected, for clients that cannot show the cause. Rate-limited; any thread.
 */
final class JoinWarnings {

    private static final Logger LOG = LoggerFactory.getLogger(JoinWarnings.class);

    private static final long INTERVAL_NANOS = Duration.ofSeconds(10).toNanos();

    private final String groupType;
    private final Clock clock;
    private final AtomicLong nextWarningNanos;

    JoinWarnings(String groupType, Clock clock) {
        this.groupType = groupType;
        this.clock = clock;
        this.nextWarningNanos = new AtomicLong(clock.nanoTime());
    }

    void rejected(RequestContext context, String groupId, RejectedException error) {
        long now = clock.nanoTime();
        long next = nextWarningNanos.get();
        if (!error.code().isRetriable()
                && now - next >= 0
                && nextWarningNanos.compareAndSet(next, now + INTERVAL_NANOS)) {
            LOG.warn(
                    "Rejected a join of a {} group group={} address={} error={} cause={}",
                    groupType,
                    GroupLimits.displayable(groupId),
                    context.caller().address(),
                    error.code(),
                    String.valueOf(error.getMessage()).replaceAll("\\p{Cc}", "?"));
        }
    }
}
