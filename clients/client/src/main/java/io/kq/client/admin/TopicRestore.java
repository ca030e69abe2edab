package io.kq.client.admin;

import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * Which deleted topic to restore, and how.
 *
 * @param topicId required if several deleted topics have that name
 * @param replicationFactor 0 to keep the replication factor
 * @param configs overrides for the deleted topic's configs, except for {@code cleanup.policy} and
 *     {@code remote.*}
 * @param skipPositions whether to restore the topic without the groups' offsets
 */
public record TopicRestore(
        String name,
        Optional<UUID> topicId,
        String newName,
        int replicationFactor,
        Map<String, String> configs,
        boolean skipPositions) {

    public TopicRestore {
        configs = Map.copyOf(configs);
    }

    /** A restore that includes the groups' offsets. */
    public TopicRestore(
            String name,
            Optional<UUID> topicId,
            String newName,
            int replicationFactor,
            Map<String, String> configs) {
        this(name, topicId, newName, replicationFactor, configs, false);
    }

    /** Restores the only deleted topic of this name, unchanged. */
    public static TopicRestore of(String name) {
        return new TopicRestore(name, Optional.empty(), name, 0, Map.of());
    }

    /** Returns a copy that restores the topic under another name. */
    public TopicRestore as(String otherName) {
        return new TopicRestore(
                name, topicId, otherName, replicationFactor, configs, skipPositions);
    }

    /** Returns a copy that selects the deleted topic with this id. */
    public TopicRestore withTopicId(UUID id) {
        return new TopicRestore(
                name, Optional.of(id), newName, replicationFactor, configs, skipPositions);
    }
}
