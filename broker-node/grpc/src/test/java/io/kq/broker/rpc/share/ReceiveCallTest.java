package io.kq.broker.rpc.share;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.request.RequestContext;
import io.kq.broker.request.share.PlainShareFetch.Member;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import io.kq.runtime.ManualClock;
import io.kq.runtime.ManualEventLoop;
import io.kq.v1.ReceiveResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ReceiveCallTest {

    private final ManualClock clock = new ManualClock();
    private final ManualEventLoop loop = new ManualEventLoop(clock);
    private final List<SimulatedLeader> leaders =
            List.of(new SimulatedLeader(), new SimulatedLeader(), new SimulatedLeader());
    private List<Integer> leading = List.of(0, 1, 2);

    private final class SimulatedLeader implements ShareLeader {
        private final List<CompletableFuture<Boolean>> waits = new ArrayList<>();
        private int available;
        private int calls;
        private @Nullable ErrorCode failure;

        void add(int count) {
            available += count;
            List.copyOf(waits).forEach(wait -> wait.complete(true));
        }

        @Override
        public CompletableFuture<ReceiveResponse> acquire(
                Wanted wanted, int recordsMax, int bytesMax) {
            return CancellableCalls.map(await(wanted), any -> take(recordsMax), unsent -> {});
        }

        private ReceiveResponse take(int recordsMax) {
            ReceiveResponse.Builder response = ReceiveResponse.newBuilder();
            for (; available > 0 && response.getDeliveriesCount() < recordsMax; available--) {
                response.addDeliveriesBuilder();
            }
            return response.build();
        }

        @Override
        public CompletableFuture<Boolean> await(Wanted wanted) {
            calls++;
            if (failure != null) {
                return CompletableFuture.failedFuture(new RejectedException(failure, "failed"));
            }
            if (available > 0 || wanted.waitMax().isZero()) {
                return CompletableFuture.completedFuture(available > 0);
            }
            CompletableFuture<Boolean> wait = new CompletableFuture<>();
            waits.add(wait);
            loop.schedule(wanted.waitMax(), () -> wait.complete(false));
            return wait;
        }

        @Override
        public CompletableFuture<?> release(Member member) {
            throw new AssertionError("a receive releases nothing");
        }
    }

    private CompletableFuture<ReceiveResponse> receive(int recordsMax, Duration wait) {
        Member member = new Member(RequestContext.internal("test", clock), "workers", "a");
        ReceiveCall.Request request = new ReceiveCall.Request(member, recordsMax, 1000, wait, 0, 0);
        CompletableFuture<ReceiveResponse> response =
                new ReceiveCall(request, this::routes, leaders::get, loop, clock).start();
        loop.runDue();
        return response;
    }

    private QueueRoutes routes() {
        Map<Integer, List<TopicIdPartition>> byLeader = new TreeMap<>();
        leading.forEach(id -> byLeader.put(id, List.of(new TopicIdPartition(new UUID(1, 1), id))));
        return new QueueRoutes(byLeader, Optional.empty());
    }

    private void pass(long millis) {
        for (long left = millis; left > 0; left -= 10) {
            clock.advance(Duration.ofMillis(10));
            loop.runDue();
        }
    }

    private static int countOf(CompletableFuture<ReceiveResponse> response) {
        assertThat(response).isCompleted();
        return response.join().getDeliveriesCount();
    }

    @Test
    void acquiresAtOneLeaderOnlyAndEndsTheOtherWaits() {
        CompletableFuture<ReceiveResponse> response = receive(2, Duration.ofSeconds(10));
        pass(2_500);
        assertThat(response).isNotDone();
        leaders.get(2).add(5);
        leaders.get(1).add(5);
        assertThat(countOf(response)).isEqualTo(2);
        assertThat(leaders).extracting(leader -> leader.available).containsExactly(0, 5, 3);
        assertThat(leaders).flatMap(leader -> leader.waits).allMatch(CompletableFuture::isDone);
    }

    @Test
    void withoutAWaitItStillAsksEveryLeaderThoughOneIsDown() {
        leaders.get(1).failure = ErrorCode.UNREACHABLE;
        leaders.get(2).add(1);
        assertThat(countOf(receive(1, Duration.ZERO))).isOne();
    }

    @Test
    void followsALeaderChangeWithoutFloodingTheFailedLeader() {
        leading = List.of(0, 1);
        leaders.get(1).failure = ErrorCode.UNREACHABLE;
        CompletableFuture<ReceiveResponse> response = receive(1, Duration.ofSeconds(10));
        pass(1_000);
        assertThat(leaders.get(1).calls).isBetween(2, 21);
        leading = List.of(0, 2);
        leaders.get(2).add(1);
        pass(60);
        assertThat(countOf(response)).isOne();
    }

    @Test
    void emptyResponseSaysWhyALeaderCouldNotBeRead() {
        leading = List.of(1);
        leaders.get(1).failure = ErrorCode.NOT_READY;
        CompletableFuture<ReceiveResponse> response = receive(1, Duration.ofMillis(500));
        pass(500);
        assertThat(countOf(response)).isZero();
        assertThat(response.join().getError().getReason()).isEqualTo("NOT_READY");
    }

    @Test
    void denialFailsTheCallAtOnce() {
        leaders.get(1).failure = ErrorCode.PERMISSION_DENIED;
        assertThat(receive(1, Duration.ofSeconds(10))).isCompletedExceptionally();
    }

    @Test
    void cancelledCallAcquiresNothing() {
        receive(1, Duration.ofSeconds(10)).cancel(false);
        leaders.forEach(leader -> leader.add(1));
        pass(2_000);
        assertThat(leaders).allMatch(leader -> leader.available == 1);
    }
}
