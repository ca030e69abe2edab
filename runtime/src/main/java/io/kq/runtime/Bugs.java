package io.kq.runtime;

import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The one place to which kq reports its own bugs. Each is logged with {@link #MARKER} and counted;
 * a node turns the count into a metric and a health finding. Like the log, it belongs to the
 * process, so that any code can reach it. Any thread.
 */
public final class Bugs {

    /** Starts the log message of every bug, and of nothing else. */
    public static final String MARKER = "KQ_BUG";

    private static final Logger LOG = LoggerFactory.getLogger(Bugs.class);
    private static final AtomicReference<@Nullable Report> LATEST = new AtomicReference<>();

    private Bugs() {}

    /**
     * One reported bug.
     *
     * @param number counts from 1 in this process
     * @param nanos when it was reported, by {@link Clock#system}
     */
    public record Report(long number, String what, Throwable cause, long nanos) {}

    /** The bugs that are reported after its creation. */
    public static final class Watch {
        private final long earlier = numberOf(LATEST.get());

        public long count() {
            return numberOf(LATEST.get()) - earlier;
        }

        public Optional<Report> latest() {
            return Optional.ofNullable(LATEST.get()).filter(bug -> bug.number() > earlier);
        }
    }

    /**
     * For a caller that has handled every failure it expects. What is left is a bug, unless the
     * environment caused it; that is logged without the marker.
     *
     * @param what the log message
     */
    public static void report(String what, @Nullable Throwable failure) {
        if (failure == null || FailureKind.of(failure) == FailureKind.ENVIRONMENT) {
            LOG.error(what, failure);
        } else {
            reportOnce(what, failure);
        }
    }

    /**
     * For a caller that sees expected failures too. Reports only a programming error, such as a
     * {@link NullPointerException}, and leaves everything else to the caller.
     *
     * @return whether it was a bug
     */
    public static boolean reportIfBug(String what, @Nullable Throwable failure) {
        if (failure == null || !isBug(failure)) {
            return false;
        }
        reportOnce(what, failure);
        return true;
    }

    /** For {@code exceptionally}: replaces any failure with the fallback, and reports a bug. */
    public static <T> Function<Throwable, T> orElse(String what, T fallback) {
        return failure -> {
            reportIfBug(what, failure);
            return fallback;
        };
    }

    /** The same for a step without a result. */
    public static <T> Function<Throwable, @Nullable T> orSkip(String what) {
        return failure -> {
            reportIfBug(what, failure);
            return null;
        };
    }

    /** Whether {@link #reportIfBug} would report it. */
    public static boolean isBug(Throwable failure) {
        return FailureKind.of(failure) == FailureKind.PROGRAMMING_ERROR;
    }

    private static void reportOnce(String what, Throwable failure) {
        Throwable cause = FailureKind.unwrap(failure);
        if (cause instanceof BrokenInvariantException) {
            LOG.error("{} cause={}", what, cause.getMessage());
        } else {
            record(what, cause);
        }
    }

    static void record(String what, Throwable cause) {
        long nanos = Clock.system().nanoTime();
        LATEST.updateAndGet(previous -> new Report(numberOf(previous) + 1, what, cause, nanos));
        LOG.error(MARKER + " {}", what, cause);
    }

    private static long numberOf(@Nullable Report report) {
        return report == null ? 0 : report.number();
    }
}
