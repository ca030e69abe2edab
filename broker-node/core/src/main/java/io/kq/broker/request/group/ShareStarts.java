package io.kq.broker.request.group;

import io.kq.metadata.group.ShareStart;
import io.kq.protocol.TopicIdPartition;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * Tells partition leaders where a share group starts. It does not authorize. Any thread may call
 * it, and it never blocks.
 */
@FunctionalInterface
public interface ShareStarts {
    /**
     * Asks the group's coordinator, and retries while it changes. The result includes every reset
     * that completed before the call.
     *
     * @return without the partitions that the group does not have; empty if it is no share group
     */
    CompletableFuture<Map<TopicIdPartition, ShareStart>> find(
            String groupId, Set<TopicIdPartition> partitions);
}
