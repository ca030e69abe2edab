package io.kq.broker.rpc.log;

import io.grpc.stub.StreamObserver;
import io.kq.broker.request.log.LastCommits;
import io.kq.broker.request.log.LogOperations;
import io.kq.broker.request.log.Markers;
import io.kq.broker.rpc.Answers;
import io.kq.broker.rpc.MultiplexedMethod;
import io.kq.broker.rpc.UuidBytes;
import io.kq.internal.v1.FindCommitsRequest;
import io.kq.internal.v1.FindCommitsResponse;
import io.kq.internal.v1.MarkerServiceGrpc;
import io.kq.internal.v1.MarkerServiceGrpc.MarkerServiceImplBase;
import io.kq.internal.v1.WriteMarkerRequest;
import io.kq.internal.v1.WriteMarkerResponse;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.record.TransactionMarker;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** Appends and finds markers for other nodes. Served on the node port only. */
public final class MarkerService extends MarkerServiceImplBase {
    private final Markers markers;
    private final LastCommits lastCommits;

    public MarkerService(LogOperations operations) {
        this.markers = operations.markers();
        this.lastCommits = operations.lastCommits();
    }

    @Override
    public void writeMarker(
            WriteMarkerRequest request, StreamObserver<WriteMarkerResponse> observer) {
        Answers.unary(observer, () -> write(request), response -> response);
    }

    public MultiplexedMethod<?, ?> multiplexed() {
        return new MultiplexedMethod<>(MarkerServiceGrpc.getWriteMarkerMethod(), this::write);
    }

    private CompletableFuture<WriteMarkerResponse> write(WriteMarkerRequest request) {
        TopicIdPartition partition =
                new TopicIdPartition(
                        UuidBytes.parse(request.getTopicId(), "topic_id"), request.getPartition());
        TransactionMarker marker =
                new TransactionMarker(
                        request.getProducerId(),
                        ProducerCalls.epoch(request.getProducerEpoch()),
                        request.getCommit(),
                        request.getCoordinatorEpoch());
        return markers.writeLocally(partition, marker, request.getEpochBumped())
                .thenApply(done -> WriteMarkerResponse.getDefaultInstance());
    }

    @Override
    public void findCommits(
            FindCommitsRequest request, StreamObserver<FindCommitsResponse> observer) {
        List<TopicIdPartition> partitions =
                request.getPartitionsList().stream()
                        .map(one ->
                                new TopicIdPartition(
                                        UuidBytes.parse(one.getTopicId(), "topic_id"),
                                        one.getPartition()))
                        .toList();
        Answers.unary(
                observer,
                () -> lastCommits.find(partitions, Set.copyOf(request.getProducerIdsList())),
                MarkerService::response);
    }

    private static FindCommitsResponse response(Set<TransactionMarker> commits) {
        FindCommitsResponse.Builder response = FindCommitsResponse.newBuilder();
        for (TransactionMarker commit : commits) {
            response.addCommitsBuilder()
                    .setProducerId(commit.producerId())
                    .setProducerEpoch(commit.producerEpoch())
                    .setCoordinatorEpoch(commit.coordinatorEpoch());
        }
        return response.build();
    }
}
