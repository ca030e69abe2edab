package io.kq.broker.request.group;

import io.kq.broker.request.RequestContext;
import io.kq.metadata.coordinator.RestoredTopic;
import io.kq.protocol.tier.GroupPositions;
import io.kq.protocol.tier.KeptPositions;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/**
 * Reads the groups' positions (committed offsets, and share groups' progress) in a topic that is
 * being deleted, and writes them back when it is restored. It does not authorize, and never blocks.
 */
public interface TopicPositions {
    CompletableFuture<KeptPositions> read(RequestContext context, UUID topicId);

    /** Writes the positions, and completes when all of them are committed. */
    CompletableFuture<Void> write(
            RequestContext context, RestoredTopic topic, List<GroupPositions> groups);
}
