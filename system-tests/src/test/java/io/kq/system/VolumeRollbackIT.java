package io.kq.system;

import static io.kq.runtime.Eventually.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.client.ClientConfig;
import io.kq.client.KqAdmin;
import io.kq.client.KqConsumer.Position;
import io.kq.client.KqProducer;
import io.kq.client.ProducerConfig;
import io.kq.client.ProducerRecord;
import io.kq.client.admin.DeletionOutcome;
import io.kq.client.admin.NewTopic;
import io.kq.client.admin.TopicDescription.PartitionDescription;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.TopicPartition;
import io.kq.system.harness.Cluster;
import io.kq.system.harness.NodeProcess;
import io.kq.system.harness.Shell;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * A volume that went back in time never costs what the other replicas still have. Only nodes that
 * will be killed are processes, so a test starts as processes those that the next one kills.
 */
@Tag("slow")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class VolumeRollbackIT {

    private static final Map<String, Map<String, String>> TOPICS =
            Map.of(
                    "min-one", Map.of("min.insync.replicas", "1"),
                    "defaults", Map.of(),
                    "fsync", Map.of("flush", "fsync"));

    private static final List<String> created = new ArrayList<>();
    private static Cluster cluster;

    @TempDir private Path directory;
    private KqAdmin admin;

    @BeforeAll
    static void prepare(@TempDir Path home) {
        cluster = Cluster.prepare(home, 3);
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @BeforeEach
    void openClient() {
        admin = KqAdmin.open(ClientConfig.of(cluster.bootstrap()));
    }

    private void setUpWithProcesses(Integer... ids) {
        cluster.startInJvmExcept(ids);
        eventually("HEALTHY", () -> admin.health().join().healthy());
        created.forEach(topic -> admin.deleteTopic(topic).join());
        created.clear();
        for (NodeProcess node : cluster.nodes()) {
            eventually(
                    "the previous test's replicas are gone",
                    () -> segmentSizes(node.id()).isEmpty());
        }
        TOPICS.forEach((name, configs) -> create(name, List.of(0, 1, 2), configs));
        awaitAll(partition -> partition.isr().size() == 3);
        produce(1, 100);
    }

    @AfterEach
    void closeClient() {
        admin.close();
    }

    @Test
    @Order(6)
    void olderCopyOfTheLastInSyncReplicaIsNotElected() throws IOException {
        setUpWithProcesses();
        rollBackNodeZeroAfterAllStopped();

        startInJvm(0, 1, 2);

        assertWhole(1000);
    }

    /** Before another test has node 0 log a rollback. */
    @Test
    @Order(5)
    void olderCopyDoesNotFormAQuorumWithAVoterThatIsBehind() throws IOException {
        setUpWithProcesses();
        rollBackNodeZeroAfterAllStopped();
        assertThat(log(0)).doesNotContain("VOLUME_ROLLED_BACK");

        cluster.node(0).startInJvm();
        cluster.node(1).startInJvm();
        eventually("node 0 waits", () -> log(0).contains("VOLUME_ROLLED_BACK"));
        startInJvm(2);
        cluster.nodes().forEach(NodeProcess::awaitReady);

        assertWhole(1000);
    }

    @Test
    @Order(2)
    void replicaThatLostUnsyncedPagesOnTheSameBootWaitsForTheOthers() throws IOException {
        setUpWithProcesses(1, 2);
        cluster.node(0).stop();
        Map<Path, Long> synced = segmentSizes(1);
        assertThat(synced).hasSize(TOPICS.size());
        produce(101, 1100);
        cluster.node(1).kill();
        cluster.node(2).kill();
        String fsyncTopic = topicDirectory(1, "fsync");
        for (Map.Entry<Path, Long> segment : synced.entrySet()) {
            if (!segment.getKey().toString().contains(fsyncTopic)) {
                try (FileChannel file =
                        FileChannel.open(segment.getKey(), StandardOpenOption.WRITE)) {
                    file.truncate(segment.getValue());
                }
            }
        }

        cluster.node(0).start();
        startInJvm(1);
        cluster.node(0).awaitReady();
        awaitAll(partition -> partition.leader() < 0);
        startInJvm(2);

        assertWhole(1100);
    }

    /** First, so that no checkpoint of another test names node 0. */
    @Test
    @Order(1)
    void replicaThatWasDownBeforeTheCrashIsNotWaitedFor() {
        setUpWithProcesses(1, 2);
        cluster.node(0).stop();
        produce(101, 200);
        eventually("a checkpoint names node 0 as down", () -> knowsNodeZeroIsDown(1));
        cluster.node(1).kill();
        cluster.node(2).kill();

        start(1, 2);

        awaitAll(partition -> partition.leader() >= 0 && partition.isr().size() == 2);
        assertReads(200);
    }

    @Test
    @Order(3)
    void deletionIsAcknowledgedOnlyIfItSurvivesTheLeader() {
        setUpWithProcesses(0);
        create("pair", List.of(0, 1), Map.of("min.insync.replicas", "2"));
        produce(List.of("pair"), 1, 100);
        TopicPartition pair = new TopicPartition("pair", 0);
        cluster.node(1).stop();
        eventually("node 1 has left the ISR", () -> partition("pair").isr().size() == 1);

        DeletionOutcome refused = delete(pair, 60);

        assertThat(refused.refusal().orElseThrow().code()).isEqualTo(ErrorCode.NOT_ENOUGH_REPLICAS);
        assertThat(earliest(pair)).isZero();

        start(1);
        eventually("the deletion is accepted", () -> delete(pair, 60).logStartOffset() == 60);
        int leader = partition("pair").leader();
        cluster.node(leader).kill();

        eventually("the follower leads", () -> partition("pair").leader() == 1 - leader);
        assertThat(earliest(pair)).isEqualTo(60);
    }

    @Test
    @Order(4)
    void newReplicaCatchesUpWithALogThatStartsInsideABatch() {
        setUpWithProcesses(1);
        create("single", List.of(0), Map.of());
        produce(List.of("single"), 1, 1000);
        TopicPartition single = new TopicPartition("single", 0);
        assertThat(delete(single, 601).logStartOffset()).isEqualTo(601);

        admin.alterReplicas(Map.of(single, Optional.of(List.of(1))), false).join();

        eventually("node 1 leads", () -> partition("single").leader() == 1);
        cluster.node(1).kill();
        startInJvm(1);
        eventually("the log start survives", () -> earliest(single) == 601);
        Shell shell = Shell.in(directory).against(cluster).embeddingCommands();
        assertThat(shell.run("kq consume --from-beginning --until-end -t single").out().lines())
                .containsExactlyElementsOf(
                        IntStream.rangeClosed(602, 1000).mapToObj(String::valueOf).toList());
    }

    /** Node 0 is the last to stop, so the metadata expects it to have every record. */
    private void rollBackNodeZeroAfterAllStopped() throws IOException {
        Path data = cluster.node(0).dataDirectory();
        Path copy = directory.resolve("copy");
        cluster.node(0).stop();
        try (Stream<Path> files = Files.walk(data)) {
            for (Path file : files.toList()) {
                Files.copy(file, copy.resolve(data.relativize(file)));
            }
        }
        startInJvm(0);
        awaitAll(partition -> partition.isr().size() == 3);
        produce(101, 900);
        cluster.node(1).stop();
        produce(901, 1000);
        cluster.node(2).stop();
        cluster.node(0).stop();
        Files.move(data, directory.resolve("replaced"));
        Files.move(copy, data);
    }

    private void start(int... ids) {
        IntStream.of(ids).forEach(id -> cluster.node(id).start());
        IntStream.of(ids).forEach(id -> cluster.node(id).awaitReady());
    }

    private void startInJvm(int... ids) {
        IntStream.of(ids).forEach(id -> cluster.node(id).startInJvm());
        IntStream.of(ids).forEach(id -> cluster.node(id).awaitReady());
    }

    private void create(String name, List<Integer> replicas, Map<String, String> configs) {
        admin.createTopic(new NewTopic(name, 0, 0, List.of(replicas), configs, false, false))
                .join();
        created.add(name);
    }

    private void produce(int from, int to) {
        produce(List.copyOf(TOPICS.keySet()), from, to);
    }

    private void produce(List<String> topics, int from, int to) {
        List<CompletableFuture<?>> sends = new ArrayList<>();
        try (KqProducer producer =
                KqProducer.open(ClientConfig.of(cluster.bootstrap()), ProducerConfig.defaults())) {
            for (String topic : topics) {
                for (int i = from; i <= to; i++) {
                    sends.add(producer.send(ProducerRecord.of(topic, ("" + i).getBytes(UTF_8))));
                }
            }
            sends.forEach(CompletableFuture::join);
        }
    }

    private DeletionOutcome delete(TopicPartition partition, long before) {
        return admin.deleteRecords(Map.of(partition, before))
                .join()
                .getOrDefault(partition, DeletionOutcome.done(-1));
    }

    private long earliest(TopicPartition partition) {
        return admin.listOffsets(Map.of(partition, Position.EARLIEST))
                .join()
                .getOrDefault(partition, -1L);
    }

    private PartitionDescription partition(String topic) {
        return admin.describeTopic(topic).join().partitions().get(0);
    }

    private void awaitAll(Predicate<PartitionDescription> condition) {
        for (String topic : TOPICS.keySet()) {
            eventually(
                    "the expected state of " + topic,
                    () ->
                            admin.describeTopic(topic)
                                    .thenApply(found -> condition.test(found.partitions().get(0)))
                                    .exceptionally(unavailable -> false)
                                    .join());
        }
    }

    private void assertWhole(int last) {
        awaitAll(partition -> partition.leader() >= 0 && partition.isr().size() == 3);
        assertReads(last);
    }

    private void assertReads(int last) {
        Shell shell = Shell.in(directory).against(cluster).embeddingCommands();
        for (String topic : TOPICS.keySet()) {
            String read = shell.run("kq consume --from-beginning --until-end -t " + topic).out();
            assertThat(read.lines().count()).as(topic).isEqualTo(last);
            assertThat(read.lines().map(Integer::valueOf))
                    .as(topic)
                    .isSorted()
                    .doesNotHaveDuplicates();
        }
    }

    private String topicDirectory(int node, String topic) throws IOException {
        try (Stream<Path> partitions =
                Files.list(cluster.node(node).dataDirectory().resolve("partitions"))) {
            for (Path partition : partitions.toList()) {
                String properties = Files.readString(partition.resolve("partition.properties"));
                if (properties.contains("topic.name=" + topic + "\n")) {
                    return partition.toString();
                }
            }
        }
        throw new AssertionError("node " + node + " has no replica of " + topic);
    }

    private Map<Path, Long> segmentSizes(int node) throws IOException {
        try (Stream<Path> files =
                Files.walk(cluster.node(node).dataDirectory().resolve("partitions"))) {
            Map<Path, Long> sizes = new HashMap<>();
            files.filter(file -> file.toString().endsWith(".log"))
                    .forEach(file -> sizes.put(file, file.toFile().length()));
            return sizes;
        }
    }

    private boolean knowsNodeZeroIsDown(int node) throws IOException {
        Path file = cluster.node(node).dataDirectory().resolve("replication-checkpoint");
        return Files.exists(file)
                && Files.readAllLines(file).stream().filter(line -> line.contains(" 0:")).count()
                        == TOPICS.size();
    }

    private String log(int node) throws IOException {
        StringBuilder text = new StringBuilder();
        try (Stream<Path> logs =
                Files.list(cluster.node(node).configFile().resolveSibling("logs"))) {
            for (Path log : logs.toList()) {
                text.append(Files.readString(log));
            }
        }
        return text.toString();
    }
}
