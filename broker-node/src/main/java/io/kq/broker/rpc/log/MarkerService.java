package io.kq.broker.rpc.log;

import io.grpc.stub.StreamObserver;
import io.kq.broker.request.log.LogOperations;
import io.kq.broker.request.log.Markers;
import io.kq.broker.rpc.Answers;
import io.kq.broker.rpc.UuidBytes;
import io.kq.internal.v1.MarkerServiceGrpc.MarkerServiceImplBase;
import io.kq.internal.v1.WriteMarkerRequest;
import io.kq.internal.v1.WriteMarkerResponse;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.record.TransactionMarker;

/** Appends the markers of coordinators on other nodes. Served on the node port only. */
public final class MarkerService extends MarkerServiceImplBase {
    private final Markers markers;

    public MarkerService(LogOperations operations) {
        this.markers = operations.markers();
    }

    @Override
    public void writeMarker(
            WriteMarkerRequest request, StreamObserver<WriteMarkerResponse> observer) {
        TopicIdPartition partition =
                new TopicIdPartition(
                        UuidBytes.parse(request.getTopicId(), "topic_id"), request.getPartition());
        TransactionMarker marker =
                new TransactionMarker(
                        request.getProducerId(),
                        ProducerCalls.epoch(request.getProducerEpoch()),
                        request.getCommit(),
                        request.getCoordinatorEpoch());
        Answers.unary(
                observer,
                () -> markers.writeLocally(partition, marker),
                done -> WriteMarkerResponse.getDefaultInstance());
    }
}
