package io.kq.broker.rpc.sharestate;

import com.google.protobuf.ByteString;
import io.grpc.Channel;
import io.grpc.MethodDescriptor;
import io.kq.broker.request.share.ShareNode;
import io.kq.broker.rpc.NodeChannels;
import io.kq.broker.rpc.PackedProduce;
import io.kq.broker.rpc.UnaryCall;
import io.kq.broker.share.ShareDescription;
import io.kq.broker.share.UnsentRecords;
import io.kq.broker.share.state.StateCommand;
import io.kq.internal.v1.AppendDeadLettersRequest;
import io.kq.internal.v1.ApplyShareStateRequest;
import io.kq.internal.v1.DescribeSharePartitionsRequest;
import io.kq.internal.v1.DescribeSharePartitionsResponse;
import io.kq.internal.v1.EndShareBackoffsRequest;
import io.kq.internal.v1.EndShareBackoffsResponse;
import io.kq.internal.v1.ReadSharePositionsRequest;
import io.kq.internal.v1.ReserveShareMemberRequest;
import io.kq.internal.v1.ReserveShareMemberResponse;
import io.kq.internal.v1.ShareStateServiceGrpc;
import io.kq.metadata.group.ShareStart;
import io.kq.protocol.MessageLimits;
import io.kq.protocol.SharePosition;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.TopicPartition;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Calls the {@link ShareStateService} of one other node. */
public record GrpcShareNode(NodeChannels channels, int nodeId) implements ShareNode {

    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    @Override
    public CompletableFuture<List<StateCommand.Result>> apply(
            int statePartition, List<StateCommand> commands) {
        ApplyShareStateRequest.Builder request =
                ApplyShareStateRequest.newBuilder().setPartition(statePartition);
        commands.forEach(command -> request.addCommands(ShareStateMessages.toProto(command)));
        return ask(ShareStateServiceGrpc.getApplyShareStateMethod(), request.build())
                .thenApply(response ->
                        response.getResultsList().stream()
                                .map(ShareStateMessages::result)
                                .toList());
    }

    @Override
    public CompletableFuture<Map<TopicIdPartition, ShareDescription>> describe(
            String groupId, Map<TopicIdPartition, ShareStart> starts) {
        return askEach(
                request -> ask(ShareStateServiceGrpc.getDescribeSharePartitionsMethod(), request),
                groupId,
                starts);
    }

    @Override
    public CompletableFuture<Map<TopicIdPartition, ShareDescription>> endBackoffs(
            String groupId, Map<TopicIdPartition, ShareStart> starts) {
        return askEach(this::askToEndBackoffs, groupId, starts);
    }

    private CompletableFuture<DescribeSharePartitionsResponse> askToEndBackoffs(
            DescribeSharePartitionsRequest partitions) {
        var request = EndShareBackoffsRequest.newBuilder().setPartitions(partitions).build();
        return ask(ShareStateServiceGrpc.getEndShareBackoffsMethod(), request)
                .thenApply(EndShareBackoffsResponse::getPartitions);
    }

    private CompletableFuture<Map<TopicIdPartition, ShareDescription>> askEach(
            Function<
                            DescribeSharePartitionsRequest,
                            CompletableFuture<DescribeSharePartitionsResponse>>
                    call,
            String groupId,
            Map<TopicIdPartition, ShareStart> starts) {
        List<TopicIdPartition> order = List.copyOf(starts.keySet());
        return call.apply(SharePositionMessages.request(groupId, starts))
                .thenApply(response -> {
                    Map<TopicIdPartition, ShareDescription> found = new HashMap<>();
                    for (int i = 0; i < order.size(); i++) {
                        found.put(
                                order.get(i),
                                ShareStateMessages.description(response.getPartitions(i)));
                    }
                    return found;
                });
    }

    @Override
    public CompletableFuture<Map<TopicIdPartition, SharePosition>> positions(
            String groupId, Map<TopicIdPartition, ShareStart> starts) {
        var request =
                ReadSharePositionsRequest.newBuilder()
                        .setPartitions(SharePositionMessages.request(groupId, starts))
                        .build();
        return ask(ShareStateServiceGrpc.getReadSharePositionsMethod(), request)
                .thenApply(SharePositionMessages::positions);
    }

    @Override
    public CompletableFuture<Void> appendDeadLetters(TopicPartition partition, ByteBuffer batch) {
        Optional<? extends Channel> channel = channels.toNode(nodeId);
        if (batch.remaining() > MessageLimits.ORDINARY_BATCH_BYTES_MAX && channel.isPresent()) {
            return PackedProduce.send(channel.get(), partition, batch, TIMEOUT);
        }
        AppendDeadLettersRequest request =
                AppendDeadLettersRequest.newBuilder()
                        .setTopic(partition.topic())
                        .setPartition(partition.partition())
                        .setBatch(ByteString.copyFrom(batch.duplicate()))
                        .build();
        return ask(ShareStateServiceGrpc.getAppendDeadLettersMethod(), request)
                .thenAccept(response -> {});
    }

    @Override
    public CompletableFuture<Void> returnUnsent(UnsentRecords unsent) {
        return ask(
                        ShareStateServiceGrpc.getReturnUnsentRecordsMethod(),
                        ShareStateMessages.request(unsent))
                .thenAccept(response -> {});
    }

    @Override
    public CompletableFuture<Boolean> reserve(
            String groupId, String memberId, String principal, int brokerId) {
        ReserveShareMemberRequest request =
                ReserveShareMemberRequest.newBuilder()
                        .setGroupId(groupId)
                        .setMemberId(memberId)
                        .setPrincipal(principal)
                        .setBrokerId(brokerId)
                        .build();
        return ask(ShareStateServiceGrpc.getReserveShareMemberMethod(), request)
                .thenApply(ReserveShareMemberResponse::getReserved);
    }

    private <Q, A> CompletableFuture<A> ask(MethodDescriptor<Q, A> method, Q request) {
        return UnaryCall.askNode(channels, nodeId, method, request, TIMEOUT);
    }
}
