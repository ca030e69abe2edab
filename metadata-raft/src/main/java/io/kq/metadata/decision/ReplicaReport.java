package io.kq.metadata.decision;

import io.kq.metadata.image.BrokerImage;
import io.kq.protocol.history.History;
import io.kq.protocol.history.HistoryMark;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * What a broker reports about its replica of a partition, when the controller compares logs to
 * elect a leader after unclean restarts. The rule numbers refer to docs/internals/replication.md.
 *
 * @param readable false if the log is damaged or its directory is offline. Only {@code knowledge}
 *     is meaningful then
 * @param lastEpoch the leader epoch of the last batch, even if it is deleted; -1 if there was none
 * @param epochs where the most recent leader epochs of the log start, oldest first
 * @param mark two leader epochs, saved with the log, that say how far it is known to match its
 *     leaders' logs; empty if the broker's version saves none (before 0.3.0)
 * @param leaderEpoch the partition's leader epoch as the broker knows it; empty if its version does
 *     not report that
 */
public record ReplicaReport(
        boolean readable,
        long startOffset,
        long endOffset,
        int lastEpoch,
        List<EpochStart> epochs,
        Knowledge knowledge,
        Optional<HistoryMark> mark,
        OptionalInt leaderEpoch) {

    public ReplicaReport {
        epochs = List.copyOf(epochs);
    }

    /** Creates a report from a broker that does not report its leader epoch. */
    public ReplicaReport(
            boolean readable,
            long startOffset,
            long endOffset,
            int lastEpoch,
            List<EpochStart> epochs,
            Knowledge knowledge,
            Optional<HistoryMark> mark) {
        this(
                readable,
                startOffset,
                endOffset,
                lastEpoch,
                epochs,
                knowledge,
                mark,
                OptionalInt.empty());
    }

    /** Creates a report from a broker that saves no {@link HistoryMark}. */
    public ReplicaReport(
            boolean readable,
            long startOffset,
            long endOffset,
            int lastEpoch,
            List<EpochStart> epochs,
            Knowledge knowledge) {
        this(readable, startOffset, endOffset, lastEpoch, epochs, knowledge, Optional.empty());
    }

    /** The first offset of a leader epoch in the log. */
    public record EpochStart(int leaderEpoch, long startOffset) {}

    /**
     * What the replica remembers about the partition.
     *
     * @param highWatermark above the log end offset if the replica has lost committed records
     * @param watermarkEpoch leader epoch in which it learned that high watermark, -1 if never
     * @param outages the outages of other replicas. A replica whose outage is still ongoing cannot
     *     have a committed record that this one lacks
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

    /** Returns a copy from a broker that has applied the metadata up to this leader epoch. */
    public ReplicaReport madeIn(int epoch) {
        return new ReplicaReport(
                readable,
                startOffset,
                endOffset,
                lastEpoch,
                epochs,
                knowledge,
                mark,
                OptionalInt.of(epoch));
    }

    /**
     * Returns the report with its log start offset flagged as inferred, if that offset does not
     * prove that the earlier records were deleted on purpose. The replica may have lost segments
     * instead (rule 48).
     */
    ReplicaReport judgedBy(History history) {
        return history.doubtsStart(evidence(), startOffset)
                ? new ReplicaReport(
                        readable,
                        startOffset,
                        endOffset,
                        lastEpoch,
                        epochs,
                        knowledge,
                        mark.map(HistoryMark::withInferredStart),
                        leaderEpoch)
                : this;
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

    /** Whether the logs have different records at an offset that both reach. */
    boolean divergesFrom(ReplicaReport other) {
        return divergesFrom(other, Long.MAX_VALUE);
    }

    /** Whether the logs have different records below {@code offset}. */
    boolean divergesFrom(ReplicaReport other, long offset) {
        long end = Math.min(offset, Math.min(endOffset, other.endOffset));
        return comparePrefix(other, end) == Prefix.DIFFERENT;
    }

    /**
     * Returns the leader epochs that the log is known to match, combining the saved mark, the last
     * batch's epoch and the epoch of the high watermark.
     */
    HistoryMark evidence() {
        return mark.orElse(HistoryMark.NONE)
                .and(HistoryMark.reaching(lastEpoch))
                .and(HistoryMark.following(knowledge.watermarkEpoch()));
    }

    /** The offset before which its records are known to be deleted on purpose (rule 48). */
    long deletedTo() {
        return mark.filter(HistoryMark::startInferred).isPresent() ? 0 : startOffset;
    }

    boolean isEmpty() {
        return startOffset == endOffset;
    }

    private Prefix compareRecord(ReplicaReport other, long offset) {
        OptionalInt own = epochAt(offset);
        OptionalInt theirs = other.epochAt(offset);
        if (own.orElse(-1) > other.maxEpochAt(offset) || theirs.orElse(-1) > maxEpochAt(offset)) {
            // If both logs have deleted this offset, the difference does not matter, because either
            // would serve the same records. It can arise because a follower before version 0.3.0
            // kept the epoch of uncommitted records that it deleted before its leader had checked
            // them.
            boolean deletedInBoth = offset < Math.min(startOffset, other.startOffset);
            return deletedInBoth ? Prefix.UNKNOWN : Prefix.DIFFERENT;
        }
        return haveSameWriter(other, offset) || other.haveSameWriter(this, offset)
                ? Prefix.SAME
                : Prefix.UNKNOWN;
    }

    /**
     * Whether the same leader wrote both logs at this offset. That is so if the other log's epoch
     * there equals this log's epoch there or, where that is unknown, its next known one.
     */
    private boolean haveSameWriter(ReplicaReport other, long offset) {
        return lastEpoch >= 0 && other.epochAt(offset).equals(OptionalInt.of(maxEpochAt(offset)));
    }

    /**
     * Returns an upper bound on the leader epoch at an offset. Epochs never decrease along a log,
     * so where the epoch is unknown, the next known one is a bound.
     */
    private int maxEpochAt(long offset) {
        if (lastEpoch < 0) {
            // The log has no batch. It was restarted at the log start offset of the leader whose
            // epoch is in its mark.
            int accepted = mark.orElse(HistoryMark.NONE).acceptedEpoch();
            return accepted < 0 ? Integer.MAX_VALUE : evidence().acceptedEpoch();
        }
        return epochAt(offset).orElse(epochs.isEmpty() ? lastEpoch : epochs.get(0).leaderEpoch());
    }

    private OptionalInt epochAt(long offset) {
        if (offset == endOffset - 1 && lastEpoch >= 0) {
            // The last batch's epoch is the only one that version 0.1.0 reports, and the only one
            // that is still known after its records are deleted.
            return OptionalInt.of(lastEpoch);
        }
        if (offset < startOffset || offset >= endOffset) {
            return OptionalInt.empty();
        }
        return epochs.stream()
                .filter(epoch -> epoch.startOffset() <= offset)
                .mapToInt(EpochStart::leaderEpoch)
                .max();
    }
}
