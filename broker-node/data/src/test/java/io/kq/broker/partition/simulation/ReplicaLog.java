package io.kq.broker.partition.simulation;

import io.kq.broker.partition.core.follower.LogEnds;
import io.kq.metadata.decision.ReplicaReport.EpochStart;
import io.kq.protocol.history.HistoryMark;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A replica's log as a list: offset, leader epoch, value; one record a batch. What is below its
 * durable end survives the loss of power.
 */
public final class ReplicaLog {

    /** The largest epoch that is not above an asked one, and where it ends. */
    public record EpochEnd(int epoch, long endOffset) {}

    private int[] epochs = new int[16];
    private long[] values = new long[16];
    private int size;

    /** Offset of the first record that the arrays hold; those before {@link #start} are deleted. */
    private long base;

    private long start;
    private long durableEnd;

    /** How often something was taken away: what was being written to the disk then is void. */
    private int cuts;

    /** Saved with the log, as the product does. */
    private HistoryMark mark = HistoryMark.NONE;

    /**
     * The last leader epoch in which it led or acknowledged. Only the checks read it: the product
     * does not save it.
     */
    private int activeEpoch = -1;

    public ReplicaLog() {}

    public ReplicaLog copy() {
        ReplicaLog copy = new ReplicaLog();
        copy.epochs = epochs.clone();
        copy.values = values.clone();
        copy.size = size;
        copy.base = base;
        copy.start = start;
        copy.durableEnd = durableEnd;
        copy.cuts = cuts;
        copy.mark = mark;
        copy.activeEpoch = activeEpoch;
        return copy;
    }

    public long start() {
        return start;
    }

    public long end() {
        return base + size;
    }

    public long durableEnd() {
        return durableEnd;
    }

    /** Whether the record is still in the list, be it deleted or not. */
    public boolean holds(long offset) {
        return offset >= base && offset < end();
    }

    public int epochAt(long offset) {
        return epochs[(int) (offset - base)];
    }

    public long valueAt(long offset) {
        return values[(int) (offset - base)];
    }

    boolean hasValue(long offset, long value) {
        return holds(offset) && valueAt(offset) == value;
    }

    public int lastEpoch() {
        return end() == start ? -1 : epochs[size - 1];
    }

    public LogEnds ends() {
        return new LogEnds(start, end(), durableEnd, lastEpoch()).marked(mark);
    }

    /** Like a real log, it reports the epoch of its last record even if that is deleted. */
    LogEnds reportedEnds() {
        return new LogEnds(start, end(), durableEnd, size == 0 ? -1 : epochs[size - 1])
                .marked(mark);
    }

    /** Syncs the log and raises its mark. */
    void mark(HistoryMark raised) {
        flush(end());
        mark = mark.and(raised);
    }

    /** Loses the records before the offset, and all knowledge of which were deleted. */
    void inferStart(long offset) {
        if (offset > start) {
            trim(offset);
            int lost = (int) (start - base);
            size -= lost;
            System.arraycopy(epochs, lost, epochs, 0, size);
            System.arraycopy(values, lost, values, 0, size);
            base = start;
        }
        mark = start > 0 ? mark.withInferredStart() : mark;
    }

    /** The offset before which it has deleted its records and still knows that. */
    long knownDeletion() {
        return mark.startInferred() ? 0 : start;
    }

    /** The last epoch of which it has a record, or the leader's mark. */
    int reachedEpoch() {
        return Math.max(mark.completeEpoch(), reportedEnds().lastEpoch());
    }

    /**
     * Whether it has the other log's last record, and therefore all before it. A log whose records
     * are all deleted cannot show that this one's records continue the same history.
     */
    boolean hasAllOf(ReplicaLog other) {
        long last = other.end() - 1;
        if (last < other.start) {
            return other.end() == 0 || (start == end() && other.end() <= end());
        }
        return last >= start && last < end() && epochAt(last) == other.epochAt(last);
    }

    int activeEpoch() {
        return activeEpoch;
    }

    void activeIn(int leaderEpoch) {
        activeEpoch = Math.max(activeEpoch, leaderEpoch);
    }

    public EpochEnd endOf(int epoch) {
        for (long offset = end() - 1; offset >= start; offset--) {
            if (epochAt(offset) <= epoch) {
                return new EpochEnd(epochAt(offset), offset + 1);
            }
        }
        return new EpochEnd(-1, start);
    }

    /** Where each epoch begins among the records that are not deleted. */
    List<EpochStart> epochStarts() {
        List<EpochStart> starts = new ArrayList<>();
        for (long offset = start; offset < end(); offset++) {
            if (offset == start || epochAt(offset) != epochAt(offset - 1)) {
                starts.add(new EpochStart(epochAt(offset), offset));
            }
        }
        return starts;
    }

    public void append(int epoch, long value) {
        if (size == epochs.length) {
            epochs = Arrays.copyOf(epochs, 2 * size);
            values = Arrays.copyOf(values, 2 * size);
        }
        epochs[size] = epoch;
        values[size] = value;
        size++;
    }

    public int cuts() {
        return cuts;
    }

    public void cut(long end) {
        cuts++;
        size = (int) (end - base);
        start = Math.min(start, end);
        durableEnd = Math.min(durableEnd, end);
    }

    /** Throws all away and begins anew. */
    public void restart(long offset) {
        cuts++;
        mark = HistoryMark.NONE;
        size = 0;
        base = offset;
        start = offset;
        durableEnd = offset;
    }

    /** Deletes what is before the offset. Before that, a log brings all that it has to the disk. */
    public void trim(long offset) {
        long later = Math.min(offset, end());
        if (later > start) {
            flush(end());
            start = later;
        }
    }

    public void flush(long end) {
        durableEnd = Math.max(durableEnd, Math.min(end, end()));
    }

    /** The offset of a value, also of a deleted one; -1: it is not here. */
    public long find(long value) {
        for (int i = size - 1; i >= 0; i--) {
            if (values[i] == value) {
                return base + i;
            }
        }
        return -1;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof ReplicaLog that
                && size == that.size
                && base == that.base
                && start == that.start
                && mark.equals(that.mark)
                && durableEnd == that.durableEnd
                && Arrays.equals(epochs, 0, size, that.epochs, 0, size)
                && Arrays.equals(values, 0, size, that.values, 0, size);
    }

    @Override
    public int hashCode() {
        int hash =
                Long.hashCode(31 * start + durableEnd) + 17 * Long.hashCode(base) + mark.hashCode();
        for (int i = 0; i < size; i++) {
            hash = 31 * (31 * hash + epochs[i]) + Long.hashCode(values[i]);
        }
        return hash;
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder("[").append(start).append(" |");
        for (long offset = Math.max(start, end() - 8); offset < end(); offset++) {
            text.append(' ').append(offset).append(":e").append(epochAt(offset));
            text.append('=').append(valueAt(offset));
        }
        return text.append(" | ").append(end()).append(" durable ").append(durableEnd)
                + " mark "
                + mark.acceptedEpoch()
                + "/"
                + mark.completeEpoch()
                + (mark.startInferred() ? " inferred]" : "]");
    }
}
