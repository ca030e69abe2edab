package io.kq.broker.rpc.log;

import io.kq.broker.partition.RemoteLeader;
import io.kq.broker.request.log.RecordDeletions.Deletion;
import io.kq.broker.request.log.Routed;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.rpc.RejectionCodec;
import io.kq.runtime.Bugs;
import io.kq.v1.DeleteRecordsRequest;
import io.kq.v1.DeleteRecordsResponse;
import io.kq.v1.LogServiceGrpc;
import io.kq.v1.RecordDeletion;
import io.kq.v1.RecordDeletionResult;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** One DeleteRecords call: answered when every deletion is, in their order. */
final class DeleteRecordsCall {

    private DeleteRecordsCall() {}

    static CompletableFuture<DeleteRecordsResponse> start(
            LogServiceContext serviceContext, CallOrigin origin, DeleteRecordsRequest request) {
        List<Deletion> deletions =
                request.getDeletionsList().stream()
                        .map(one ->
                                new Deletion(
                                        one.getTopic(), one.getPartition(), one.getBeforeOffset()))
                        .toList();
        List<Routed<Long>> routed =
                serviceContext.operations().deletions().delete(origin.context(), deletions);
        List<CompletableFuture<RecordDeletionResult>> results = new ArrayList<>();
        for (int i = 0; i < routed.size(); i++) {
            RecordDeletion deletion = request.getDeletions(i);
            results.add(
                    routed.get(i)
                            .orForward(
                                    start -> named(deletion).setLogStartOffset(start).build(),
                                    leader -> forward(serviceContext, origin, leader, deletion))
                            .exceptionally(failure -> failed(deletion, failure)));
        }
        return CompletableFuture.allOf(results.toArray(CompletableFuture[]::new))
                .thenApply(done ->
                        DeleteRecordsResponse.newBuilder()
                                .addAllResults(
                                        results.stream().map(CompletableFuture::join).toList())
                                .build());
    }

    private static CompletableFuture<RecordDeletionResult> forward(
            LogServiceContext serviceContext,
            CallOrigin origin,
            RemoteLeader leader,
            RecordDeletion deletion) {
        if (!serviceContext.mayForward(origin)) {
            throw leader.notLeader();
        }
        return LeaderCalls.ask(
                        serviceContext,
                        origin,
                        leader,
                        LogServiceGrpc.getDeleteRecordsMethod(),
                        DeleteRecordsRequest.newBuilder().addDeletions(deletion).build())
                .thenApply(DeleteRecordsCall::only);
    }

    /** The leader's answer; without one nobody knows what it did. */
    static RecordDeletionResult only(DeleteRecordsResponse response) {
        if (response.getResultsCount() != 1) {
            throw new RejectedException(
                            ErrorCode.UNREACHABLE,
                            "the leader returned "
                                    + response.getResultsCount()
                                    + " results for one deletion")
                    .indefinite();
        }
        return response.getResults(0);
    }

    private static RecordDeletionResult.Builder named(RecordDeletion deletion) {
        return RecordDeletionResult.newBuilder()
                .setTopic(deletion.getTopic())
                .setPartition(deletion.getPartition());
    }

    private static RecordDeletionResult failed(RecordDeletion deletion, Throwable failure) {
        Bugs.reportIfBug("Failed to delete records", failure);
        return named(deletion)
                .setLogStartOffset(-1)
                .setError(RejectionCodec.toProto(RejectionCodec.fromThrowable(failure)))
                .build();
    }
}
