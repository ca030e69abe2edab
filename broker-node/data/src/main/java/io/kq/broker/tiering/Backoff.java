package io.kq.broker.tiering;

import io.kq.log.remote.ObjectStoreException;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The last failure of a task that is repeated, and when to try again. One thread at a time. */
final class Backoff {

    private static final Logger LOG = LoggerFactory.getLogger(Backoff.class);

    private static final io.kq.runtime.Backoff DELAYS = io.kq.runtime.Backoff.ofMillis(250, 30_000);

    private final String task;
    private int earlierFailures;
    private boolean storeFailed;
    private Moment failedAt = new Moment(0, 0);
    private volatile Optional<String> error = Optional.empty();

    /** {@code task} completes "Failed to". */
    Backoff(String task) {
        this.task = task;
    }

    /** Any thread. */
    Optional<String> error() {
        return error;
    }

    boolean isOver(Moment now) {
        return error.isEmpty() || now.isAtLeast(DELAYS.delay(earlierFailures), failedAt);
    }

    /** Whether the last attempt failed in a request to the store, at least so long ago. */
    boolean isOutageOlderThan(Duration age, Moment now) {
        return storeFailed && now.isAtLeast(age, failedAt);
    }

    void failed(Throwable failure, Moment now) {
        storeFailed =
                failure instanceof ObjectStoreException request && !StoredTier.isDamage(request);
        String message = String.valueOf(failure.getMessage());
        if (error.isEmpty()) {
            LOG.warn("Failed to {}, retrying reason={}", task, message);
        }
        earlierFailures = error.isEmpty() ? 0 : earlierFailures + 1;
        failedAt = now;
        error = Optional.of(message);
    }

    void succeeded() {
        error = Optional.empty();
    }
}
