package io.kq.broker.rpc.group;

import io.grpc.BindableService;
import io.grpc.ServerInterceptors;
import io.grpc.ServerServiceDefinition;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.kq.broker.request.InflightBudget;
import io.kq.broker.request.RequestContext;
import io.kq.broker.request.group.GroupLists;
import io.kq.broker.request.group.GroupRequests;
import io.kq.broker.request.group.NamedPartition;
import io.kq.broker.request.group.PartitionOffset;
import io.kq.broker.rpc.Answers;
import io.kq.broker.rpc.NodeChannels;
import io.kq.broker.rpc.PageToken;
import io.kq.broker.rpc.access.Access;
import io.kq.protocol.SortedCopy;
import io.kq.runtime.work.PendingRequests;
import io.kq.v1.CommitOffsetsRequest;
import io.kq.v1.CommitOffsetsResponse;
import io.kq.v1.DeleteGroupRequest;
import io.kq.v1.DeleteGroupResponse;
import io.kq.v1.DeleteOffsetsRequest;
import io.kq.v1.DeleteOffsetsResponse;
import io.kq.v1.FetchOffsetsRequest;
import io.kq.v1.FetchOffsetsResponse;
import io.kq.v1.GetGroupRequest;
import io.kq.v1.GetGroupResponse;
import io.kq.v1.GroupServiceGrpc.GroupServiceImplBase;
import io.kq.v1.ListGroupsRequest;
import io.kq.v1.ListGroupsResponse;
import io.kq.v1.RemoveMembersRequest;
import io.kq.v1.RemoveMembersResponse;
import io.kq.v1.SessionRequest;
import io.kq.v1.SessionResponse;
import java.util.List;

/** {@code kq.v1.GroupService} on this node, for the client port and the node port. Any thread. */
public final class GroupService extends GroupServiceImplBase {

    /** Of commits that are not answered; beyond it a member is not read on. */
    public static final long CONNECTION_BYTES_MAX = 1 << 20;

    private final GroupRequests groups;
    private final NodeChannels channels;
    private final InflightBudget budget;
    private final PendingRequests commits;

    private GroupService(
            GroupRequests groups,
            NodeChannels channels,
            InflightBudget budget,
            PendingRequests commits) {
        this.groups = groups;
        this.channels = channels;
        this.budget = budget;
        this.commits = commits;
    }

    /**
     * The service, ready to be added to a server.
     *
     * @param channels carry the sessions of groups that other nodes coordinate
     * @param budget bound of what waits for coordinators of this node; {@link
     *     #CONNECTION_BYTES_MAX} for each connection
     * @param commits follows the offset commits of the sessions
     */
    public static BindableService of(
            GroupRequests groups,
            NodeChannels channels,
            InflightBudget budget,
            PendingRequests commits) {
        GroupService service = new GroupService(groups, channels, budget, commits);
        ServerServiceDefinition definition =
                ServerInterceptors.intercept(service, GroupCaller.interceptor());
        return () -> definition;
    }

    private static RequestContext context() {
        return Access.current().context();
    }

    @Override
    public StreamObserver<SessionRequest> session(StreamObserver<SessionResponse> observer) {
        return new SessionCall(
                groups,
                channels,
                budget,
                commits,
                context(),
                GroupCaller.current(),
                (ServerCallStreamObserver<SessionResponse>) observer);
    }

    @Override
    public void commitOffsets(
            CommitOffsetsRequest request, StreamObserver<CommitOffsetsResponse> observer) {
        List<PartitionOffset> expected = GroupCodec.offsetsFromProto(request.getExpectedList());
        List<PartitionOffset> offsets = GroupCodec.offsetsFromProto(request.getOffsetsList());
        Answers.unary(
                observer,
                () ->
                        groups.offsets()
                                .reset(
                                        context(),
                                        request.getGroup(),
                                        offsets,
                                        expected,
                                        request.getValidateOnly()),
                done -> CommitOffsetsResponse.getDefaultInstance());
    }

    @Override
    public void fetchOffsets(
            FetchOffsetsRequest request, StreamObserver<FetchOffsetsResponse> observer) {
        List<NamedPartition> wanted = GroupCodec.partitionsFromProto(request.getPartitionsList());
        Answers.unary(
                observer,
                () ->
                        groups.offsets()
                                .fetch(
                                        context(),
                                        request.getGroup(),
                                        wanted,
                                        request.getRequireStable()),
                offsets ->
                        FetchOffsetsResponse.newBuilder()
                                .addAllOffsets(GroupCodec.offsetsToProto(offsets))
                                .build());
    }

    @Override
    public void listGroups(ListGroupsRequest request, StreamObserver<ListGroupsResponse> observer) {
        int size = PageToken.size(request.getPageSize());
        GroupLists.Query query =
                new GroupLists.Query(
                        PageToken.parse(request.getPageToken()),
                        size,
                        GroupCodec.phases(request.getStatesList()));
        Answers.unary(
                observer,
                () ->
                        groups.lists()
                                .page(context(), SortedCopy.setOf(request.getShardsList()), query),
                GroupCodec::toProto);
    }

    @Override
    public void getGroup(GetGroupRequest request, StreamObserver<GetGroupResponse> observer) {
        Answers.unary(
                observer,
                () -> groups.admin().describe(context(), request.getGroup()),
                GroupCodec::toProto);
    }

    @Override
    public void deleteGroup(
            DeleteGroupRequest request, StreamObserver<DeleteGroupResponse> observer) {
        Answers.unary(
                observer,
                () -> groups.admin().delete(context(), request.getGroup()),
                done -> DeleteGroupResponse.getDefaultInstance());
    }

    @Override
    public void deleteOffsets(
            DeleteOffsetsRequest request, StreamObserver<DeleteOffsetsResponse> observer) {
        List<NamedPartition> named = GroupCodec.partitionsFromProto(request.getPartitionsList());
        Answers.unary(
                observer,
                () ->
                        request.getAllowActive()
                                ? groups.admin()
                                        .deleteUnsubscribedOffsets(
                                                context(), request.getGroup(), named)
                                : groups.offsets().delete(context(), request.getGroup(), named),
                deleted ->
                        DeleteOffsetsResponse.newBuilder()
                                .addAllDeleted(GroupCodec.partitionsToProto(deleted))
                                .build());
    }

    @Override
    public void removeMembers(
            RemoveMembersRequest request, StreamObserver<RemoveMembersResponse> observer) {
        Answers.unary(
                observer,
                () ->
                        groups.admin()
                                .removeMembers(
                                        context(),
                                        request.getGroup(),
                                        request.getInstanceIdsList()),
                removed ->
                        RemoveMembersResponse.newBuilder()
                                .addAllRemovedInstanceIds(removed)
                                .build());
    }
}
