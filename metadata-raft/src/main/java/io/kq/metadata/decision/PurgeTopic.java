package io.kq.metadata.decision;

import java.util.Optional;
import java.util.UUID;

/**
 * Purges the kept tiers of the deleted topics with this name, and returns their count. Errors:
 * TOPIC_NOT_FOUND.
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
