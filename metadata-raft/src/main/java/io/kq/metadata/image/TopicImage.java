package io.kq.metadata.image;

import io.kq.protocol.SortedCopy;
import io.kq.protocol.config.MinIsr;
import io.kq.protocol.config.TopicConfig;
import io.kq.protocol.mirror.MirroredTopic;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * One topic with its partitions and configs. Immutable.
 *
 * @param partitions the partitions by index, from 0 without gaps
 * @param configs the configs that were set for this topic, sorted by key, without defaults
 * @param defaultMinIsr a copy of {@link BrokerConfigsImage#defaultMinIsr}, so that a change of it
 *     shows as a change of each topic
 * @param mirror present if the topic is or was the copy of another cluster's topic
 */
public record TopicImage(
        UUID id,
        String name,
        List<PartitionImage> partitions,
        Map<String, String> configs,
        boolean internal,
        long createdAtMillis,
        int defaultMinIsr,
        Optional<MirroredTopic> mirror) {

    public TopicImage {
        partitions = List.copyOf(partitions);
        configs = SortedCopy.of(configs);
    }

    /** A topic that was never mirrored. */
    public TopicImage(
            UUID id,
            String name,
            List<PartitionImage> partitions,
            Map<String, String> configs,
            boolean internal,
            long createdAtMillis,
            int defaultMinIsr) {
        this(
                id,
                name,
                partitions,
                configs,
                internal,
                createdAtMillis,
                defaultMinIsr,
                Optional.empty());
    }

    /** A topic in a cluster without a default for {@code min.insync.replicas}. */
    public TopicImage(
            UUID id,
            String name,
            List<PartitionImage> partitions,
            Map<String, String> configs,
            boolean internal,
            long createdAtMillis) {
        this(id, name, partitions, configs, internal, createdAtMillis, MinIsr.NO_DEFAULT);
    }

    /**
     * Returns the effective {@code min.insync.replicas} for the topic's {@link #replicationFactor}.
     */
    public int minIsr() {
        return MinIsr.of(configs, defaultMinIsr, replicationFactor());
    }

    /**
     * Returns the effective {@code min.insync.replicas} of this partition. It depends on the
     * partition's own replica count, which a reassignment may have changed.
     */
    public int minIsr(PartitionImage partition) {
        return MinIsr.of(configs, defaultMinIsr, partition.originalReplicas().size());
    }

    /** Whether its records are uploaded to the object store, or were. */
    public boolean isTiered() {
        return Boolean.parseBoolean(configs.get(TopicConfig.REMOTE_STORAGE_ENABLE.key()));
    }

    /** Returns a copy with these partitions. */
    public TopicImage withPartitions(List<PartitionImage> changed) {
        return new TopicImage(
                id, name, changed, configs, internal, createdAtMillis, defaultMinIsr, mirror);
    }

    /** Returns a copy with these configs. */
    TopicImage withConfigs(Map<String, String> changed) {
        return new TopicImage(
                id, name, partitions, changed, internal, createdAtMillis, defaultMinIsr, mirror);
    }

    /** Returns a copy with this cluster-wide default for {@code min.insync.replicas}. */
    public TopicImage withDefaultMinIsr(int changed) {
        return new TopicImage(
                id, name, partitions, configs, internal, createdAtMillis, changed, mirror);
    }

    TopicImage withMirror(MirroredTopic state) {
        return new TopicImage(
                id,
                name,
                partitions,
                configs,
                internal,
                createdAtMillis,
                defaultMinIsr,
                Optional.of(state));
    }

    /** Whether only its mirror may append to it. */
    public boolean isReadOnly() {
        return mirror.isPresent() && mirror.get().isReadOnly();
    }

    /**
     * Returns the replica count of partition 0, without replicas that a reassignment is adding. New
     * partitions get this many.
     */
    public int replicationFactor() {
        return partitions.isEmpty() ? 0 : partitions.get(0).originalReplicas().size();
    }
}
