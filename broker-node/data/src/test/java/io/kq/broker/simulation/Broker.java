package io.kq.broker.simulation;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.kq.broker.fetch.PartitionReads;
import io.kq.broker.partition.PartitionDependencies;
import io.kq.broker.partition.PartitionLeader;
import io.kq.broker.partition.PartitionRegistry;
import io.kq.broker.partition.TopicSettings;
import io.kq.broker.partition.Turn;
import io.kq.broker.partition.ack.AckListener;
import io.kq.broker.partition.ack.Acks;
import io.kq.broker.partition.ack.PendingAppend;
import io.kq.broker.partition.core.leader.LagBounds;
import io.kq.broker.partition.core.leader.LeaderCore;
import io.kq.broker.replication.CatchUpThrottle;
import io.kq.broker.replication.ReplicaSession;
import io.kq.broker.replication.ReplicaSink;
import io.kq.broker.tiering.TierPeers;
import io.kq.broker.tiering.Tiering;
import io.kq.broker.tiering.TieringConfig;
import io.kq.log.CrashVolume;
import io.kq.log.LogStore;
import io.kq.log.LogStoreConfig;
import io.kq.log.PartitionLog;
import io.kq.log.disk.DiskReserve;
import io.kq.log.disk.DiskTuning;
import io.kq.log.producer.AppendOrigin;
import io.kq.log.producer.ProducerSnapshot;
import io.kq.log.remote.read.RemoteLogs;
import io.kq.metadata.decision.CommitTiers;
import io.kq.metadata.decision.MetadataOperation;
import io.kq.metadata.image.MetadataImage;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.record.BatchBytes;
import io.kq.runtime.Clock;
import io.kq.runtime.FaultHandler;
import io.kq.runtime.heap.MemoryPlan;
import io.kq.runtime.heap.RequestHeap;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** One process: the product's data plane, wired to simulated threads, peers and storage. */
final class Broker {

    /** Small and quick, so that a few seconds see cold reads, syncs and closed files. */
    private static final LogStoreConfig STORE =
            new LogStoreConfig(
                    16 << 10,
                    16,
                    Duration.ofSeconds(3),
                    1 << 20,
                    Duration.ofDays(1),
                    Duration.ofMillis(500),
                    1 << 20,
                    DiskReserve.STANDARD,
                    new DiskTuning(false, false));

    private static final TieringConfig TIERING =
            new TieringConfig(
                    Duration.ofMillis(500),
                    Duration.ofSeconds(1),
                    Duration.ofSeconds(2),
                    8 << 10,
                    4);

    final int id;
    final ProcessThreads threads;
    final Wire.Endpoint endpoint;
    final Membership membership;
    final ReplicationStreams streams;
    final PartitionRegistry registry;
    final PartitionReads reads;
    final BrokerQueues queues;

    private final Cluster cluster;
    private final CrashVolume volume;
    private final LogStore store;
    private final Tiering tiering;
    private final RemoteLogs remote;
    private final RequestHeap heap = new RequestHeap(256 << 20);
    private final Executor replicaReads;
    private @Nullable ScheduledExecutorService connectionLoop;
    private boolean killed;

    Broker(Cluster cluster, Machine machine) {
        Clock clock = cluster.time.clock();
        this.cluster = cluster;
        this.id = machine.id;
        this.volume = machine.volume;
        this.threads = new ProcessThreads(cluster.time, cluster.random, this::isAlive);
        this.endpoint = new Wire.Endpoint(id, this::isAlive, threads::run);
        this.store = volume.open(STORE, clock, cluster::failIfBug, threads);
        this.membership =
                new Membership(cluster, this, machine.registration(store.wasCleanShutdown()));
        this.streams = new ReplicationStreams(cluster, this);
        // A node halts on these, whatever the exception is.
        FaultHandler fatal = cluster::fail;
        this.tiering =
                new Tiering(
                        new Tiering.Host(id, membership, clock, cluster.random, fatal, threads),
                        Optional.of(cluster.bucket),
                        new Peers(),
                        TIERING,
                        2);
        LagBounds lag = new LagBounds(MILLISECONDS.toNanos(1_500), MILLISECONDS.toNanos(500));
        PartitionDependencies outside =
                new PartitionDependencies(
                        streams,
                        (epoch, proposals) ->
                                cluster.wire.submit(
                                        endpoint,
                                        new MetadataOperation.AlterIsr(id, epoch, proposals)),
                        new LeaderCore(lag, MILLISECONDS.toNanos(150)),
                        machine,
                        tiering,
                        threads);
        this.registry =
                new PartitionRegistry(
                        store, membership, id, clock, fatal, TopicSettings.BUILT_IN, outside);
        this.remote =
                new RemoteLogs(
                        cluster.bucket,
                        new RemoteLogs.Limits(8 << 20, 2, Duration.ofSeconds(2)),
                        threads.refusing("downloads", 2, 4),
                        heap,
                        clock);
        this.reads = new PartitionReads(registry, threads, MemoryPlan.PROCESS);
        this.replicaReads = threads.bounded("replica reads", 2, 100);
        this.queues = new BrokerQueues(cluster, this);
        registry.readTiersFrom(remote);
        registry.readRouting().setRackAware(true);
        registry.retainEvery(Duration.ofMillis(400));
        threads.every(RemoteLogs.MAINTENANCE_INTERVAL.toMillis(), remote::maintain);
        tiering.start(registry);
        if (cluster.workload.hasCompaction()) {
            new Cleaner(cluster, this).start();
        }
    }

    boolean isAlive() {
        return !killed && volume.hasPower();
    }

    PartitionLeader leaderOf(Topic topic) {
        return registry.leaderOf(cluster.id(topic));
    }

    CompletableFuture<PartitionLog.AppendOutcome> produce(
            PartitionLeader leader, ByteBuffer batch, AppendOrigin origin) {
        long now = cluster.time.clock().epochMillis();
        return append(leader, leader.validator().validate(BatchBytes.of(batch), now), origin);
    }

    /** Completes when all in-sync replicas have the batch. */
    CompletableFuture<PartitionLog.AppendOutcome> append(
            PartitionLeader leader, BatchBytes batch, AppendOrigin origin) {
        Response response = new Response(new CompletableFuture<>());
        PendingAppend offer =
                new PendingAppend(batch, Acks.ALL, SECONDS.toNanos(1), response, true, origin);
        Turn turn = new Turn(cluster.time.clock());
        turn.begin();
        try {
            leader.append(List.of(offer), turn);
        } finally {
            turn.end();
        }
        return response.result();
    }

    ReplicaSession accept(ReplicaSink follower) {
        return new ReplicaSession(
                registry,
                follower,
                replicaReads,
                new CatchUpThrottle(registry.timers(), cluster.time.clock()));
    }

    /** The event loop of Kafka's consumers. It exists only in workloads that have them. */
    ScheduledExecutorService connectionLoop() {
        if (connectionLoop == null) {
            connectionLoop = threads.scheduler("connections");
        }
        return connectionLoop;
    }

    void kill() {
        killed = true;
    }

    void close() {
        tiering.close();
        threads.drain();
        registry.close();
        remote.close();
        store.close();
    }

    long requestBytes() {
        return heap.usedBytes();
    }

    private record Response(CompletableFuture<PartitionLog.AppendOutcome> result)
            implements AckListener {
        @Override
        public void onAcknowledged(PartitionLog.AppendOutcome outcome, long logStartOffset) {
            result.complete(outcome);
        }

        @Override
        public void onAbandoned(RejectedException reason) {
            result.completeExceptionally(reason);
        }

        @Override
        public void onTurnEnd() {}
    }

    private final class Peers implements TierPeers {
        @Override
        public CompletableFuture<List<Optional<RejectedException>>> commit(CommitTiers commits) {
            return cluster.wire.submit(endpoint, commits);
        }

        @Override
        public CompletableFuture<Optional<ProducerSnapshot>> producersAt(
                int leaderId, TopicIdPartition partition, long offset) {
            cluster.reached(Milestone.FOLLOWER_STARTED_AT_THE_TIER);
            return cluster.wire.toBroker(
                    endpoint, leaderId, leader -> leader.registry.producersAt(partition, offset));
        }

        @Override
        public CompletableFuture<Boolean> whenApplied(Predicate<MetadataImage> condition) {
            return membership.whenApplied(condition);
        }
    }
}
