package io.kq.client.batch;

import java.time.Duration;

/**
 * When does a batch go that is not full? Each message costs a cluster much more than a record, so
 * that records which come one after the other travel together; but nobody waits for what does not
 * come.
 *
 * <ul>
 *   <li>A lone record goes at once, and so does a batch that nothing under way could be joined to.
 *   <li>While the node has others to answer, a batch waits for these answers: batches grow by
 *       themselves as a cluster gets busy.
 *   <li>Where records have come so densely that several would join within {@code linger}, a batch
 *       waits for them, up to that long. It ends as soon as nothing comes and nothing is answered:
 *       threads that each wait for their own record to be acknowledged send no other one before.
 *   <li>Records that were each alone in flight do not count as dense, since their sender may be
 *       such a thread. A {@link LingerProbe} finds out whether it is.
 * </ul>
 *
 * <p>Knows no clock; stepped by the {@link Sender} on the loop.
 */
final class Gathering {

    /** A node with fewer unanswered messages than this is not busy. */
    private static final int BUSY_MESSAGES = 2;

    /** Longest wait of a batch for an answer to another one, if linger is shorter. */
    private static final long GROW_MAX_NANOS = Duration.ofMillis(5).toNanos();

    /** Density is counted anew after so many lingers, or at the latest after this. */
    private static final int COUNTED_LINGERS = 10;

    private static final long COUNTED_MAX_NANOS = Duration.ofSeconds(1).toNanos();

    /** Records that would have joined within one linger, for a wait to be worth it. */
    private static final int DENSE_RECORDS = 5;

    /** Looks within one linger. */
    private static final int TICKS_PER_LINGER = 4;

    /** Longest time between two looks while anything waits and answers are not late. */
    static final Duration TICK_MAX = Duration.ofNanos(GROW_MAX_NANOS);

    private static final long BACK_OFF_MAX_NANOS = Duration.ofMillis(250).toNanos();

    /** Looking at a partition takes some 50 ns: so it stays at a few per cent of the thread. */
    private static final long TICK_PER_PARTITION_NANOS = 1500;

    private final long lingerNanos;
    private final long countNanos;

    /** How long nothing comes or is answered before nobody waits for more. */
    private final long quietNanos;

    private final LingerProbe probe;

    private long countedSinceNanos;
    private long sentRecords;

    /** Those of {@link #sentRecords} whose sender did not wait for an acknowledgement. */
    private long countedRecords;

    private boolean dense;

    /** Whether the last look found that records are waited for and keep coming. */
    private boolean filling;

    private long usedBytes;
    private long usedSinceNanos;

    Gathering(Duration linger, long nowNanos) {
        this.lingerNanos = linger.toNanos();
        this.countNanos =
                COUNTED_LINGERS * Math.min(lingerNanos, COUNTED_MAX_NANOS / COUNTED_LINGERS);
        this.quietNanos = lingerNanos / DENSE_RECORDS;
        this.probe = new LingerProbe(lingerNanos);
        this.countedSinceNanos = nowNanos;
        this.usedSinceNanos = nowNanos;
    }

    /**
     * To be told at the beginning of each turn.
     *
     * @param bytes of all records that are not acknowledged, which changes with each that comes or
     *     goes
     */
    void look(long bytes, long nowNanos) {
        boolean wasEmpty = usedBytes == 0;
        if (bytes != usedBytes) {
            usedBytes = bytes;
            usedSinceNanos = nowNanos;
        }
        if (nowNanos - countedSinceNanos >= countNanos) {
            endWindow(nowNanos);
        } else if (probe.isRunning()) {
            dense = probe.step(wasEmpty, nowNanos - usedSinceNanos, nowNanos);
        }
        filling = isLingering() && !isQuiet(nowNanos);
    }

    private void endWindow(long nowNanos) {
        long windowNanos = Math.max(1, nowNanos - countedSinceNanos);
        double windowsPerLinger = (double) lingerNanos / windowNanos;
        dense = countedRecords * windowsPerLinger >= DENSE_RECORDS;
        probe.endWindow(dense);
        if (!dense && sentRecords * windowsPerLinger >= DENSE_RECORDS) {
            probe.startIfDue(windowNanos / sentRecords, nowNanos);
        }
        sentRecords = 0;
        countedRecords = 0;
        countedSinceNanos = nowNanos;
    }

    /** Whether partial batches wait for more records, as of the last look. */
    boolean isLingering() {
        return dense || probe.isRunning();
    }

    private boolean isQuiet(long nowNanos) {
        return nowNanos - usedSinceNanos >= quietNanos;
    }

    /**
     * To be told of each batch that goes.
     *
     * @param alone whether nothing else was under way, as when each record waits for the last one
     */
    void sent(int records, boolean alone) {
        sentRecords += records;
        countedRecords += alone && !filling ? records - 1 : records;
    }

    /**
     * A batch that is not full may go if it was begun before this.
     *
     * @param settled whether its partition has nothing under way
     * @param unansweredMessages of its node
     */
    long partialBeforeNanos(boolean settled, int unansweredMessages, long nowNanos) {
        if (isLingering()) {
            return isQuiet(nowNanos) ? nowNanos : nowNanos - lingerNanos;
        }
        if (settled && unansweredMessages < BUSY_MESSAGES) {
            return nowNanos;
        }
        return nowNanos - Math.max(lingerNanos, GROW_MAX_NANOS);
    }

    /**
     * When to look again, while anything waits.
     *
     * @param partitions that are looked at
     */
    Duration tick(int partitions) {
        long cheap =
                Math.max(lingerNanos / TICKS_PER_LINGER, partitions * TICK_PER_PARTITION_NANOS);
        return isLingering() && cheap < TICK_MAX.toNanos() ? Duration.ofNanos(cheap) : TICK_MAX;
    }

    /**
     * Looks get rarer as answers get late, each of which brings one anyway. Else many producers on
     * one machine take all its processors for looking, and stay late for it.
     *
     * @param waitedNanos the least {@link #heldUpNanos} of the partitions with records
     */
    static Duration backedOff(Duration tick, long waitedNanos) {
        long nanos = Math.min(waitedNanos / 2, BACK_OFF_MAX_NANOS);
        return nanos > TICK_MAX.toNanos() ? Duration.ofNanos(nanos) : tick;
    }

    /**
     * How much of the age of a partition's oldest batch counts. Without an answer to come, only a
     * look finds that a pause is over or that an address may be tried again: it comes a sixteenth
     * of the wait late at most.
     */
    static long heldUpNanos(long ageNanos, boolean answerIsDue) {
        return answerIsDue ? ageNanos : ageNanos / 8;
    }
}
