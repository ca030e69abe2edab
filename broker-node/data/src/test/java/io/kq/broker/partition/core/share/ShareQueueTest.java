package io.kq.broker.partition.core.share;

import static io.kq.broker.partition.core.share.AcknowledgeType.ACCEPT;
import static io.kq.broker.partition.core.share.AcknowledgeType.REJECT;
import static io.kq.broker.partition.core.share.AcknowledgeType.RELEASE;
import static io.kq.broker.partition.core.share.AcknowledgeType.RENEW;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.broker.partition.core.share.LogBatch.Content;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.runtime.RandomSource;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ShareQueueTest {

    private static final int LOCK = 30_000;
    private static final long HOUR = 3_600_000;

    private final List<LogBatch> log = new ArrayList<>();
    private ShareQueue queue = load(ShareSnapshot.startingAt(0, 0));
    private ShareRules rules = rules(5, 2_000, false, Backoff.OFF);
    private long room = Long.MAX_VALUE;
    private long now = 1_000;

    private static ShareQueue load(ShareSnapshot snapshot) {
        return new ShareQueue(snapshot, RandomSource.seeded(1));
    }

    private static ShareRules rules(
            int deliveries, int unfinished, boolean deadLetters, Backoff backoff) {
        return new ShareRules(
                LOCK,
                deliveries,
                unfinished,
                true,
                deadLetters,
                backoff,
                null,
                false,
                Deferral.NONE);
    }

    private void append(int count, Content content) {
        long base = log.isEmpty() ? 0 : log.get(log.size() - 1).nextOffset();
        log.add(new LogBatch(base, base + count, content));
    }

    private void append(int... counts) {
        IntStream.of(counts).forEach(count -> append(count, Content.RECORDS));
    }

    private List<AcquiredRange> fetch(String member, int max) {
        return fetch(new AcquireRequest(member, max, false, true));
    }

    private List<AcquiredRange> fetch(AcquireRequest request) {
        queue.advance(rules, now);
        long offset = queue.nextFetchOffset(request, rules, room, now);
        List<LogBatch> read = log.stream().filter(batch -> batch.nextOffset() > offset).toList();
        return offset < 0 || read.isEmpty()
                ? List.of()
                : queue.acquire(request, offset, read, rules, room, now);
    }

    private void acknowledge(String member, long first, long last, AcknowledgeType type) {
        queue.advance(rules, now);
        queue.acknowledge(member, List.of(new Acknowledgement(first, last, type)), rules, now);
    }

    private static AcquiredRange range(long first, long last, int deliveries) {
        return new AcquiredRange(first, last, deliveries);
    }

    private void assertRejected(ErrorCode code, String member, Acknowledgement... ranges) {
        ShareStatus before = queue.status();
        assertThatThrownBy(() -> queue.acknowledge(member, List.of(ranges), rules, now))
                .isInstanceOfSatisfying(
                        RejectedException.class, e -> assertThat(e.code()).isEqualTo(code));
        assertThat(queue.status()).isEqualTo(before);
    }

    @Test
    void finishesABatchUnlessTheLimitIsExact() {
        append(10, 10, 10);
        assertThat(fetch("a", 5)).containsExactly(range(0, 9, 1));
        assertThat(fetch(new AcquireRequest("b", 13, true, true)))
                .containsExactly(range(10, 22, 1));
        assertThat(fetch("c", 1)).containsExactly(range(23, 29, 1));
        assertThat(fetch("c", 1)).isEmpty();
    }

    @Test
    void oneHeldRecordStallsNothing() {
        rules = rules(5, 100, false, Backoff.OFF);
        append(1);
        fetch("slow", 1);
        for (int first = 1; first < 10_000; first += 50) {
            append(50);
            assertThat(fetch("fast", 50)).containsExactly(range(first, first + 49, 1));
            acknowledge("fast", first, first + 49, ACCEPT);
        }
        assertThat(queue.status().startOffset()).isZero();
        assertThat(queue.snapshot(0).ranges()).hasSize(1);
        acknowledge("slow", 0, 0, ACCEPT);
        assertThat(queue.status().startOffset()).isEqualTo(10_001);
    }

    @Test
    void atTheLimitOnlyRedeliveriesAreAcquired() {
        rules = rules(5, 100, false, Backoff.OFF);
        append(60, 60, 60);
        assertThat(fetch("a", 500)).containsExactly(range(0, 119, 1));
        assertThat(fetch("b", 500)).isEmpty();
        acknowledge("a", 7, 7, RELEASE);
        assertThat(fetch("b", 500)).containsExactly(range(7, 7, 2));
        acknowledge("a", 60, 119, ACCEPT);
        assertThat(fetch("b", 500)).containsExactly(range(120, 179, 1));
    }

    @Test
    void recordsInBackoffThatAreNotParkedStallOnlyAtTheLimit() {
        rules = rules(5, 100, false, new Backoff(HOUR, HOUR, false));
        append(99, 1, 1, 1);
        fetch("a", 99);
        acknowledge("a", 0, 98, RELEASE);
        now += 10_000;
        assertThat(queue.isStalled(rules, room, now)).isFalse();
        assertThat(fetch("a", 1)).containsExactly(range(99, 99, 1));
        assertThat(queue.isStalled(rules, room, now + 10_000)).as("the member is busy").isFalse();
        assertThat(queue.isStalled(rules, room, now + 60_000)).isTrue();
        acknowledge("a", 99, 99, RELEASE);
        assertThat(fetch("a", 1)).isEmpty();
        assertThat(queue.isStalled(rules, room, now)).isFalse();
        assertThat(queue.isStalled(rules, room, now + 5_000)).isTrue();
        now += 2 * HOUR;
        queue.advance(rules, now);
        assertThat(queue.isStalled(rules, room, now)).as("it lacks only members").isFalse();
    }

    @Test
    void theReceiptOfAnEarlierDeliveryAcknowledgesNothing() {
        append(1);
        fetch("a", 1);
        now += LOCK;
        assertThat(fetch("a", 1)).containsExactly(range(0, 0, 2));
        assertRejected(
                ErrorCode.INVALID_RECORD_STATE,
                "a",
                new Acknowledgement(0, 0, RELEASE, Receipt.of(7, 1)));
        queue.acknowledge(
                "a", List.of(new Acknowledgement(0, 0, ACCEPT, Receipt.of(7, 2))), rules, now);
        assertThat(queue.unfinished()).isZero();
    }

    @Test
    void theHeapAndTheSnapshotLimitCutABatch() {
        append(100_000);
        room = 32;
        assertThat(fetch("a", 500)).containsExactly(range(0, 31, 1));
        room = Long.MAX_VALUE;
        assertThat(fetch("a", 500)).containsExactly(range(32, ShareQueue.UNFINISHED_MAX - 1, 1));
    }

    @Test
    void aBadAcknowledgementChangesNothing() {
        append(5, 5);
        fetch("a", 5);
        fetch("b", 5);
        Acknowledgement own = new Acknowledgement(0, 1, ACCEPT);
        assertRejected(ErrorCode.INVALID_RECORD_STATE, "a", own, new Acknowledgement(4, 5, ACCEPT));
        assertRejected(ErrorCode.INVALID_RECORD_STATE, "b", new Acknowledgement(9, 10, ACCEPT));
        assertRejected(ErrorCode.INVALID_ARGUMENT, "a", own, new Acknowledgement(1, 2, ACCEPT));
        assertRejected(ErrorCode.INVALID_ARGUMENT, "a", new Acknowledgement(3, 2, ACCEPT));
        assertRejected(ErrorCode.INVALID_ARGUMENT, "a", new Acknowledgement(-1, 2, ACCEPT));
        assertRejected(
                ErrorCode.INVALID_ARGUMENT, "a", new Acknowledgement(0, Long.MAX_VALUE, ACCEPT));
        acknowledge("a", 0, 1, ACCEPT);
        assertRejected(ErrorCode.INVALID_RECORD_STATE, "a", own);
        rules = new ShareRules(LOCK, 5, 100, false, false, Backoff.OFF, null, false, Deferral.NONE);
        assertRejected(ErrorCode.INVALID_RECORD_STATE, "a", new Acknowledgement(2, 2, RENEW));
    }

    @Test
    void aLockExpiresUnlessItIsRenewed() {
        append(2);
        fetch("a", 2);
        now += LOCK - 1;
        acknowledge("a", 1, 1, RENEW);
        now += 1;
        assertThat(fetch("b", 2)).containsExactly(range(0, 0, 2));
        assertRejected(ErrorCode.INVALID_RECORD_STATE, "a", new Acknowledgement(0, 0, ACCEPT));
        acknowledge("a", 1, 1, ACCEPT);
    }

    @Test
    void redeliveriesAreHalvedAndTheLastIsAlone() {
        rules = rules(10, 2_000, false, Backoff.OFF);
        append(300, 212);
        List<Long> sizes = new ArrayList<>();
        long deliveries = 0;
        for (List<AcquiredRange> got = fetch("a", 512); !got.isEmpty(); got = fetch("a", 512)) {
            assertThat(got).hasSize(1);
            sizes.add(got.get(0).count());
            deliveries += got.get(0).count();
            acknowledge("a", got.get(0).firstOffset(), got.get(0).lastOffset(), RELEASE);
        }
        assertThat(sizes).startsWith(512L, 512L, 512L, 512L, 512L, 256L, 128L, 64L, 32L, 1L, 1L);
        assertThat(sizes.get(9 + 32)).isEqualTo(32);
        assertThat(deliveries).isEqualTo(5_120);
        assertThat(queue.status().totals()).isEqualTo(new ShareTotals(0, 9 * 512, 0, 512, 0));
    }

    @Test
    void aThrottledRecordIsNotMixedWithOthers() {
        append(1, 1);
        fetch("a", 1);
        for (int i = 0; i < 4; i++) {
            fetch("b", 2);
            acknowledge("b", 1, 1, RELEASE);
        }
        acknowledge("a", 0, 0, RELEASE);
        append(1);
        assertThat(fetch("b", 3)).containsExactly(range(0, 0, 2));
        assertThat(fetch("b", 3)).containsExactly(range(1, 1, 5));
        assertThat(fetch("b", 3)).containsExactly(range(2, 2, 1));
    }

    @Test
    void anExponentialBackoffDoublesToItsMaximumAndSurvivesALeaderChange() {
        rules = rules(10, 100, false, new Backoff(4 * HOUR, 24 * HOUR, true));
        append(1);
        int deliveries = 0;
        for (long hours : new long[] {4, 8, 16, 24, 24}) {
            assertThat(fetch("a", 1)).containsExactly(range(0, 0, ++deliveries));
            acknowledge("a", 0, 0, RELEASE);
            queue = load(queue.snapshot(0));
            long due = queue.nextDeadlineMillis(rules, now);
            assertThat(due - now)
                    .isBetween(hours * HOUR * 8 / 10, Math.min(24 * HOUR, hours * HOUR * 12 / 10));
            now = due - 1;
            assertThat(fetch("a", 1)).isEmpty();
            now = due;
        }
    }

    @Test
    void aClosedSessionCountsAsADeliveryButAnUnsentFetchOrALeaderChangeDoesNot() {
        rules = rules(5, 100, false, new Backoff(HOUR, HOUR, false));
        append(3);
        fetch("a", 3);
        queue.releaseAll("a", rules, now);
        queue.giveBack("b", fetch("b", 3));
        assertThat(fetch("c", 3)).containsExactly(range(0, 2, 2));
        queue = load(queue.snapshot(0));
        assertThat(fetch("d", 3)).containsExactly(range(0, 2, 2));
    }

    @Test
    void aRecordIsUnfinishedUntilItsDeadLetterIsWritten() {
        rules = rules(2, 100, true, Backoff.OFF);
        append(3);
        fetch("a", 3);
        acknowledge("a", 0, 1, REJECT);
        acknowledge("a", 2, 2, RELEASE);
        fetch("a", 3);
        now += LOCK;
        assertThat(fetch("a", 3)).isEmpty();
        queue = load(queue.snapshot(0));
        queue.trim(3);
        List<Range> waiting = queue.archiving(0, 10);
        assertThat(waiting)
                .extracting(Range::state)
                .containsExactly(Range.State.REJECTED, Range.State.EXHAUSTED);
        queue.deadLettered(waiting, 1);
        assertThat(queue.status().startOffset()).isEqualTo(1);
        queue.advance(rules(2, 100, false, Backoff.OFF), now);
        assertThat(queue.status().totals()).isEqualTo(new ShareTotals(0, 1, 1, 2, 0));
    }

    @Test
    void retentionRemovesAllButTheRecordsThatAreHeld() {
        append(4, 6, 5);
        fetch("a", 4);
        acknowledge("a", 0, 1, RELEASE);
        queue.trim(12);
        assertThat(fetch("b", 10)).containsExactly(range(12, 14, 1));
        acknowledge("a", 2, 2, ACCEPT);
        acknowledge("a", 3, 3, RELEASE);
        queue.trim(12);
        assertThat(queue.status().startOffset()).isEqualTo(12);
        assertThat(queue.status().totals()).isEqualTo(new ShareTotals(1, 0, 0, 0, 11));
    }

    @Test
    void offsetsWithoutRecordsAreFinishedAndAMarkerIsDeliveredOnceAtMost() {
        append(2, Content.NOTHING);
        append(1, Content.MARKER);
        append(2);
        assertThat(fetch("a", 10)).containsExactly(range(2, 4, 1));
        queue.releaseAll("a", rules, now);
        log.set(2, new LogBatch(4, 5, Content.RECORDS));
        append(1, Content.MARKER);
        assertThat(fetch(new AcquireRequest("b", 10, false, false)))
                .containsExactly(range(4, 4, 2));
        acknowledge("b", 4, 4, ACCEPT);
        assertThat(queue.status().startOffset()).isEqualTo(6);
    }

    @Test
    void offsetsReusedAfterATruncationAreDeliveredAgain() {
        append(10);
        fetch("a", 10);
        acknowledge("a", 2, 7, ACCEPT);
        queue = load(queue.snapshot(0).truncatedTo(5));
        assertThat(fetch("a", 10)).containsExactly(range(0, 1, 1), range(5, 9, 1));
    }
}
