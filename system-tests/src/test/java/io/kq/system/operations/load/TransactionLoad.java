package io.kq.system.operations.load;

import com.google.gson.JsonObject;
import io.kq.client.KqConsumer.Position;
import io.kq.protocol.TopicPartition;
import io.kq.system.check.HistoryCheck;
import io.kq.system.check.ReplicaComparison;
import io.kq.system.check.Verdict;
import io.kq.system.driver.ClientProfile;
import io.kq.system.driver.queue.GrpcQueueClient;
import io.kq.system.driver.queue.QueueWorkload;
import io.kq.system.driver.queue.ShareGroup;
import io.kq.system.driver.transaction.Milestone;
import io.kq.system.driver.transaction.Topics;
import io.kq.system.driver.transaction.TransactionWorkload;
import io.kq.system.driver.transaction.TransactionalClients;
import io.kq.system.faults.queue.KafkaQueueClient;
import io.kq.system.faults.transaction.Placement;
import io.kq.system.faults.transaction.Scenario;
import io.kq.system.harness.Cluster;
import io.kq.system.harness.Companion;
import io.kq.system.harness.Concurrently;
import io.kq.system.harness.EmbeddedCli;
import io.kq.system.harness.NodeProcess;
import io.kq.system.history.Event.Mark;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** The transactional workload and, if asked for, the share groups that consume its topics. */
public final class TransactionLoad implements Companion {
    /** The topics whose replicas must be equal, and which can be tiered. */
    public static final List<String> UNCOMPACTED =
            List.of(Topics.LEDGER, Topics.INPUT, Topics.OUTPUT, Topics.TRIMMED);

    /** One short operation commits about this many records on a slow machine. */
    private static final int RECORDS_MIN = 200;

    /** Enough for that: a commit has 4.5 records on average, with its copy. */
    private static final long COMMITS_MIN = 60;

    private final Cluster cluster;
    private final Path history;
    private final long seed;
    private final TransactionWorkload workload;
    private final Optional<QueueWorkload> queues;
    private Map<TopicPartition, Long> highWatermarks = Map.of();

    public TransactionLoad(
            Cluster cluster,
            Path directory,
            TransactionalClients clients,
            List<ShareGroup> shareGroups,
            long seed) {
        this.cluster = cluster;
        this.seed = seed;
        history = directory.resolve("transactions.jsonl");
        workload =
                new TransactionWorkload(
                        cluster.nodes().stream().map(NodeProcess::address).toList(),
                        clients,
                        history,
                        seed);
        queues =
                shareGroups.isEmpty()
                        ? Optional.empty()
                        : Optional.of(new QueueWorkload(workload, shareGroups));
    }

    public TransactionWorkload workload() {
        return workload;
    }

    public QueueWorkload queues() {
        return queues.orElseThrow();
    }

    @Override
    public void start() {
        workload.createTopics();
        workload.start();
        ClientProfile profile = workload.profile();
        queues.ifPresent(groups ->
                groups.start(
                        Map.of(
                                "kafka",
                                new KafkaQueueClient(profile),
                                "grpc",
                                new GrpcQueueClient(profile)),
                        seed));
        awaitRecovery();
    }

    @Override
    public Map<String, Long> counters() {
        Map<String, Long> counters = new HashMap<>(workload.counters());
        queues.map(QueueWorkload::counters)
                .orElse(Map.of())
                .forEach((name, count) -> counters.put("accepts of " + name, count));
        return counters;
    }

    @Override
    public void mark(Mark mark, int node, String text) {
        workload.mark(mark, text);
    }

    @Override
    public void awaitRecovery() {
        new Placement(workload).spreadLeaders();
        Concurrently.run(
                workload::awaitProgress, () -> queues.ifPresent(QueueWorkload::awaitProgress));
    }

    @Override
    public void suspend() {
        workload.stop();
        queues.ifPresent(QueueWorkload::drain);
    }

    @Override
    public void resume() {
        workload.start();
    }

    @Override
    public void finish() {
        while (workload.counters().getOrDefault("commits", COMMITS_MIN) < COMMITS_MIN) {
            workload.await(Set.of(Milestone.COMMIT));
        }
        Scenario.end(workload);
        if (queues.isPresent()) {
            queues().drain();
            // New leaders know only what was stored, and would deliver the rest again.
            new Placement(workload).leadAllFrom(0);
            queues().finish();
        }
        Map<TopicPartition, Position> ends = new HashMap<>();
        workload.topics().all().forEach(partition -> ends.put(partition, Position.LATEST));
        highWatermarks = workload.admin().listOffsets(ends).join();
    }

    @Override
    public Map<String, Verdict> check() throws IOException {
        workload.endHistory();
        Verdict verdict = HistoryCheck.check(history, Map.of(), RECORDS_MIN);
        return highWatermarks.isEmpty()
                ? Map.of("transactions", verdict)
                : Map.of("transactions", verdict, "transactions on disk", compareReplicas());
    }

    private Verdict compareReplicas() {
        ReplicaComparison comparison = new ReplicaComparison();
        EmbeddedCli kq = EmbeddedCli.against(cluster);
        for (String topic : UNCOMPACTED) {
            Map<Integer, List<JsonObject>> dumps = new TreeMap<>();
            for (NodeProcess node : cluster.nodes()) {
                String data = node.dataDirectory().toString();
                dumps.put(
                        node.id(),
                        kq.jsonLines(
                                "inspect", data, "--topic", topic, "--records", "-o", "jsonl"));
            }
            for (TopicPartition partition : workload.topics().of(topic)) {
                comparison.compare(
                        partition, Objects.requireNonNull(highWatermarks.get(partition)), dumps);
            }
        }
        return comparison.verdict();
    }

    @Override
    public void close() {
        try (workload) {
            queues.ifPresent(QueueWorkload::close);
        }
    }
}
