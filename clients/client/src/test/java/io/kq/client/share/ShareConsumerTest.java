package io.kq.client.share;

import static io.kq.client.share.AcknowledgeType.ACCEPT;
import static io.kq.client.share.AcknowledgeType.RELEASE;
import static io.kq.client.share.AcknowledgeType.RENEW;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import io.kq.protocol.record.BatchRecord;
import io.kq.runtime.EventLoop.Cancellable;
import io.kq.runtime.ManualClock;
import io.kq.runtime.ManualEventLoop;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** The parts of a share consumer together, against a scripted cluster. */
class ShareConsumerTest {

    private static final TopicPartition JOBS = new TopicPartition("jobs", 0);
    private static final Duration LOCK = Duration.ofSeconds(30);

    private static final long RECEIPT = 77;

    private record Sent(Map<Long, AcknowledgeType> byOffset, CompletableFuture<Void> response) {}

    private record Asked(int recordsMax, CompletableFuture<ShareLink.Received> response) {}

    private record Join(Runnable onJoined, Consumer<RejectedException> onEnded) {}

    private static final class ScriptedLink implements ShareLink {
        final Deque<Join> joins = new ArrayDeque<>();
        final Deque<Asked> receives = new ArrayDeque<>();
        final Deque<Sent> acknowledgements = new ArrayDeque<>();
        int cancelledJoins;

        @Override
        public Cancellable join(Runnable onJoined, Consumer<RejectedException> onEnded) {
            joins.add(new Join(onJoined, onEnded));
            return () -> cancelledJoins++;
        }

        @Override
        public CompletableFuture<Received> receive(int recordsMax, Duration wait) {
            receives.add(new Asked(recordsMax, new CompletableFuture<>()));
            return receives.getLast().response();
        }

        @Override
        public CompletableFuture<Void> acknowledge(
                TopicPartition partition, SortedMap<Long, Outcome> byOffset) {
            Map<Long, AcknowledgeType> types = new TreeMap<>();
            byOffset.forEach((offset, outcome) -> {
                assertThat(outcome.receipt()).isEqualTo(RECEIPT);
                types.put(offset, outcome.type());
            });
            acknowledgements.add(new Sent(types, new CompletableFuture<>()));
            return acknowledgements.getLast().response();
        }
    }

    private final ManualClock clock = new ManualClock();
    private final ManualEventLoop loop = new ManualEventLoop(clock);
    private final ScriptedLink link = new ScriptedLink();
    private final ShareMembership membership =
            new ShareMembership(loop, clock, link, ShareConfig.of("workers", "jobs"));
    private HeldRecords held = held(Duration.ZERO);
    private Receiver receiver = new Receiver(loop, clock, link, membership, held);

    private HeldRecords held(Duration autoRenew) {
        Acknowledger acknowledger = new Acknowledger(loop, clock, link, Duration.ofSeconds(10));
        return new HeldRecords(loop, clock, membership, acknowledger, autoRenew);
    }

    private void pass(Duration time) {
        for (long left = time.toMillis(); left > 0; left -= 100) {
            clock.advance(Duration.ofMillis(100));
            loop.runDue();
        }
    }

    private CompletableFuture<List<RecordLock>> poll(int recordsMax) {
        CompletableFuture<List<RecordLock>> result = new CompletableFuture<>();
        receiver.poll(recordsMax, Duration.ofSeconds(1), result);
        return result;
    }

    private void deliver(long... offsets) {
        List<ShareLink.Acquired> records = new ArrayList<>();
        for (long offset : offsets) {
            BatchRecord record = new BatchRecord(offset, 0, new byte[0], new byte[0], List.of());
            records.add(new ShareLink.Acquired(JOBS, record, false, 1, RECEIPT));
        }
        link.receives
                .remove()
                .response()
                .complete(new ShareLink.Received(records, LOCK, Optional.empty()));
    }

    private List<RecordLock> hold(long... offsets) {
        CompletableFuture<List<RecordLock>> polled = poll(offsets.length);
        link.joins.getLast().onJoined().run();
        deliver(offsets);
        return polled.getNow(List.of());
    }

    private static RejectedException failureOf(CompletableFuture<?> future) {
        assertThat(future).isCompletedExceptionally();
        return (RejectedException) future.handle((value, failure) -> failure).join();
    }

    private static RejectedException error(ErrorCode code) {
        return new RejectedException(code, code.name());
    }

    @Test
    void acquiresNothingBeforeItHasJoinedOrAfterAPollHasItsRecords() {
        CompletableFuture<List<RecordLock>> polled = poll(2);
        assertThat(link.receives).isEmpty();
        link.joins.getLast().onJoined().run();
        assertThat(link.receives).singleElement().extracting(Asked::recordsMax).isEqualTo(2);
        deliver(0, 1);
        pass(Duration.ofSeconds(5));
        assertThat(polled.join()).extracting(RecordLock::offset).containsExactly(0L, 1L);
        assertThat(link.receives).isEmpty();
    }

    @Test
    void recordsThatMissTheirPollGoToTheNextOnesUntilTheirLocksExpire() {
        CompletableFuture<List<RecordLock>> woken = poll(3);
        link.joins.getLast().onJoined().run();
        woken.complete(List.of());
        deliver(0, 1, 2);
        assertThat(poll(2).getNow(List.of()))
                .extracting(RecordLock::offset)
                .containsExactly(0L, 1L);
        pass(LOCK);
        assertThat(poll(2)).isNotDone();
    }

    @Test
    void oneLostLockFailsOnlyItsOwnAcknowledgement() {
        List<CompletableFuture<Void>> results =
                hold(LongStream.range(0, 8).toArray()).stream()
                        .map(lock -> held.acknowledge(lock, ACCEPT))
                        .toList();
        loop.runDue();
        assertThat(link.acknowledgements.getFirst().byOffset()).hasSize(8);
        while (!link.acknowledgements.isEmpty()) {
            Sent sent = link.acknowledgements.remove();
            if (sent.byOffset().containsKey(5L)) {
                sent.response().completeExceptionally(error(ErrorCode.INVALID_RECORD_STATE));
            } else {
                sent.response().complete(null);
            }
            loop.runDue();
        }
        assertThat(results).allMatch(CompletableFuture::isDone);
        assertThat(results).filteredOn(CompletableFuture::isCompletedExceptionally).hasSize(1);
        assertThat(failureOf(results.get(5)).definite()).isTrue();
    }

    @Test
    void rejectionAfterALostResponseIsIndefinite() {
        CompletableFuture<Void> result = held.acknowledge(hold(0).get(0), ACCEPT);
        loop.runDue();
        link.acknowledgements
                .remove()
                .response()
                .completeExceptionally(error(ErrorCode.UNREACHABLE).indefinite());
        pass(Duration.ofMillis(100));
        link.acknowledgements
                .remove()
                .response()
                .completeExceptionally(error(ErrorCode.INVALID_RECORD_STATE));
        assertThat(failureOf(result).code()).isEqualTo(ErrorCode.INVALID_RECORD_STATE);
        assertThat(failureOf(result).definite()).isFalse();
    }

    @Test
    void acknowledgementIsRetriedUntilTheTimeout() {
        CompletableFuture<Void> result = held.acknowledge(hold(0).get(0), ACCEPT);
        loop.runDue();
        int attempts = 0;
        for (; !result.isDone(); attempts++) {
            link.acknowledgements
                    .remove()
                    .response()
                    .completeExceptionally(error(ErrorCode.NO_LEADER));
            pass(Duration.ofSeconds(1));
        }
        assertThat(attempts).isEqualTo(11);
        assertThat(failureOf(result).definite()).isTrue();
    }

    @Test
    void earlierDeliveryCannotSettleALaterOneOfTheSameRecord() {
        RecordLock earlier = hold(0).get(0);
        RecordLock later = hold(0).get(0);
        assertThat(failureOf(held.acknowledge(earlier, RELEASE)).code())
                .isEqualTo(ErrorCode.INVALID_RECORD_STATE);
        var unused = held.acknowledge(later, ACCEPT);
        loop.runDue();
        assertThat(link.acknowledgements)
                .extracting(Sent::byOffset)
                .containsExactly(Map.of(0L, ACCEPT));
    }

    @Test
    void renewsByItselfOnlyForTheConfiguredTime() {
        held = held(Duration.ofSeconds(45));
        receiver = new Receiver(loop, clock, link, membership, held);
        hold(0);
        List<Integer> renewedAt = new ArrayList<>();
        for (int second = 1; second <= 120; second++) {
            pass(Duration.ofSeconds(1));
            if (!link.acknowledgements.isEmpty()) {
                Sent sent = link.acknowledgements.remove();
                assertThat(sent.byOffset()).isEqualTo(Map.of(0L, RENEW));
                sent.response().complete(null);
                renewedAt.add(second);
            }
        }
        assertThat(renewedAt).containsExactly(10, 20, 30, 40);
    }

    @Test
    void rejectedJoinFailsOnePollAndTheNextTriesAgain() {
        CompletableFuture<List<RecordLock>> polled = poll(1);
        link.joins.getLast().onEnded().accept(error(ErrorCode.LIMIT_EXCEEDED));
        assertThat(failureOf(polled).code()).isEqualTo(ErrorCode.LIMIT_EXCEEDED);
        assertThat(hold(0)).hasSize(1);
        assertThat(receiver.trouble()).isEmpty();
    }

    @Test
    void keepsReceivingWhileItReopensABrokenMembership() {
        hold(0);
        link.joins.getLast().onEnded().accept(error(ErrorCode.UNREACHABLE));
        var unused = poll(1);
        assertThat(link.receives).hasSize(1);
        assertThat(receiver.trouble()).isPresent();
        pass(Duration.ofMillis(100));
        assertThat(link.joins).hasSize(2);
    }

    @Test
    void longPollOutlastsAnOutageThatIsLongerThanThePollInterval() {
        CompletableFuture<List<RecordLock>> polled = new CompletableFuture<>();
        receiver.poll(1, Duration.ofHours(1), polled);
        pass(Duration.ofMinutes(6));
        assertThat(link.cancelledJoins).isZero();
        link.joins.getLast().onJoined().run();
        deliver(0);
        assertThat(polled.getNow(List.of())).hasSize(1);
    }

    @Test
    void recordsThatMissedTheirPollAreDroppedWithTheMembership() {
        CompletableFuture<List<RecordLock>> woken = poll(1);
        link.joins.getLast().onJoined().run();
        woken.complete(List.of());
        deliver(0);
        membership.stop();
        assertThat(poll(1)).isNotDone();
    }

    @Test
    void unexpectedFailureIsNoConfirmation() {
        CompletableFuture<Void> result = held.acknowledge(hold(0).get(0), ACCEPT);
        loop.runDue();
        link.acknowledgements.remove().response().cancel(false);
        assertThat(failureOf(result).definite()).isFalse();
    }

    @Test
    void inactiveConsumerLeavesUntilItPollsAgain() {
        hold(0);
        pass(Duration.ofMinutes(5).minusSeconds(1));
        assertThat(link.cancelledJoins).isZero();
        pass(Duration.ofSeconds(1));
        assertThat(link.cancelledJoins).isOne();
        assertThat(hold(1)).hasSize(1);
        assertThat(link.joins).hasSize(2);
    }
}
