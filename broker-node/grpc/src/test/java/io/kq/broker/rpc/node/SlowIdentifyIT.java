package io.kq.broker.rpc.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Server;
import io.grpc.stub.StreamObserver;
import io.kq.broker.config.HostPort;
import io.kq.broker.rpc.EventLoops;
import io.kq.broker.rpc.UuidBytes;
import io.kq.internal.v1.BirthServiceGrpc;
import io.kq.internal.v1.IdentifyRequest;
import io.kq.internal.v1.IdentifyResponse;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** On a starved machine, a TLS handshake alone can take seconds. */
class SlowIdentifyIT {

    private static final Duration ELECTION_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration RESPONSE_TIME = Duration.ofMillis(3500);

    private static final class SlowNode extends BirthServiceGrpc.BirthServiceImplBase {
        @Override
        public void identify(IdentifyRequest request, StreamObserver<IdentifyResponse> caller) {
            IdentifyResponse response =
                    IdentifyResponse.newBuilder()
                            .setNodeId(7)
                            .setIncarnationId(UuidBytes.of(UUID.randomUUID()))
                            .build();
            CompletableFuture.delayedExecutor(RESPONSE_TIME.toMillis(), TimeUnit.MILLISECONDS)
                    .execute(
                            () -> {
                                caller.onNext(response);
                                caller.onCompleted();
                            });
        }
    }

    @Test
    void votersWithALongElectionTimeoutFindASlowNode() throws IOException {
        InetSocketAddress loopback = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        try (EventLoops loops = new EventLoops(1)) {
            Server node =
                    loops.nodeServer(loopback, Duration.ofMinutes(1))
                            .addService(new SlowNode())
                            .build()
                            .start();
            try {
                HostPort address = new HostPort("127.0.0.1", node.getPort());

                var identity = new GrpcVoterDirectory(loops, ELECTION_TIMEOUT).identify(address);
                var sighting =
                        new GrpcNodeProbe(loops, ELECTION_TIMEOUT).probe(address, Optional.empty());

                assertThat(identity.join().nodeId()).isEqualTo(7);
                assertThat(sighting.join().node().nodeId()).isEqualTo(7);
            } finally {
                node.shutdownNow();
            }
        }
    }
}
