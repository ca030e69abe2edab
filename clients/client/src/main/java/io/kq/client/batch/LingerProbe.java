package io.kq.client.batch;

/**
 * Finds out whether a producer sends without waiting for acknowledgements. If the broker answers
 * faster than records arrive, such a producer looks like a synchronous one: each record is alone in
 * flight. Only holding a record back tells them apart, because a synchronous producer then sends
 * nothing more.
 *
 * <p>A failed probe delays one record, so probes back off exponentially. Stepped by {@link
 * Gathering}, in whose counting windows the backoff is measured.
 */
final class LingerProbe {

    private static final int BACKOFF_WINDOWS_MAX = 256;

    /** A probe fails after a silence of this many mean intervals between records. */
    private static final int SILENT_INTERVALS = 2;

    private final long lingerNanos;

    private int backoffWindows = 1;
    private int windowsToSkip;

    private boolean running;
    private long holdingSinceNanos;
    private long silenceMaxNanos;

    LingerProbe(long lingerNanos) {
        this.lingerNanos = lingerNanos;
    }

    /** Whether partial batches are to be held back. */
    boolean isRunning() {
        return running;
    }

    /** Starts a probe in the new window, unless it is backing off. */
    void startIfDue(long meanIntervalNanos, long nowNanos) {
        if (windowsToSkip > 0) {
            windowsToSkip--;
            return;
        }
        windowsToSkip = backoffWindows;
        backoffWindows = Math.min(2 * backoffWindows, BACKOFF_WINDOWS_MAX);
        running = true;
        holdingSinceNanos = nowNanos;
        silenceMaxNanos = SILENT_INTERVALS * meanIntervalNanos;
    }

    /**
     * Advances a running probe.
     *
     * @param wasEmpty whether the producer had no records at the previous step
     * @param silentNanos since a record last arrived or was acknowledged
     * @return whether it has just succeeded: records kept arriving for a whole linger
     */
    boolean step(boolean wasEmpty, long silentNanos, long nowNanos) {
        if (wasEmpty) {
            holdingSinceNanos = nowNanos;
            return false;
        }
        if (silentNanos >= silenceMaxNanos) {
            running = false;
            return false;
        }
        running = nowNanos - holdingSinceNanos < lingerNanos;
        return !running;
    }

    /**
     * Ends the probe of the window, if it is still running.
     *
     * @param dense whether lingering paid off in the window, which resets the backoff
     */
    void endWindow(boolean dense) {
        running = false;
        if (dense) {
            backoffWindows = 1;
            windowsToSkip = 0;
        }
    }
}
