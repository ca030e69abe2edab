package io.kq.system.faults.transaction;

import static io.kq.runtime.Eventually.eventually;
import static io.kq.system.driver.transaction.TransactionWorkload.TIMEOUT;

import io.kq.client.KqAdmin;
import io.kq.client.admin.DeletionOutcome;
import io.kq.protocol.TopicPartition;
import io.kq.system.driver.transaction.Topics;
import io.kq.system.driver.transaction.TransactionWorkload;
import io.kq.system.history.TransactionEvent.Cleanup;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The rows that remove records. Each returns the evidence that it had its effect. */
record LogRows(TransactionWorkload workload) {

    private static final TopicPartition COMPACTED = new TopicPartition(Topics.COMPACTED, 0);
    private static final TopicPartition TRIMMED = new TopicPartition(Topics.TRIMMED, 0);

    String compaction() {
        List<Long> aborted = new ArrayList<>();
        try (Probes probes = new Probes(workload)) {
            aborted.add(probes.write(COMPACTED).aborted().value());
            workload.awaitProgress();
            aborted.add(probes.write(COMPACTED).aborted().value());
            probes.end();
        }
        eventually(
                "compaction removes the aborted records",
                TIMEOUT,
                () -> Collections.disjoint(workload.storedValues(COMPACTED), aborted));
        return "read_uncommitted no longer returns two aborted records";
    }

    String retention() {
        try (Probes probes = new Probes(workload)) {
            long first = lastOffset(probes.write(TRIMMED));
            eventually(
                    "retention passes offset " + first,
                    TIMEOUT,
                    () -> {
                        probes.fill(TRIMMED);
                        return workload.logStart(TRIMMED) > first;
                    });
            return endBeyond(first, probes);
        }
    }

    String deleteRecords() {
        try (Probes probes = new Probes(workload)) {
            long first = lastOffset(probes.write(TRIMMED));
            workload
                    .admin()
                    .deleteRecords(Map.of(TRIMMED, KqAdmin.HIGH_WATERMARK))
                    .join()
                    .values()
                    .stream()
                    .map(DeletionOutcome::refusal)
                    .flatMap(Optional::stream)
                    .forEach(error -> {
                        throw error;
                    });
            return endBeyond(first, probes);
        }
    }

    /** Scans at once, because retention soon deletes the transactions' other records too. */
    private String endBeyond(long deleted, Probes probes) {
        long start = workload.logStart(TRIMMED);
        if (start <= deleted) {
            throw new AssertionError("the log starts at " + start + ", not after " + deleted);
        }
        probes.write(TRIMMED);
        probes.end();
        workload.scan();
        return "the log start moved to " + start + ", into two open transactions";
    }

    private static long lastOffset(Probes.Pair pair) {
        return Math.max(pair.committed().offset().join(), pair.aborted().offset().join());
    }

    /** The markers of the deleted topic must neither be retried forever nor reach the new one. */
    String deleteTopic() {
        String topic = "recreated-" + workload.topics().all().size();
        TopicPartition partition = new TopicPartition(topic, 0);
        workload.createTopic(topic, 1, Cleanup.DROP);
        try (Probes probes = new Probes(workload)) {
            probes.write(partition);
            workload.admin().deleteTopic(topic).join();
            eventually(
                    topic + " is deleted",
                    TIMEOUT,
                    () -> workload.admin().describeTopics(List.of(topic)).join().isEmpty());
            workload.createTopic(topic, 1, Cleanup.NONE);
            probes.end();
        }
        try (Probes probes = new Probes(workload)) {
            probes.write(partition);
            probes.end();
        }
        return "two transactions ended after the deletion of " + topic;
    }
}
