package io.kq.broker.tiering;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The last failure of a task that is repeated, and when to try again. One thread at a time. */
final class Backoff {

    private static final Logger LOG = LoggerFactory.getLogger(Backoff.class);

    private static final Duration FIRST = Duration.ofMillis(250);
    private static final Duration LONGEST = Duration.ofSeconds(30);

    private final String task;
    private Duration pause = Duration.ZERO;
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
        return error.isEmpty() || now.isAtLeast(pause, failedAt);
    }

    void failed(Throwable failure, Moment now) {
        String message = String.valueOf(failure.getMessage());
        if (error.isEmpty()) {
            LOG.warn("Failed to {}, retrying reason={}", task, message);
        }
        pause = error.isEmpty() ? FIRST : Collections.min(List.of(pause.multipliedBy(2), LONGEST));
        failedAt = now;
        error = Optional.of(message);
    }

    void succeeded() {
        error = Optional.empty();
    }
}
