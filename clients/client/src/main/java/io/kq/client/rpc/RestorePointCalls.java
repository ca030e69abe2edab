package io.kq.client.rpc;

import io.kq.client.admin.RestorePoint;
import io.kq.v1.ListRemainingCopiesRequest;
import io.kq.v1.ListRestorePointsRequest;
import io.kq.v1.PurgeDeletedRecordsRequest;
import io.kq.v1.RestorePointServiceGrpc;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The calls about restore points. Any thread; futures complete on the loop. */
public record RestorePointCalls(UnaryCalls calls) {

    public CompletableFuture<List<RestorePoint>> list() {
        return calls.call(
                        RestorePointServiceGrpc.getListRestorePointsMethod(),
                        ListRestorePointsRequest.getDefaultInstance())
                .thenApply(
                        all -> all.getPointsList().stream().map(RestorePointCalls::point).toList());
    }

    private static RestorePoint point(io.kq.v1.RestorePoint point) {
        long millis = point.getCompleteUntilMs();
        Instant until = millis == Long.MAX_VALUE ? Instant.MAX : Instant.ofEpochMilli(millis);
        return new RestorePoint(
                Instant.ofEpochMilli(point.getTakenAtMs()),
                point.getClusterId(),
                millis == 0 ? Optional.empty() : Optional.of(until),
                point.getPartial(),
                point.getPartialTopicsList());
    }

    public CompletableFuture<List<String>> purgeDeletedRecords(String topic, boolean force) {
        return calls.call(
                        RestorePointServiceGrpc.getPurgeDeletedRecordsMethod(),
                        PurgeDeletedRecordsRequest.newBuilder()
                                .setTopic(topic)
                                .setForce(force)
                                .build())
                .thenApply(response -> List.copyOf(response.getRemainingList()));
    }

    public CompletableFuture<List<String>> listRemainingCopies(String topic) {
        return calls.callNewer(
                        RestorePointServiceGrpc.getListRemainingCopiesMethod(),
                        ListRemainingCopiesRequest.newBuilder().setTopic(topic).build())
                .thenApply(response -> List.copyOf(response.getRemainingList()));
    }
}
