package io.kq.system.harness;

import static io.kq.runtime.Eventually.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.client.ClientConfig;
import io.kq.client.KqAdmin;
import io.kq.client.KqConsumer.Position;
import io.kq.client.admin.ClusterDescription;
import io.kq.protocol.TopicPartition;
import io.kq.protocol.rpc.tls.TlsFiles;
import io.kq.system.check.HistoryCheck;
import io.kq.system.check.Verdict;
import io.kq.system.driver.ClientProfile;
import io.kq.system.driver.Clients;
import io.kq.system.driver.Plan;
import io.kq.system.driver.Workload;
import io.kq.system.history.Event.Mark;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A running cluster with a {@link Workload} on it. A test brackets each fault or operation with
 * {@link #begin}, {@link #tookEffect} and {@link #awaitHealed}, and ends with {@link
 * #checkHistory}.
 */
public final class ClusterUnderLoad implements AutoCloseable {

    /** The limit of every wait for the cluster. */
    public static final Duration TIMEOUT = Duration.ofSeconds(90);

    /** Asking more often takes the processors from the nodes that a test waits for. */
    static final Duration POLL_INTERVAL = Duration.ofMillis(200);

    /** Fewer acknowledged writes than this, and a history proves nothing. */
    private static final int ACKNOWLEDGED_MIN = 500;

    private final Path directory;
    private final Cluster cluster;
    private final Plan plan;
    private final Workload workload;
    private final KqAdmin admin;
    private final List<Companion> companions = new ArrayList<>();
    private boolean finished;
    private String operation = "the start";

    /** Starts nothing yet. The history and the replicas' dumps go to {@code directory}. */
    public ClusterUnderLoad(Path directory, Cluster cluster, Plan plan) {
        this(directory, cluster, plan, Clients.GRPC);
    }

    /** The same with other producers and consumers. */
    public ClusterUnderLoad(Path directory, Cluster cluster, Plan plan, Clients clients) {
        this.directory = directory;
        this.cluster = cluster;
        this.plan = plan;
        workload = new Workload(plan, clients, history());
        admin = KqAdmin.open(client());
    }

    /** The usual workload at a pace that leaves the processors to the nodes. */
    public static Plan planFor(Cluster cluster) {
        return Plan.against(cluster.nodes().stream().map(NodeProcess::address).toList())
                .withPause(Duration.ofMillis(200));
    }

    /** The same with the clients' default timeouts, and observers that ask less often. */
    public static Plan lightPlanFor(Cluster cluster, Optional<TlsFiles> tls) {
        return planFor(cluster)
                .withPause(Duration.ofMillis(300))
                .withProfile(new ClientProfile(tls, Optional.empty(), false, 5));
    }

    /** Starts the workload on the nodes, which are ready, and waits until all of it works. */
    public void start() {
        workload.start();
        awaitProgress();
    }

    /**
     * From now on it is told of each fault, and must recover. The caller finishes and closes it.
     */
    public void add(Companion companion) {
        companions.add(companion);
    }

    /** Returns when no workload has a write in flight. */
    public void suspend() {
        Concurrently.forEach(companions, Companion::suspend);
        require("rest", workload.suspend(TIMEOUT));
    }

    public void resume() {
        workload.resume();
        companions.forEach(Companion::resume);
    }

    public Cluster cluster() {
        return cluster;
    }

    public Workload workload() {
        return workload;
    }

    public Plan plan() {
        return plan;
    }

    public KqAdmin admin() {
        return admin;
    }

    public ClientConfig client() {
        return plan.client(plan.bootstrap(), "scenario", Duration.ofSeconds(10));
    }

    /** The node that leads the metadata quorum; waits for one. */
    public NodeProcess controller() {
        int[] leader = {-1};
        eventually(
                "a metadata leader", TIMEOUT, () -> (leader[0] = workload.metadataLeader()) >= 0);
        return cluster.node(leader[0]);
    }

    /** Marks the beginning of a fault or operation on {@code node}. */
    public void begin(String name, NodeProcess node) {
        operation = name + " (node " + node.id() + ")";
        mark(Mark.FAULT, node.id(), operation);
    }

    /** The same for one that chooses its nodes itself. */
    public void begin(String name) {
        operation = name;
        mark(Mark.FAULT, -1, name);
    }

    private void mark(Mark mark, int node, String text) {
        workload.mark(mark, node, text);
        companions.forEach(companion -> companion.mark(mark, node, text));
    }

    /** Records the evidence that it had its effect; without any the history check fails. */
    public void tookEffect(String evidence) {
        System.out.println(operation + ": " + evidence);
        mark(Mark.BIT, -1, evidence);
    }

    /** Gives each partition, by its number, these replicas, of which the first leads. */
    public void place(IntFunction<List<Integer>> replicas) {
        new Replicas(admin).assign(partitions(), one -> replicas.apply(one.partition()));
        eventually(
                "the workload knows the leaders",
                TIMEOUT,
                () -> {
                    if (IntStream.range(0, plan.partitions())
                            .allMatch(index ->
                                    workload.leader(index) == replicas.apply(index).get(0))) {
                        return true;
                    }
                    workload.electPreferred();
                    LockSupport.parkNanos(POLL_INTERVAL.toNanos());
                    return false;
                });
    }

    private List<TopicPartition> partitions() {
        return IntStream.range(0, plan.partitions())
                .mapToObj(index -> new TopicPartition(plan.topic(), index))
                .toList();
    }

    /** Waits until the other nodes lead and write all partitions. */
    public void awaitFailover(NodeProcess down) {
        for (int partition = 0; partition < plan.partitions(); partition++) {
            require("failover", workload.awaitOtherLeader(partition, down.id(), TIMEOUT));
        }
        awaitWrites();
    }

    /** Waits for an acknowledged write to every partition. */
    public void awaitWrites() {
        require("writes", workload.awaitWrites(TIMEOUT));
    }

    /** Waits until the cluster is HEALTHY with full ISRs, and writes and commits work. */
    public void awaitHealed() {
        cluster.nodes().forEach(NodeProcess::awaitReady);
        mark(Mark.HEALED, -1, "all nodes run");

        // Progress comes first: it shows that the health and the ISRs are not from before.
        Concurrently.run(
                () -> Concurrently.forEach(companions, Companion::awaitRecovery),
                this::awaitProgress);
        awaitHealthy();
        require("full ISRs", workload.awaitInSync(plan.replicas(), TIMEOUT));
    }

    public void awaitHealthy() {
        eventually("HEALTHY after " + operation, TIMEOUT, this::isHealthy);
    }

    public void awaitProgress() {
        awaitWrites();
        Concurrently.run(
                () -> require("metadata changes", workload.awaitChange(TIMEOUT)),
                () -> require("commits", workload.awaitCommits(TIMEOUT)),
                () -> require("offset queries", workload.awaitOffsets(TIMEOUT)));
    }

    /** Waits until the history is long enough to count. */
    public void awaitEnoughWrites() {
        while (workload.acknowledged() < ACKNOWLEDGED_MIN) {
            awaitWrites();
        }
    }

    private boolean isHealthy() {
        ClusterDescription.Health health = admin.health().join();
        if (!health.healthy()) {
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
            // The last exception is what a wait that times out reports.
            throw new IllegalStateException(health.problems().toString());
        }
        return true;
    }

    private void require(String what, boolean happened) {
        assertThat(happened)
                .as("%s after %s; partitions: %s", what, operation, workload.state())
                .isTrue();
    }

    /**
     * Ends a workload of which no record was deleted. The checker excuses records before the log
     * start, so that must not have moved.
     */
    public void finishUntrimmed() {
        awaitEnoughWrites();
        finish();
        Map<TopicPartition, Position> starts =
                partitions().stream()
                        .collect(Collectors.toMap(one -> one, one -> Position.EARLIEST));
        assertThat(admin.listOffsets(starts).join().values())
                .as("log start offsets")
                .containsOnly(0L);
    }

    /** Ends the workload with its final read, unless it has ended. */
    public void finish() {
        if (!finished) {
            assertThat(workload.finish()).as("everything is read at the end").isTrue();
            finished = true;
        }
    }

    /**
     * Judges the history and the disks of the stopped nodes; only the history if it is unfinished.
     */
    public Verdict verdict() throws IOException {
        workload.endHistory();
        return HistoryCheck.check(history(), finished ? dumps() : Map.of(), ACKNOWLEDGED_MIN);
    }

    private Map<Integer, Path> dumps() {
        Map<Integer, Path> dumps = new TreeMap<>();
        for (NodeProcess node : cluster.nodes()) {
            // In a process: the dump of a saturated log does not fit this heap.
            String dump = "dump-" + node.id();
            Ran ran =
                    Shell.in(directory)
                            .with("data", node.dataDirectory().toString())
                            .run(
                                    "kq inspect \"$data\" --records -o jsonl --topic %s > %s"
                                            .formatted(plan.topic(), dump));
            assertThat(ran.exitCode()).as(ran.toString()).isZero();
            dumps.put(node.id(), directory.resolve(dump));
        }
        return dumps;
    }

    /** Ends the workload, stops the nodes, and checks the history against their disks. */
    public void checkHistory() throws IOException {
        finish();
        cluster.nodes().forEach(NodeProcess::stop);
        Verdict verdict = verdict();
        ByteArrayOutputStream report = new ByteArrayOutputStream();
        verdict.print(new PrintStream(report, true, UTF_8));
        System.out.print(report.toString(UTF_8));
        assertThat(verdict.exitCode()).as(report.toString(UTF_8)).isZero();
    }

    private Path history() {
        return directory.resolve("history.jsonl");
    }

    /** Ends the clients; the cluster is its owner's to close. */
    @Override
    public void close() {
        admin.close();
        workload.close();
    }
}
