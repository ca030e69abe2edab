package io.kq.system.faults.transaction;

import static io.kq.runtime.Eventually.eventually;
import static io.kq.system.driver.transaction.TransactionWorkload.TIMEOUT;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.kq.client.admin.TopicDescription;
import io.kq.protocol.TopicPartition;
import io.kq.system.driver.transaction.Milestone;
import io.kq.system.driver.transaction.RecordedProducer;
import io.kq.system.driver.transaction.RecordedProducer.Sent;
import io.kq.system.driver.transaction.Topics;
import io.kq.system.driver.transaction.TransactionWorkload;
import io.kq.system.harness.Cluster;
import io.kq.system.harness.NodeProcess;
import io.kq.system.history.WrittenValue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The rows that take a node or its replicas away. Each returns the evidence that it had its effect,
 * and leaves all nodes running.
 */
record NodeRows(TransactionWorkload workload, Cluster cluster) {

    String killCoordinator() {
        try (Probes probes = new Probes(workload)) {
            return killAndRestart(coordinatorOf(probes.committing()), probes);
        }
    }

    String killGroupCoordinator() {
        try (Probes probes = new Probes(workload)) {
            int coordinator =
                    workload.admin()
                            .describeGroup(TransactionWorkload.GROUP)
                            .join()
                            .listing()
                            .coordinatorId();
            return killAndRestart(cluster.node(coordinator), probes);
        }
    }

    private String killAndRestart(NodeProcess victim, Probes probes) {
        victim.kill();
        probes.end();
        workload.await(Set.of(Milestone.COMMIT, Milestone.COPY));
        restart(victim);
        return "transactions were committed while node " + victim.id() + " was dead";
    }

    /** The coordinator wakes up with the state of a transaction that has ended. */
    String pauseCoordinator() {
        try (Probes probes = new Probes(workload)) {
            NodeProcess victim = coordinatorOf(probes.committing());
            victim.pause();
            eventually("the node is stopped", victim::isPaused);
            probes.endAndBegin();
            victim.resume();
            workload.awaitProgress();
            probes.end();
            return "a transaction was committed while node " + victim.id() + " was stopped";
        }
    }

    /**
     * The proxy holds back all that the victim appends from the cut on. The victim is the
     * coordinator too, so it also appends a marker if the commit reaches it without being
     * forwarded.
     */
    String truncation() {
        try (Probes probes = new Probes(workload)) {
            NodeProcess victim = coordinatorOf(probes.committing());
            TopicPartition led = workload.topics().of(Topics.LEDGER).get(victim.id());
            cluster.proxy(victim.id()).cut();
            Sent unreplicated = probes.aborting().write(led);
            CompletableFuture<Boolean> commit =
                    CompletableFuture.supplyAsync(probes.committing()::commit);
            eventually(
                    "the leader has appended a record after the cut",
                    () -> hasOnDisk(victim, led, unreplicated));
            boolean committed = commit.copy().completeOnTimeout(false, 1, TimeUnit.SECONDS).join();
            victim.kill();
            // The proxy would deliver what it holds, so it stays cut until another node leads.
            Probes.require(probes.aborting().flush(), "the repeated write");
            cluster.proxy(victim.id()).heal();
            Probes.require(commit.join(), "the commit");
            probes.committing().begin();
            long truncations = truncationCount(victim, led);
            restart(victim);
            new Placement(workload).spreadLeaders();
            eventually(
                    "the old leader has truncated " + led,
                    () -> truncationCount(victim, led) > truncations);
            probes.end();
            return "node %d died %s a commit, truncated a record that no follower had, and leads"
                    .formatted(victim.id(), committed ? "after" : "during");
        }
    }

    private long truncationCount(NodeProcess node, TopicPartition partition) {
        TopicDescription topic =
                workload.admin().describeTopics(List.of(partition.topic())).join().values().stream()
                        .findAny()
                        .orElseThrow();
        String message = "Truncated log partition=" + topic.topicId() + "-" + partition.partition();
        return node.log().lines().filter(line -> line.contains(message)).count();
    }

    private boolean hasOnDisk(NodeProcess node, TopicPartition partition, Sent record)
            throws IOException {
        byte[] value = WrittenValue.bytes(record.value(), workload.topics().number(partition), 0);
        String text = new String(value, ISO_8859_1);
        try (Stream<Path> files = Files.walk(node.dataDirectory().resolve("partitions"))) {
            for (Path file : files.filter(NodeRows::isSegment).toList()) {
                if (Files.readString(file, ISO_8859_1).contains(text)) {
                    return true;
                }
            }
        }
        return false;
    }

    private static boolean isSegment(Path file) {
        return file.toString().endsWith(".log");
    }

    /** The new replica must rebuild open and aborted transactions from the batches alone. */
    String reassignment() {
        Placement placement = new Placement(workload);
        TopicPartition compacted = workload.topics().of(Topics.COMPACTED).get(0);
        try (Probes probes = new Probes(workload)) {
            probes.write(compacted);
            placement.assign(partition -> List.of(0, 1));
            eventually(
                    "node 2 has dropped its replicas",
                    TIMEOUT,
                    () ->
                            workload.admin()
                                    .listReplicas(2, List.of(Topics.LEDGER, Topics.COMPACTED))
                                    .join()
                                    .isEmpty());
            placement.leadAllFrom(2);
            probes.write(compacted);
            probes.end();
        }
        workload.awaitProgress();
        workload.scan();
        return "node 2 copied all partitions and led them";
    }

    private NodeProcess coordinatorOf(RecordedProducer producer) {
        return cluster.node(
                workload.admin()
                        .describeTransaction(producer.id())
                        .join()
                        .listing()
                        .coordinatorId());
    }

    private static void restart(NodeProcess node) {
        node.start();
        node.awaitReady();
    }
}
