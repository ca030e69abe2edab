package io.kq.client.rpc;

import static io.kq.runtime.Eventually.eventually;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Attributes;
import io.grpc.Server;
import io.grpc.ServerTransportFilter;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import io.kq.client.metadata.NodeAddress;
import io.kq.client.rpc.login.Credentials;
import io.kq.protocol.rpc.netty.TransportSettings;
import io.kq.v1.AcknowledgeRequest;
import io.kq.v1.AcknowledgeResponse;
import io.kq.v1.ShareGroupServiceGrpc;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Unary calls, for which gRPC never reports readiness. */
@Timeout(60)
class StreamCallIT {

    private final List<Throwable> bugs = new CopyOnWriteArrayList<>();
    private final ClientLoop loop =
            ClientLoop.start(
                    "unary",
                    Transport.NIO,
                    TransportSettings.defaults(),
                    (where, bug) -> bugs.add(bug));
    private final NodeChannels channels =
            new NodeChannels(loop, "test", Optional.empty(), Credentials.NONE);
    private final AtomicInteger connections = new AtomicInteger();
    private volatile Duration serviceTime = Duration.ZERO;
    private Server server;

    @BeforeEach
    void connect() throws IOException {
        server =
                NettyServerBuilder.forAddress(
                                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                        .addService(new SlowService())
                        .addTransportFilter(new ConnectionCounter())
                        .build()
                        .start();
        eventually("a first call succeeds", () -> call());
    }

    @AfterEach
    void noTaskFailed() {
        loop.close();
        server.shutdownNow();
        assertThat(bugs).isEmpty();
    }

    @Test
    void aCallMayTakeLongerThanAConnectionMay() {
        serviceTime = StreamCall.CONNECT_MAX.plusSeconds(1);

        assertThat(call()).isTrue();
    }

    @Test
    void callsShareAConnection() {
        int before = connections.get();

        assertThat(List.of(call(), call(), call())).containsOnly(true);

        assertThat(connections).hasValue(before);
    }

    /** Waits for the end of a call, and returns whether it got its response. */
    private boolean call() {
        NodeAddress address = NodeAddress.parseAll(List.of("127.0.0.1:" + server.getPort())).get(0);
        Outcome outcome = new Outcome();
        loop.submit(() -> {
            var call =
                    StreamCall.start(
                            loop,
                            channels,
                            address,
                            ShareGroupServiceGrpc.getAcknowledgeMethod(),
                            outcome);
            call.request(2);
            call.send(AcknowledgeRequest.getDefaultInstance());
            call.halfClose();
        });
        return outcome.ended.join();
    }

    private static final class Outcome implements StreamCall.Events<AcknowledgeResponse> {
        private final CompletableFuture<Boolean> ended = new CompletableFuture<>();
        private boolean answered;

        @Override
        public void onReady() {}

        @Override
        public void onMessage(AcknowledgeResponse response) {
            answered = true;
        }

        @Override
        public void onDropped(AcknowledgeResponse response) {}

        @Override
        public void onEnded(boolean wasReady, CallFailure failure) {
            ended.complete(answered);
        }
    }

    private final class SlowService extends ShareGroupServiceGrpc.ShareGroupServiceImplBase {
        @Override
        public void acknowledge(
                AcknowledgeRequest request, StreamObserver<AcknowledgeResponse> responses) {
            CompletableFuture.delayedExecutor(serviceTime.toMillis(), MILLISECONDS)
                    .execute(() -> {
                        responses.onNext(AcknowledgeResponse.getDefaultInstance());
                        responses.onCompleted();
                    });
        }
    }

    private final class ConnectionCounter extends ServerTransportFilter {
        @Override
        public Attributes transportReady(Attributes attributes) {
            connections.incrementAndGet();
            return attributes;
        }
    }
}
