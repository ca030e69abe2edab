package io.kq.broker.rpc.server;

import static io.kq.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.stub.StreamObserver;
import io.kq.broker.config.HostPort;
import io.kq.broker.net.ClientConnections;
import io.kq.broker.rpc.EventLoops;
import io.kq.broker.rpc.GrpcServices;
import io.kq.broker.rpc.access.NodeGate;
import io.kq.broker.rpc.access.StartupGate;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.rpc.RejectionCodec;
import io.kq.runtime.Clock;
import io.kq.runtime.ManualClock;
import io.kq.runtime.TcpProxy;
import io.kq.runtime.heap.MemoryPlan;
import io.kq.v1.GetTopicRequest;
import io.kq.v1.GetTopicResponse;
import io.kq.v1.LogServiceGrpc;
import io.kq.v1.ProduceRequest;
import io.kq.v1.ProduceResponse;
import io.kq.v1.TopicServiceGrpc;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Requests that never arrive completely, on real sockets. */
class MessageGuardIT {

    private static final int MIB = 1 << 20;
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

    private final EventLoops loops = new EventLoops(1);
    private final ClientConnections gate = new ClientConnections(100, 100, Clock.system());
    private final Deque<AutoCloseable> resources = new ArrayDeque<>(List.of(loops));

    @AfterEach
    void close() throws Exception {
        for (AutoCloseable resource : resources) {
            resource.close();
        }
    }

    /** Completes with the first response, or with the code of the call's error. */
    private static final class Outcome<R> implements StreamObserver<R> {
        private final CompletableFuture<Optional<ErrorCode>> error = new CompletableFuture<>();

        Optional<ErrorCode> error() throws Exception {
            return error.get(30, TimeUnit.SECONDS);
        }

        @Override
        public void onNext(R response) {
            error.complete(Optional.empty());
        }

        @Override
        public void onError(Throwable failure) {
            error.complete(Optional.of(RejectionCodec.fromThrowable(failure).code()));
        }

        @Override
        public void onCompleted() {}
    }

    private static final class AcknowledgingLog extends LogServiceGrpc.LogServiceImplBase {
        @Override
        public StreamObserver<ProduceRequest> produce(StreamObserver<ProduceResponse> responses) {
            return new StreamObserver<>() {
                @Override
                public void onNext(ProduceRequest request) {
                    responses.onNext(ProduceResponse.getDefaultInstance());
                }

                @Override
                public void onError(Throwable failure) {}

                @Override
                public void onCompleted() {}
            };
        }
    }

    private ManagedChannel connect(int port) {
        ManagedChannel channel =
                loops.channel(new HostPort(LOOPBACK.getHostAddress(), port)).build();
        resources.push(channel::shutdownNow);
        return channel;
    }

    /** A channel of whose bytes only the first reach the server. */
    private ManagedChannel connectTruncated(int port, long bytes) {
        TcpProxy proxy = new TcpProxy(port);
        resources.push(proxy);
        proxy.truncateRequests(bytes);
        return connect(proxy.port());
    }

    private static Outcome<ProduceResponse> produce(ManagedChannel channel, int bytes) {
        var padding =
                UnknownFieldSet.Field.newBuilder()
                        .addLengthDelimited(ByteString.copyFrom(new byte[bytes]));
        var fields = UnknownFieldSet.newBuilder().addField(1000, padding.build()).build();
        Outcome<ProduceResponse> outcome = new Outcome<>();
        LogServiceGrpc.newStub(channel)
                .produce(outcome)
                .onNext(ProduceRequest.newBuilder().setUnknownFields(fields).build());
        return outcome;
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aRequestWithoutRecordsIsRejectedAtFourMebibytes(boolean clientPort) throws Exception {
        HostPort any = new HostPort(LOOPBACK.getHostAddress(), 0);
        var config =
                new ServerConfig(
                        "CLIENT", any, gate, any, true, Duration.ofMinutes(1), Map.of(), true);
        NodeServer server =
                new NodeServer(config, loops, MemoryPlan.PROCESS, Clock.system(), List.of());
        resources.push(server);
        server.serve(
                new GrpcServices(
                        List.of(new TopicServiceGrpc.TopicServiceImplBase() {}), List.of()),
                new StartupGate(() -> true, Clock.system()),
                new NodeGate());
        int port = clientPort ? server.clientPort() : server.nodePort();
        var outcome = new Outcome<GetTopicResponse>();

        TopicServiceGrpc.newStub(connectTruncated(port, 5 * MIB))
                .getTopic(
                        GetTopicRequest.newBuilder().setName("t".repeat(9 * MIB)).build(), outcome);

        assertThat(outcome.error()).contains(ErrorCode.MESSAGE_TOO_LARGE);
    }

    @Test
    void aStalledProducerHoldsBoundedMemoryAndGivesWay() throws Exception {
        ManualClock clock = new ManualClock();
        IncomingMessages budget = new IncomingMessages(8 * MIB, clock);
        Server server =
                loops.server("CLIENT", new InetSocketAddress(LOOPBACK, 0), gate, Optional.empty())
                        .addStreamTracerFactory(
                                MessageGuard.forClients(budget, loops.clients("CLIENT")))
                        .addService(new AcknowledgingLog())
                        .build()
                        .start();
        resources.push(server::shutdownNow);
        ManagedChannel healthy = connect(server.getPort());
        var stalled = produce(connectTruncated(server.getPort(), 7 * MIB), 9 * MIB);
        eventually("its bytes are counted", () -> budget.usedBytes() > 6 * MIB);

        assertThat(produce(healthy, MIB / 2).error()).isEmpty();
        assertThat(produce(healthy, 5 * MIB).error()).contains(ErrorCode.OVERLOADED);
        clock.advance(IncomingMessages.STALL_TIMEOUT);

        assertThat(produce(healthy, 5 * MIB).error()).isEmpty();
        assertThat(stalled.error()).contains(ErrorCode.UNREACHABLE);
        assertThat(budget.usedBytes()).isZero();
    }
}
