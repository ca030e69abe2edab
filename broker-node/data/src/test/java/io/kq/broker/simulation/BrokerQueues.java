package io.kq.broker.simulation;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

import io.kq.broker.capacity.Store;
import io.kq.broker.capacity.StoreBudget;
import io.kq.broker.partition.LeaderLog;
import io.kq.broker.partition.core.share.Acknowledgement;
import io.kq.broker.partition.core.share.AcquireRequest;
import io.kq.broker.partition.core.share.AcquiredRange;
import io.kq.broker.partition.core.share.Receipt;
import io.kq.broker.share.GroupRules;
import io.kq.broker.share.LedShare;
import io.kq.broker.share.OffsetReset;
import io.kq.broker.share.QueueHolds;
import io.kq.broker.share.ShareEnvironment;
import io.kq.broker.share.ShareGroupConfig;
import io.kq.broker.share.SharePartition;
import io.kq.broker.share.SharePartitions;
import io.kq.broker.share.SharePass;
import io.kq.broker.share.ShareRead;
import io.kq.broker.share.codec.StoredState;
import io.kq.broker.share.state.LedStates;
import io.kq.broker.share.state.ShareKey;
import io.kq.broker.share.state.StateCommand;
import io.kq.broker.share.state.StateLane;
import io.kq.broker.statelog.StateLog;
import io.kq.metadata.group.ShareStart;
import io.kq.protocol.record.BatchRecord;
import io.kq.runtime.Clock;
import io.kq.runtime.heap.StoreHeap;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;

/** A broker's real share partitions and state store, in place of the request layer around them. */
final class BrokerQueues {

    static final int DELIVERY_LIMIT = 4;
    static final int LOCK_MILLIS = 1_000;
    static final int DELAY_MILLIS = 300;

    private static final ShareStart START = new ShareStart(1, 0);

    /** An acquired record. */
    record Delivery(BatchRecord record, int count, long receipt) {}

    private final Cluster cluster;
    private final Broker broker;
    private final Clock clock;
    private final LedStates states;
    private final StateLane lane;
    private final SharePartitions partitions;

    BrokerQueues(Cluster cluster, Broker broker) {
        this.cluster = cluster;
        this.broker = broker;
        this.clock = cluster.time.clock();
        Executor disk = broker.threads.refusing("share loads", 2, 100);
        this.states = new LedStates(topic -> true, budget(Store.SHARE_STATES), disk, clock);
        this.lane =
                new StateLane(commands ->
                        atLeader(Topic.SHARE_STATES, leader -> leader.queues.apply(commands)));
        ShareEnvironment environment =
                new ShareEnvironment(
                        this::store,
                        budget(Store.SHARE_RECORDS),
                        broker.registry.timers(),
                        clock,
                        cluster.random);
        this.partitions =
                new SharePartitions(
                        new SharePartitions.Host(
                                environment,
                                group ->
                                        new GroupRules(
                                                this::config,
                                                broker.membership::image,
                                                broker.registry::topicSettings,
                                                () -> QueueHolds.DEFAULT_MILLIS),
                                (target, source, batch) -> writeDeadLetters(batch),
                                budget(Store.SHARE_PARTITIONS),
                                disk,
                                broker.threads.refusing("dead letters", 1, 100)));
    }

    private ShareGroupConfig config() {
        return new ShareGroupConfig(
                45_000,
                5_000,
                LOCK_MILLIS,
                DELIVERY_LIMIT,
                100,
                false,
                true,
                cluster.fairDelivery,
                OffsetReset.parse("earliest"),
                new ShareGroupConfig.Backoff(ShareGroupConfig.Backoff.Mode.EXPONENTIAL, 50, 400),
                Optional.of(
                        new ShareGroupConfig.DeadLetters(
                                Topic.DEAD_LETTERS.name(), true, false, "", Optional.empty())),
                cluster.deferredJobs ? DELAY_MILLIS : -1,
                cluster.deferredJobs);
    }

    private StoreBudget budget(Store store) {
        return new StoreBudget(store, 1 << 20, StoreHeap.UNLIMITED, clock);
    }

    private <T> CompletableFuture<T> atLeader(
            Topic topic, Function<Broker, CompletableFuture<T>> call) {
        return cluster.wire.toBroker(
                broker.endpoint, topic.in(broker.membership.image()).leader(), call);
    }

    private CompletableFuture<StoredState> store(StateCommand command) {
        CompletableFuture<StoredState> stored = lane.apply(command);
        return cluster.bug == PlantedBug.FAILED_STATE_WRITE_CONFIRMED
                        && command.kind() == StateCommand.Kind.WRITE
                ? stored.exceptionally(failure -> StoredState.NONE)
                : stored;
    }

    private CompletableFuture<List<StateCommand.Result>> apply(List<StateCommand> commands) {
        return states.of(broker.leaderOf(Topic.SHARE_STATES))
                .thenCompose(loaded -> loaded.apply(commands));
    }

    private CompletableFuture<Void> writeDeadLetters(ByteBuffer batch) {
        CompletableFuture<Void> written =
                atLeader(
                        Topic.DEAD_LETTERS,
                        leader ->
                                new StateLog(leader.leaderOf(Topic.DEAD_LETTERS), clock)
                                        .append(batch));
        return cluster.bug == PlantedBug.FAILED_DEAD_LETTER_CONFIRMED
                ? written.exceptionally(failure -> null)
                : written;
    }

    private ShareKey key() {
        return new ShareKey("workers", cluster.id(Topic.JOBS));
    }

    private CompletableFuture<LedShare> open() {
        return partitions.open(key(), broker.leaderOf(Topic.JOBS), START, -1);
    }

    CompletableFuture<List<Delivery>> fetch(String member, int recordsMax) {
        LeaderLog log = broker.leaderOf(Topic.JOBS).reads();
        SharePass pass =
                new SharePass(
                        List.of(new SharePass.Source(key().partition(), open())),
                        new AcquireRequest(member, recordsMax, true, false),
                        1,
                        1 << 20);
        return broker.reads
                .poll(pass, Duration.ofMillis(300))
                .thenCompose(taken ->
                        taken.isEmpty() ? completedFuture(List.of()) : deliver(taken.get(0), log));
    }

    private CompletableFuture<List<Delivery>> deliver(SharePass.Taken taken, LeaderLog log) {
        ShareRead read = taken.read();
        if (read.failure() != null) {
            return failedFuture(read.failure());
        }
        if (log.isRemote(read.slice().baseOffset())) {
            cluster.reached(Milestone.JOB_FROM_THE_TIER);
        }
        int owner = requireNonNull(taken.from()).ownerId();
        List<Delivery> deliveries = new ArrayList<>();
        for (BatchRecord record : Ledger.records(read.slice())) {
            for (AcquiredRange range : read.acquired()) {
                if (range.firstOffset() <= record.offset()
                        && record.offset() <= range.lastOffset()) {
                    int count = range.deliveryCount();
                    deliveries.add(new Delivery(record, count, Receipt.of(owner, count)));
                }
            }
        }
        return taken.confirmed(clock.nanoTime()).thenApply(owned -> deliveries);
    }

    CompletableFuture<Void> acknowledge(String member, List<Acknowledgement> outcomes) {
        return open().thenCompose(share -> share.partition().acknowledge(member, outcomes));
    }

    /** Whether the group has finished every record before this offset. */
    boolean hasFinished(long endOffset) {
        return partitions
                .find(key())
                .map(SharePartition::status)
                .filter(status -> status.endOffset() == endOffset && status.unfinished() == 0)
                .isPresent();
    }
}
