package io.kq.broker.simulation;

import io.kq.log.remote.MemoryObjectStore;
import io.kq.metadata.decision.MetadataOperation;
import io.kq.protocol.TopicPartition;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntConsumer;

/**
 * Injects a seed's mix of faults. None may lose an acknowledged record: only one machine ever loses
 * its disk or, without {@code flush=fsync}, its power.
 */
final class Faults {

    /** Every fault heals by itself within this time. */
    static final int DURATION_MILLIS_MAX = 3_000;

    private enum Kind {
        KILL,
        STOP,
        POWER_CUT,
        POWER_CUT_IN_AN_OPERATION,
        CRASH_OF_ALL,
        LOST_DISK,
        FULL_DISK,
        PAUSE,
        STALLED_THREAD,
        CUT_ONE_WAY,
        ISOLATE,
        DISCONNECT,
        SLOW_NETWORK,
        LATE_IMAGES,
        CONTROLLER_CHANGE,
        FAILING_BUCKET,
        REASSIGNMENT,
        DELETE_RECORDS
    }

    private static final List<MemoryObjectStore.Fault> BUCKET_FAULTS =
            List.of(
                    MemoryObjectStore.Fault.NONE,
                    MemoryObjectStore.Fault.FAIL,
                    MemoryObjectStore.Fault.LOSE_RESPONSE,
                    MemoryObjectStore.Fault.DELAY);

    private final Cluster cluster;
    private final Ledger events;
    private final Machine fragile;
    private final List<Kind> kinds = new ArrayList<>();
    private final int intervalMillis;

    Faults(Cluster cluster, Ledger events) {
        this.cluster = cluster;
        this.events = events;
        this.fragile = cluster.anyOf(cluster.machines);
        this.intervalMillis = 500 << cluster.random.nextInt(3);
        for (int i = 3 + cluster.random.nextInt(6); i > 0; i--) {
            kinds.add(cluster.anyOf(List.of(Kind.values())));
        }
    }

    void start() {
        cluster.within(intervalMillis, this::next);
    }

    private void next() {
        if (cluster.isFaulty()) {
            Kind kind = cluster.anyOf(kinds);
            Machine machine = cluster.anyOf(cluster.machines);
            int millis = 1 + cluster.random.nextInt(cluster.chance(50) ? DURATION_MILLIS_MAX : 400);
            cluster.trace("fault " + kind + " n" + machine.id + " for " + millis + " ms");
            inject(kind, machine, millis);
            start();
        }
    }

    private void inject(Kind kind, Machine machine, int millis) {
        Machine unpowered = cluster.fsync ? machine : fragile;
        Optional<Broker> broker = Optional.ofNullable(machine.broker());
        switch (kind) {
            case KILL -> restart(machine, one -> one.crash(false), millis);
            case STOP -> restart(machine, Machine::stop, millis);
            case POWER_CUT -> restart(unpowered, one -> one.crash(true), millis);
            case POWER_CUT_IN_AN_OPERATION ->
                    arm(unpowered, unpowered.volume::cutPowerAfter, millis);
            case CRASH_OF_ALL ->
                    cluster.machines.forEach(each ->
                            restart(
                                    each,
                                    one -> one.crash(cluster.fsync || one.id == fragile.id),
                                    millis));
            case LOST_DISK -> restart(fragile, Machine::loseDisk, millis);
            case FULL_DISK -> arm(machine, machine.volume::failWriteAfter, millis);
            case PAUSE -> broker.ifPresent(one -> one.threads.pause(millis));
            case STALLED_THREAD -> broker.ifPresent(one -> one.threads.stallOne(millis));
            case CUT_ONE_WAY ->
                    cluster.wire.cut(machine.id, cluster.random.nextInt(Wire.CLIENTS + 1), millis);
            case ISOLATE -> isolate(machine.id, millis);
            case DISCONNECT -> broker.ifPresent(one -> one.streams.disconnect());
            case SLOW_NETWORK -> cluster.wire.slowDown(millis);
            case LATE_IMAGES -> broker.ifPresent(one -> one.membership.freezeImage(millis));
            case CONTROLLER_CHANGE ->
                    cluster.quorum.change(cluster.random.nextInt(2), cluster.chance(50), millis);
            case FAILING_BUCKET -> failBucket(millis);
            case REASSIGNMENT -> reassign();
            case DELETE_RECORDS -> deleteRecords();
        }
    }

    private void restart(Machine machine, Consumer<Machine> end, int millis) {
        end.accept(machine);
        cluster.within(millis, machine::start);
    }

    private void arm(Machine machine, IntConsumer countdown, int millis) {
        if (machine.broker() != null) {
            countdown.accept(1 + cluster.random.nextInt(30));
            cluster.time.after(millis, () -> countdown.accept(Integer.MAX_VALUE));
        }
    }

    /** Clients still reach it. */
    private void isolate(int nodeId, int millis) {
        for (int other = 0; other <= Wire.CONTROLLER; other++) {
            cluster.wire.cut(nodeId, other, millis);
            cluster.wire.cut(other, nodeId, millis);
        }
    }

    private void failBucket(int millis) {
        cluster.bucket.faults((request, key) -> cluster.anyOf(BUCKET_FAULTS));
        cluster.time.after(
                millis,
                () -> {
                    cluster.bucket.faults(MemoryObjectStore.Faults.NONE);
                    cluster.bucket.applyDelayed();
                });
    }

    private void reassign() {
        TopicPartition partition =
                new TopicPartition(cluster.anyOf(cluster.workload.topics()).name(), 0);
        List<Integer> replicas = cluster.shuffledNodes().subList(0, 2 + cluster.random.nextInt(2));
        cluster.operate(
                new MetadataOperation.AlterReplicas(
                        List.of(
                                new MetadataOperation.AlterReplicas.Reassignment(
                                        partition, Optional.of(replicas))),
                        false,
                        false));
    }

    private void deleteRecords() {
        long offset = cluster.random.nextInt((int) events.end() + 1);
        events.deletionRequested = Math.max(events.deletionRequested, offset);
        cluster.await(
                cluster.wire.toBroker(
                        cluster.wire.clients,
                        events.topic.in(cluster.quorum.newest()).leader(),
                        broker ->
                                broker.reads.deleteRecords(broker.leaderOf(events.topic), offset)),
                start -> {
                    cluster.reached(Milestone.RECORDS_DELETED);
                    events.deletionConfirmed = Math.max(events.deletionConfirmed, offset);
                },
                error -> {});
    }
}
