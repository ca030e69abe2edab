package io.kq.broker.replication;

import static io.kq.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.doubles.Batches;
import io.kq.broker.doubles.HandMadeMetadata;
import io.kq.broker.doubles.MemoryLogStore;
import io.kq.broker.doubles.NoOtherNodes;
import io.kq.broker.partition.PartitionLeader;
import io.kq.broker.partition.PartitionRegistry;
import io.kq.broker.partition.ReplicaSubscription;
import io.kq.broker.partition.TopicSettings;
import io.kq.broker.partition.Turn;
import io.kq.broker.partition.ack.Acks;
import io.kq.broker.partition.ack.PendingAppend;
import io.kq.log.slice.LogSlice;
import io.kq.metadata.image.ImageRecords;
import io.kq.metadata.record.BalancerRun;
import io.kq.metadata.record.MetadataRecord.BalancerRunChanged;
import io.kq.metadata.record.MetadataRecord.TopicCreated;
import io.kq.metadata.record.PartitionMove;
import io.kq.metadata.record.PartitionState;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.balance.MoveReason;
import io.kq.runtime.ManualClock;
import io.kq.runtime.ManualEventLoop;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Node 1 leads all partitions, and node 2 follows them on one stream. Time is simulated, and each
 * batch is one record, so offsets count batches.
 */
class CatchUpThrottleTest {

    private static final int PARTITIONS = 40;
    private static final int BATCH_BYTES = 64 << 10;

    /** 16 batches per second. */
    private static final long RATE = 1 << 20;

    /** What a rate lets through at once: the first piece, and a burst of less than another. */
    private static final long HEAD_START = 8;

    private final ManualClock clock = new ManualClock();
    private final ManualEventLoop timers = new ManualEventLoop(clock);
    private final HandMadeMetadata metadata = new HandMadeMetadata();
    private final MemoryLogStore store = new MemoryLogStore();
    private final List<String> faults = new ArrayList<>();
    private final PartitionRegistry registry =
            new PartitionRegistry(
                    store,
                    metadata,
                    1,
                    clock,
                    (where, cause) -> faults.add(where + ": " + cause),
                    TopicSettings.BUILT_IN,
                    NoOtherNodes.outside());
    private final CatchUpThrottle throttle = new CatchUpThrottle(timers, clock);
    private final ReplicaSession session =
            new ReplicaSession(registry, new Sink(), Runnable::run, throttle);

    /** By partition, the end of what was pushed. */
    private final long[] pushed = new long[PARTITIONS];

    private UUID topic;

    @BeforeEach
    void start() {
        metadata.broker(1, 9092, 40);
        metadata.broker(2, 9093, 50);
        registry.registered(40);
        topic = metadata.topic("t", Map.of(), IntStream.range(0, PARTITIONS).map(p -> 1).toArray());
        session.grant(Long.MAX_VALUE);
    }

    @AfterEach
    void close() {
        session.close(() -> {});
        registry.close();
        assertThat(faults).isEmpty();
    }

    private TopicIdPartition id(int partition) {
        return new TopicIdPartition(topic, partition);
    }

    private void lead(int partition, List<Integer> isr) {
        metadata.lead("t", partition, 1, List.of(1, 2), isr);
        eventually("it leads", () -> leads(partition));
        store.log(id(partition)).setCold(true);
    }

    private boolean leads(int partition) {
        try {
            return registry.leaderOf(id(partition)).leaderEpoch() == 1;
        } catch (RejectedException notYet) {
            return false;
        }
    }

    /** Node 2 is out of sync, and lacks all of these cold batches. */
    private void backlog(int partition, int batches, int batchBytes) {
        lead(partition, List.of(1));
        append(partition, batches, batchBytes);
        assertThat(registry.leaderOf(id(partition)).reads().highWatermark()).isEqualTo(batches);
    }

    private void append(int partition, int batches, int batchBytes) {
        PartitionLeader leader = registry.leaderOf(id(partition));
        int payloadBytes = batchBytes - Batches.opaque(1, 0).sizeBytes();
        for (int i = 0; i < batches; i++) {
            PendingAppend offer =
                    new PendingAppend(Batches.opaque(1, payloadBytes), Acks.NONE, 0, null);
            betweenTicks(() -> {
                Turn turn = new Turn(clock);
                turn.begin();
                leader.append(List.of(offer), turn);
                turn.end();
            });
        }
    }

    private void subscribe(int partition) {
        ReplicaSubscription asked = new ReplicaSubscription(2, 50, partition + 1, 1, 0, -1);
        betweenTicks(() -> session.subscribe(id(partition), asked));
    }

    /** The registry's ticks drain the session too, and could take over the step's pushes. */
    private void betweenTicks(Runnable step) {
        CompletableFuture.runAsync(step, registry.timers()::submit).join();
    }

    /** The balancer is adding {@code target} to partition 0. */
    private void move(int target) {
        List<Integer> replicas = List.of(1, 2, 3, 4);
        List<Integer> before = replicas.stream().filter(node -> node != target).toList();
        PartitionState moving =
                new PartitionState(
                        replicas,
                        List.of(1),
                        List.of(),
                        1,
                        0,
                        0,
                        List.of(target),
                        List.of(4),
                        List.of(),
                        0,
                        0,
                        0);
        PartitionMove move =
                new PartitionMove(id(0), before, List.of(1, 2, 3), MoveReason.REPLICA_COUNT, "", 1);
        throttle.onImage(
                ImageRecords.restore(
                        List.of(
                                new TopicCreated(topic, "t", List.of(moving), Map.of(), false, 0),
                                new BalancerRunChanged(
                                        new BalancerRun(true, 0, List.of(move), 0, 0))),
                        1,
                        1));
    }

    private void advance(Duration time) {
        for (long i = 0; i < time.toMillis(); i += 10) {
            clock.advance(Duration.ofMillis(10));
            betweenTicks(timers::runDue);
        }
    }

    /** Writes 100 batches per second to partition 0: six times the rate. */
    private void writeFor(Duration time) {
        for (long i = 0; i < time.toMillis(); i += 10) {
            append(0, 1, BATCH_BYTES);
            advance(Duration.ofMillis(10));
        }
    }

    private long lag(int partition) {
        return registry.leaderOf(id(partition)).reads().logEndOffset() - pushed[partition];
    }

    @Test
    void inSyncFollowerNeverWaitsBesideAThrottledReplica() {
        throttle.configure(1, 1);
        move(2);
        backlog(0, 20, BATCH_BYTES);
        subscribe(0);
        lead(1, List.of(1, 2));
        append(1, 20, BATCH_BYTES);

        subscribe(1);
        assertThat(lag(1)).isZero();
        append(1, 20, 100);

        assertThat(lag(1)).isZero();
        assertThat(pushed[0]).isBetween(1L, HEAD_START);
    }

    @Test
    void smallReadsAreChargedTheirSize() {
        throttle.configure(RATE, 0);
        for (int partition = 0; partition < PARTITIONS; partition++) {
            backlog(partition, 1, 100);
            subscribe(partition);
        }
        assertThat(pushed).containsOnly(1);
    }

    @Test
    void balancerRateAppliesOnlyToTheReplicaBeingAdded() {
        throttle.configure(0, 1);
        move(3);
        for (int partition = 0; partition < 2; partition++) {
            backlog(partition, 20, BATCH_BYTES);
            subscribe(partition);
            assertThat(lag(partition)).isZero();
        }
    }

    @Test
    void recentRecordsAreLimitedForAMoveButNotForAReplicaThatFellBehind() {
        throttle.configure(1, RATE);
        move(2);
        for (int partition = 0; partition < 2; partition++) {
            backlog(partition, 100, BATCH_BYTES);
            store.log(id(partition)).setCold(false);
            subscribe(partition);
        }
        assertThat(lag(1)).isZero();
        advance(Duration.ofSeconds(3));
        assertThat(pushed[0]).isBetween(48L, 48 + HEAD_START);
    }

    @Test
    void aMoveSharesTheCatchUpRateWithOtherReplicas() {
        throttle.configure(RATE, 4 * RATE);
        move(2);
        for (int partition = 0; partition < 2; partition++) {
            backlog(partition, 100, BATCH_BYTES);
            subscribe(partition);
        }
        advance(Duration.ofSeconds(4));
        assertThat(pushed[0] + pushed[1]).isBetween(64L, 64 + HEAD_START);
        assertThat(pushed[0]).isBetween(24L, 40L);
    }

    @Test
    void lagFallsByTheRateAlthoughThePartitionIsWrittenFaster() {
        throttle.configure(0, RATE);
        move(2);
        backlog(0, 64, BATCH_BYTES);
        subscribe(0);

        writeFor(Duration.ofSeconds(2));
        assertThat(lag(0)).isBetween(32 - HEAD_START - 4, 32L);
        writeFor(Duration.ofSeconds(2));
        assertThat(lag(0)).isZero();
    }

    @Test
    void smallWritesDoNotBuyWholePieces() {
        throttle.configure(0, 1);
        move(2);
        backlog(0, 100, BATCH_BYTES);
        subscribe(0);
        append(0, 200, 100);
        assertThat(pushed[0]).isLessThanOrEqualTo(HEAD_START);
    }

    @Test
    void anEndedSubscriptionLeavesTheRateToTheOthers() {
        throttle.configure(RATE, 0);
        for (int partition = 0; partition < 10; partition++) {
            backlog(partition, 30, BATCH_BYTES);
            subscribe(partition);
        }
        IntStream.range(1, 10).forEach(partition -> session.unsubscribe(partition + 1));
        betweenTicks(session::drain);
        advance(Duration.ofSeconds(2));
        assertThat(lag(0)).isZero();
    }

    private final class Sink implements ReplicaSink {
        @Override
        public boolean isReady() {
            return true;
        }

        @Override
        public void push(
                ReplicaFeed feed, @Nullable LogSlice slice, long highWatermark, long logStart) {
            if (slice != null) {
                pushed[feed.leader().partition().partition()] = slice.nextOffset();
                slice.close();
            }
        }

        @Override
        public void diverged(ReplicaFeed feed, int epoch, long endOffset) {
            faults.add("diverged " + feed.id());
        }

        @Override
        public void ended(long id, RejectedException reason) {
            faults.add("ended " + id + ": " + reason.getMessage());
        }

        @Override
        public void flush() {}

        @Override
        public void failed(RuntimeException cause) {
            faults.add("failed " + cause);
        }
    }
}
