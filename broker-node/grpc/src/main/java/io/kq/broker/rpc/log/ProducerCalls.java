package io.kq.broker.rpc.log;

import io.grpc.MethodDescriptor;
import io.kq.broker.partition.RemoteLeader;
import io.kq.broker.request.log.PartitionRef;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.record.TransactionMarker;
import io.kq.v1.LogServiceGrpc;
import io.kq.v1.WriteAbortMarkerRequest;
import io.kq.v1.WriteAbortMarkerResponse;
import java.util.concurrent.CompletableFuture;

/** WriteAbortMarker, which goes to the leader of its partition. */
record ProducerCalls(LogServiceContext serviceContext, CallOrigin origin) {

    CompletableFuture<WriteAbortMarkerResponse> abort(WriteAbortMarkerRequest request) {
        TransactionMarker marker =
                new TransactionMarker(
                        request.getProducerId(),
                        epoch(request.getProducerEpoch()),
                        false,
                        request.getCoordinatorEpoch());
        return serviceContext
                .operations()
                .markers()
                .abort(
                        origin.context(),
                        PartitionRef.byName(request.getTopic(), request.getPartition()),
                        marker)
                .orForward(
                        done -> WriteAbortMarkerResponse.getDefaultInstance(),
                        leader ->
                                forward(
                                        leader,
                                        LogServiceGrpc.getWriteAbortMarkerMethod(),
                                        request));
    }

    /**
     * A producer epoch from the wire.
     *
     * @throws RejectedException INVALID_ARGUMENT
     */
    static short epoch(int epoch) {
        if (epoch < 0 || epoch > Short.MAX_VALUE) {
            throw new RejectedException(
                    ErrorCode.INVALID_ARGUMENT,
                    "producer_epoch must be 0 to " + Short.MAX_VALUE + ", not " + epoch);
        }
        return (short) epoch;
    }

    private <Q, A> CompletableFuture<A> forward(
            RemoteLeader leader, MethodDescriptor<Q, A> method, Q request) {
        if (!serviceContext.mayForward(origin)) {
            throw leader.notLeader();
        }
        return LeaderCalls.ask(serviceContext, origin, leader, method, request);
    }
}
