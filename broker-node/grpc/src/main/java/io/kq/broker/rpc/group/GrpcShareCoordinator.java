package io.kq.broker.rpc.group;

import io.kq.broker.request.group.RemoteCoordinator;
import io.kq.internal.v1.DeleteShareStartsRequest;
import io.kq.internal.v1.ReadShareGroupRequest;
import io.kq.internal.v1.ReadShareStartsRequest;
import io.kq.internal.v1.ShareCoordinatorServiceGrpc;
import io.kq.metadata.codec.ShareGroupCodec;
import io.kq.metadata.group.ShareGroup;
import io.kq.metadata.group.ShareStart;
import io.kq.metadata.sharegroup.ShareGroupCoordinator;
import io.kq.metadata.sharegroup.ShareHeartbeat;
import io.kq.metadata.sharegroup.ShareHeartbeatReply;
import io.kq.metadata.sharegroup.ShareReset;
import io.kq.protocol.SortedCopy;
import io.kq.protocol.TopicIdPartition;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** Calls the {@link ShareCoordinatorService} of one other node, once. Any thread. */
record GrpcShareCoordinator(GrpcRemoteCoordinator remote, RemoteCoordinator.Target target)
        implements ShareGroupCoordinator {

    @Override
    public CompletableFuture<ShareHeartbeatReply> heartbeat(ShareHeartbeat heartbeat) {
        return remote.send(
                        target,
                        ShareCoordinatorServiceGrpc.getDecideShareHeartbeatMethod(),
                        ShareCoordinatorCodec.encode(heartbeat))
                .thenApply(response -> ShareCoordinatorCodec.decode(response));
    }

    @Override
    public CompletableFuture<ShareGroup> read(String groupId) {
        ReadShareGroupRequest request =
                ReadShareGroupRequest.newBuilder().setGroupId(groupId).build();
        return remote.send(target, ShareCoordinatorServiceGrpc.getReadShareGroupMethod(), request)
                .thenApply(response ->
                        ShareGroupCodec.decodeGroup(groupId, response.getRecordsList()));
    }

    @Override
    public CompletableFuture<Map<TopicIdPartition, ShareStart>> starts(
            String groupId, Set<TopicIdPartition> partitions) {
        ReadShareStartsRequest request =
                ReadShareStartsRequest.newBuilder()
                        .setGroupId(groupId)
                        .addAllPartitions(ShareGroupCodec.encodePartitions(partitions))
                        .build();
        return remote.send(target, ShareCoordinatorServiceGrpc.getReadShareStartsMethod(), request)
                .thenApply(response -> ShareGroupCodec.decodeStarts(response.getStartsList()));
    }

    @Override
    public CompletableFuture<Void> reset(ShareReset reset) {
        return remote.send(
                        target,
                        ShareCoordinatorServiceGrpc.getResetShareStartsMethod(),
                        ShareCoordinatorCodec.encode(reset))
                .thenAccept(response -> {});
    }

    @Override
    public CompletableFuture<Set<String>> deleteOffsets(String groupId, Set<String> topicNames) {
        DeleteShareStartsRequest request =
                DeleteShareStartsRequest.newBuilder()
                        .setGroupId(groupId)
                        .addAllTopicNames(topicNames)
                        .build();
        return remote.send(
                        target, ShareCoordinatorServiceGrpc.getDeleteShareStartsMethod(), request)
                .thenApply(response -> SortedCopy.setOf(response.getTopicNamesList()));
    }
}
