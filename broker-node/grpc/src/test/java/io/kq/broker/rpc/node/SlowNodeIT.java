package io.kq.broker.rpc.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Server;
import io.grpc.stub.StreamObserver;
import io.kq.broker.config.HostPort;
import io.kq.broker.config.HostPort.Peer;
import io.kq.broker.rpc.EventLoops;
import io.kq.broker.rpc.UuidBytes;
import io.kq.internal.v1.BirthServiceGrpc.BirthServiceImplBase;
import io.kq.internal.v1.ContinuityServiceGrpc.ContinuityServiceImplBase;
import io.kq.internal.v1.DescribeReplicasRequest;
import io.kq.internal.v1.DescribeReplicasResponse;
import io.kq.internal.v1.ExchangeMarksRequest;
import io.kq.internal.v1.ExchangeMarksResponse;
import io.kq.internal.v1.IdentifyRequest;
import io.kq.internal.v1.IdentifyResponse;
import io.kq.internal.v1.StorageServiceGrpc.StorageServiceImplBase;
import io.kq.internal.v1.VoterHistory;
import io.kq.internal.v1.VoterMarks;
import io.kq.metadata.image.BrokerImage;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/**
 * The calls that open a connection of their own. On a starved machine, its TLS handshake alone can
 * take seconds.
 */
class SlowNodeIT {

    private static final Duration ELECTION_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration RESPONSE_TIME = Duration.ofMillis(3500);
    private static final UUID ID = new UUID(1, 1);
    private static final VoterMarks MARKS =
            VoterMarks.newBuilder()
                    .setNodeId(7)
                    .setOwn(VoterHistory.newBuilder().setRaftName(UuidBytes.of(ID)))
                    .build();

    private static <T> void respondLate(StreamObserver<T> caller, T response) {
        CompletableFuture.delayedExecutor(RESPONSE_TIME.toMillis(), TimeUnit.MILLISECONDS)
                .execute(() -> {
                    caller.onNext(response);
                    caller.onCompleted();
                });
    }

    private static final class SlowIdentity extends BirthServiceImplBase {
        @Override
        public void identify(IdentifyRequest request, StreamObserver<IdentifyResponse> caller) {
            respondLate(
                    caller,
                    IdentifyResponse.newBuilder()
                            .setNodeId(7)
                            .setIncarnationId(UuidBytes.of(ID))
                            .build());
        }
    }

    private static final class SlowMarks extends ContinuityServiceImplBase {
        @Override
        public void exchangeMarks(
                ExchangeMarksRequest request, StreamObserver<ExchangeMarksResponse> caller) {
            respondLate(caller, ExchangeMarksResponse.newBuilder().setMarks(MARKS).build());
        }
    }

    private static final class SlowStorage extends StorageServiceImplBase {
        @Override
        public void describeReplicas(
                DescribeReplicasRequest request, StreamObserver<DescribeReplicasResponse> caller) {
            respondLate(caller, DescribeReplicasResponse.getDefaultInstance());
        }
    }

    private static BrokerImage brokerAt(HostPort address) {
        BrokerImage.Endpoint endpoint =
                new BrokerImage.Endpoint(
                        BrokerImage.NODE_LISTENER, address.host(), address.port(), "PLAINTEXT");
        return new BrokerImage(
                7,
                ID,
                1,
                List.of(endpoint),
                "",
                List.of(),
                false,
                false,
                true,
                "test",
                0,
                false,
                false);
    }

    @Test
    void aLongElectionTimeoutLetsEachCallWait() throws IOException {
        InetSocketAddress loopback = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        try (EventLoops loops = new EventLoops(1);
                GrpcMarkExchange exchange = new GrpcMarkExchange(loops, ELECTION_TIMEOUT)) {
            Server node =
                    loops.nodeServer(loopback, Duration.ofMinutes(1))
                            .addService(new SlowIdentity())
                            .addService(new SlowMarks())
                            .addService(new SlowStorage())
                            .build()
                            .start();
            try {
                HostPort address = new HostPort("127.0.0.1", node.getPort());

                var identity = new GrpcVoterDirectory(loops, ELECTION_TIMEOUT).identify(address);
                var sighting =
                        new GrpcNodeProbe(loops, ELECTION_TIMEOUT).probe(address, Optional.empty());
                var marks =
                        exchange.exchange(new Peer(7, address), ContinuityCodec.fromProto(MARKS));
                var reports =
                        new GrpcReplicaProbe(loops, ELECTION_TIMEOUT)
                                .describe(brokerAt(address), List.of());

                assertThat(identity.join().nodeId()).isEqualTo(7);
                assertThat(sighting.join().node().nodeId()).isEqualTo(7);
                assertThat(marks.join().orElseThrow().nodeId()).isEqualTo(7);
                assertThat(reports.join()).isEmpty();
            } finally {
                node.shutdownNow();
            }
        }
    }
}
