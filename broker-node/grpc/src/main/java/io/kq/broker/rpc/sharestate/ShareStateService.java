package io.kq.broker.rpc.sharestate;

import static java.util.Objects.requireNonNull;

import io.grpc.stub.StreamObserver;
import io.kq.broker.request.share.ShareNode;
import io.kq.broker.rpc.Answers;
import io.kq.broker.share.ShareDescription;
import io.kq.broker.share.state.StateCommand;
import io.kq.internal.v1.AppendDeadLettersRequest;
import io.kq.internal.v1.AppendDeadLettersResponse;
import io.kq.internal.v1.ApplyShareStateRequest;
import io.kq.internal.v1.ApplyShareStateResponse;
import io.kq.internal.v1.DescribeSharePartitionsRequest;
import io.kq.internal.v1.DescribeSharePartitionsResponse;
import io.kq.internal.v1.EndShareBackoffsRequest;
import io.kq.internal.v1.EndShareBackoffsResponse;
import io.kq.internal.v1.ReadSharePositionsRequest;
import io.kq.internal.v1.ReadSharePositionsResponse;
import io.kq.internal.v1.ReserveShareMemberRequest;
import io.kq.internal.v1.ReserveShareMemberResponse;
import io.kq.internal.v1.ReturnUnsentRecordsRequest;
import io.kq.internal.v1.ReturnUnsentRecordsResponse;
import io.kq.internal.v1.ShareStateServiceGrpc.ShareStateServiceImplBase;
import io.kq.metadata.group.ShareStart;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.TopicPartition;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;

/** Serves this node's {@link ShareNode}, on the node port only. */
public final class ShareStateService extends ShareStateServiceImplBase {

    private final ShareNode node;

    public ShareStateService(ShareNode node) {
        this.node = node;
    }

    @Override
    public void applyShareState(
            ApplyShareStateRequest request, StreamObserver<ApplyShareStateResponse> observer) {
        List<StateCommand> commands =
                request.getCommandsList().stream().map(ShareStateMessages::command).toList();
        Answers.unary(
                observer,
                () -> node.apply(request.getPartition(), commands),
                results -> {
                    ApplyShareStateResponse.Builder response = ApplyShareStateResponse.newBuilder();
                    results.forEach(
                            result -> response.addResults(ShareStateMessages.toProto(result)));
                    return response.build();
                });
    }

    @Override
    public void describeSharePartitions(
            DescribeSharePartitionsRequest request,
            StreamObserver<DescribeSharePartitionsResponse> observer) {
        Answers.unary(observer, () -> answerEach(request, node::describe), response -> response);
    }

    @Override
    public void endShareBackoffs(
            EndShareBackoffsRequest request, StreamObserver<EndShareBackoffsResponse> observer) {
        Answers.unary(
                observer,
                () -> answerEach(request.getPartitions(), node::endBackoffs),
                found -> EndShareBackoffsResponse.newBuilder().setPartitions(found).build());
    }

    private static CompletableFuture<DescribeSharePartitionsResponse> answerEach(
            DescribeSharePartitionsRequest request,
            BiFunction<
                            String,
                            Map<TopicIdPartition, ShareStart>,
                            CompletableFuture<Map<TopicIdPartition, ShareDescription>>>
                    call) {
        Map<TopicIdPartition, ShareStart> starts = SharePositionMessages.starts(request);
        return call.apply(request.getGroupId(), starts)
                .thenApply(found -> {
                    DescribeSharePartitionsResponse.Builder response =
                            DescribeSharePartitionsResponse.newBuilder();
                    for (TopicIdPartition id : starts.keySet()) {
                        response.addPartitions(
                                ShareStateMessages.toProto(requireNonNull(found.get(id))));
                    }
                    return response.build();
                });
    }

    @Override
    public void readSharePositions(
            ReadSharePositionsRequest request,
            StreamObserver<ReadSharePositionsResponse> observer) {
        DescribeSharePartitionsRequest asked = request.getPartitions();
        Answers.unary(
                observer,
                () -> node.positions(asked.getGroupId(), SharePositionMessages.starts(asked)),
                SharePositionMessages::response);
    }

    @Override
    public void appendDeadLetters(
            AppendDeadLettersRequest request, StreamObserver<AppendDeadLettersResponse> observer) {
        Answers.unary(
                observer,
                () ->
                        node.appendDeadLetters(
                                new TopicPartition(request.getTopic(), request.getPartition()),
                                ByteBuffer.wrap(request.getBatch().toByteArray())),
                done -> AppendDeadLettersResponse.getDefaultInstance());
    }

    @Override
    public void returnUnsentRecords(
            ReturnUnsentRecordsRequest request,
            StreamObserver<ReturnUnsentRecordsResponse> observer) {
        Answers.unary(
                observer,
                () -> node.returnUnsent(ShareStateMessages.unsent(request)),
                done -> ReturnUnsentRecordsResponse.getDefaultInstance());
    }

    @Override
    public void reserveShareMember(
            ReserveShareMemberRequest request,
            StreamObserver<ReserveShareMemberResponse> observer) {
        Answers.unary(
                observer,
                () ->
                        node.reserve(
                                request.getGroupId(),
                                request.getMemberId(),
                                request.getPrincipal(),
                                request.getBrokerId()),
                reserved -> ReserveShareMemberResponse.newBuilder().setReserved(reserved).build());
    }
}
