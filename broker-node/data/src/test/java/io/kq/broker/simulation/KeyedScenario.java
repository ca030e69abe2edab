package io.kq.broker.simulation;

import static java.util.Objects.requireNonNull;

import io.kq.broker.partition.Isolation;
import io.kq.broker.partition.simulation.Violation;
import io.kq.log.PartitionLog;
import io.kq.protocol.tier.TierPointer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * One seed with transactions, compaction or both: clients under faults, then a scan of every
 * replica.
 */
final class KeyedScenario {

    /** Each is followed by a tombstone's retention time. */
    private static final int COMPACTION_SCANS_MAX = 15;

    private final Cluster cluster;
    private final Operator operator;
    private final List<History> histories;
    private final List<KeyedProducer> producers = new ArrayList<>();

    /** Tombstones that a leader removed while a replica that lacked them was away. */
    private final List<String> expiredDuringOutage = new ArrayList<>();

    KeyedScenario(Cluster cluster) {
        this.cluster = cluster;
        this.operator = new Operator(cluster);
        this.histories =
                cluster.workload.topics().stream()
                        .map(topic -> new History(cluster, topic))
                        .toList();
    }

    void run() {
        operator.createTopics();
        runWithFaults();
        cluster.runUntil("the brokers are up", operator::allUp);
        cluster.runUntil(
                "all writes are acknowledged",
                () -> producers.stream().allMatch(KeyedProducer::isDone));
        operator.awaitReplicas();
        for (History history : histories) {
            for (int nodeId : history.topic.in(cluster.quorum.newest()).replicas()) {
                checkReplica(history, nodeId);
            }
        }
        // Checked last, so that the scans also test the replica's own defence: it copies the log
        // again.
        Violation.check(
                expiredDuringOutage.isEmpty(),
                "tombstone expired during an outage",
                expiredDuringOutage::toString);
        operator.checkMemoryReleased();
    }

    private void runWithFaults() {
        int millis = 5_000 + cluster.random.nextInt(5_000);
        cluster.allowFaultsFor(millis);
        for (KeyedProducer.Mode mode : KeyedProducer.Mode.values()) {
            producers.add(
                    new KeyedProducer(
                            cluster,
                            histories,
                            producers.size() + 1,
                            cluster.workload.hasTransactions()
                                    ? mode
                                    : KeyedProducer.Mode.IDEMPOTENT));
        }
        producers.forEach(KeyedProducer::start);
        for (History history : histories) {
            for (Isolation isolation : Isolation.values()) {
                new KeyedConsumer(cluster, history, isolation).browse();
            }
        }
        if (cluster.workload == Workload.COMPACTION_DURING_OUTAGE) {
            runWithOutage(millis);
        } else {
            new Faults(cluster, histories.get(0).ledger).start();
            cluster.runFor(millis + Faults.DURATION_MILLIS_MAX);
        }
    }

    private void runWithOutage(int writeMillis) {
        Machine absent = cluster.anyOf(cluster.machines);
        cluster.runFor(writeMillis / 2);
        Map<History, Long> missedFrom = new LinkedHashMap<>();
        for (History history : histories) {
            if (history.topic.in(cluster.quorum.newest()).replicas().contains(absent.id)) {
                missedFrom.put(history, log(history, absent.id).logEndOffset());
            }
        }
        absent.crash(false);
        cluster.runFor(writeMillis / 2 + 5 * Topic.DELETE_RETENTION_MILLIS);
        missedFrom.forEach(this::noteExpiredTombstones);
        absent.start();
    }

    private void noteExpiredTombstones(History history, long from) {
        int leader = history.topic.in(cluster.quorum.newest()).leader();
        List<Long> kept =
                new KeyedConsumer(cluster, history, Isolation.READ_UNCOMMITTED)
                        .scan(leader, from, log(history, leader).logEndOffset());
        history.latestTombstones().stream()
                .filter(offset -> offset >= from && !kept.contains(offset))
                .forEach(offset -> expiredDuringOutage.add(history.topic + " at " + offset));
    }

    /** Replicas compact and track transactions on their own, so each can be wrong alone. */
    private void checkReplica(History history, int nodeId) {
        String replica = history.topic + " on n" + nodeId;
        Map<Long, Long> open = log(history, nodeId).transactions().openTransactions();
        Violation.check(open.isEmpty(), "hanging transaction", () -> replica + " has " + open);
        scan(history, nodeId, Isolation.READ_COMMITTED);
        if (history.topic.isCompacted()) {
            for (int scans = 1; !isFullyCompacted(history, nodeId); scans++) {
                Violation.check(scans < COMPACTION_SCANS_MAX, "not compacted", () -> replica);
                cluster.runFor(Topic.DELETE_RETENTION_MILLIS);
            }
        }
    }

    private boolean isFullyCompacted(History history, int nodeId) {
        return history.isFullyCompacted(scan(history, nodeId, Isolation.READ_UNCOMMITTED));
    }

    private List<Long> scan(History history, int nodeId, Isolation isolation) {
        Ledger ledger = history.ledger;
        PartitionLog log = log(history, nodeId);
        long start =
                cluster.quorum
                        .newest()
                        .tiers()
                        .pointer(log.partition())
                        .map(TierPointer::startOffset)
                        .orElseGet(log::logStartOffset);
        long end = log.logEndOffset();
        Supplier<String> range =
                () -> history.topic + " on n" + nodeId + " has the offsets " + start + " to " + end;
        Violation.check(
                ledger.deletionConfirmed <= start && start <= ledger.deletionRequested,
                "wrong deletion",
                range);
        Violation.check(end >= ledger.end(), "lost record", range);
        long began = cluster.time.millis();
        List<Long> offsets =
                new KeyedConsumer(cluster, history, isolation).scan(nodeId, start, end);
        history.checkGaps();
        // A slower consumer may read a value and miss its tombstone.
        if (cluster.time.millis() - began < Topic.DELETE_RETENTION_MILLIS) {
            history.checkDeletions(offsets);
        }
        return offsets;
    }

    private PartitionLog log(History history, int nodeId) {
        Broker broker = requireNonNull(cluster.machines.get(nodeId).broker());
        return broker.registry.logOf(cluster.id(history.topic)).orElseThrow();
    }
}
