package io.kq.broker.simulation;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.kq.broker.fetch.PartitionReads;
import io.kq.broker.partition.Outside;
import io.kq.broker.partition.PartitionLeader;
import io.kq.broker.partition.PartitionRegistry;
import io.kq.broker.partition.TopicSettings;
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
import io.kq.log.disk.DiskReserve;
import io.kq.log.disk.DiskTuning;
import io.kq.log.producer.ProducerSnapshot;
import io.kq.log.remote.read.RemoteLogs;
import io.kq.metadata.decision.CommitTiers;
import io.kq.metadata.decision.MetadataOperation;
import io.kq.metadata.image.MetadataImage;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import io.kq.runtime.Clock;
import io.kq.runtime.FaultHandler;
import io.kq.runtime.heap.MemoryPlan;
import io.kq.runtime.heap.RequestHeap;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Predicate;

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
        Outside outside =
                new Outside(
                        streams,
                        (epoch, proposals) ->
                                cluster.wire.submit(
                                        endpoint,
                                        new MetadataOperation.AlterIsr(id, epoch, proposals)),
                        new LeaderCore(cluster.bug.leaderRules(), lag, MILLISECONDS.toNanos(150)),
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
    }

    boolean isAlive() {
        return !killed && volume.hasPower();
    }

    PartitionLeader leaderOf(Topic topic) {
        return registry.leaderOf(cluster.id(topic));
    }

    ReplicaSession accept(ReplicaSink follower) {
        return new ReplicaSession(
                registry,
                follower,
                replicaReads,
                new CatchUpThrottle(registry.timers(), cluster.time.clock()));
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
