package io.kq.system.faults.queue;

import static io.kq.runtime.Eventually.eventually;
import static io.kq.system.driver.transaction.TransactionWorkload.TIMEOUT;

import io.kq.client.admin.ShareGroupDescription.Partition;
import io.kq.protocol.ShareStateTopic;
import io.kq.protocol.TopicPartition;
import io.kq.system.driver.queue.QueueWorkload;
import io.kq.system.driver.queue.ShareGroup;
import io.kq.system.driver.transaction.RecordedProducer;
import io.kq.system.driver.transaction.Topics;
import io.kq.system.driver.transaction.TransactionWorkload;
import io.kq.system.faults.transaction.Placement;
import io.kq.system.faults.transaction.Probes;
import io.kq.system.harness.Cluster;
import io.kq.system.harness.NodeProcess;
import java.util.ArrayList;
import java.util.List;

/** Carries out the rows. Each returns the evidence of its effect, and leaves all nodes running. */
public record QueueRows(TransactionWorkload log, QueueWorkload queues, Cluster cluster) {

    /** The only one, so that its leader is that of every share partition's state. */
    private static final TopicPartition STATE = new TopicPartition(ShareStateTopic.NAME, 0);

    private static final TopicPartition LEDGER = new TopicPartition(Topics.LEDGER, 0);
    private static final TopicPartition COMPACTED = new TopicPartition(Topics.COMPACTED, 0);
    private static final TopicPartition TRIMMED = new TopicPartition(Topics.TRIMMED, 0);

    /** More than a group's workers can have taken before their break. */
    private static final int RECORDS_TAKEN_MAX = 120;

    private static final int SOURCE_LEADER = 0;
    private static final int STATE_LEADER = 1;
    private static final int NEW_REPLICA = 2;

    public String perform(QueueRow row) throws Exception {
        return switch (row) {
            case ABORTED_TRANSACTIONS -> abortedTransactions();
            case RETENTION -> queues.duringBreak(this::retention);
            case COMPACTION -> queues.duringBreak(this::compaction);
            case KILL_SOURCE_LEADER -> kill(afterSeparatingLeaders(SOURCE_LEADER));
            case KILL_STATE_LEADER -> kill(afterSeparatingLeaders(STATE_LEADER));
            case KILL_COORDINATOR ->
                    kill(queues.describe(ShareGroup.DEAD_LETTERING).listing().coordinatorId());
            case PAUSE_SOURCE_LEADER -> pause(afterSeparatingLeaders(SOURCE_LEADER));
            case PAUSE_STATE_LEADER -> pause(afterSeparatingLeaders(STATE_LEADER));
            case REASSIGNMENT -> reassignment();
        };
    }

    private String abortedTransactions() {
        long aborted;
        try (Probes probes = new Probes(log)) {
            aborted = probes.write(LEDGER).aborted().offset().join();
            queues.awaitProgress();
            probes.end();
        }
        for (ShareGroup group : List.of(ShareGroup.DEAD_LETTERING, ShareGroup.ARCHIVING)) {
            eventually(
                    group.id() + " passes the aborted record",
                    TIMEOUT,
                    () -> startOffset(group, LEDGER) > aborted);
        }
        return "both groups passed the aborted record at offset " + aborted;
    }

    private String retention() {
        try (Probes probes = new Probes(log)) {
            // The groups cannot pass an open transaction.
            long unread = probes.write(TRIMMED).committed().offset().join();
            eventually(
                    "retention passes offset " + unread,
                    TIMEOUT,
                    () -> {
                        probes.fill(TRIMMED);
                        return log.logStart(TRIMMED) > unread;
                    });
            probes.end();
            return "retention deleted offset " + unread + " before it was delivered";
        }
    }

    private String compaction() {
        try (RecordedProducer producer = log.producer("overwriter")) {
            // Consecutive values share their key, so compaction removes most of them.
            List<Long> values = new ArrayList<>();
            eventually(
                    "compaction removes committed records that are not finished",
                    TIMEOUT,
                    () -> {
                        producer.begin();
                        for (int i = 0; i < RECORDS_TAKEN_MAX / 2; i++) {
                            values.add(producer.write(COMPACTED).value());
                        }
                        Probes.require(producer.commit(), "the commit");
                        return values.size() > RECORDS_TAKEN_MAX
                                && !log.storedValues(COMPACTED)
                                        .containsAll(
                                                values.subList(RECORDS_TAKEN_MAX, values.size()));
                    });
            return "compaction removed records during the workers' break";
        }
    }

    private long startOffset(ShareGroup group, TopicPartition partition) {
        return queues.describe(group).partitions().stream()
                .filter(one -> one.id().equals(partition))
                .mapToLong(Partition::startOffset)
                .findAny()
                .orElse(-1);
    }

    /** One node leads all consumed partitions, and another the state. Returns its argument. */
    private int afterSeparatingLeaders(int victim) {
        Placement placement = new Placement(log);
        placement.leadAllFrom(SOURCE_LEADER);
        placement.assign(List.of(STATE), partition -> log.topics().replicasLedBy(STATE_LEADER));
        queues.awaitProgress();
        return victim;
    }

    private String kill(int id) {
        NodeProcess victim = cluster.node(id);
        victim.kill();
        queues.awaitProgress();
        victim.start();
        victim.awaitReady();
        return "every worker accepted records while node " + id + " was dead";
    }

    /** The node wakes up with locks and state that its successor has overtaken. */
    private String pause(int id) {
        NodeProcess victim = cluster.node(id);
        victim.pause();
        eventually("the node is stopped", victim::isPaused);
        queues.awaitProgress();
        victim.resume();
        return "every worker accepted records while node " + id + " was stopped";
    }

    private String reassignment() {
        Placement placement = new Placement(log);
        List<TopicPartition> partitions = new ArrayList<>(log.topics().all());
        partitions.add(STATE);
        placement.assign(partitions, partition -> List.of(SOURCE_LEADER, STATE_LEADER));
        eventually(
                "node " + NEW_REPLICA + " has dropped its replicas",
                TIMEOUT,
                () ->
                        log.admin()
                                .listReplicas(NEW_REPLICA, List.of(Topics.INPUT, STATE.topic()))
                                .join()
                                .isEmpty());
        placement.assign(partitions, partition -> log.topics().replicasLedBy(NEW_REPLICA));
        queues.awaitProgress();
        return "node " + NEW_REPLICA + " copied the partitions and the state, and led them";
    }
}
