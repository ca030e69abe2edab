package io.kq.broker.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Context;
import io.kq.broker.doubles.AnsweringChannel;
import io.kq.metadata.MetadataSource;
import io.kq.metadata.decision.MetadataOperation.ResumeBroker;
import io.kq.metadata.image.MetadataImage;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.runtime.ManualClock;
import io.kq.runtime.ManualEventLoop;
import io.kq.v1.ClusterServiceGrpc;
import io.kq.v1.ResumeBrokerRequest;
import io.kq.v1.ResumeBrokerResponse;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** How what only the controller can do gets there, seen from a node that is no voter. */
class ControllerCallsTest {

    private final ManualClock clock = new ManualClock();
    private final ManualEventLoop loop = new ManualEventLoop(clock);
    private final SimulatedSource metadata = new SimulatedSource();
    private final List<Integer> asked = new ArrayList<>();

    /** What the controller answers, one after the other; then it succeeds. */
    private final Queue<RejectedException> refusals = new ArrayDeque<>();

    private int frozenNode = -1;

    private final ControllerCalls calls = calls(true);

    private ControllerCalls calls(boolean forwards) {
        return new ControllerCalls(
                9,
                metadata,
                Optional::empty,
                nodeId -> {
                    asked.add(nodeId);
                    return Optional.of(new AnsweringChannel(request -> respond(nodeId)));
                },
                forwards,
                loop,
                clock);
    }

    private static final class SimulatedSource implements MetadataSource {
        private Controller controller = new Controller(1, 1);

        @Override
        public MetadataImage image() {
            return MetadataImage.EMPTY;
        }

        @Override
        public Controller controller() {
            return controller;
        }

        @Override
        public AutoCloseable subscribe(MetadataSubscriber subscriber) {
            return () -> {};
        }

        @Override
        public AutoCloseable subscribeController(ControllerSubscriber subscriber) {
            return () -> {};
        }
    }

    private Object respond(int nodeId) {
        RejectedException refusal = refusals.poll();
        if (refusal != null) {
            throw refusal;
        }
        return nodeId == frozenNode
                ? AnsweringChannel.NO_RESPONSE
                : ResumeBrokerResponse.newBuilder().setVersion(nodeId).build();
    }

    /** Returns the id of the node that responded. */
    private CompletableFuture<Integer> within(Duration time) {
        return calls.submit(
                new ResumeBroker(0),
                ClusterServiceGrpc.getResumeBrokerMethod(),
                ResumeBrokerRequest.getDefaultInstance(),
                response -> (int) response.getVersion(),
                time);
    }

    private static CompletableFuture<?> forCaller(ControllerCalls calls) {
        return calls.forCaller(
                ClusterServiceGrpc.getResumeBrokerMethod(),
                ResumeBrokerRequest.getDefaultInstance(),
                voter -> CompletableFuture.failedFuture(new AssertionError("no voter here")),
                Duration.ofSeconds(1));
    }

    private void pass(Duration time) {
        for (long ms = 0; ms < time.toMillis(); ms += 10) {
            clock.advance(Duration.ofMillis(10));
            loop.runDue();
        }
    }

    private static RejectedException refusal(ErrorCode code, boolean definite) {
        return new RejectedException(code, "refused", definite, Map.of());
    }

    private static RejectedException rejection(CompletableFuture<?> failed) {
        assertThat(failed).isCompletedExceptionally();
        return (RejectedException) failed.handle((done, failure) -> failure).join();
    }

    @Test
    void followsTheControllerWhereverItGoes() {
        refusals.add(refusal(ErrorCode.NOT_CONTROLLER, true));
        refusals.add(refusal(ErrorCode.UNREACHABLE, true));
        CompletableFuture<Integer> result = within(Duration.ofSeconds(1));
        metadata.controller = new MetadataSource.Controller(2, 2);
        pass(Duration.ofMillis(50));
        metadata.controller = MetadataSource.Controller.NONE;
        pass(Duration.ofMillis(100));
        metadata.controller = new MetadataSource.Controller(0, 3);
        pass(Duration.ofMillis(50));
        assertThat(result).isCompletedWithValue(0);
        assertThat(asked).containsExactly(1, 2, 0);
    }

    @Test
    void whoWaitsForAControllerThatHangsIsBroughtToTheNextOne() {
        frozenNode = 1;
        CompletableFuture<Integer> result = within(Duration.ofSeconds(10));
        pass(Duration.ofSeconds(1));
        assertThat(result).as("it may only be slow").isNotDone();
        metadata.controller = new MetadataSource.Controller(2, 2);
        pass(Duration.ofMillis(300));
        assertThat(result).isCompletedWithValue(2);
        assertThat(asked).containsExactly(1, 2);
    }

    @Test
    void decidedRefusalIsNotTriedAgain() {
        refusals.add(refusal(ErrorCode.UNREACHABLE, false));
        refusals.add(refusal(ErrorCode.TOPIC_ALREADY_EXISTS, true));
        CompletableFuture<Integer> result = within(Duration.ofSeconds(1));
        pass(Duration.ofMillis(50));
        assertThat(rejection(result).code()).isEqualTo(ErrorCode.TOPIC_ALREADY_EXISTS);
        assertThat(rejection(result).definite()).isTrue();
    }

    @Test
    void givesUpInTimeToSayWhy() {
        metadata.controller = MetadataSource.Controller.NONE;
        CompletableFuture<Integer> result = within(Duration.ofSeconds(1));
        pass(Duration.ofMillis(800));
        assertThat(result).isNotDone();
        pass(Duration.ofMillis(150));
        assertThat(rejection(result).code()).isEqualTo(ErrorCode.NOT_CONTROLLER);
        assertThat(rejection(result).definite()).as("nothing was ever sent").isTrue();
    }

    @Test
    void outcomeIsUnknownIfOneTryMayHaveHadAnEffect() {
        refusals.add(refusal(ErrorCode.UNREACHABLE, false));
        CompletableFuture<Integer> result = within(Duration.ofSeconds(1));
        metadata.controller = MetadataSource.Controller.NONE;
        pass(Duration.ofSeconds(1));
        assertThat(rejection(result).definite()).isFalse();
    }

    @Test
    void forwardedCallIsNotForwardedAgain() throws Exception {
        CompletableFuture<?> result =
                Context.current()
                        .withValue(CallContext.FORWARDED, "3")
                        .call(() -> forCaller(calls));
        assertThat(rejection(result).code()).isEqualTo(ErrorCode.NOT_CONTROLLER);
        assertThat(rejection(result).metadata()).containsEntry("leader_id", "1");
        assertThat(asked).isEmpty();
    }

    @Test
    void nothingIsForwardedWhereThatIsSwitchedOff() {
        CompletableFuture<?> result = forCaller(calls(false));
        assertThat(rejection(result).code()).isEqualTo(ErrorCode.NOT_CONTROLLER);
        assertThat(asked).isEmpty();
    }
}
