package io.kq.system;

import static io.kq.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.system.harness.Cluster;
import io.kq.system.harness.NodeProcess;
import io.kq.system.harness.Ran;
import io.kq.system.harness.Shell;
import io.kq.system.session.RetryNotices;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three replicas of a partition on three nodes, some of which die. All tests have one cluster, and
 * each a topic of its own there. Those that kill nodes run first, and the last of them leaves the
 * nodes in the test's JVM.
 */
@Tag("slow")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ReplicationIT {

    private static final Pattern DESCRIBED =
            Pattern.compile("Leader: (-?\\d+|none)\tReplicas: ([\\d,]+)\tIsr: ([\\d,]+)");

    private static final Pattern TOPIC_ID = Pattern.compile("\"topicId\":\"([^\"]+)\"");

    private static final AtomicInteger NUMBER = new AtomicInteger();

    @TempDir private static Path directory;

    private static Cluster cluster;

    private Shell shell;

    /** The files of the partition, in each node's data directory. */
    private Pattern segments;

    @BeforeAll
    static void start() {
        cluster = Cluster.start(directory.resolve("cluster"), 3);
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @BeforeEach
    void createTopic() {
        cluster.startDeadNodes();
        shell =
                Shell.in(directory)
                        .against(cluster)
                        .embeddingCommands()
                        .with("t", "t" + NUMBER.incrementAndGet());
        ok("kq topics --create --topic $t --partitions 1 --replication-factor 3");
        Matcher id = TOPIC_ID.matcher(ok("kq topics --describe --topic $t -o json"));
        assertThat(id.find()).isTrue();
        segments = Pattern.compile(".*/" + id.group(1) + "-0/\\d{20}\\.log");
        awaitIsr(3);
    }

    private String ok(String line) {
        Ran ran = shell.run(line);
        assertThat(RetryNotices.removedFrom(ran.err())).isEmpty();
        assertThat(ran.exitCode()).isZero();
        return ran.out();
    }

    private Matcher described() {
        Matcher found = DESCRIBED.matcher(shell.run("kq topics --describe --topic $t").out());
        return found;
    }

    private int leader() {
        Matcher found = described();
        assertThat(found.find()).isTrue();
        return Integer.parseInt(found.group(1));
    }

    private void awaitIsr(int size) {
        eventually(
                "in-sync replicas " + size,
                () -> {
                    Matcher found = described();
                    return found.find() && found.group(3).split(",").length == size;
                });
    }

    private void produce(int from, int to) {
        ok("seq " + from + " " + to + " | kq produce -q --topic $t --sync");
    }

    private void assertHolds(int last) {
        Ran ran = shell.run("kq consume --topic $t --from-beginning --until-end");
        assertThat(RetryNotices.removedFrom(ran.err()))
                .isEqualTo("Processed a total of " + last + " messages\n");
        assertThat(ran.out().lines())
                .containsExactlyElementsOf(
                        IntStream.rangeClosed(1, last).mapToObj(Integer::toString).toList());
    }

    private String segmentsOf(NodeProcess node) {
        try (Stream<Path> files = Files.walk(node.dataDirectory())) {
            StringBuilder all = new StringBuilder();
            for (Path file :
                    new TreeSet<>(
                            files.filter(f -> segments.matcher(f.toString()).matches()).toList())) {
                all.append(file.getFileName());
                for (byte b : Files.readAllBytes(file)) {
                    all.append(Character.forDigit(b >> 4 & 15, 16))
                            .append(Character.forDigit(b & 15, 16));
                }
            }
            return all.toString();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void awaitEqualCopies() {
        eventually(
                "equal copies that are not empty",
                () -> {
                    List<String> copies =
                            cluster.nodes().stream().map(this::segmentsOf).distinct().toList();
                    return copies.size() == 1 && !copies.get(0).isEmpty();
                });
    }

    @Test
    @Order(1)
    void nothingAcknowledgedIsLostWithItsLeaderAndItComesBackInSync() {
        produce(1, 500);
        int dead = leader();
        cluster.node(dead).kill();
        produce(501, 1000);
        assertThat(leader()).isNotEqualTo(dead);
        assertHolds(1000);
        cluster.node(dead).start();
        cluster.node(dead).awaitReady();
        awaitIsr(3);
        produce(1001, 1100);
        awaitEqualCopies();
        assertHolds(1100);
    }

    @Test
    void replicaThatIsDamagedOnItsDiskIsFetchedAnew() throws IOException {
        produce(1, 500);
        NodeProcess follower = cluster.node((leader() + 1) % 3);
        follower.stop();
        try (Stream<Path> files = Files.walk(follower.dataDirectory())) {
            Path segment =
                    files.filter(f -> segments.matcher(f.toString()).matches())
                            .min(Comparator.naturalOrder())
                            .orElseThrow();
            try (FileChannel channel = FileChannel.open(segment, StandardOpenOption.WRITE)) {
                channel.truncate(channel.size() / 2);
            }
        }
        follower.startInJvm();
        follower.awaitReady();
        awaitIsr(3);
        awaitEqualCopies();
        assertHolds(500);
    }

    @Test
    @Order(2)
    void everyNodeCanDieOneAfterTheOther() {
        int written = 0;
        for (int id : List.of(0, 1, 2)) {
            produce(written + 1, written + 100);
            written += 100;
            cluster.node(id).kill();
            produce(written + 1, written + 100);
            written += 100;
            cluster.node(id).start();
            cluster.node(id).awaitReady();
            awaitIsr(3);
        }
        assertHolds(written);
        awaitEqualCopies();
    }

    @Test
    @Order(3)
    void allNodesKilledTogetherComeBackWithEverything() {
        produce(1, 500);
        cluster.nodes().forEach(NodeProcess::kill);
        cluster.startInJvmExcept();
        awaitIsr(3);
        assertHolds(500);
        produce(501, 600);
        awaitEqualCopies();
    }
}
