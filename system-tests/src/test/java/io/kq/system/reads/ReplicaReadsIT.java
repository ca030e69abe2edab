package io.kq.system.reads;

import static io.kq.runtime.Eventually.eventually;
import static io.kq.system.reads.RackCluster.subscription;
import static io.kq.system.reads.RackCluster.write;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.client.KqConsumer.Position;
import io.kq.system.harness.NodeProcess;
import io.kq.system.harness.Ran;
import io.kq.system.harness.Shell;
import io.kq.system.hostile.KafkaSocket;
import io.kq.system.reads.RackCluster.Reader;
import io.kq.v1.FetchData;
import io.kq.v1.IsolationLevel;
import io.kq.v1.ListOffsetsRequest;
import io.kq.v1.OffsetAnswer;
import io.kq.v1.OffsetQuery;
import io.kq.v1.ReadSource;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Follower reads by rack, then reads without a quorum, on one cluster. */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ReplicaReadsIT {

    private static final Map<String, String> IN_R1 = Map.of("client.rack", "r1");

    private RackCluster cluster;
    private Shell shell;

    @BeforeAll
    void start(@TempDir Path directory) {
        cluster = new RackCluster(directory.resolve("cluster"));
        shell = Shell.in(directory).against(cluster.nodes).embeddingCommands();
    }

    @AfterAll
    void stop() {
        cluster.close();
    }

    private List<String> consume(String options) {
        Ran ran = shell.run("kq consume --from-beginning --until-end " + options);
        assertThat(ran.exitCode()).as(ran.err()).isZero();
        return ran.out().lines().toList();
    }

    private void awaitHighWatermark(int follower, String topic, int partition, long offset) {
        var request = subscription(topic, partition).setRack("r" + follower).setOffset(offset);
        eventually(
                "node " + follower + " knows what is committed in " + topic + "-" + partition,
                () -> cluster.fetchOnce(follower, request).getHighWatermark() == offset);
    }

    @Test
    @Order(1)
    void everyClientReadsFromTheFollowerInItsRack() {
        cluster.createTopic("near", 1, Map.of());
        // A fetch that is not woken outlasts the test's patience.
        Map<String, String> patient =
                Map.of(
                        "client.rack",
                        "r1",
                        "fetch.max.wait.ms",
                        "120000",
                        "request.timeout.ms",
                        "130000");
        try (var producer = cluster.producer(Map.of())) {
            write(producer, "near", 0, "a", "b");
            try (Reader kafka = cluster.kafka("near", 0, patient);
                    Reader kq = cluster.kq("near", Position.EARLIEST, IN_R1)) {
                kafka.expect("a", "b");
                kq.expect("a", "b");
                write(producer, "near", 0, "c");
                kafka.expect("c");
                kq.expect("c");
            }
        }
        assertThat(consume("-t near --rack r1")).containsExactly("a", "b", "c");
        FetchData plain = cluster.fetchOnce(1, subscription("near", 0).setRack("r1"));
        assertThat(RackCluster.values(plain)).containsExactly("a", "b", "c");
        assertThat(plain.getSource()).isEqualTo(ReadSource.READ_SOURCE_FOLLOWER);
        assertThat(
                        cluster.fetchOnce(0, subscription("near", 0).setRack("r1").setDirect(true))
                                .getError()
                                .getMetadataMap())
                .containsEntry("replica_id", "1")
                .containsEntry("replica_address", cluster.nodes.node(1).address());
        assertThat(cluster.served(0, "near")).as("by the leader").isZero();
        assertThat(cluster.served(1, "near")).as("by the follower").isEqualTo(12);

        assertThat(consume("-t near --rack elsewhere")).containsExactly("a", "b", "c");
        assertThat(cluster.served(0, "near")).isEqualTo(3);
        assertThat(
                        cluster.fetchOnce(1, subscription("near", 0).setRack("r".repeat(256)))
                                .getError()
                                .getMessage())
                .contains("the maximum is 255");
    }

    /** Kafka does, and @platformatic/kafka relies on it when only some of its leaders move. */
    @Test
    @Order(1)
    void aFollowerServesKafkaFetchesWithoutARackFromVersionEleven() {
        cluster.createTopic("strayed", 1, Map.of());
        awaitHighWatermark(1, "strayed", 0, 0);

        try (KafkaSocket follower = new KafkaSocket(cluster.nodes.node(1).address())) {
            assertThat(follower.call(fetch("strayed", 0, 11))).containsOnlyKeys(Errors.NONE);
            assertThat(follower.call(fetch("strayed", 0, 10)))
                    .containsKey(Errors.NOT_LEADER_OR_FOLLOWER);
            assertThat(follower.call(fetch("strayed", 1, 11)))
                    .containsKey(Errors.NOT_LEADER_OR_FOLLOWER);
        }
    }

    private static KafkaSocket.Frame fetch(String topic, long offset, int version) {
        var partition = new FetchRequestData.FetchPartition().setFetchOffset(offset);
        var wanted =
                new FetchRequestData.FetchTopic().setTopic(topic).setPartitions(List.of(partition));
        return KafkaSocket.Frame.of(new FetchRequestData().setTopics(List.of(wanted)), version);
    }

    @Test
    @Order(2)
    void aFollowerHidesAbortedAndOpenTransactions() {
        cluster.createTopic("txn", 1, Map.of());
        Map<String, String> settings =
                Map.of("client.rack", "r1", "isolation.level", "read_committed");
        try (var producer = cluster.producer(Map.of("transactional.id", "t"))) {
            producer.initTransactions();
            producer.beginTransaction();
            write(producer, "txn", 0, "aborted");
            producer.abortTransaction();
            producer.beginTransaction();
            write(producer, "txn", 0, "committed");
            producer.commitTransaction();
            producer.beginTransaction();
            write(producer, "txn", 0, "open");
            awaitHighWatermark(1, "txn", 0, 5);
            FetchData plain =
                    cluster.fetchOnce(
                            1,
                            subscription("txn", 0)
                                    .setRack("r1")
                                    .setIsolation(IsolationLevel.ISOLATION_LEVEL_READ_COMMITTED));
            assertThat(RackCluster.values(plain)).containsExactly("committed");
            assertThat(plain.getLastStableOffset()).isEqualTo(4);
            try (Reader kafka = cluster.kafka("txn", 0, settings);
                    Reader kq = cluster.kq("txn", Position.EARLIEST, settings)) {
                kafka.expect("committed");
                kq.expect("committed");
                producer.commitTransaction();
                kafka.expect("open");
                kq.expect("open");
            }
        }
        assertThat(cluster.served(0, "txn")).as("by the leader").isZero();
    }

    @Test
    @Order(3)
    void consumersLeaveADeadFollowerAndReturnOnceItIsInSync() {
        cluster.createTopic("away", 1, Map.of());
        try (var producer = cluster.producer(Map.of());
                Reader kafka = cluster.kafka("away", 0, IN_R1);
                Reader kq = cluster.kq("away", Position.EARLIEST, IN_R1)) {
            write(producer, "away", 0, "before");
            kafka.expect("before");
            kq.expect("before");

            cluster.nodes.node(1).kill();
            write(producer, "away", 0, "during");
            kafka.expect("during");
            kq.expect("during");

            cluster.nodes.startDeadNodes();
            eventually(
                    "the follower serves both again",
                    () -> {
                        long before = cluster.served(1, "away");
                        write(producer, "away", 0, "after");
                        kafka.expect("after");
                        kq.expect("after");
                        return cluster.served(1, "away") == before + 2;
                    });
        }
    }

    /** Nodes 0 and 1 die. Node 2 has an uncommitted record in each partition. */
    @Test
    @Order(4)
    void theLastNodeServesWhatItKnowsIsCommittedInEveryPartition() {
        cluster.createTopic("last", 3, Map.of("min.insync.replicas", "3"));
        try (var producer = cluster.producer(Map.of())) {
            for (int partition = 0; partition < 3; partition++) {
                write(producer, "last", partition, "old" + partition);
                awaitHighWatermark(1, "last", partition, 1);
                awaitHighWatermark(2, "last", partition, 1);
            }
        }
        try (Reader running = cluster.kq("last", Position.EARLIEST, Map.of())) {
            running.expect("old0", "old1", "old2");
            loseTwoNodes();

            assertStubsRead();
            assertThat(consume("-t last")).containsExactlyInAnyOrder("old0", "old1", "old2");
            try (Reader earliest = cluster.kq("last", Position.EARLIEST, IN_R1);
                    Reader byTime = cluster.kq("last", Position.timestamp(1), Map.of());
                    Reader latest = cluster.kq("last", Position.LATEST, Map.of());
                    Reader kafka = cluster.kafka("last", 2, Map.of("client.rack", "r0"))) {
                earliest.expect("old0", "old1", "old2");
                byTime.expect("old0", "old1", "old2");
                kafka.expect("old2");
                assertThat(running.poll().get()).isEmpty();

                cluster.nodes.startDeadNodes();

                for (Reader reader : List.of(running, earliest, byTime, latest)) {
                    reader.expect("new0", "new1", "new2");
                }
                kafka.expect("new2");
            }
        }
        eventually(
                "leaders answer again",
                () -> {
                    FetchData data = cluster.fetchOnce(2, subscription("last", 1));
                    return RackCluster.values(data).size() == 2
                            && data.getSource() == ReadSource.READ_SOURCE_UNSPECIFIED;
                });
    }

    /** Below min ISR, a Kafka producer's acks=1 is replicated but not committed. */
    private void loseTwoNodes() {
        cluster.nodes.node(0).kill();
        eventually(
                "node 0 has left",
                () ->
                        IntStream.range(0, 3)
                                .allMatch(index ->
                                        cluster.partition("last", index).isr().size() == 2));
        try (var producer = cluster.producer(Map.of("acks", "1", "enable.idempotence", "false"))) {
            for (int partition = 0; partition < 3; partition++) {
                String value = "new" + partition;
                write(producer, "last", partition, value);
                eventually("node 2 has " + value, () -> stores(cluster.nodes.node(2), value));
            }
        }
        cluster.nodes.node(1).kill();
    }

    private static boolean stores(NodeProcess node, String value) throws IOException {
        try (Stream<Path> files = Files.walk(node.dataDirectory())) {
            for (Path file : files.filter(ReplicaReadsIT::isSegment).toList()) {
                if (Files.readString(file, ISO_8859_1).contains(value)) {
                    return true;
                }
            }
        } catch (UncheckedIOException replacedMeanwhile) {
            return false;
        }
        return false;
    }

    private static boolean isSegment(Path file) {
        return file.toString().matches(".*/partitions/[^/]*/\\d+\\.log");
    }

    private OffsetAnswer latest(int partition, boolean allowStale) {
        OffsetQuery.Builder query =
                OffsetQuery.newBuilder()
                        .setTopic("last")
                        .setPartition(partition)
                        .setLatest(true)
                        .setAllowStale(allowStale);
        return cluster.stub(2)
                .listOffsets(ListOffsetsRequest.newBuilder().addQueries(query).build())
                .getAnswers(0);
    }

    private void assertStubsRead() {
        eventually("the survivor answers for the dead leader", () -> !latest(1, true).hasError());
        assertThat(latest(1, true).getSource()).isEqualTo(ReadSource.READ_SOURCE_STALE);
        assertThat(latest(1, false).hasError()).isTrue();
        assertThat(cluster.fetchOnce(2, subscription("last", 1).setForbidStale(true)).hasError())
                .isTrue();
        for (int partition = 0; partition < 3; partition++) {
            assertThat(latest(partition, true).getOffset()).isEqualTo(1);
            assertThat(RackCluster.values(cluster.fetchOnce(2, subscription("last", partition))))
                    .containsExactly("old" + partition);
            assertThat(
                            cluster.fetchOnce(2, subscription("last", partition).setOffset(5))
                                    .getError()
                                    .getReason())
                    .isEqualTo("QUORUM_LOST");
        }
    }
}
