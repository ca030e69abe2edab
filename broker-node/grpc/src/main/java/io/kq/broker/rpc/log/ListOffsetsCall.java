package io.kq.broker.rpc.log;

import io.kq.broker.partition.RemoteLeader;
import io.kq.broker.request.Operation;
import io.kq.broker.request.Resource;
import io.kq.broker.request.log.ListedOffset;
import io.kq.broker.request.log.OffsetLookups;
import io.kq.broker.request.log.OffsetSpec;
import io.kq.broker.request.log.PartitionRef;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.rpc.RejectionCodec;
import io.kq.runtime.Bugs;
import io.kq.v1.ListOffsetsRequest;
import io.kq.v1.ListOffsetsResponse;
import io.kq.v1.LogServiceGrpc;
import io.kq.v1.OffsetAnswer;
import io.kq.v1.OffsetQuery;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/** One ListOffsets call: answered when every query is, in their order. */
final class ListOffsetsCall {

    private static final long NONE = -1;

    private final LogServiceContext serviceContext;
    private final CallOrigin origin;
    private final List<CompletableFuture<OffsetAnswer>> answers = new ArrayList<>();
    private final Map<Integer, Elsewhere> elsewhere = new TreeMap<>();

    private final OffsetLookups lookups;

    /** What one other node is asked, and who waits for its answers, in the same order. */
    private record Elsewhere(
            RemoteLeader leader,
            ListOffsetsRequest.Builder request,
            List<CompletableFuture<OffsetAnswer>> waiting) {}

    private ListOffsetsCall(LogServiceContext serviceContext, CallOrigin origin) {
        this.serviceContext = serviceContext;
        this.origin = origin;
        this.lookups = serviceContext.operations().offsets(origin.context());
    }

    static CompletableFuture<ListOffsetsResponse> start(
            LogServiceContext serviceContext, CallOrigin origin, ListOffsetsRequest request) {
        ListOffsetsCall call = new ListOffsetsCall(serviceContext, origin);
        for (OffsetQuery query : request.getQueriesList()) {
            call.answers.add(call.answer(query).exceptionally(failure -> failed(query, failure)));
        }
        call.elsewhere.values().forEach(call::ask);
        CompletableFuture<ListOffsetsResponse> answer =
                CompletableFuture.allOf(call.answers.toArray(CompletableFuture[]::new))
                        .thenApply(done ->
                                ListOffsetsResponse.newBuilder()
                                        .addAllAnswers(
                                                call.answers.stream()
                                                        .map(CompletableFuture::join)
                                                        .toList())
                                        .build());
        call.lookups.start(answer::isCancelled);
        return answer;
    }

    private CompletableFuture<OffsetAnswer> answer(OffsetQuery query) {
        try {
            if (query.getPositionCase() == OffsetQuery.PositionCase.POSITION_NOT_SET) {
                // A denial takes precedence over the invalid query.
                origin.context().require(Operation.LIST_OFFSETS, Resource.topic(query.getTopic()));
            }
            return lookups.find(
                            PartitionRef.byName(query.getTopic(), query.getPartition()),
                            spec(query)
                                    .within(
                                            FetchTargets.isolation(
                                                    query.getIsolation(),
                                                    query.getIsolationValue())),
                            query.getAllowStale())
                    .orForward(found -> answer(query, found), leader -> forward(query, leader));
        } catch (RejectedException invalid) {
            return CompletableFuture.failedFuture(invalid);
        }
    }

    private static OffsetSpec spec(OffsetQuery query) {
        return switch (query.getPositionCase()) {
            case EARLIEST -> OffsetSpec.EARLIEST;
            case LATEST ->
                    query.getSkipTrailingMarkers() ? OffsetSpec.RECORDS_END : OffsetSpec.LATEST;
            case TIMESTAMP_MS -> OffsetSpec.at(query.getTimestampMs());
            case MAX_TIMESTAMP -> OffsetSpec.MAX_TIMESTAMP;
            case EARLIEST_LOCAL -> OffsetSpec.EARLIEST_LOCAL;
            case LATEST_TIERED -> OffsetSpec.LATEST_TIERED;
            case EARLIEST_PENDING_UPLOAD -> OffsetSpec.PENDING_UPLOAD;
            case POSITION_NOT_SET ->
                    throw new RejectedException(
                            ErrorCode.INVALID_ARGUMENT,
                            "specify the earliest offset, the latest offset or a timestamp");
        };
    }

    private static OffsetAnswer answer(OffsetQuery query, ListedOffset found) {
        return OffsetAnswer.newBuilder()
                .setTopic(query.getTopic())
                .setPartition(query.getPartition())
                .setOffset(found.offset())
                .setTimestampMs(found.timestampMillis())
                .setLeaderEpoch(found.leaderEpoch())
                .setSource(FetchTargets.toProto(found.source()))
                .build();
    }

    private CompletableFuture<OffsetAnswer> forward(OffsetQuery query, RemoteLeader route) {
        RemoteLeader leader = serviceContext.forwardRead(origin, route);
        CompletableFuture<OffsetAnswer> waiting = new CompletableFuture<>();
        Elsewhere node =
                elsewhere.computeIfAbsent(
                        leader.nodeId(),
                        id ->
                                new Elsewhere(
                                        leader,
                                        ListOffsetsRequest.newBuilder(),
                                        new ArrayList<>()));
        node.request().addQueries(query);
        node.waiting().add(waiting);
        return waiting;
    }

    private void ask(Elsewhere node) {
        CompletableFuture<?> _ =
                LeaderCalls.ask(
                                serviceContext,
                                origin,
                                node.leader(),
                                LogServiceGrpc.getListOffsetsMethod(),
                                node.request().build())
                        .whenComplete((response, failure) -> answered(node, response, failure));
    }

    private static void answered(Elsewhere node, ListOffsetsResponse response, Throwable failure) {
        for (int i = 0; i < node.waiting().size(); i++) {
            CompletableFuture<OffsetAnswer> waiting = node.waiting().get(i);
            if (failure != null) {
                waiting.completeExceptionally(failure);
            } else if (i < response.getAnswersCount()) {
                waiting.complete(response.getAnswers(i));
            } else {
                waiting.completeExceptionally(
                        new RejectedException(ErrorCode.UNREACHABLE, "no response"));
            }
        }
    }

    private static OffsetAnswer failed(OffsetQuery query, Throwable failure) {
        Bugs.reportIfBug("Failed to look up an offset", failure);
        return OffsetAnswer.newBuilder()
                .setTopic(query.getTopic())
                .setPartition(query.getPartition())
                .setOffset(NONE)
                .setTimestampMs(NONE)
                .setError(RejectionCodec.toProto(RejectionCodec.fromThrowable(failure)))
                .build();
    }
}
