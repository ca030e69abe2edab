package io.kq.broker.rpc.group;

import io.grpc.stub.StreamObserver;
import io.kq.broker.request.group.ShareGroupRequests;
import io.kq.broker.rpc.Answers;
import io.kq.internal.v1.DecideShareHeartbeatRequest;
import io.kq.internal.v1.DecideShareHeartbeatResponse;
import io.kq.internal.v1.DeleteShareStartsRequest;
import io.kq.internal.v1.DeleteShareStartsResponse;
import io.kq.internal.v1.ReadShareGroupRequest;
import io.kq.internal.v1.ReadShareGroupResponse;
import io.kq.internal.v1.ReadShareStartsRequest;
import io.kq.internal.v1.ReadShareStartsResponse;
import io.kq.internal.v1.ResetShareStartsRequest;
import io.kq.internal.v1.ResetShareStartsResponse;
import io.kq.internal.v1.ShareCoordinatorServiceGrpc.ShareCoordinatorServiceImplBase;
import io.kq.metadata.codec.ShareGroupCodec;
import io.kq.metadata.sharegroup.ShareGroupCoordinator;
import io.kq.protocol.SortedCopy;
import java.util.function.Function;

/** This node's coordinators of share groups. Served on the node port only. */
public final class ShareCoordinatorService extends ShareCoordinatorServiceImplBase {
    private final Function<String, ShareGroupCoordinator> local;

    public ShareCoordinatorService(ShareGroupRequests requests) {
        this.local = requests.local();
    }

    @Override
    public void decideShareHeartbeat(
            DecideShareHeartbeatRequest request,
            StreamObserver<DecideShareHeartbeatResponse> observer) {
        Answers.unary(
                observer,
                () ->
                        local.apply(request.getGroupId())
                                .heartbeat(ShareCoordinatorCodec.decode(request)),
                reply -> ShareCoordinatorCodec.encode(reply));
    }

    @Override
    public void readShareGroup(
            ReadShareGroupRequest request, StreamObserver<ReadShareGroupResponse> observer) {
        Answers.unary(
                observer,
                () -> local.apply(request.getGroupId()).read(request.getGroupId()),
                group ->
                        ReadShareGroupResponse.newBuilder()
                                .addAllRecords(ShareGroupCodec.encodeGroup(group))
                                .build());
    }

    @Override
    public void readShareStarts(
            ReadShareStartsRequest request, StreamObserver<ReadShareStartsResponse> observer) {
        Answers.unary(
                observer,
                () ->
                        local.apply(request.getGroupId())
                                .starts(
                                        request.getGroupId(),
                                        ShareGroupCodec.decodePartitions(
                                                request.getPartitionsList())),
                starts ->
                        ReadShareStartsResponse.newBuilder()
                                .addAllStarts(ShareGroupCodec.encodeStarts(starts))
                                .build());
    }

    @Override
    public void resetShareStarts(
            ResetShareStartsRequest request, StreamObserver<ResetShareStartsResponse> observer) {
        Answers.unary(
                observer,
                () ->
                        local.apply(request.getGroupId())
                                .reset(ShareCoordinatorCodec.decode(request)),
                done -> ResetShareStartsResponse.getDefaultInstance());
    }

    @Override
    public void deleteShareStarts(
            DeleteShareStartsRequest request, StreamObserver<DeleteShareStartsResponse> observer) {
        Answers.unary(
                observer,
                () ->
                        local.apply(request.getGroupId())
                                .deleteOffsets(
                                        request.getGroupId(),
                                        SortedCopy.setOf(request.getTopicNamesList())),
                names -> DeleteShareStartsResponse.newBuilder().addAllTopicNames(names).build());
    }
}
