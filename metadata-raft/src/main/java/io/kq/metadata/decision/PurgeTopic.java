package io.kq.metadata.decision;

import java.util.Optional;
import java.util.UUID;

/**
 * Permanently removes deleted topics of this name whose data is still kept in the object store, so
 * that they can no longer be restored. Returns their count. Errors: TOPIC_NOT_FOUND.
 *
 * @param topicId if present, only the topic with this id is purged
 */
public record PurgeTopic(String name, Optional<UUID> topicId)
        implements MetadataOperation<Integer> {

    @Override
    public <T> T accept(Visitor<T> visitor) {
        return visitor.onPurgeTopic(this);
    }
}
