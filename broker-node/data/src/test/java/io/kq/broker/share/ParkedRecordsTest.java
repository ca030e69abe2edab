package io.kq.broker.share;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.capacity.Store;
import io.kq.broker.capacity.StoreBudget;
import io.kq.broker.partition.core.share.AcknowledgeType;
import io.kq.broker.partition.core.share.Acknowledgement;
import io.kq.broker.partition.core.share.AcquireRequest;
import io.kq.broker.partition.core.share.AcquiredRange;
import io.kq.broker.partition.core.share.Backoff;
import io.kq.broker.partition.core.share.Deferral;
import io.kq.broker.partition.core.share.Deferred;
import io.kq.broker.partition.core.share.Fairness;
import io.kq.broker.partition.core.share.LogBatch;
import io.kq.broker.partition.core.share.ParkedPage;
import io.kq.broker.partition.core.share.Preview;
import io.kq.broker.partition.core.share.Receipt;
import io.kq.broker.partition.core.share.RecordKey;
import io.kq.broker.partition.core.share.ShareRules;
import io.kq.broker.partition.core.share.ShareSnapshot;
import io.kq.broker.partition.core.share.Unreadable;
import io.kq.broker.share.codec.SnapshotCodec;
import io.kq.broker.share.codec.StoredState;
import io.kq.broker.share.state.ShareKey;
import io.kq.broker.share.state.ShareStates;
import io.kq.broker.share.state.StateCommand;
import io.kq.broker.share.state.StateLane;
import io.kq.broker.share.state.StatePartition;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.record.CompressionCodec;
import io.kq.protocol.record.RecordBatchBuilder;
import io.kq.protocol.record.RecordReader;
import io.kq.runtime.Clock;
import io.kq.runtime.ManualClock;
import io.kq.runtime.ManualEventLoop;
import io.kq.runtime.RandomSource;
import io.kq.runtime.Seeds;
import io.kq.runtime.heap.HeapLimit;
import io.kq.runtime.heap.StoreHeap;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.LongPredicate;
import java.util.function.LongUnaryOperator;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Many records that wait, on the real share partition and state store with the default heap. */
class ParkedRecordsTest implements StatePartition.Log, Previews {

    private static final ShareKey KEY =
            new ShareKey("a/b:c", new TopicIdPartition(new UUID(1, 1), 0));
    private static final int HOUR = 3_600_000;

    private final ManualClock clock = new ManualClock();
    private final ManualEventLoop loop = new ManualEventLoop(clock);
    private final StoreBudget records =
            new StoreBudget(
                    Store.SHARE_RECORDS,
                    HeapLimit.SHARE_RECORD_BYTES.of(512 << 20) / 64,
                    StoreHeap.UNLIMITED,
                    clock);
    private final StoreBudget memory =
            new StoreBudget(Store.SHARE_STATES, 16 << 20, StoreHeap.UNLIMITED, clock);
    private final Map<String, byte[]> compacted = new HashMap<>();
    private StatePartition store = new StatePartition(this, topic -> true, memory, clock);
    private final ShareStates states = new StateLane(commands -> store.apply(commands));
    private Backoff backoff = new Backoff(HOUR, 2 * HOUR, false);
    private Deferral deferral = Deferral.NONE;
    private LongUnaryOperator deliverAt = offset -> 0;
    private LongUnaryOperator keys = offset -> offset;
    private LongPredicate unreadable = offset -> false;
    private boolean deadLetters;
    private long clockStepMillis;
    private int largestWrite;
    private int writesLeft = Integer.MAX_VALUE;
    private long logEnd;
    private SharePartition partition = load();

    @Override
    public void replay(BiConsumer<byte[], byte @Nullable []> target) {
        compacted.forEach((key, value) -> target.accept(key.getBytes(UTF_8), value));
    }

    @Override
    public CompletableFuture<Void> append(RecordBatchBuilder builder) {
        if (--writesLeft < 0) {
            return new CompletableFuture<>();
        }
        ByteBuffer batch = builder.build(CompressionCodec.NONE);
        largestWrite = Math.max(largestWrite, batch.remaining());
        RecordReader.readAll(batch, 4 << 20)
                .forEach(one ->
                        compacted.compute(
                                new String(requireNonNull(one.key()), UTF_8),
                                (key, old) -> one.value()));
        return completedFuture(null);
    }

    @Override
    public long logStartOffset() {
        return 0;
    }

    @Override
    public boolean has(long offset) {
        return offset < logEnd;
    }

    @Override
    public CompletableFuture<Preview> read(Preview.Request request) {
        if (unreadable.test(request.offset())) {
            return failedFuture(new RejectedException(ErrorCode.STORAGE_FAULT, "damaged"));
        }
        long end = Math.min(logEnd, request.offset() + request.entriesMax());
        return completedFuture(
                new Preview(
                        request.offset(),
                        end,
                        LongStream.range(request.offset(), end).mapToObj(this::entry).toList()));
    }

    private Preview.Entry entry(long offset) {
        return new Preview.Entry(
                offset,
                clock.epochMillis(),
                deliverAt.applyAsLong(offset),
                new RecordKey("", (int) keys.applyAsLong(offset)));
    }

    private void pass(long millis) {
        clock.advance(Duration.ofMillis(millis));
        partition.advance();
        loop.runDue();
    }

    private final class SteppedClock implements Clock {
        @Override
        public long nanoTime() {
            return clock.nanoTime();
        }

        @Override
        public long epochMillis() {
            return clock.epochMillis() + clockStepMillis;
        }
    }

    private ShareRules rules() {
        return new ShareRules(
                30_000, 5, 2_000, true, deadLetters, backoff, Fairness.ONE_BROKER, true, deferral);
    }

    private SharePartition load() {
        StoredState stored = states.apply(StateCommand.claim(KEY, 1, 1)).join();
        ShareSnapshot snapshot =
                stored.isStarted()
                        ? SnapshotCodec.snapshot(stored.snapshot())
                        : ShareSnapshot.startingAt(0, 1);
        ClaimedState whole =
                new ClaimedState(states, KEY, stored.owner(), snapshot, List.of())
                        .withPages(Runnable::run)
                        .join()
                        .truncatedTo(logEnd)
                        .join();
        return new SharePartition(
                new ShareEnvironment(
                        states, records, loop, new SteppedClock(), RandomSource.seeded(1)),
                new ShareClaim(
                        KEY,
                        whole.owner(),
                        clock.nanoTime(),
                        clock.nanoTime(),
                        whole.snapshot(),
                        whole.pages(),
                        false),
                this::rules,
                letters -> completedFuture(Long.MAX_VALUE),
                this);
    }

    private void failOver() {
        partition.end(new RejectedException(ErrorCode.NOT_LEADER, "moved"));
        store.close();
        store = new StatePartition(this, topic -> true, memory, clock);
        partition = load();
        partition.advance();
    }

    private List<AcquiredRange> fetch(int count) {
        return fetch(new AcquireRequest("a", count, true, false));
    }

    private List<AcquiredRange> fetchAsKafka(String member) {
        return fetch(new AcquireRequest(member, 1, true, true));
    }

    private List<AcquiredRange> fetch(AcquireRequest request) {

        partition.nextOffset(request, logEnd);
        loop.runDue();
        long offset = partition.beginRead(request, logEnd);
        return offset < 0
                ? List.of()
                : partition.endRead(
                        request,
                        offset,
                        List.of(new LogBatch(0, logEnd, LogBatch.Content.RECORDS)));
    }

    /** Acknowledges all that is delivered, and returns how many records that was. */
    private long work(int fetchSize, LongPredicate fails) {
        long count = 0;
        for (var got = fetch(fetchSize); !got.isEmpty(); got = fetch(fetchSize)) {
            List<Acknowledgement> outcomes =
                    got.stream()
                            .flatMapToLong(one ->
                                    LongStream.rangeClosed(one.firstOffset(), one.lastOffset()))
                            .mapToObj(at ->
                                    new Acknowledgement(
                                            at,
                                            at,
                                            fails.test(at)
                                                    ? AcknowledgeType.RELEASE
                                                    : AcknowledgeType.ACCEPT))
                            .toList();
            partition.acknowledge("a", outcomes).join();
            count += outcomes.size();
        }
        return count;
    }

    /** Every other record fails, so that no two ranges merge. */
    private void park(int count, int fetchSize) {
        logEnd += 2L * count;
        assertThat(work(fetchSize, offset -> offset % 2 == 0)).isEqualTo(2L * count);
    }

    @Test
    @Tag("slow")
    void aMillionScatteredBackoffsBlockNothingAndCanBeEnded() {
        park(1_000_000, 40);
        failOver();
        largestWrite = 0;
        park(500, 1);
        assertThat(partition.status().waiting()).isEqualTo(1_000_500);
        assertThat(partition.status().startOffset()).isZero();

        partition.endBackoffs().join();
        failOver();
        assertThat(partition.status().waiting()).isZero();
        assertThat(work(500, offset -> false)).isEqualTo(1_000_500);
        assertThat(largestWrite).isLessThan(1_000);
        assertThat(compacted).hasSize(1);
        assertThat(records.usage().used()).isZero();
    }

    @Test
    void recordsReturnWhenTheyAreDueOrTheBackoffIsSwitchedOff() {
        park(5_000, 10);
        clock.advance(Duration.ofMillis(HOUR));
        loop.runDue();
        long due = work(500, offset -> false);
        assertThat(due).isBetween(2_000L, 3_000L);
        backoff = Backoff.OFF;
        partition.advance();
        assertThat(work(500, offset -> false)).isEqualTo(5_000 - due);
    }

    @Test
    @Tag("slow")
    void aMillionScheduledRecordsBlockNothingAndAreNotEarly() {
        long first = clock.epochMillis() + HOUR;
        deferral = new Deferral(0, -1, false);
        deliverAt = offset -> offset < 1_000_000 ? first + offset * 7_919 % 100_000 * 1_000 : 0;
        logEnd = 1_000_000;
        pass(0);
        assertThat(partition.status().backlog(logEnd)).as("without a member").isZero();
        assertThat(partition.status().oldestOffset()).isEqualTo(logEnd);
        partition.endBackoffs().join();
        logEnd += 5_000;
        failOver();
        largestWrite = 0;
        assertThat(work(10, offset -> false)).isEqualTo(5_000);
        assertThat(largestWrite).isLessThan(1_000);

        pass(HOUR - 1);
        assertThat(fetch(1)).isEmpty();
        pass(99_001);
        assertThat(partition.status().deferred().scheduled()).isEqualTo(999_000);
        assertThat(work(500, offset -> false)).isEqualTo(1_000);
    }

    @Test
    void aClockThatIsSetBackMakesNoRecordEarly() {
        deferral = new Deferral(HOUR, -1, false);
        logEnd = 1;
        pass(0);
        clockStepMillis = -600_000;
        pass(HOUR);
        assertThat(fetch(1)).isEmpty();

        failOver();
        assertThat(fetch(1)).isEmpty();
        pass(600_000);
        assertThat(fetch(1)).hasSize(1);
    }

    @Test
    void timesBeyondTheRetentionDiscardNothingWithoutADeadLetter() {
        deferral = new Deferral(10L * HOUR, HOUR, false);
        deliverAt = offset -> offset == 0 ? clock.epochMillis() + 2 * HOUR : 0;
        logEnd = 10;
        pass(0);
        assertThat(partition.stalled()).isPresent();

        deferral = new Deferral(0, HOUR, false);
        pass(0);
        assertThat(work(500, offset -> false)).isEqualTo(9);
        assertThat(partition.status().deferred().scheduled()).isOne();
    }

    @Test
    @Tag("slow")
    void aMillionRecordsBehindOneKeyBlockNoOther() {
        order(1_001_000, offset -> offset < 1_000_000 ? 0 : offset);
        assertThat(partition.status().endOffset()).as("without a member").isLessThan(30_000);
        assertThat(work(500, offset -> offset == 0)).isEqualTo(1_001);

        logEnd += 1_000;
        failOver();
        largestWrite = 0;
        assertThat(work(10, offset -> false)).isEqualTo(1_000);
        assertThat(largestWrite).isLessThan(1_000);
        assertThat(partition.status().deferred().mostBlocked())
                .containsExactly(new Deferred.Key(new RecordKey("", 0), 0, 999_999));

        partition.trim(990_000);
        assertThat(work(500, offset -> offset == 995_000)).isEqualTo(5_001);
        deferral = Deferral.NONE;
        partition.endBackoffs().join();
        assertThat(work(500, offset -> false)).isEqualTo(5_000);
        assertThat(records.usage().used()).isZero();
    }

    private void order(long recordCount, LongUnaryOperator keyOf) {
        deferral = new Deferral(0, -1, true);
        keys = keyOf;
        logEnd = recordCount;
        pass(0);
    }

    @Test
    @Tag("slow")
    void aMillionScheduledKeysBlockOnlyThemselves() {
        long first = clock.epochMillis() + HOUR;
        deliverAt = offset -> offset < 1_000_000 ? first + offset * 7_919 % 100_000 * 1_000 : 0;
        order(1_000_000, offset -> offset % 1_005_000);
        logEnd = 1_005_100;
        failOver();

        assertThat(work(500, offset -> false)).isEqualTo(5_000);
        assertThat(partition.status().deferred().blockedKeys()).isEqualTo(100);
        pass(HOUR);
        assertThat(work(500, offset -> false))
                .as("ten are due, and one has a successor")
                .isEqualTo(11);
    }

    @Test
    void keysThatFillTheMemoryAreReportedAndDrain() {
        records.add(records.usage().limit() * 3 / 4 - 100);
        order(10_000, offset -> offset % 7);
        assertThat(work(500, offset -> true)).isEqualTo(7);
        pass(10_000);
        assertThat(partition.stalled()).isPresent();

        partition.endBackoffs().join();
        assertThat(work(500, offset -> false)).isEqualTo(10_000);
    }

    @Test
    void aRunningJobKeepsItsKeyAcrossFailovers() {
        order(4, offset -> offset / 2);
        assertThat(fetch(new AcquireRequest("slow", 1, true, false))).hasSize(1);
        long receipt = Receipt.of(partition.ownerId(), 1);
        failOver();
        assertThat(work(500, offset -> false)).as("the other key").isEqualTo(2);

        for (AcknowledgeType type : List.of(AcknowledgeType.RENEW, AcknowledgeType.ACCEPT)) {
            failOver();
            pass(29_000);
            assertThat(fetch(1)).isEmpty();
            partition.acknowledge("slow", List.of(new Acknowledgement(0, 0, type, receipt))).join();
        }
        assertThat(fetch(1)).containsExactly(new AcquiredRange(1, 1, 1));
    }

    @Test
    void aKafkaClientKeepsItsKeyWhenItFetchesFromTheNextLeader() {
        backoff = Backoff.OFF;
        order(3, offset -> offset / 2);
        assertThat(fetchAsKafka("threaded")).containsExactly(new AcquiredRange(0, 0, 1));
        failOver();
        pass(29_000);
        assertThat(fetchAsKafka("threaded")).containsExactly(new AcquiredRange(2, 2, 1));
        assertThat(fetch(9)).isEmpty();
        pass(1_000);
        assertThat(fetch(9)).containsExactly(new AcquiredRange(0, 0, 2));
    }

    @Test
    void onlyItsHolderGetsAnInheritedJobAgain() {
        order(2, offset -> 0);
        assertThat(fetchAsKafka("holder")).hasSize(1);
        for (int delivery = 2; delivery < 10; delivery++) {
            failOver();
            partition.repeatInherited("holder");
            assertThat(fetch(9)).isEmpty();
            assertThat(fetchAsKafka("holder")).containsExactly(new AcquiredRange(0, 0, delivery));
            assertThat(fetchAsKafka("holder")).isEmpty();
        }
        partition
                .acknowledge("holder", List.of(new Acknowledgement(0, 0, AcknowledgeType.RELEASE)))
                .join();
        assertThat(partition.status().waiting()).as("below the delivery limit").isOne();
    }

    @Test
    void locksThatWereNeverSentEndAtTheNextOwner() {
        order(2, offset -> offset);
        assertThat(fetch(1)).hasSize(1);
        List<AcquiredRange> unsent = fetch(1);
        SharePartition former = partition;
        failOver();
        former.passUnsentTo(partition::dropInheritedLocks);
        former.giveBack("a", unsent);
        assertThat(fetch(9)).containsExactly(new AcquiredRange(1, 1, 1));
        former.giveBack("a", unsent);
        assertThat(fetch(9)).as("after a repeated return").isEmpty();
    }

    @Test
    void aBacklogFlowsAroundItsUnreadablePart() {
        logEnd = 100_000;
        unreadable = offset -> offset < 40_000;
        partition.onUnreadable(new Unreadable.Span(0, 90_000), "damaged");
        assertThat(work(500, unreadable)).isEqualTo(10_000);
        for (int i = 0; i < 60; i++) {
            pass(500);
        }
        assertThat(work(500, unreadable)).as("after the bisection").isEqualTo(50_000);
        assertThat(partition.readProblem()).contains("damaged");

        unreadable = offset -> false;
        pass(500);
        assertThat(work(500, unreadable)).isEqualTo(40_000);
        assertThat(partition.readProblem()).isEmpty();
    }

    @Test
    void unreadableJobsUseNoLocksAndBlockOnlyTheirKeys() {
        deliverAt = offset -> offset < 5_000 ? clock.epochMillis() + HOUR : 0;
        order(5_000, offset -> offset % 5_100);
        pass(2 * HOUR);
        unreadable = offset -> offset < 5_000;
        partition.onUnreadable(new Unreadable.Span(0, 5_000), "the store fails");
        logEnd = 5_200;
        pass(500);
        assertThat(work(500, unreadable)).isEqualTo(100);

        unreadable = offset -> false;
        pass(500);
        assertThat(work(500, unreadable)).isEqualTo(5_100);
    }

    @Test
    void scheduledBlockedAndUnreadJobsAllBecomeDeadLettersWhenTheyExpire() {
        deadLetters = true;
        deliverAt = offset -> offset % 2 == 0 ? clock.epochMillis() + HOUR : 0;
        order(60_000, offset -> offset % 100);
        assertThat(partition.expireBefore(50_000).join()).isZero();
        pass(0);
        assertThat(partition.status().startOffset()).isEqualTo(50_000);
        assertThat(partition.status().totals().deadLettered()).isEqualTo(50_000);
    }

    @Test
    void keyOrderCoversWhatWasParkedBeforeItWasEnabled() {
        keys = offset -> offset % 2_000;
        park(40_000, 500);
        deferral = new Deferral(Deferral.NO_DELAYS, -1, true);
        logEnd += 100;
        pass(2 * HOUR);

        Map<Long, Long> last = new HashMap<>();
        LongPredicate overtaken = offset -> last.merge(offset % 2_000, offset, Math::max) > offset;
        assertThat(work(500, overtaken)).isEqualTo(40_100);
        assertThat(partition.status().startOffset()).isEqualTo(logEnd);
    }

    @Test
    void aLateAcceptFindsItsRecordInAPage() {
        logEnd = 1;
        assertThat(fetch(1)).hasSize(1);
        clock.advance(Duration.ofSeconds(32));
        loop.runDue();
        assertThat(compacted).hasSize(2);
        partition
                .acknowledge("a", List.of(new Acknowledgement(0, 0, AcknowledgeType.ACCEPT)))
                .join();
        assertThat(partition.status().unfinished()).isZero();
    }

    @Test
    void truncationRetentionAndAResetRemovePages() {
        park(100_000, 500);
        logEnd = 120_000;
        failOver();
        assertThat(partition.status().unfinished()).isEqualTo(60_000);
        partition.trim(100_000);
        loop.runDue();
        failOver();
        assertThat(partition.status().totals().deleted()).isEqualTo(50_000);
        assertThat(partition.status().startOffset()).isEqualTo(100_000);
        states.apply(StateCommand.claim(KEY, 2, 1)).join();
        assertThat(compacted).hasSize(1);
    }

    @Test
    void changedBytesOfAPageAreRejectedOrGiveAValidPage() {
        park(20, 2);
        byte[] page = requireNonNull(compacted.get(KEY.partition().topicId() + ":0/0:a/b:c"));
        int rejected = 0;
        for (int seed = 0; seed < Seeds.count(5_000); seed++) {
            RandomSource random = RandomSource.seeded(seed);
            byte[] bytes = Arrays.copyOf(page, 1 + random.nextInt(page.length));
            bytes[random.nextInt(bytes.length)] = (byte) random.nextInt(256);
            try {
                ParkedPage read = ParkedPage.parse(0, bytes);
                assertThat((long) read.recordCount())
                        .as("seed %d", seed)
                        .isBetween(1L, read.endOffset());
            } catch (RejectedException e) {
                assertThat(e.code()).as("seed %d", seed).isEqualTo(ErrorCode.STORAGE_FAULT);
                rejected++;
            }
        }
        assertThat(rejected).isPositive();
    }

    /** With key order, dropping the locks is a new revision, which an ended owner never stores. */
    @Test
    void aReadThatOutlastsItsOwnerWritesNoState() {
        deferral = new Deferral(Deferral.NO_DELAYS, -1, true);
        logEnd = 10;
        pass(0);
        assertThat(fetch(1)).hasSize(1);
        AcquireRequest request = new AcquireRequest("b", 1, true, false);
        long offset = partition.beginRead(request, logEnd);
        assertThat(offset).isNotNegative();

        partition.end(new RejectedException(ErrorCode.NOT_LEADER, "moved"));
        writesLeft = 20;
        assertThat(partition.endRead(request, offset, List.of())).isEmpty();
        loop.runDue();

        assertThat(writesLeft).isEqualTo(20);
    }
}
