package io.kq.broker.rpc.node;

import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.kq.broker.config.HostPort;
import io.kq.broker.rpc.EventLoops;
import io.kq.broker.rpc.UnaryCall;
import io.kq.broker.rpc.UuidBytes;
import io.kq.internal.v1.AdvanceLogStartsRequest;
import io.kq.internal.v1.DescribeReplicasRequest;
import io.kq.internal.v1.DescribeReplicasResponse;
import io.kq.internal.v1.LogStartAdvance;
import io.kq.internal.v1.ReplicaId;
import io.kq.internal.v1.StorageServiceGrpc;
import io.kq.metadata.controller.ReplicaProbe;
import io.kq.metadata.decision.ReplicaReport;
import io.kq.metadata.image.BrokerImage;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Asks brokers for the ends of their logs, on a connection of its own each time: it is rare. */
public final class GrpcReplicaProbe implements ReplicaProbe {

    private static final Logger LOG = LoggerFactory.getLogger(GrpcReplicaProbe.class);

    private static final Duration TIMEOUT_MIN = Duration.ofSeconds(1);

    private final EventLoops loops;
    private final Duration timeout;

    public GrpcReplicaProbe(EventLoops loops, Duration electionTimeout) {
        this.loops = loops;
        this.timeout = GrpcVoterDirectory.timeout(TIMEOUT_MIN, electionTimeout);
    }

    @Override
    public CompletableFuture<List<Optional<ReplicaReport>>> describe(
            BrokerImage broker, List<TopicIdPartition> replicas) {
        DescribeReplicasRequest request =
                DescribeReplicasRequest.newBuilder()
                        .setBrokerEpoch(broker.brokerEpoch())
                        .addAllReplicas(replicas.stream().map(GrpcReplicaProbe::id).toList())
                        .build();
        return ask(broker, StorageServiceGrpc.getDescribeReplicasMethod(), request)
                .thenApply(GrpcReplicaProbe::ends);
    }

    @Override
    public void delete(BrokerImage broker, List<Deletion> deletions) {
        AdvanceLogStartsRequest.Builder request =
                AdvanceLogStartsRequest.newBuilder().setBrokerEpoch(broker.brokerEpoch());
        for (Deletion deletion : deletions) {
            request.addAdvances(
                    LogStartAdvance.newBuilder()
                            .setReplica(id(deletion.replica()))
                            .setLeaderEpoch(deletion.leaderEpoch())
                            .setLogStartOffset(deletion.startOffset()));
        }
        CompletableFuture<?> _ =
                ask(broker, StorageServiceGrpc.getAdvanceLogStartsMethod(), request.build())
                        .whenComplete((response, failure) -> {
                            if (failure != null) {
                                LOG.debug(
                                        "Failed to request deletions, will retry broker={}",
                                        broker.id(),
                                        failure);
                            }
                        });
    }

    private <Q, R> CompletableFuture<R> ask(
            BrokerImage broker, MethodDescriptor<Q, R> method, Q request) {
        HostPort address =
                broker.endpoint(BrokerImage.NODE_LISTENER)
                        .map(endpoint -> new HostPort(endpoint.host(), endpoint.port()))
                        .orElse(null);
        if (address == null) {
            return CompletableFuture.failedFuture(
                    new RejectedException(
                            ErrorCode.UNREACHABLE, "no address is known for node " + broker.id()));
        }
        ManagedChannel channel = loops.channel(address).build();
        return UnaryCall.ask(channel, method, request, timeout)
                .whenComplete((answer, failure) -> channel.shutdownNow());
    }

    private static ReplicaId id(TopicIdPartition replica) {
        return ReplicaId.newBuilder()
                .setTopicId(UuidBytes.of(replica.topicId()))
                .setPartition(replica.partition())
                .build();
    }

    private static List<Optional<ReplicaReport>> ends(DescribeReplicasResponse response) {
        return response.getEndsList().stream().map(ReplicaReportCodec::fromProto).toList();
    }
}
