package io.kq.client.share;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.runtime.Backoff;
import java.time.Duration;

/** Which failures are retried, and after how long. Pure. */
final class Retry {

    /** Short, because the pause is added to every failover. */
    private static final Backoff BACKOFF = Backoff.ofMillis(20, 320);

    private Retry() {}

    /** Whether another attempt, perhaps at another node or with a fresh token, may succeed. */
    static boolean isTransient(RejectedException failure) {
        return failure.code().isRetriable()
                || failure.code() == ErrorCode.DEADLINE_EXCEEDED
                || failure.code() == ErrorCode.TOKEN_EXPIRED;
    }

    static Duration pause(int earlierFailures) {
        return BACKOFF.delay(earlierFailures);
    }
}
