package io.kq.log;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.runtime.Bugs;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A circuit breaker that takes a replica out of service when a bug makes its state in memory
 * untrustworthy. A tripped log changes no file any more and does not close cleanly, so the next
 * start recovers it as after a crash. Unlike a damaged log, it is not deleted: its files may be the
 * best copy.
 *
 * <p>Thread-safe. It takes no lock, so a caller may trip it while holding any lock.
 */
public final class LogBreaker {

    private final String log;
    private volatile @Nullable RejectedException reason;

    /** {@code log} names the log in messages. */
    public LogBreaker(String log) {
        this.log = log;
    }

    /**
     * Reports the bug and takes the replica out of service.
     *
     * @return the error for the operation that met the bug, whose effect is unknown
     */
    public RejectedException trip(Throwable bug) {
        RejectedException stopped =
                new RejectedException(
                        ErrorCode.STORAGE_FAULT,
                        "The replica "
                                + log
                                + " is out of service after an internal error. Restart its"
                                + " broker.");
        reason = stopped;
        Bugs.report("Failed to update a replica, taking it out of service log=" + log, bug);
        return stopped.indefinite();
    }

    /**
     * Trips the breaker if {@code failure} is a bug, and not an expected error. Returns the
     * exception that the caller must throw.
     */
    RuntimeException tripIfBug(RuntimeException failure) {
        return Bugs.isBug(failure) ? trip(failure) : failure;
    }

    public boolean isTripped() {
        return reason != null;
    }

    /** The error for requests to the replica; empty while it is in service. */
    public Optional<RejectedException> reason() {
        return Optional.ofNullable(reason);
    }

    void requireInService() {
        RejectedException stopped = reason;
        if (stopped != null) {
            throw stopped;
        }
    }
}
