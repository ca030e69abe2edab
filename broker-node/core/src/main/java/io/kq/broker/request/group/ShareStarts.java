package io.kq.broker.request.group;

import io.kq.metadata.group.ShareStart;
import io.kq.protocol.TopicIdPartition;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * Looks up, for partition leaders, the offsets at which a share group starts to consume. It does
 * not authorize. Any thread may call it, and it never blocks.
 */
@FunctionalInterface
public interface ShareStarts {
    /**
     * Asks the group's coordinator, and retries while it changes. The result includes every reset
     * that completed before the call.
     *
     * @return the start offsets, without the partitions that have none; empty if there is no such
     *     share group
     */
    CompletableFuture<Map<TopicIdPartition, ShareStart>> find(
            String groupId, Set<TopicIdPartition> partitions);
}
