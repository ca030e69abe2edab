package io.kq.client.share;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import java.time.Duration;

/** Which failures are retried, and after how long. Pure. */
final class Retry {

    private static final Duration PAUSE_MIN = Duration.ofMillis(20);

    /** Short, because the pause is added to every failover. */
    private static final Duration PAUSE_MAX = Duration.ofMillis(320);

    private Retry() {}

    /** Whether another attempt, perhaps at another node or with a fresh token, may succeed. */
    static boolean isTransient(RejectedException failure) {
        return failure.code().isRetriable()
                || failure.code() == ErrorCode.DEADLINE_EXCEEDED
                || failure.code() == ErrorCode.TOKEN_EXPIRED;
    }

    static Duration pause(int earlierFailures) {
        Duration pause = PAUSE_MIN.multipliedBy(1L << Math.min(earlierFailures, 10));
        return pause.compareTo(PAUSE_MAX) < 0 ? pause : PAUSE_MAX;
    }
}
