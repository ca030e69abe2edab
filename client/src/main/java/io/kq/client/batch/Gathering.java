package io.kq.client.batch;

import java.time.Duration;
import java.util.OptionalLong;

/**
 * When does a batch go? Each message costs a cluster much more than a record, so that records which
 * come one after the other travel together; but nobody waits for what does not come.
 *
 * <ul>
 *   <li>A lone record goes at once, and so does a batch that nothing under way could be joined to.
 *   <li>While the node has others to answer, a batch waits for these answers: batches grow by
 *       themselves as a cluster gets busy.
 *   <li>Where records have come so densely that several would join within {@code linger}, a batch
 *       waits for them, up to that long. It ends as soon as nothing comes and nothing is answered:
 *       threads that each wait for their own record to be acknowledged send no other one before.
 *   <li>Full batches of such records wait for the rest of their run, while the cluster has other
 *       work of this producer (ADR 44).
 *   <li>A whole run waits until all of it may be in flight, where that leaves nobody idle (ADR 45).
 * </ul>
 *
 * <p>Knows no clock; stepped by the {@link Sender} on the loop.
 */
final class Gathering {
    /** Full batches of a partition that a node is to get, write and pass on at one go. */
    static final int RUN_BATCHES = 4;

    /** So many partitions keep a cluster busy with one run each. */
    private static final int BUSY_PARTITIONS = 3;

    /** Of smaller batches a window holds too little as it is. */
    private static final int LARGE_BATCH_BYTES = 256 << 10;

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

    private long countedSinceNanos;
    private long countedRecords;
    private boolean dense;

    /** Whether full batches were told to wait in this turn. */
    private boolean runWaits;

    private long usedBytes;
    private long usedSinceNanos;

    Gathering(Duration linger, long nowNanos) {
        this.lingerNanos = linger.toNanos();
        this.countNanos =
                COUNTED_LINGERS * Math.min(lingerNanos, COUNTED_MAX_NANOS / COUNTED_LINGERS);
        this.quietNanos = lingerNanos / DENSE_RECORDS;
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
        runWaits = false;
        if (bytes != usedBytes) {
            usedBytes = bytes;
            usedSinceNanos = nowNanos;
        }
        long countedNanos = nowNanos - countedSinceNanos;
        if (countedNanos >= countNanos) {
            double joining = (double) countedRecords * lingerNanos / Math.max(1, countedNanos);
            dense = joining >= DENSE_RECORDS;
            countedRecords = 0;
            countedSinceNanos = nowNanos;
        }
    }

    /**
     * To be told of each batch that goes.
     *
     * @param alone whether nothing else was under way, as when each record waits for the last one
     */
    void sent(int records, boolean alone) {
        countedRecords += alone ? records - 1 : records;
    }

    /**
     * A batch that is not full may go if it was begun before this.
     *
     * @param settled whether its partition has nothing under way
     * @param unansweredMessages of its node
     */
    long partialBeforeNanos(boolean settled, int unansweredMessages, long nowNanos) {
        if (dense) {
            return isQuiet(nowNanos) ? nowNanos : nowNanos - lingerNanos;
        }
        if (settled && unansweredMessages < BUSY_MESSAGES) {
            return nowNanos;
        }
        return nowNanos - Math.max(lingerNanos, GROW_MAX_NANOS);
    }

    /**
     * Whether full batches wait for the rest of their run.
     *
     * @param sinceNanos when the first of them was begun; empty if the run is whole
     * @param answerIsDue from any node; else the cluster would have nothing to do meanwhile
     */
    boolean waitsForRun(OptionalLong sinceNanos, boolean answerIsDue, long nowNanos) {
        boolean young =
                sinceNanos.isPresent() && nowNanos - sinceNanos.getAsLong() < GROW_MAX_NANOS;
        boolean waits = young && answerIsDue && dense && !isQuiet(nowNanos);
        runWaits |= waits;
        return waits;
    }

    /**
     * Whether a run waits for room for all of it. Else each answer lets as many batches go as it
     * was for, and runs only ever get shorter (the silly window of RFC 813). It leaves a place of
     * the window empty, which few partitions or small batches cannot spare.
     *
     * @param partitions whose full batches wait
     */
    static boolean keepsRunsWhole(int partitions, int batchBytesMax) {
        return partitions >= BUSY_PARTITIONS && batchBytesMax >= LARGE_BATCH_BYTES;
    }

    private boolean isQuiet(long nowNanos) {
        return nowNanos - usedSinceNanos >= quietNanos;
    }

    /**
     * When to look again after this turn. Full batches wait for answers, not for time, unless they
     * wait for their run.
     *
     * @param behind whether full batches wait in all {@code partitions}
     * @param waitedNanos as for {@link #backedOff}
     */
    Duration nextLook(int partitions, boolean behind, long waitedNanos) {
        return runWaits
                ? tick(partitions)
                : backedOff(behind ? TICK_MAX : tick(partitions), waitedNanos);
    }

    /**
     * Time between two looks at batches that may still grow.
     *
     * @param partitions that are looked at
     */
    Duration tick(int partitions) {
        long cheap =
                Math.max(lingerNanos / TICKS_PER_LINGER, partitions * TICK_PER_PARTITION_NANOS);
        return dense && cheap < TICK_MAX.toNanos() ? Duration.ofNanos(cheap) : TICK_MAX;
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
