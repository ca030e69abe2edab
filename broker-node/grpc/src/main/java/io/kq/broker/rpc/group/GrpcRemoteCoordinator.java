package io.kq.broker.rpc.group;

import io.grpc.MethodDescriptor;
import io.kq.broker.request.group.DescribedGroup;
import io.kq.broker.request.group.GroupLists;
import io.kq.broker.request.group.NamedPartition;
import io.kq.broker.request.group.PartitionOffset;
import io.kq.broker.request.group.RemoteCoordinator;
import io.kq.broker.rpc.NodeChannels;
import io.kq.broker.rpc.PageToken;
import io.kq.broker.rpc.forward.Forwarder;
import io.kq.metadata.sharegroup.ShareGroupCoordinator;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.v1.CommitOffsetsRequest;
import io.kq.v1.DeleteGroupRequest;
import io.kq.v1.DeleteOffsetsRequest;
import io.kq.v1.FetchOffsetsRequest;
import io.kq.v1.GetGroupRequest;
import io.kq.v1.GroupServiceGrpc;
import io.kq.v1.ListGroupsRequest;
import io.kq.v1.RemoveMembersRequest;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Forwards group requests to another node's port as calls of the public {@code GroupService}, which
 * nodes of every version serve. Share groups have a service of their own. Any thread.
 */
public final class GrpcRemoteCoordinator implements RemoteCoordinator {

    private final Forwarder forwarder;
    private final NodeChannels channels;

    /** Forwards on behalf of the node with that id. */
    public GrpcRemoteCoordinator(int nodeId, NodeChannels channels) {
        this.forwarder = new Forwarder(nodeId, channels);
        this.channels = channels;
    }

    @Override
    public boolean isAddressable(int nodeId) {
        return channels.toNode(nodeId).isPresent();
    }

    @Override
    public CompletableFuture<Void> resetOffsets(
            Target target,
            String groupId,
            List<PartitionOffset> offsets,
            List<PartitionOffset> expected,
            boolean validateOnly) {
        CommitOffsetsRequest request =
                CommitOffsetsRequest.newBuilder()
                        .setGroup(groupId)
                        .addAllOffsets(GroupCodec.offsetsToProto(offsets))
                        .addAllExpected(GroupCodec.offsetsToProto(expected))
                        .setValidateOnly(validateOnly)
                        .build();
        return send(target, GroupServiceGrpc.getCommitOffsetsMethod(), request)
                .thenAccept(response -> {});
    }

    @Override
    public CompletableFuture<List<PartitionOffset>> fetchOffsets(
            Target target, String groupId, List<NamedPartition> partitions, boolean requireStable) {
        FetchOffsetsRequest request =
                FetchOffsetsRequest.newBuilder()
                        .setRequireStable(requireStable)
                        .setGroup(groupId)
                        .addAllPartitions(GroupCodec.partitionsToProto(partitions))
                        .build();
        return send(target, GroupServiceGrpc.getFetchOffsetsMethod(), request)
                .thenApply(response -> GroupCodec.offsetsFromProto(response.getOffsetsList()));
    }

    @Override
    public CompletableFuture<List<NamedPartition>> deleteOffsets(
            Target target, String groupId, List<NamedPartition> partitions) {
        return deleteOffsets(target, groupId, partitions, false);
    }

    @Override
    public CompletableFuture<List<NamedPartition>> deleteUnsubscribedOffsets(
            Target target, String groupId, List<NamedPartition> partitions) {
        return deleteOffsets(target, groupId, partitions, true);
    }

    private CompletableFuture<List<NamedPartition>> deleteOffsets(
            Target target, String groupId, List<NamedPartition> partitions, boolean allowActive) {
        DeleteOffsetsRequest request =
                DeleteOffsetsRequest.newBuilder()
                        .setAllowActive(allowActive)
                        .setGroup(groupId)
                        .addAllPartitions(GroupCodec.partitionsToProto(partitions))
                        .build();
        return send(target, GroupServiceGrpc.getDeleteOffsetsMethod(), request)
                .thenApply(response -> GroupCodec.partitionsFromProto(response.getDeletedList()));
    }

    @Override
    public CompletableFuture<List<String>> removeMembers(
            Target target, String groupId, List<String> instanceIds) {
        RemoveMembersRequest request =
                RemoveMembersRequest.newBuilder()
                        .setGroup(groupId)
                        .addAllInstanceIds(instanceIds)
                        .build();
        return send(target, GroupServiceGrpc.getRemoveMembersMethod(), request)
                .thenApply(response -> List.copyOf(response.getRemovedInstanceIdsList()));
    }

    @Override
    public CompletableFuture<DescribedGroup> describe(Target target, String groupId) {
        GetGroupRequest request = GetGroupRequest.newBuilder().setGroup(groupId).build();
        return send(target, GroupServiceGrpc.getGetGroupMethod(), request)
                .thenApply(GroupCodec::fromProto);
    }

    @Override
    public CompletableFuture<Void> delete(Target target, String groupId) {
        DeleteGroupRequest request = DeleteGroupRequest.newBuilder().setGroup(groupId).build();
        return send(target, GroupServiceGrpc.getDeleteGroupMethod(), request)
                .thenAccept(response -> {});
    }

    @Override
    public CompletableFuture<GroupLists.Page> list(
            Target target, int shard, GroupLists.Query query) {
        ListGroupsRequest request =
                ListGroupsRequest.newBuilder()
                        .addShards(shard)
                        .setPageSize(query.size())
                        .setPageToken(PageToken.after(query.after()))
                        .addAllStates(query.phases().stream().map(GroupCodec::toProto).toList())
                        .build();
        return send(target, GroupServiceGrpc.getListGroupsMethod(), request)
                .thenApply(GroupCodec::fromProto);
    }

    @Override
    public ShareGroupCoordinator shareGroups(Target target) {
        return new GrpcShareCoordinator(this, target);
    }

    <Q, A> CompletableFuture<A> send(Target target, MethodDescriptor<Q, A> method, Q request) {
        return forwarder
                .send(target.nodeId(), method, request, target.timeout(), target.context())
                .orElseGet(() -> CompletableFuture.failedFuture(unknownAddress(target.nodeId())));
    }

    static RejectedException unknownAddress(int nodeId) {
        return new RejectedException(
                ErrorCode.NOT_COORDINATOR,
                "the address of node " + nodeId + ", the group's coordinator, is unknown");
    }
}
