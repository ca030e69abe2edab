package io.kq.broker.tiering;

import io.kq.log.remote.format.TierKeys;
import io.kq.log.retention.RetentionPolicy;
import io.kq.protocol.tier.TierId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * The records of one restore point, and the retention that applied to them at its cut.
 *
 * @param recordsExpiry whether every sweep since its cut has left an {@link ExpiredEnd}
 */
public record PointPromise(long takenAtMillis, Map<TierId, Topic> topics, boolean recordsExpiry) {

    /** Of a point whose sweeps may have left no record. */
    public PointPromise(long takenAtMillis, Map<TierId, Topic> topics) {
        this(takenAtMillis, topics, false);
    }

    /**
     * One topic of the point.
     *
     * @param retention unlimited for a compacted topic
     * @param partitions by index
     */
    public record Topic(UUID id, RetentionPolicy retention, List<Range> partitions) {}

    /**
     * The offsets of one partition.
     *
     * @param sequence of the manifest that listed them
     * @param heldOffset from here on, retention by time waits for a queue's unfinished jobs
     */
    public record Range(long sequence, long startOffset, long endOffset, long heldOffset) {
        /** The {@link #heldOffset} where no group with delays has a position. */
        public static final long NO_QUEUE = Long.MAX_VALUE;

        public static final Range NONE = new Range(0, 0, 0, NO_QUEUE);

        public boolean isEmpty() {
            return startOffset >= endOffset;
        }
    }

    /** The promise for one partition. */
    public record Pin(long takenAtMillis, RetentionPolicy retention, Range range) {

        boolean hasQueue() {
            return range.heldOffset() != Range.NO_QUEUE;
        }

        Pin withAllJobsUnfinished() {
            long start = range.startOffset();
            return new Pin(
                    takenAtMillis,
                    retention,
                    new Range(range.sequence(), start, range.endOffset(), start));
        }

        public boolean isUnlimited() {
            return retention.retentionMillis() < 0 && retention.retentionBytes() < 0;
        }

        /** Whether retention by time lets go of the records before an offset. */
        public boolean hasExpired(long endOffset, long newestMillis, long nowMillis) {
            return retention.retentionMillis() >= 0
                    && nowMillis - newestMillis > retention.retentionMillis()
                    && Math.min(endOffset, range.endOffset()) <= range.heldOffset();
        }

        /** Whether retention by size lets go of records that so many bytes follow. */
        public boolean isDisplacedBy(long laterBytes) {
            return retention.retentionBytes() >= 0 && laterBytes >= retention.retentionBytes();
        }
    }

    public Optional<Pin> pin(TierKeys keys) {
        int index = keys.partition().partition();
        return Optional.ofNullable(topics.get(keys.tier()))
                .filter(topic -> index < topic.partitions().size())
                .map(topic ->
                        new Pin(takenAtMillis, topic.retention(), topic.partitions().get(index)));
    }
}
