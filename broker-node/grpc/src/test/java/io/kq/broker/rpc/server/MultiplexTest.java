package io.kq.broker.rpc.server;

import static io.kq.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.grpc.Context;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import io.kq.broker.rpc.Answers;
import io.kq.broker.rpc.CallMultiplexer;
import io.kq.broker.rpc.MultiplexedMethod;
import io.kq.internal.v1.FindCommitsRequest;
import io.kq.internal.v1.FindCommitsResponse;
import io.kq.internal.v1.MarkerServiceGrpc;
import io.kq.internal.v1.WriteMarkerRequest;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.rpc.netty.TunedTransport;
import io.kq.runtime.ManualClock;
import io.netty.channel.EventLoopGroup;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Both ends of a stream, over a socket. A call carries a number, which its response repeats. */
class MultiplexTest {

    private static final MethodDescriptor<FindCommitsRequest, FindCommitsResponse> METHOD =
            MarkerServiceGrpc.getFindCommitsMethod();
    private static final Duration LONG = Duration.ofMinutes(1);

    /** The call that the handler holds until {@link #release} completes. */
    private static final long HELD = -1;

    private static final long THROWS = -2;

    private final ManualClock clock = new ManualClock();
    private final EventLoopGroup loops = TunedTransport.eventLoops("multiplex-test", 2);
    private final CallCounts counts = new CallCounts();
    private final GatedRegistry services = new GatedRegistry(counts, method -> method);
    private final CompletableFuture<Void> held = new CompletableFuture<>();
    private final CompletableFuture<Void> release = new CompletableFuture<>();
    private final Set<Long> unary = ConcurrentHashMap.newKeySet();
    private final AtomicLong numbers = new AtomicLong();

    private Server server;
    private ManagedChannel channel;
    private CallMultiplexer calls;

    @BeforeEach
    void startWithoutStreams() throws IOException {
        var plain =
                new MarkerServiceGrpc.MarkerServiceImplBase() {
                    @Override
                    public void findCommits(
                            FindCommitsRequest request,
                            StreamObserver<FindCommitsResponse> observer) {
                        unary.add(request.getProducerIds(0));
                        Answers.unary(observer, () -> handle(request), response -> response);
                    }
                };
        services.add(List.of(plain.bindService()), true);
        server =
                TunedTransport.server(
                                NettyServerBuilder.forAddress(
                                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0)),
                                loops)
                        .fallbackHandlerRegistry(services)
                        .intercept(new CallGuard(counts, clock, true))
                        .build()
                        .start();
        channel = TunedTransport.channel("127.0.0.1", server.getPort(), loops).build();
        calls = new CallMultiplexer(channel, loops, clock);
    }

    @AfterEach
    void stop() throws InterruptedException {
        channel.shutdownNow().awaitTermination(1, TimeUnit.MINUTES);
        server.shutdownNow().awaitTermination();
        loops.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
    }

    private CompletableFuture<FindCommitsResponse> handle(FindCommitsRequest request) {
        long number = request.getProducerIds(0);
        FindCommitsResponse.Builder response = FindCommitsResponse.newBuilder();
        response.addCommitsBuilder().setProducerId(number);
        if (number == THROWS) {
            throw new RejectedException(ErrorCode.NOT_LEADER, "ask node 2").with("leader_id", "2");
        }
        if (number == HELD) {
            held.complete(null);
            return release.thenApply(released -> response.build());
        }
        return CompletableFuture.completedFuture(response.build());
    }

    private CompletableFuture<Long> ask(long number, Duration timeout) {
        return calls.ask(
                        METHOD,
                        FindCommitsRequest.newBuilder().addProducerIds(number).build(),
                        timeout)
                .thenApply(response -> response.getCommits(0).getProducerId());
    }

    private boolean aCallUsesTheStream() {
        long number = numbers.incrementAndGet();
        assertThat(ask(number, LONG).join()).isEqualTo(number);
        return !unary.contains(number);
    }

    private MultiplexService openStream() {
        MultiplexService streams =
                new MultiplexService(
                        List.of(new MultiplexedMethod<>(METHOD, this::handle)), counts, clock);
        services.add(List.of(streams.bindService()), true);
        clock.advance(LONG);
        eventually("the stream is open", this::aCallUsesTheStream);
        return streams;
    }

    private CompletableFuture<Long> hold(Duration timeout) {
        CompletableFuture<Long> call = ask(HELD, timeout);
        held.join();
        assertThat(unary).doesNotContain(HELD);
        return call;
    }

    private static RejectedException failureOf(CompletableFuture<?> call) {
        return (RejectedException) Objects.requireNonNull(catchThrowable(call::join).getCause());
    }

    private static void assertOutcomeUnknown(CompletableFuture<?> call, ErrorCode code) {
        assertThat(failureOf(call))
                .extracting(RejectedException::code, RejectedException::definite)
                .containsExactly(code, false);
    }

    @Test
    void anOlderNodeGetsOrdinaryCallsUntilItIsUpgraded() {
        assertThat(aCallUsesTheStream()).isFalse();
        assertThat(aCallUsesTheStream()).isFalse();

        openStream();

        assertThat(aCallUsesTheStream()).isTrue();
    }

    @Test
    void aMethodThatTheNodeDoesNotListIsAnOrdinaryCall() {
        openStream();

        var call =
                calls.ask(
                        MarkerServiceGrpc.getWriteMarkerMethod(),
                        WriteMarkerRequest.getDefaultInstance(),
                        LONG);

        assertThat(failureOf(call).code()).isEqualTo(ErrorCode.UNSUPPORTED);
    }

    @Test
    void aSlowCallHoldsUpNoOtherAndEachGetsItsOwnResponse() {
        openStream();
        CompletableFuture<Long> slow = hold(LONG);

        List<CompletableFuture<Long>> others =
                IntStream.range(0, 300).parallel().mapToObj(i -> ask(i, LONG)).toList();

        for (int i = 0; i < others.size(); i++) {
            assertThat(others.get(i).join()).isEqualTo(i);
        }
        assertThat(slow).isNotDone();
        release.complete(null);
        assertThat(slow.join()).isEqualTo(HELD);
    }

    @Test
    void aRejectionIsTheSameAsInAnOrdinaryCallAndIsCounted() {
        RejectedException ordinary = failureOf(ask(THROWS, LONG));
        unary.clear();
        openStream();

        RejectedException streamed = failureOf(ask(THROWS, LONG));

        assertThat(unary).doesNotContain(THROWS);
        assertThat(streamed)
                .extracting(
                        RejectedException::code,
                        RejectedException::getMessage,
                        RejectedException::definite,
                        RejectedException::metadata)
                .containsExactly(
                        ErrorCode.NOT_LEADER, ordinary.getMessage(), true, ordinary.metadata());
        eventually(
                "both are counted",
                () -> counts.of(METHOD).failures().equals(Map.of("NOT_LEADER", 2L)));
        assertThat(aCallUsesTheStream()).isTrue();
    }

    @Test
    void aTimeoutEndsOnlyItsCallAndTheLateResponseIsDropped() {
        openStream();

        assertOutcomeUnknown(hold(Duration.ofMillis(10)), ErrorCode.DEADLINE_EXCEEDED);

        release.complete(null);
        assertThat(aCallUsesTheStream()).isTrue();
    }

    @Test
    void aLostConnectionLeavesTheOutcomeUnknown() {
        openStream();
        CompletableFuture<Long> call = hold(LONG);

        server.shutdownNow();

        assertOutcomeUnknown(call, ErrorCode.UNREACHABLE);
    }

    @Test
    void aStoppingNodeServesOrdinaryCallsAndWaitsForNoStream() throws InterruptedException {
        MultiplexService streams = openStream();
        CompletableFuture<Long> call = hold(LONG);

        streams.close();

        assertOutcomeUnknown(call, ErrorCode.UNREACHABLE);
        release.complete(null);
        clock.advance(LONG);
        assertThat(aCallUsesTheStream()).isFalse();
        assertThat(aCallUsesTheStream()).isFalse();
        assertThat(server.shutdown().awaitTermination(1, TimeUnit.MINUTES)).isTrue();
    }

    @Test
    void theStreamOutlivesTheRequestThatOpenedIt() {
        try (Context.CancellableContext request = Context.ROOT.withCancellation()) {
            request.run(this::openStream);
        }

        assertThat(aCallUsesTheStream()).isTrue();
    }

    @Test
    void aReplacedChannelCanEnd() throws InterruptedException {
        openStream();

        calls.close();

        assertThat(channel.shutdown().awaitTermination(1, TimeUnit.MINUTES)).isTrue();
    }
}
