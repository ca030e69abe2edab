package io.kq.broker.simulation;

import io.kq.broker.partition.simulation.Violation;
import io.kq.log.PartitionLog;
import io.kq.log.slice.LogSlice;
import io.kq.metadata.decision.MetadataOperation;
import io.kq.protocol.record.BatchRecord;
import io.kq.protocol.tier.TierPointer;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * One seed of {@link Workload#QUEUES}: clients under faults, then recovery and the checks of what
 * is stored.
 */
final class Scenario {

    private final Cluster cluster;
    private final Operator operator;
    private final Ledger events = new Ledger(Topic.EVENTS);
    private final Ledger jobs = new Ledger(Topic.JOBS);
    private final List<Ledger> ledgers = List.of(events, jobs);
    private final List<Producer> producers = new ArrayList<>();
    private final Workers workers;

    Scenario(Cluster cluster) {
        this.cluster = cluster;
        this.operator = new Operator(cluster);
        this.workers = new Workers(cluster, jobs);
    }

    void run() {
        operator.createTopics();
        runWithFaults();
        awaitRecovery();
        if (cluster.bug == PlantedBug.LIVE_OBJECT_DELETED) {
            cluster.bucket.remove(cluster.anyOf(List.copyOf(cluster.bucket.keys())));
        }
        ledgers.forEach(this::checkReadable);
        cluster.runUntil(
                "the queue is empty",
                () -> operator.brokers().anyMatch(broker -> broker.queues.hasFinished(jobs.end())));
        workers.stop();
        operator.awaitReplicas();
        cluster.workload.topics().forEach(this::checkReplicasEqual);
        workers.checkFinished(records(operator.logs(Topic.DEAD_LETTERS).get(0), 0));
        if (cluster.chance(25)) {
            loseAllDisks();
        }
        operator.checkMemoryReleased();
    }

    private void runWithFaults() {
        int millis = 5_000 + cluster.random.nextInt(7_000);
        cluster.allowFaultsFor(millis);
        for (Ledger ledger : ledgers) {
            producers.add(new Producer(cluster, ledger, 1));
            producers.add(new Producer(cluster, ledger, 2));
            new Reader(cluster, ledger).browse();
        }
        producers.forEach(Producer::start);
        workers.start();
        new Faults(cluster, events).start();
        cluster.runFor(millis + Faults.DURATION_MILLIS_MAX);
    }

    private void awaitRecovery() {
        cluster.runUntil("the brokers are up", operator::allUp);
        cluster.runUntil(
                "all writes are acknowledged", () -> producers.stream().allMatch(Producer::isDone));
        operator.awaitReplicas();
        for (Ledger ledger : ledgers) {
            long end = operator.logs(ledger.topic).get(0).logEndOffset();
            Violation.check(
                    end == ledger.end(),
                    end < ledger.end() ? "lost record" : "duplicate record",
                    () -> ledger.topic + " ends at " + end + ", not " + ledger.end());
        }
        cluster.runUntil(
                "all records are uploaded", () -> ledgers.stream().allMatch(this::isUploaded));
    }

    /** Everything is uploaded, so the tiers alone must bring back the records and producers. */
    private void loseAllDisks() {
        cluster.machines.forEach(Machine::loseDisk);
        cluster.machines.forEach(Machine::start);
        cluster.runUntil("the brokers are up on new disks", operator::allUp);
        Machine unlucky = cluster.anyOf(cluster.machines);
        unlucky.volume.failLogResets(cluster.random.nextInt(7));
        cluster.within(2_000, () -> cluster.wire.cut(unlucky.id, Wire.CONTROLLER, 3_000));
        cluster.time.every(
                1_000,
                () ->
                        cluster.operate(
                                new MetadataOperation.ElectLeaders(true, List.of(), List.of())));
        producers.forEach(Producer::start);
        awaitRecovery();
        ledgers.forEach(this::checkReadable);
        cluster.reached(Milestone.RECOVERED_FROM_THE_TIER);
    }

    private void checkReadable(Ledger ledger) {
        long start = tier(ledger).orElseThrow().startOffset();
        Violation.check(
                ledger.deletionConfirmed <= start && start <= ledger.deletionRequested,
                "wrong deletion",
                () -> ledger.topic + " starts at " + start);
        Reader reader = new Reader(cluster, ledger);
        reader.scan(start);
        cluster.runUntil("all records are read", reader::isAtEnd);
    }

    private void checkReplicasEqual(Topic topic) {
        Map<Long, Optional<ByteBuffer>> values = new HashMap<>();
        for (PartitionLog log : operator.logs(topic)) {
            for (BatchRecord record : records(log, log.logStartOffset())) {
                Optional<ByteBuffer> value =
                        Optional.ofNullable(record.value()).map(ByteBuffer::wrap);
                Violation.check(
                        values.computeIfAbsent(record.offset(), absent -> value).equals(value),
                        "diverged replicas",
                        () -> topic + " at offset " + record.offset());
            }
        }
    }

    private static List<BatchRecord> records(PartitionLog log, long fromOffset) {
        List<BatchRecord> records = new ArrayList<>();
        for (long offset = fromOffset; offset < log.logEndOffset(); ) {
            LogSlice slice = log.read(offset, log.logEndOffset(), 1 << 20);
            offset = slice.nextOffset();
            records.addAll(Ledger.records(slice));
        }
        return records;
    }

    private Optional<TierPointer> tier(Ledger ledger) {
        return cluster.quorum.newest().tiers().pointer(cluster.id(ledger.topic));
    }

    private boolean isUploaded(Ledger ledger) {
        return tier(ledger).filter(pointer -> pointer.endOffset() == ledger.end()).isPresent();
    }
}
