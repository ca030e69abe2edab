package io.kq.metadata.decision;

import io.kq.protocol.SortedCopy;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * Creates a topic that continues the tier of a deleted one. Replies with the new id.
 *
 * <p>Rejections: TOPIC_NOT_FOUND, INVALID_ARGUMENT, FAILED_PRECONDITION, and those of a creation.
 *
 * @param topicId chooses among several deleted topics of that name
 * @param replicationFactor 0: as before
 * @param configs override those of the deleted topic
 * @param skipPositions whether groups get no positions in the new topic
 */
public record RestoreTopic(
        String name,
        Optional<UUID> topicId,
        String newName,
        int replicationFactor,
        Map<String, String> configs,
        boolean skipPositions)
        implements MetadataOperation<UUID> {

    public RestoreTopic {
        configs = SortedCopy.of(configs);
    }

    /** Creates a request that also restores the groups' positions. */
    public RestoreTopic(
            String name,
            Optional<UUID> topicId,
            String newName,
            int replicationFactor,
            Map<String, String> configs) {
        this(name, topicId, newName, replicationFactor, configs, false);
    }

    /** Returns a copy that names the deleted topic by its id. */
    public RestoreTopic of(UUID deletedId) {
        return new RestoreTopic(
                name, Optional.of(deletedId), newName, replicationFactor, configs, skipPositions);
    }

    @Override
    public <T> T accept(Visitor<T> visitor) {
        return visitor.onRestoreTopic(this);
    }
}
