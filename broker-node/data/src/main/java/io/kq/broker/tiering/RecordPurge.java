package io.kq.broker.tiering;

import io.kq.log.remote.format.TierKeys;
import io.kq.metadata.image.MetadataImage.ClusterInfo;
import io.kq.metadata.record.Capability;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * An operator's order to erase a topic's deleted records from all restore points.
 *
 * @param clusterId of the cluster that got the order; empty below {@code metadata.version} 10
 * @param startOffsets the log start offsets at that time
 */
public record RecordPurge(
        UUID topicId, long atMillis, Optional<String> clusterId, Map<TierKeys, Long> startOffsets) {
    public RecordPurge {
        startOffsets = Map.copyOf(startOffsets);
    }

    /** An order that a cluster gets now. */
    public static RecordPurge of(
            ClusterInfo cluster, UUID topicId, long nowMillis, Map<TierKeys, Long> startOffsets) {
        return new RecordPurge(
                topicId,
                nowMillis,
                Optional.of(cluster.id()).filter(id -> cluster.supports(Capability.PURGE_AUTHORS)),
                startOffsets);
    }

    /** The offset before which any of the purges erases a partition. */
    public static long endOf(TierKeys keys, List<RecordPurge> purges) {
        return purges.stream()
                .mapToLong(purge -> purge.startOffsets.getOrDefault(keys, 0L))
                .max()
                .orElse(0);
    }
}
