package io.kq.metadata.decision;

import io.kq.metadata.image.BrokerImage;
import java.util.List;
import java.util.OptionalInt;

/**
 * What a broker reports about its replica of a partition when the controller compares logs.
 *
 * @param readable false: the log is damaged or its directory is offline, and only {@code knowledge}
 *     is meaningful
 * @param lastEpoch leader epoch of the last batch, -1 if the log is empty
 * @param epochs where the most recent leader epochs of the log start, oldest first
 */
public record ReplicaReport(
        boolean readable,
        long startOffset,
        long endOffset,
        int lastEpoch,
        List<EpochStart> epochs,
        Knowledge knowledge) {

    public ReplicaReport {
        epochs = List.copyOf(epochs);
    }

    /** The first offset of a leader epoch in the log. */
    public record EpochStart(int leaderEpoch, long startOffset) {}

    /**
     * What the replica remembers about the partition.
     *
     * @param highWatermark above the log end offset if the replica has lost committed records
     * @param watermarkEpoch leader epoch in which it learned that high watermark, -1 if never
     * @param outages of other replicas that cannot have a committed record this one lacks
     */
    public record Knowledge(long highWatermark, int watermarkEpoch, List<Outage> outages) {

        public static final Knowledge NONE = new Knowledge(0, -1, List.of());

        public Knowledge {
            outages = List.copyOf(outages);
        }
    }

    /** One uninterrupted period in which a broker is fenced, identified by when it began. */
    public record Outage(int brokerId, long sinceMillis) {

        /** Whether the broker has been fenced ever since. */
        public boolean isOngoing(BrokerImage broker) {
            return broker.id() == brokerId
                    && broker.fenced()
                    && broker.stateSinceMillis() == sinceMillis;
        }
    }

    /** A replica whose log cannot be opened. */
    public static ReplicaReport unreadable(Knowledge knowledge) {
        return new ReplicaReport(false, 0, 0, -1, List.of(), knowledge);
    }

    /** What two reports show about the logs' records below an offset. */
    enum Prefix {
        SAME,
        /** This log is too short or has other records. */
        DIFFERENT,
        /** The records are deleted, or older than the reported epochs. */
        UNKNOWN
    }

    /**
     * Compares this log with {@code other} below {@code offset}. One leader writes each epoch, so
     * two logs that have the same epoch at an offset are equal up to it.
     */
    Prefix comparePrefix(ReplicaReport other, long offset) {
        if (endOffset < offset) {
            return Prefix.DIFFERENT;
        }
        if (offset == 0) {
            return Prefix.SAME;
        }
        Prefix prefix = compareRecord(other, offset - 1);
        long commonEnd = Math.min(endOffset, other.endOffset);
        boolean sameLater =
                commonEnd > offset && compareRecord(other, commonEnd - 1) == Prefix.SAME;
        return sameLater ? Prefix.SAME : prefix;
    }

    /** Whether the log or its saved high watermark comes from this leader epoch or a later one. */
    boolean hasSeen(int leaderEpoch) {
        return Math.max(0, Math.max(lastEpoch, knowledge.watermarkEpoch())) >= leaderEpoch;
    }

    private Prefix compareRecord(ReplicaReport other, long offset) {
        OptionalInt own = epochAt(offset);
        OptionalInt theirs = other.epochAt(offset);
        if (own.orElse(-1) > other.maxEpochAt(offset) || theirs.orElse(-1) > maxEpochAt(offset)) {
            return Prefix.DIFFERENT;
        }
        // An epoch that this log has here or later, and the other has here, is one leader's log.
        return offset >= startOffset && theirs.equals(OptionalInt.of(maxEpochAt(offset)))
                ? Prefix.SAME
                : Prefix.UNKNOWN;
    }

    /** Epochs never decrease along a log, so the next known one bounds an unknown one. */
    private int maxEpochAt(long offset) {
        if (startOffset == endOffset) {
            return Integer.MAX_VALUE;
        }
        return epochAt(offset).orElse(epochs.isEmpty() ? lastEpoch : epochs.get(0).leaderEpoch());
    }

    private OptionalInt epochAt(long offset) {
        if (offset < startOffset || offset >= endOffset) {
            return OptionalInt.empty();
        }
        if (offset == endOffset - 1) {
            // The only epoch that version 0.1.0 reports.
            return OptionalInt.of(lastEpoch);
        }
        return epochs.stream()
                .filter(epoch -> epoch.startOffset() <= offset)
                .mapToInt(EpochStart::leaderEpoch)
                .max();
    }
}
