package io.kq.broker.rpc.server;

import static io.kq.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.grpc.ClientInterceptors;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.StatusRuntimeException;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.stub.MetadataUtils;
import io.grpc.stub.StreamObserver;
import io.kq.broker.config.HostPort;
import io.kq.broker.net.ClientConnections;
import io.kq.broker.rpc.CallContext;
import io.kq.broker.rpc.EventLoops;
import io.kq.broker.rpc.GrpcServices;
import io.kq.broker.rpc.access.NodeGate;
import io.kq.broker.rpc.access.StartupGate;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.rpc.CallHeaders;
import io.kq.protocol.rpc.RejectionCodec;
import io.kq.runtime.Bugs;
import io.kq.runtime.Clock;
import io.kq.runtime.heap.MemoryPlan;
import io.kq.v1.GetTopicRequest;
import io.kq.v1.GetTopicResponse;
import io.kq.v1.ListTopicsRequest;
import io.kq.v1.Topic;
import io.kq.v1.TopicServiceGrpc;
import io.kq.v1.TopicServiceGrpc.TopicServiceImplBase;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What all calls have in common, over real sockets. */
class NodeServerIT {

    private static final HostPort ANY = new HostPort("127.0.0.1", 0);
    private static final String GET_TOPIC =
            TopicServiceGrpc.getGetTopicMethod().getFullMethodName();

    private EventLoops loops;
    private NodeServer server;
    private ManagedChannel channel;

    /** Answers by the name it is asked for. */
    private static final class SimulatedService extends TopicServiceImplBase {
        @Override
        public void getTopic(GetTopicRequest request, StreamObserver<GetTopicResponse> observer) {
            switch (request.getName()) {
                case "throws-refusal" ->
                        throw new RejectedException(ErrorCode.TOPIC_NOT_FOUND, "no such topic")
                                .with("suggestion", "other");
                case "answers-refusal" ->
                        observer.onError(
                                new CompletionException(
                                        new RejectedException(
                                                ErrorCode.NOT_CONTROLLER, "not here")));
                case "throws-bug" -> throw new IllegalStateException("the password is 1234");
                case "answers-bug" -> observer.onError(new NullPointerException("the secret"));
                case "silent" -> {
                    // The caller's deadline ends it.
                }
                default -> {
                    observer.onNext(
                            GetTopicResponse.newBuilder()
                                    .setTopic(
                                            Topic.newBuilder()
                                                    .setName(
                                                            "forwarded="
                                                                    + CallContext.isForwarded()))
                                    .build());
                    observer.onCompleted();
                }
            }
        }
    }

    @BeforeEach
    void open() {
        loops = new EventLoops(1);
        ClientConnections connections = new ClientConnections(100, 10, Clock.system());
        server =
                new NodeServer(
                        new ServerConfig(
                                "CLIENT",
                                ANY,
                                connections,
                                ANY,
                                true,
                                Duration.ofSeconds(3),
                                Map.of(),
                                true),
                        loops,
                        MemoryPlan.PROCESS,
                        Clock.system(),
                        List.of());
        channel = loops.channel(new HostPort("127.0.0.1", server.clientPort())).build();
    }

    @AfterEach
    void close() {
        channel.shutdownNow();
        server.close(Duration.ofSeconds(1));
        loops.close();
    }

    private void serve() {
        server.serve(
                new GrpcServices(List.of(new SimulatedService()), List.of()),
                new StartupGate(() -> true, Clock.system()),
                new NodeGate());
    }

    private StatusRuntimeException failure(String name) {
        return catchThrowableOfType(StatusRuntimeException.class, () -> ask(name));
    }

    private GetTopicResponse ask(String name) {
        return TopicServiceGrpc.newBlockingStub(channel)
                .withDeadlineAfter(10, TimeUnit.SECONDS)
                .getTopic(GetTopicRequest.newBuilder().setName(name).build());
    }

    private RejectedException rejection(String name) {
        return RejectionCodec.fromThrowable(failure(name));
    }

    @Test
    void whatIsNotServedYetIsNotReadyAndNotUnknown() {
        assertThat(rejection("x").code()).isEqualTo(ErrorCode.NOT_READY);
        serve();
        assertThat(ask("x").getTopic().getName()).isEqualTo("forwarded=false");
    }

    @Test
    void nodesAreAnsweredWhileAClientOccupiesEveryClientThread() throws Exception {
        CompletableFuture<Void> occupied = new CompletableFuture<>();
        CompletableFuture<Void> released = new CompletableFuture<>();
        TopicServiceImplBase endless =
                new TopicServiceImplBase() {
                    @Override
                    public void getTopic(
                            GetTopicRequest request, StreamObserver<GetTopicResponse> observer) {
                        occupied.complete(null);
                        released.join();
                    }
                };
        server.serve(
                new GrpcServices(List.of(endless), List.of()),
                new StartupGate(() -> true, Clock.system()),
                new NodeGate());
        ManagedChannel toNode = loops.channel(new HostPort("127.0.0.1", server.nodePort())).build();
        try {
            var _ =
                    TopicServiceGrpc.newFutureStub(channel)
                            .getTopic(GetTopicRequest.getDefaultInstance());
            occupied.get(1, TimeUnit.MINUTES);

            var health =
                    HealthGrpc.newFutureStub(toNode).check(HealthCheckRequest.getDefaultInstance());

            assertThat(health.get(20, TimeUnit.SECONDS).getStatus())
                    .isEqualTo(ServingStatus.SERVING);
        } finally {
            released.complete(null);
            toNode.shutdownNow();
        }
    }

    @Test
    void refusalsAreAnsweredHoweverTheyArise() {
        serve();
        assertThat(rejection("throws-refusal").metadata()).containsEntry("suggestion", "other");
        assertThat(rejection("throws-refusal").code()).isEqualTo(ErrorCode.TOPIC_NOT_FOUND);
        assertThat(rejection("answers-refusal").code()).isEqualTo(ErrorCode.NOT_CONTROLLER);
    }

    @Test
    void bugsAreAnsweredWithoutAWordAboutThem() {
        Bugs.Watch bugs = new Bugs.Watch();
        serve();
        for (String name : List.of("throws-bug", "answers-bug")) {
            RejectedException rejection = rejection(name);
            assertThat(rejection.code()).isEqualTo(ErrorCode.INTERNAL);
            assertThat(rejection.definite()).isFalse();
            assertThat(failure(name).toString()).doesNotContain("1234").doesNotContain("secret");
        }
        assertThat(bugs.count()).isEqualTo(4);
    }

    @Test
    void methodThatIsNotImplementedIsUnsupported() {
        serve();
        StatusRuntimeException failure =
                catchThrowableOfType(
                        StatusRuntimeException.class,
                        () ->
                                TopicServiceGrpc.newBlockingStub(channel)
                                        .listTopics(ListTopicsRequest.getDefaultInstance()));
        assertThat(RejectionCodec.fromThrowable(failure).code()).isEqualTo(ErrorCode.UNSUPPORTED);
    }

    @Test
    void requestIdComesBackWithAFailureAndWithAnAnswer() {
        serve();
        Metadata headers = new Metadata();
        headers.put(CallHeaders.REQUEST_ID, "r-1");
        var stub =
                TopicServiceGrpc.newBlockingStub(
                        ClientInterceptors.intercept(
                                channel, MetadataUtils.newAttachHeadersInterceptor(headers)));
        StatusRuntimeException failure =
                catchThrowableOfType(
                        StatusRuntimeException.class,
                        () ->
                                stub.getTopic(
                                        GetTopicRequest.newBuilder()
                                                .setName("throws-refusal")
                                                .build()));
        assertThat(Objects.requireNonNull(failure.getTrailers()).get(CallHeaders.REQUEST_ID))
                .isEqualTo("r-1");
    }

    @Test
    void onlyNodesAreBelievedThatTheyForward() {
        serve();
        Metadata headers = new Metadata();
        headers.put(CallHeaders.FORWARDED, "2");
        Map<Integer, String> told = new TreeMap<>();
        for (int port : new int[] {server.clientPort(), server.nodePort()}) {
            ManagedChannel to = loops.channel(new HostPort("127.0.0.1", port)).build();
            told.put(
                    port,
                    TopicServiceGrpc.newBlockingStub(
                                    ClientInterceptors.intercept(
                                            to, MetadataUtils.newAttachHeadersInterceptor(headers)))
                            .getTopic(GetTopicRequest.newBuilder().setName("x").build())
                            .getTopic()
                            .getName());
            to.shutdownNow();
        }
        assertThat(told)
                .isEqualTo(
                        Map.of(
                                server.clientPort(), "forwarded=false",
                                server.nodePort(), "forwarded=true"));
    }

    @Test
    void callsAreCountedByMethodAndByWhyTheyFailed() {
        assertThat(rejection("x").code()).isEqualTo(ErrorCode.NOT_READY);
        serve();
        assertThat(ask("x").hasTopic()).isTrue();
        assertThat(rejection("throws-refusal").code()).isEqualTo(ErrorCode.TOPIC_NOT_FOUND);
        MethodCounts getTopic = counted(GET_TOPIC);
        eventually("both are over", () -> getTopic.durations().count() == 2);
        assertThat(getTopic.open()).isZero();
        assertThat(getTopic.failures()).isEqualTo(Map.of("TOPIC_NOT_FOUND", 1L));
        assertThat(counted(CallCounts.OTHERS).failures())
                .as("before it was served its name was anybody's")
                .isEqualTo(Map.of("NOT_READY", 1L));
    }

    private MethodCounts counted(String method) {
        CallCounts calls = Objects.requireNonNull(server.calls().get("client"));
        return Objects.requireNonNull(calls.called().get(method));
    }

    @Test
    void callWithoutAnAnswerEndsAtItsDeadline() {
        serve();
        StatusRuntimeException failure =
                catchThrowableOfType(
                        StatusRuntimeException.class,
                        () ->
                                TopicServiceGrpc.newBlockingStub(channel)
                                        .withDeadlineAfter(200, TimeUnit.MILLISECONDS)
                                        .getTopic(
                                                GetTopicRequest.newBuilder()
                                                        .setName("silent")
                                                        .build()));
        assertThat(RejectionCodec.fromThrowable(failure).code())
                .isEqualTo(ErrorCode.DEADLINE_EXCEEDED);
    }
}
