package io.kq.broker.tiering;

import io.kq.broker.tiering.PointPromise.Pin;
import io.kq.log.remote.format.TierKeys;
import io.kq.metadata.image.BackupSettings;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.ProducerIdRange;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.tier.TierId;
import io.kq.protocol.tier.TierPointer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * What the kept restore points need of the tiers. A stale value only keeps more.
 *
 * @param newest the pointers in the cluster's newest point
 * @param oldest those in its oldest
 * @param promises of all its points
 * @param keepsAll there are points whose needs are unknown, such as those from before a restore
 */
public record PointPins(
        Map<TierKeys, TierPointer> newest,
        Map<TierKeys, TierPointer> oldest,
        List<PointPromise> promises,
        List<RecordPurge> purges,
        boolean keepsAll) {

    /** Until a point is known, nothing is deleted. */
    public static final PointPins UNKNOWN =
            new PointPins(Map.of(), Map.of(), List.of(), List.of(), false);

    /** For so long after a restore, the former cluster's points can still be chosen. */
    public static final Duration UNDO_PERIOD = Duration.ofDays(1);

    Optional<TierPointer> newest(TopicIdPartition id, TierPointer current) {
        return find(newest, id, current);
    }

    Optional<TierPointer> oldest(TopicIdPartition id, TierPointer current) {
        return find(oldest, id, current);
    }

    /** Retention waits for a group's first worker, but only later points tell in which topics. */
    List<Pin> of(TierKeys keys) {
        List<Pin> pins = promises.stream().flatMap(point -> point.pin(keys).stream()).toList();
        long queuedMillis =
                pins.stream().filter(Pin::hasQueue).mapToLong(Pin::takenAtMillis).max().orElse(0);
        return pins.stream()
                .map(pin ->
                        !pin.hasQueue() && pin.takenAtMillis() < queuedMillis
                                ? pin.withAllJobsUnfinished()
                                : pin)
                .toList();
    }

    long purgedEnd(TierKeys keys) {
        return RecordPurge.endOf(keys, purges);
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
                ProducerIdRange.restoredStart(image) > 0
                        && nowMillis - image.cluster().createdAtMillis() < UNDO_PERIOD.toMillis();
        if (image.topic(ended.topicId()).isEmpty()) {
            // Only the points tell a purge from the copy of an undeleted topic, which has its
            // former id.
            return promises.isEmpty() ? justRestored : isPromised(ended, image);
        }
        return justRestored
                || (image.brokerConfigs().backsUp()
                        && (promises.isEmpty() || isPromised(ended, image)));
    }

    private boolean isPromised(TierId ended, MetadataImage image) {
        for (PointPromise point : promises) {
            PointPromise.Topic topic = point.topics().get(ended);
            if (topic != null
                    && image.topic(topic.id()).isPresent()
                    && !isPurgedSince(topic.id(), point.takenAtMillis())) {
                return true;
            }
        }
        return false;
    }

    private boolean isPurgedSince(UUID topicId, long millis) {
        return purges.stream()
                .anyMatch(purge -> purge.topicId().equals(topicId) && purge.atMillis() >= millis);
    }

    /** Whether a deleted topic must outlast its own period, because a point has its records. */
    boolean keepsDeleted(UUID topicId, MetadataImage image, long nowMillis) {
        if (!image.brokerConfigs().backsUp() || !BackupSettings.keepsDeleted(image)) {
            return false;
        }
        return promises.isEmpty()
                || keepsAll
                || image.tiers().kept().pointersOf(topicId).entrySet().stream()
                        .flatMap(at -> of(TierKeys.of(at.getKey(), at.getValue())).stream())
                        .filter(pin -> !pin.range().isEmpty())
                        .anyMatch(pin ->
                                !pin.hasExpired(Long.MAX_VALUE, pin.takenAtMillis(), nowMillis));
    }

    /**
     * How far compaction can go at once. Every transaction with records below had ended before any
     * later point was cut, so no such point needs a record that those supersede.
     */
    long compactableEnd(TopicIdPartition id, TierPointer current) {
        return newest(id, current).map(TierPointer::endOffset).orElse(0L);
    }

    private static Optional<TierPointer> find(
            Map<TierKeys, TierPointer> pins, TopicIdPartition id, TierPointer current) {
        return Optional.ofNullable(pins.get(TierKeys.of(id, current)))
                .filter(pin -> pin.sequence() <= current.sequence());
    }
}
