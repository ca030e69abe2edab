package io.kq.broker.tiering;

import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.restore.RestoredCluster;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.tier.TierId;
import io.kq.protocol.tier.TierPointer;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * What the kept restore points need of the tiers. A stale value only keeps more.
 *
 * @param newest the pointers in the cluster's newest point
 * @param oldest those in its oldest
 * @param oldestConfigs of the topics in the oldest point
 * @param undoable points from before a restore are kept, so nothing may be deleted
 */
public record PointPins(
        Map<TopicIdPartition, TierPointer> newest,
        Map<TopicIdPartition, TierPointer> oldest,
        Map<UUID, Map<String, String>> oldestConfigs,
        boolean undoable) {

    /** Until a point is known, nothing is compacted or deleted. */
    public static final PointPins UNKNOWN = new PointPins(Map.of(), Map.of(), Map.of(), false);

    /** For so long after a restore, the former cluster's points can still be chosen. */
    public static final Duration UNDO_PERIOD = Duration.ofDays(1);

    Optional<TierPointer> newest(TopicIdPartition id, TierPointer current) {
        return find(newest, id, current);
    }

    /**
     * Whether the ended copy of a topic that still exists must stay. Points may need it, also those
     * from before a restore.
     */
    boolean keeps(TierId ended, MetadataImage image, long nowMillis) {
        if (!image.brokerConfigs().hasBackupSetting()) {
            return false;
        }
        boolean justRestored =
                RestoredCluster.firstProducerId(image) > 0
                        && nowMillis - image.cluster().createdAtMillis() < UNDO_PERIOD.toMillis();
        if (image.topic(ended.topicId()).isEmpty()) {
            // Only the points tell a purge from the copy of an undeleted topic, which has its
            // former id.
            return equals(UNKNOWN) ? justRestored : hasUndeleted(ended, image);
        }
        if (justRestored) {
            return true;
        }
        TopicIdPartition first = new TopicIdPartition(ended.topicId(), 0);
        return image.brokerConfigs().backsUp()
                && (equals(UNKNOWN)
                        || Stream.of(newest, oldest)
                                .flatMap(point -> Stream.ofNullable(point.get(first)))
                                .anyMatch(pin -> pin.generation() == ended.generation()));
    }

    private boolean hasUndeleted(TierId ended, MetadataImage image) {
        return Stream.of(newest, oldest)
                .flatMap(point -> point.entrySet().stream())
                .filter(pin -> pin.getValue().tier(pin.getKey().topicId()).equals(ended))
                .anyMatch(pin -> image.topic(pin.getKey().topicId()).isPresent());
    }

    /** The pointer whose predecessors a sweep may delete. */
    Optional<TierPointer> sweepable(TopicIdPartition id, TierPointer current, boolean keepsAll) {
        return find(keepsAll ? oldest : newest, id, current).filter(pin -> !undoable);
    }

    /**
     * Where compaction must stop. Every transaction with records below had ended before any later
     * point was cut, so no such point needs a record that those supersede. Tombstones below are
     * uploaded.
     */
    public long compactableEnd(TopicIdPartition id, TierPointer current) {
        return newest(id, current).map(TierPointer::endOffset).orElse(0L);
    }

    private static Optional<TierPointer> find(
            Map<TopicIdPartition, TierPointer> pins, TopicIdPartition id, TierPointer current) {
        return Optional.ofNullable(pins.get(id))
                .filter(
                        pin ->
                                pin.generation() == current.generation()
                                        && pin.sequence() <= current.sequence());
    }
}
