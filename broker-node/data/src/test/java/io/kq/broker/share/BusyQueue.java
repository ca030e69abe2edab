package io.kq.broker.share;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.capacity.Store;
import io.kq.broker.capacity.StoreBudget;
import io.kq.broker.partition.core.share.AcknowledgeType;
import io.kq.broker.partition.core.share.Acknowledgement;
import io.kq.broker.partition.core.share.AcquireRequest;
import io.kq.broker.partition.core.share.AcquiredRange;
import io.kq.broker.partition.core.share.Backoff;
import io.kq.broker.partition.core.share.Deferral;
import io.kq.broker.partition.core.share.Fairness;
import io.kq.broker.partition.core.share.LogBatch;
import io.kq.broker.partition.core.share.Preview;
import io.kq.broker.partition.core.share.RecordKey;
import io.kq.broker.partition.core.share.ShareRules;
import io.kq.broker.partition.core.share.ShareSnapshot;
import io.kq.broker.share.codec.StoredState;
import io.kq.broker.share.state.ShareKey;
import io.kq.broker.share.state.ShareStates;
import io.kq.broker.share.state.StateCommand;
import io.kq.broker.share.state.StateLane;
import io.kq.broker.share.state.StatePartition;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.record.CompressionCodec;
import io.kq.protocol.record.RecordBatchBuilder;
import io.kq.runtime.ManualClock;
import io.kq.runtime.ManualEventLoop;
import io.kq.runtime.RandomSource;
import io.kq.runtime.heap.StoreHeap;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Workers that drain a backlog from the real share partition and state store, in simulated time.
 * Each acknowledges its jobs with its next fetch, as Kafka's consumer does.
 */
final class BusyQueue implements StatePartition.Log, Previews {
    private static final ShareKey KEY =
            new ShareKey("workers", new TopicIdPartition(new UUID(1, 1), 0));
    private static final long LOG_END = 1_000_000;
    private static final int BATCH_RECORDS = 150;
    private static final Duration COMMIT = Duration.ofMillis(2);

    private final ManualClock clock = new ManualClock();
    private final ManualEventLoop loop = new ManualEventLoop(clock);
    private final RandomSource random = RandomSource.seeded(1);
    private final Deque<AcquireRequest> waiting = new ArrayDeque<>();
    private final SharePartition partition;
    private final int keyCount;

    private long acceptedCount;
    private long requestCount;
    private long storedBytes;

    /** With a {@code keyCount} of 0, the jobs are not ordered. */
    BusyQueue(int keyCount) {
        this.keyCount = keyCount;
        StatePartition store =
                new StatePartition(this, topic -> true, budget(Store.SHARE_STATES), clock);
        ShareStates states = new StateLane(store::apply);
        CompletableFuture<StoredState> claim = states.apply(StateCommand.claim(KEY, 1, 1));
        clock.advance(COMMIT);
        loop.runDue();
        Deferral deferral = new Deferral(Deferral.NO_DELAYS, -1, keyCount > 0);
        ShareRules rules =
                new ShareRules(
                        30_000,
                        5,
                        2_000,
                        true,
                        false,
                        Backoff.OFF,
                        Fairness.ONE_BROKER,
                        true,
                        deferral);
        partition =
                new SharePartition(
                        new ShareEnvironment(
                                states, budget(Store.SHARE_RECORDS), loop, clock, random),
                        new ShareClaim(
                                KEY,
                                claim.join().owner(),
                                clock.nanoTime(),
                                clock.nanoTime(),
                                ShareSnapshot.startingAt(0, 1),
                                List.of(),
                                false),
                        () -> rules,
                        letters -> new CompletableFuture<>(),
                        this);
        partition.advance();
    }

    private StoreBudget budget(Store store) {
        return new StoreBudget(store, 1 << 20, StoreHeap.UNLIMITED, clock);
    }

    BusyQueue withWorkers(int count, int pollRecords) {
        for (int i = 0; i < count; i++) {
            // As long as the ids of Kafka's consumer.
            String id = "member-" + (100_000_000_000_000L + i);
            AcquireRequest member = new AcquireRequest(id, pollRecords, pollRecords == 1, true);
            member.workload().ownedBy("User:ANONYMOUS");
            waiting.add(member);
        }
        return this;
    }

    /** Runs until so many acknowledgement requests were sent. */
    BusyQueue run(int requests, int jobMillis) {
        for (int millis = 0; requestCount < requests; millis++) {
            assertThat(millis).as("milliseconds without an end").isLessThan(600_000);
            clock.advance(Duration.ofMillis(1));
            loop.runDue();
            while (!waiting.isEmpty() && fetch(waiting.getFirst(), jobMillis)) {
                waiting.removeFirst();
            }
        }
        return this;
    }

    long acceptedCount() {
        return acceptedCount;
    }

    long storedBytes() {
        return storedBytes;
    }

    private boolean fetch(AcquireRequest member, int jobMillis) {
        AcquireRequest request = member.pacedBy(member.workload());
        long offset = partition.beginRead(request, LOG_END);
        if (offset < 0) {
            return false;
        }
        List<AcquiredRange> jobs = partition.endRead(request, offset, batches(request, offset));
        long millis =
                1
                        + random.nextInt(4 + jobMillis / 4)
                        + jobMillis * jobs.stream().mapToLong(AcquiredRange::count).sum();
        var _ =
                partition
                        .confirmOwner(clock.nanoTime())
                        .thenRun(() ->
                                loop.schedule(
                                        Duration.ofMillis(millis), () -> accept(member, jobs)));
        return true;
    }

    /** About what {@link LedShare} reads of records with 100 bytes. */
    private List<LogBatch> batches(AcquireRequest request, long offset) {
        long wanted = Math.min(request.recordsMax(), request.pacedMax()) * 3 / 2;
        return LongStream.iterate(offset - offset % BATCH_RECORDS, base -> base + BATCH_RECORDS)
                .limit(wanted / BATCH_RECORDS + (keyCount > 0 ? 16 : 2))
                .mapToObj(
                        base -> new LogBatch(base, base + BATCH_RECORDS, LogBatch.Content.RECORDS))
                .toList();
    }

    private void accept(AcquireRequest member, List<AcquiredRange> jobs) {
        List<Acknowledgement> accepts =
                jobs.stream()
                        .map(one ->
                                new Acknowledgement(
                                        one.firstOffset(),
                                        one.lastOffset(),
                                        AcknowledgeType.ACCEPT))
                        .toList();
        assertThat(partition.acknowledge(member.memberId(), accepts)).isNotCompletedExceptionally();
        acceptedCount += jobs.stream().mapToLong(AcquiredRange::count).sum();
        requestCount++;
        waiting.add(member);
    }

    @Override
    public void replay(BiConsumer<byte[], byte @Nullable []> target) {}

    @Override
    public CompletableFuture<Void> append(RecordBatchBuilder batch) {
        storedBytes += batch.build(CompressionCodec.NONE).remaining();
        CompletableFuture<Void> committed = new CompletableFuture<>();
        loop.schedule(COMMIT, () -> committed.complete(null));
        return committed;
    }

    @Override
    public long logStartOffset() {
        return 0;
    }

    @Override
    public boolean has(long offset) {
        return offset < LOG_END;
    }

    @Override
    public CompletableFuture<Preview> read(Preview.Request request) {
        long end = Math.min(LOG_END, request.offset() + request.entriesMax());
        return completedFuture(
                new Preview(
                        request.offset(),
                        end,
                        LongStream.range(request.offset(), end)
                                .mapToObj(at ->
                                        new Preview.Entry(
                                                at,
                                                0,
                                                0,
                                                new RecordKey("", random.nextInt(keyCount))))
                                .toList()));
    }
}
