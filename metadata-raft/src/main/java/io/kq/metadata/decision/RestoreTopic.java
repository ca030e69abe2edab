package io.kq.metadata.decision;

import io.kq.protocol.SortedCopy;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * Restores a deleted topic whose data is still kept in the object store. The controller creates a
 * new topic, with a new id, that takes over the deleted topic's uploaded records at their original
 * offsets. The response is the new topic's id.
 *
 * <p>Errors: TOPIC_NOT_FOUND, INVALID_ARGUMENT, FAILED_PRECONDITION, and those of {@link
 * MetadataOperation.CreateTopic}.
 *
 * @param name the name of the deleted topic
 * @param topicId selects one of several deleted topics that had this name
 * @param newName the name of the topic to create
 * @param replicationFactor the new topic's replication factor, or 0 for that of the deleted topic
 * @param configs configs that override those of the deleted topic
 * @param skipPositions if true, the offsets that consumer groups had committed in the deleted topic
 *     are not restored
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

    /** Creates a request that also restores the consumer groups' committed offsets. */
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
