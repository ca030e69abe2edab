package io.kq.broker.rpc.server;

import static io.kq.broker.rpc.server.HeartbeatPacer.DELAY_MAX;
import static io.kq.broker.rpc.server.HeartbeatPacer.HEARTBEATS_PER_SLOT;
import static io.kq.broker.rpc.server.HeartbeatPacer.SLOT;
import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.Status;
import io.kq.runtime.ManualClock;
import io.kq.runtime.ManualEventLoop;
import io.kq.v1.ClusterServiceGrpc;
import io.kq.v1.Heartbeat;
import io.kq.v1.MetadataChange;
import io.kq.v1.WatchMetadataRequest;
import io.kq.v1.WatchMetadataResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HeartbeatPacerTest {

    private static final WatchMetadataResponse HEARTBEAT =
            WatchMetadataResponse.newBuilder()
                    .setVersion(1)
                    .setHeartbeat(Heartbeat.getDefaultInstance())
                    .build();
    private static final WatchMetadataResponse CHANGE =
            WatchMetadataResponse.newBuilder()
                    .setVersion(2)
                    .setChange(MetadataChange.getDefaultInstance())
                    .build();

    private final ManualClock clock = new ManualClock();
    private final ManualEventLoop loop = new ManualEventLoop(clock);
    private final HeartbeatPacer pacer = new HeartbeatPacer(loop::schedule, clock);

    /** What all clients have received. */
    private final List<WatchMetadataResponse> received = new ArrayList<>();

    @Test
    void heartbeatsOfAFewClientsAreNeverDelayed() {
        var calls = watches(HEARTBEATS_PER_SLOT);
        for (int round = 1; round <= 3; round++) {
            calls.forEach(call -> call.sendMessage(HEARTBEAT));

            assertThat(received).hasSize(round * HEARTBEATS_PER_SLOT);
            clock.advance(Duration.ofMillis(500));
        }
    }

    @ParameterizedTest
    @CsvSource({"100, 8", "1000, 24", "10000, 200"})
    void burstIsSpreadEvenlyAndSentWithinTheLongestDelay(int clients, int perSlotMax) {
        watches(clients).forEach(call -> call.sendMessage(HEARTBEAT));

        int before = 0;
        for (long slot = 0; slot < DELAY_MAX.dividedBy(SLOT); slot++) {
            loop.runDue();
            assertThat(received.size() - before).isLessThanOrEqualTo(perSlotMax);
            before = received.size();
            clock.advance(SLOT);
        }
        assertThat(received).hasSize(clients);
    }

    @Test
    void changeIsSentAtOnceAndNoOlderHeartbeatFollowsIt() {
        withDelayedHeartbeat().sendMessage(CHANGE);

        assertThat(received).containsExactly(CHANGE);
        runTimers();
        assertThat(received).containsExactly(CHANGE);
    }

    @Test
    void closedCallGetsNoHeartbeat() {
        withDelayedHeartbeat().close(Status.UNAVAILABLE, new Metadata());

        runTimers();
        assertThat(received).isEmpty();
    }

    private ServerCall<WatchMetadataRequest, WatchMetadataResponse> withDelayedHeartbeat() {
        var calls = watches(HEARTBEATS_PER_SLOT + 1);
        calls.forEach(call -> call.sendMessage(HEARTBEAT));
        assertThat(received).hasSize(HEARTBEATS_PER_SLOT);
        received.clear();
        return calls.get(HEARTBEATS_PER_SLOT);
    }

    private void runTimers() {
        clock.advance(DELAY_MAX);
        loop.runDue();
    }

    /** The calls as the service sees them. */
    private List<ServerCall<WatchMetadataRequest, WatchMetadataResponse>> watches(int count) {
        List<ServerCall<WatchMetadataRequest, WatchMetadataResponse>> calls = new ArrayList<>();
        IntStream.range(0, count)
                .forEach(
                        i ->
                                pacer.interceptCall(
                                        new RecordingCall(),
                                        new Metadata(),
                                        (call, headers) -> {
                                            calls.add(call);
                                            return new ServerCall.Listener<>() {};
                                        }));
        return calls;
    }

    private final class RecordingCall
            extends ServerCall<WatchMetadataRequest, WatchMetadataResponse> {

        @Override
        public void sendMessage(WatchMetadataResponse message) {
            received.add(message);
        }

        @Override
        public MethodDescriptor<WatchMetadataRequest, WatchMetadataResponse> getMethodDescriptor() {
            return ClusterServiceGrpc.getWatchMetadataMethod();
        }

        @Override
        public void request(int count) {}

        @Override
        public void sendHeaders(Metadata headers) {}

        @Override
        public void close(Status status, Metadata trailers) {}

        @Override
        public boolean isCancelled() {
            return false;
        }
    }
}
