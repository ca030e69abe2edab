package io.kq.broker.request.transaction.simulation;

import io.kq.broker.request.transaction.simulation.Application.Mode;
import io.kq.metadata.shard.GroupImage;
import io.kq.metadata.transaction.Transaction;
import io.kq.metadata.transaction.TransactionRequest;
import io.kq.protocol.TopicIdPartition;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * One seed: faults, then calm in which every application must commit, then the death of all
 * producers.
 */
final class TransactionSimulation {

    private static final Duration FAULTS = Duration.ofSeconds(8);
    private static final Duration RECOVERY = Duration.ofSeconds(30);

    /** The longest transaction timeout, and the ten seconds of T7. */
    private static final Duration DRAIN = Duration.ofMillis(12_500);

    private static final List<String> IDS = List.of("a", "b", "c");

    private final World world;
    private final History history;
    private final Cluster cluster;
    private final List<Application> applications = new ArrayList<>();
    private final boolean atomic;

    /** On the explicit path, a late marker can end the next transaction on a new replica. */
    private final boolean hasNewReplicas;

    private final int faultPercent;
    private boolean running = true;

    TransactionSimulation(long seed, Bug bug) {
        this.world = new World(seed, bug);
        this.history = world.history;
        this.cluster = new Cluster(world, IDS);
        this.atomic = world.chance(85);
        this.faultPercent = world.random.nextInt(25);
        boolean allBump = atomic && world.chance(30);
        this.hasNewReplicas = allBump || !atomic;
        Mode explicit = atomic ? Mode.EXPLICIT : Mode.EXPLICIT_WITH_LATE_REQUESTS;
        for (String id : IDS) {
            applications.add(
                    new Application(
                            world,
                            cluster,
                            id,
                            allBump || world.chance(50) ? Mode.EPOCH_BUMP : explicit));
        }
    }

    History run() {
        step();
        var _ = world.runUntil(FAULTS, () -> false);
        world.faulty = false;
        applications.forEach(application -> application.commits = 0);
        history.check(
                world.runUntil(
                        RECOVERY,
                        () ->
                                applications.stream()
                                        .allMatch(application -> application.commits > 0)),
                "L1: an application does not commit after the faults");
        running = false;
        applications.forEach(Application::kill);
        history.check(world.runUntil(DRAIN, this::isDrained), "T7: a transaction hangs");
        finish();
        return history;
    }

    private void step() {
        if (!running) {
            return;
        }
        if (world.fault(faultPercent)) {
            injectFault();
        }
        applications.forEach(Application::startIfStopped);
        Partition partition = one(cluster.partitions);
        history.check(
                partition.openProducers().stream()
                        .allMatch(producer -> isCoordinated(producer, partition)),
                "T7: a partition has an open transaction that no coordinator knows");
        if (atomic) {
            history.onRead(partition.readCommitted());
        }
        world.after(50, this::step);
    }

    private boolean isCoordinated(long producerId, Partition partition) {
        return transactions()
                .anyMatch(one ->
                        one.status().latest().producerId() == producerId
                                && one.participants().partitions().contains(partition.id));
    }

    private Stream<Transaction> transactions() {
        return cluster.shards.stream()
                .flatMap(shard -> shard.image().transactions().byId().values().stream());
    }

    private void injectFault() {
        int kind = world.random.nextInt(100);
        if (kind < 25) {
            one(cluster.shards).failOver();
        } else if (kind < 55 && hasNewReplicas) {
            one(cluster.partitions).changeToNewReplica();
        } else if (kind < 70) {
            one(cluster.partitions).changeLeader();
        } else if (kind < 82) {
            one(applications).start();
        } else if (kind < 90) {
            one(applications).kill();
        } else if (kind < 97) {
            String id = one(IDS);
            var _ =
                    world.call(() ->
                            cluster.submit(id, new TransactionRequest.Abort(Optional.empty())));
        } else {
            cluster.partitions.get(Cluster.DELETABLE).delete();
        }
    }

    private <T> T one(List<T> all) {
        return all.get(world.random.nextInt(all.size()));
    }

    private boolean isDrained() {
        return IDS.stream().allMatch(id -> cluster.inFlightOf(id).count == 0)
                && transactions().allMatch(transaction -> transaction.state().isIdle())
                && group().pending().isEmpty()
                && cluster.partitions.stream().allMatch(Partition::isStable);
    }

    private GroupImage group() {
        return cluster.shardOf(Cluster.GROUP).image().groupOrEmpty(Cluster.GROUP);
    }

    private void finish() {
        if (cluster.counts.timeouts().sum() > 0) {
            history.saw("a timeout");
        }
        if (!atomic || !isDrained()) {
            return;
        }
        Set<History.Value> visible = new HashSet<>();
        Set<TopicIdPartition> existing = new HashSet<>();
        for (Partition partition : cluster.partitions) {
            if (!partition.isDeleted()) {
                existing.add(partition.id);
                history.onRead(partition.readCommitted());
                visible.addAll(partition.readCommitted());
            }
        }
        history.onEnd(visible, existing::contains, Cluster.inputOffset(group()));
    }
}
