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

    /**
     * Whether this log has the same records as {@code other} below {@code offset}. One leader
     * writes each epoch, so two logs that have the same epoch at an offset are equal up to it.
     * Where either epoch is unknown (deleted, or older than the reported epochs) only the length is
     * compared.
     */
    boolean holdsPrefixOf(ReplicaReport other, long offset) {
        if (endOffset < offset) {
            return false;
        }
        OptionalInt own = epochAt(offset - 1);
        OptionalInt theirs = other.epochAt(offset - 1);
        return own.isEmpty() || theirs.isEmpty() || own.getAsInt() == theirs.getAsInt();
    }

    private OptionalInt epochAt(long offset) {
        if (offset < startOffset) {
            return OptionalInt.empty();
        }
        return epochs.stream()
                .filter(epoch -> epoch.startOffset() <= offset)
                .mapToInt(EpochStart::leaderEpoch)
                .max();
    }
}
