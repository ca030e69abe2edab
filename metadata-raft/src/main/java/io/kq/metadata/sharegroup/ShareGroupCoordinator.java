package io.kq.metadata.sharegroup;

import io.kq.metadata.group.ShareGroup;
import io.kq.metadata.group.ShareStart;
import io.kq.protocol.TopicIdPartition;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * The requests about share groups to one coordinator, on this node or another. They are validated
 * and authorized already. A future fails with a {@link io.kq.protocol.RejectedException}: that of a
 * coordinator that cannot decide, or GROUP_NOT_FOUND for a group of another type. Any thread.
 */
public interface ShareGroupCoordinator {
    /** Fails with UNKNOWN_MEMBER or FENCED_MEMBER_EPOCH if the member must join again. */
    CompletableFuture<ShareHeartbeatReply> heartbeat(ShareHeartbeat heartbeat);

    /** The group with every change that completed before the call. */
    CompletableFuture<ShareGroup> read(String groupId);

    /** The same for some of its starts. A missing group, or one of another type, has none. */
    CompletableFuture<Map<TopicIdPartition, ShareStart>> starts(
            String groupId, Set<TopicIdPartition> partitions);

    /** Creates the group if necessary. Fails with GROUP_NOT_EMPTY. */
    CompletableFuture<Void> reset(ShareReset reset);

    /** Completes with those of the topics that had offsets. Fails with GROUP_NOT_EMPTY. */
    CompletableFuture<Set<String>> deleteOffsets(String groupId, Set<String> topicNames);
}
