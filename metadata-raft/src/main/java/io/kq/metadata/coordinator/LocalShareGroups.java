package io.kq.metadata.coordinator;

import io.kq.metadata.group.ShareGroup;
import io.kq.metadata.group.ShareStart;
import io.kq.metadata.shard.ShardImage;
import io.kq.metadata.sharegroup.ShareGroupCoordinator;
import io.kq.metadata.sharegroup.ShareHeartbeat;
import io.kq.metadata.sharegroup.ShareHeartbeatReply;
import io.kq.metadata.sharegroup.ShareReset;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * Serves share group requests on the node that leads their coordination shard. A deposed leader may
 * have stale state, so reads and state-dependent errors wait until a log entry has confirmed the
 * leadership. Futures complete on the coordinator's event loop.
 */
record LocalShareGroups(CoordinatorLoop loop) implements ShareGroupCoordinator {
    /**
     * Errors that depend on a group's state. A deposed coordinator could return them wrongly, so
     * they are sent only after the leadership is confirmed.
     */
    private static final Set<ErrorCode> FROM_STATE =
            Set.of(
                    ErrorCode.UNKNOWN_MEMBER,
                    ErrorCode.FENCED_MEMBER_EPOCH,
                    ErrorCode.GROUP_NOT_FOUND);

    @Override
    public CompletableFuture<ShareHeartbeatReply> heartbeat(ShareHeartbeat heartbeat) {
        return confirmed(
                loop.<ShareHeartbeatReply>enqueued((coordinator, reply) -> {
                    if (coordinator.isStalled()) {
                        // This node cannot commit, so the member should look for a newer
                        // coordinator. The heartbeat still restarts its session timeout
                        // here.
                        reply.completeExceptionally(coordinator.quorumLost());
                    }
                    coordinator.shareGroups().heartbeat(heartbeat, reply);
                }));
    }

    @Override
    public CompletableFuture<ShareGroup> read(String groupId) {
        return committed().thenApply(image -> ShareDecisions.existing(image, groupId));
    }

    @Override
    public CompletableFuture<Map<TopicIdPartition, ShareStart>> starts(
            String groupId, Set<TopicIdPartition> partitions) {
        return committed()
                .thenApply(image ->
                        image.groupOrEmpty(groupId)
                                .ifShare()
                                .map(group -> select(group, partitions))
                                .orElse(Map.of()));
    }

    private static Map<TopicIdPartition, ShareStart> select(
            ShareGroup group, Set<TopicIdPartition> partitions) {
        Map<TopicIdPartition, ShareStart> starts = new HashMap<>();
        for (TopicIdPartition partition : partitions) {
            ShareStart start = group.starts().get(partition);
            if (start != null) {
                starts.put(partition, start);
            }
        }
        return starts;
    }

    @Override
    public CompletableFuture<Void> reset(ShareReset reset) {
        return confirmed(loop.submit(new ShareDecisions(loop.decisions()).reset(reset)))
                .thenAccept(done -> {});
    }

    @Override
    public CompletableFuture<Set<String>> deleteOffsets(String groupId, Set<String> topicNames) {
        return confirmed(loop.submit(ShareDecisions.deleteOffsets(groupId, topicNames)));
    }

    /**
     * Returns the committed image, once a log entry has confirmed that this node still leads. It
     * does not return the image that the read operation saw, which may be from the middle of a
     * batch: two resets in one batch have the same state epoch, so readers must see only the last.
     */
    private CompletableFuture<ShardImage> committed() {
        return loop.submit(ShardOperation.read(image -> true))
                .thenApply(stillLeader -> loop.committed());
    }

    /** Delays an error in {@link #FROM_STATE} until this node has confirmed that it still leads. */
    private <R> CompletableFuture<R> confirmed(CompletableFuture<R> decided) {
        return decided.exceptionallyCompose(failure ->
                failure instanceof RejectedException error && FROM_STATE.contains(error.code())
                        ? committed()
                                .thenCompose(
                                        stillLeader -> CompletableFuture.<R>failedFuture(failure))
                        : CompletableFuture.<R>failedFuture(failure));
    }
}
