package io.kq.system;

import static io.kq.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.kq.system.harness.Cluster;
import io.kq.system.harness.EmbeddedCli;
import io.kq.system.harness.NodeProcess;
import io.kq.system.harness.Ran;
import io.kq.system.harness.Shell;
import io.kq.system.harness.Window;
import io.kq.system.session.SessionPlayer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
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
 * Consumer groups on three nodes, as people use them. All tests have one cluster, and each a topic
 * and a group of its own there. Those that kill nodes run first, and the last of them leaves the
 * nodes in the test's JVM.
 */
@Tag("slow")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class GroupsIT {

    private static final Path EXAMPLES = Path.of("../examples").toAbsolutePath().normalize();
    private static final Path NOTES = Path.of("src/test/resources/sessions/kafka-notes.txt");
    private static final Pattern COORDINATOR = Pattern.compile("\"coordinatorId\":(\\d+)");

    private static final AtomicInteger NUMBER = new AtomicInteger();

    @TempDir private static Path directory;

    private static Cluster cluster;

    private final String trucks = "trucks-" + NUMBER.incrementAndGet();

    private Shell shell;

    @BeforeAll
    static void start() {
        cluster = Cluster.start(directory.resolve("cluster"), 3);
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @BeforeEach
    void openShell() {
        cluster.startDeadNodes();
        shell =
                Shell.in(directory)
                        .against(cluster)
                        .embeddingCommands()
                        .with("trucks", trucks)
                        .with("ours", "readers-of-" + trucks);
    }

    private static int coordinator(Shell shell, String group) {
        Ran ran = shell.run("kq groups --describe --group " + group + " --state -o json");
        Matcher found = COORDINATOR.matcher(ran.out());
        assertThat(found.find()).as(ran.toString()).isTrue();
        return Integer.parseInt(found.group(1));
    }

    /**
     * Three replicas, any leader, and one of the nodes killed in the middle. It lists all topics
     * and groups: on a cluster of its own.
     */
    @Test
    void tutorialsHandsOnGoesThroughTheDeathOfANode() throws IOException {
        String onThree =
                Files.readString(NOTES)
                        .replace("--replication-factor 1", "--replication-factor 3")
                        .replace("ReplicationFactor: 1", "ReplicationFactor: 3")
                        .replace(
                                "Leader: 0\\tReplicas: 0\\tIsr: 0",
                                "Leader: <n>\\tReplicas: <n>,<n>,<n>\\tIsr: <n>,<n>,<n>")
                        .replace("127.0.0.1:9092  (0) ", "127.0.0.1:<n>  (<n>) ");
        try (Cluster fresh = Cluster.prepare(directory.resolve("fresh"), 3)) {
            fresh.startInJvmExcept(1, 2);
            Shell there = Shell.in(directory).against(fresh).embeddingCommands();
            new SessionPlayer(
                            "kafka-notes.txt on three nodes",
                            there,
                            fresh.node(0).address(),
                            event -> killOne(fresh, there))
                    .play(onThree);
        }
    }

    /** The node that coordinates, if that is not the one that the session speaks with. */
    private static void killOne(Cluster cluster, Shell shell) {
        int coordinator = coordinator(shell, "first-application-group");
        cluster.node(coordinator == 0 ? 1 : coordinator).kill();
    }

    /** S9: two consumers of a group share, two groups both get all, one that restarts goes on. */
    @Test
    void membersShareAndGroupsDoNot() {
        shell.run("kq topics --create --topic $trucks --partitions 6");
        String consume = "kq consume --topic $trucks --from-beginning -f '%p %o %v\\n' --group ";
        try (Window first = shell.open(consume + "$ours");
                Window second = shell.open(consume + "$ours");
                Window other = shell.open(consume + "others")) {
            eventually("both have a share", () -> shares("$ours").equals(List.of("3", "3")));
            produce(0);
            eventually("all are read", () -> lines(first) + lines(second) == 300);
            eventually("the other group has all", () -> lines(other) == 300);
            assertThat(lines(first)).isPositive();
            assertThat(lines(second)).isPositive();
            Map<String, Integer> next = new HashMap<>();
            for (Window each : List.of(first, second)) {
                for (String line : each.out().lines().toList()) {
                    String[] words = line.split(" ", 3);
                    int offset = Integer.parseInt(words[1]);
                    assertThat(offset).as(line).isEqualTo(next.getOrDefault(words[0], 0));
                    next.put(words[0], offset + 1);
                }
            }
            first.interrupt();
            assertThat(first.awaitEnd()).isEqualTo(130);
            eventually("the other one has all", () -> shares("$ours").equals(List.of("6")));
            produce(300);
            eventually("all are read", () -> lines(first) + lines(second) == 600);
            second.interrupt();
            assertThat(second.awaitEnd()).isEqualTo(130);
            other.interrupt();
            assertThat(other.awaitEnd()).isEqualTo(130);
        }
        produce(600);
        Ran rest = shell.run("kq consume --topic $trucks --group $ours --until-end");
        assertThat(rest.out().lines().sorted().toList()).hasSize(300).first().isEqualTo("m600");
    }

    private void produce(int from) {
        Ran ran =
                shell.run(
                        "seq "
                                + from
                                + " "
                                + (from + 299)
                                + " | sed 's/.*/k&:m&/' | kq produce --topic $trucks --property"
                                + " parse.key=true --property key.separator=:");
        assertThat(ran.exitCode()).as(ran.err()).isZero();
    }

    private static long lines(Window window) {
        return window.out().lines().count();
    }

    /** How many partitions each member has. */
    private List<String> shares(String group) {
        Ran ran = shell.run("kq groups --describe --group " + group + " --members");
        return ran.out()
                .lines()
                .filter(line -> !line.isEmpty() && !line.startsWith("GROUP "))
                .map(line -> line.strip().replaceAll(".* ", ""))
                .toList();
    }

    /** A member that dies is replaced, and what it had not committed is read again. */
    @Test
    void deadMembersPartitionsAreTakenOver() {
        shell.run("kq topics --create --topic $trucks --partitions 6");
        String consume = "exec kq consume --topic $trucks --from-beginning --group $ours";
        try (Window first = shell.open(consume);
                Window second = shell.open(consume)) {
            eventually("both have a share", () -> shares("$ours").equals(List.of("3", "3")));
            produce(0);
            eventually("all are read", () -> lines(first) + lines(second) == 300);
            kill(first);
            eventually("the survivor has all", () -> shares("$ours").equals(List.of("6")));
            produce(300);
            eventually("all are read", () -> lines(first) + lines(second) >= 600);
            second.interrupt();
            assertThat(second.awaitEnd()).isEqualTo(130);
            assertThat(
                            Stream.of(first, second)
                                    .flatMap(window -> window.out().lines())
                                    .distinct()
                                    .count())
                    .isEqualTo(600);
        }
    }

    /** Nobody has seen them: the disk behind standard output was full. */
    @Test
    void recordsThatCouldNotBePrintedAreGivenAgain() {
        shell.run("kq topics --create --topic $trucks --partitions 6");
        produce(0);
        String consume = "kq consume --topic $trucks --group $ours --from-beginning --until-end";
        assertThat(shell.run(consume + " > /dev/full").exitCode()).isEqualTo(1);
        assertThat(shell.run(consume).out().lines()).hasSize(300);
        assertThat(shell.run(consume).out()).isEmpty();
    }

    /** Where Kafka's consumers would pass over all that is there. */
    @Test
    void groupWhoseNextRecordsWereDeletedGoesOnAtTheFirstThatExists() throws IOException {
        shell.run("kq topics --create --topic $trucks --partitions 1");
        produce(0);
        String group = " --topic $trucks --group $ours ";
        shell.run("kq groups --reset-offsets --to-offset 2 --execute" + group);
        Files.writeString(
                directory.resolve("delete.json"),
                "{\"partitions\":[{\"topic\":\""
                        + trucks
                        + "\",\"partition\":0,\"offset\":100}],"
                        + "\"version\":1}");
        shell.run("kq records --delete --offset-json-file delete.json");
        assertThat(shell.run("kq groups --describe --group $ours -o json").out())
                .contains("\"lag\":200");
        Ran rest = shell.run("kq consume --until-end" + group);
        assertThat(rest.out().lines()).hasSize(200).first().isEqualTo("m100");
        assertThat(rest.errLines())
                .contains(
                        "WARNING: offsets 2 to 99 of "
                                + trucks
                                + "-0 were deleted before they were read.");
    }

    /** A new group has to ask each partition's leader where it begins. */
    @Test
    @Order(1)
    void partitionWithoutALeaderHoldsUpNoOther() {
        shell.run("kq topics --create --topic $trucks --partitions 6 --replication-factor 1");
        produce(0);
        cluster.node(2).kill();
        try (Window member =
                shell.open(
                        "kq consume --topic $trucks --group $ours --from-beginning -f '%p\\n'")) {
            eventually(
                    "four partitions are read", () -> member.out().lines().distinct().count() == 4);
            cluster.node(2).start();
            cluster.node(2).awaitReady();
            eventually("all are read", () -> lines(member) == 300);
        }
    }

    /** Rule 16: with the coordinator dead, members read on, and commit soon. */
    @Test
    @Order(2)
    void deathOfTheCoordinatorMovesNothing() {
        shell.run("kq topics --create --topic $trucks --partitions 6 --replication-factor 3");
        try (Window member =
                shell.open("kq consume --topic $trucks --group $ours --from-beginning")) {
            eventually("it has its share", () -> shares("$ours").equals(List.of("6")));
            produce(0);
            eventually("all are read", () -> lines(member) == 300);
            String before = member("$ours");
            int killed = coordinator(shell, "$ours");
            cluster.node(killed).kill();
            produce(300);
            eventually("all are read", () -> lines(member) == 600);
            eventually("another node coordinates", () -> coordinator(shell, "$ours") != killed);
            assertThat(member("$ours")).isEqualTo(before);
            member.interrupt();
            assertThat(member.awaitEnd()).isEqualTo(130);
            assertThat(shell.run("kq groups --describe --group $ours -o json").out())
                    .doesNotContain("\"lag\":1")
                    .contains("\"lag\":0");
            cluster.node(killed).start();
            cluster.node(killed).awaitReady();
        }
        assertThat(shell.run("kq consume --topic $trucks --group $ours --until-end").out())
                .isEmpty();
    }

    /** Rules 16 and 18: nodes that come back know topics of long ago first. */
    @Test
    @Order(3)
    void deathOfAllNodesMovesNothing() {
        shell.run("kq topics --create --topic cars --partitions 6 --replication-factor 3");
        shell.run("kq topics --create --topic $trucks --partitions 6 --replication-factor 3");
        try (Window member =
                shell.open(
                        "kq consume --include \"cars|$trucks\" --group $ours --from-beginning")) {
            eventually("it has its share", () -> shares("$ours").equals(List.of("12")));
            produce(0);
            eventually("all are read", () -> lines(member) == 300);
            String before = member("$ours");
            cluster.nodes().forEach(NodeProcess::kill);
            cluster.startInJvmExcept();
            produce(300);
            eventually("all are read", () -> lines(member) >= 600);
            assertThat(member("$ours")).isEqualTo(before);
        }
    }

    /** Its id and epoch. */
    private String member(String group) {
        Ran ran = shell.run("kq groups --describe --group " + group + " --members -o json");
        Matcher found =
                Pattern.compile("\"memberId\":\"([^\"]*)\".*\"memberEpoch\":(\\d+)")
                        .matcher(ran.out());
        assertThat(found.find()).as(ran.toString()).isTrue();
        return found.group(1) + " " + found.group(2);
    }

    /** The example that stores its position with its result, killed again and again. */
    @Test
    void effectOfEachRecordIsThereOnceWhateverDies() {
        shell.run("kq topics --create --topic $trucks --partitions 4 --replication-factor 3");
        Random random = new Random(17);
        String line =
                "exec "
                        + EXAMPLES
                        + "/run.sh EffectivelyOnce "
                        + cluster.bootstrap()
                        + " $trucks effects ";
        try (Window stays = shell.open(line + 600)) {
            for (int round = 0; round < 2; round++) {
                try (Window dies = shell.open(line + 600)) {
                    eventually("both share", () -> shares("effects").equals(List.of("2", "2")));
                    produce(300 * round);
                    LockSupport.parkNanos(random.nextInt(400) * 1_000_000L);
                    kill(dies);
                }
                eventually("one has all", () -> shares("effects").equals(List.of("4")));
            }
            kill(stays);
        }
        Ran last = shell.run(line + 10);
        assertThat(last.err()).isEmpty();
        assertThat(last.out()).isEqualTo("600 effects of 600 records\n");
    }

    private static void kill(Window window) {
        ProcessHandle process = ProcessHandle.of(window.pid()).orElseThrow();
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        assertThat(process.destroyForcibly()).isTrue();
    }

    /** What was committed first and what was committed last, each once where nothing dies. */
    @Test
    void examplesOfTheOtherDeliveriesReadAll() {
        shell.run("kq topics --create --topic $trucks --partitions 4");
        produce(0);
        EmbeddedCli kq = EmbeddedCli.against(cluster);
        for (String example : List.of("AtMostOnce", "AtLeastOnce")) {
            String line =
                    EXAMPLES
                            + "/run.sh "
                            + example
                            + " "
                            + cluster.bootstrap()
                            + " $trucks "
                            + example;
            try (Window member = shell.open("exec " + line)) {
                eventually("it reads all", () -> member.out().lines().distinct().count() == 300);
                eventually("it commits all", () -> kq.committedRecords(example) == 300);
                assertThat(member.err()).isEmpty();
            }
            Ran idle = shell.run(line + " 1");
            assertThat(idle.exitCode()).as(idle.err()).isZero();
            assertThat(idle.out()).isEmpty();
        }
        Refusal.check(shell.run(EXAMPLES + "/run.sh AtLeastOnce"), 2);
    }

    @Test
    void memberInPythonNeedsNothingButTheProtoFiles() {
        for (String tool :
                new String[] {
                    "command -v protoc",
                    "command -v grpc_python_plugin",
                    "/usr/bin/python3 -c 'import grpc, google.protobuf'"
                }) {
            assumeTrue(shell.run(tool).exitCode() == 0, "fails here: " + tool);
        }
        shell.run("kq topics --create --topic $trucks --partitions 4");
        produce(0);
        String line =
                EXAMPLES + "/python/run.sh " + cluster.node(1).address() + " $trucks pythons ";
        try (Window first = shell.open(line + 3600)) {
            eventually("it has all", () -> lines(first) == 300);
            try (Window second = shell.open(line + 3600)) {
                eventually("both have a share", () -> shares("pythons").equals(List.of("2", "2")));
                produce(300);
                EmbeddedCli kq = EmbeddedCli.against(cluster);
                eventually("all are committed", () -> kq.committedRecords("pythons") == 600);
                assertThat(lines(second)).isPositive();
                assertThat(
                                Stream.of(first, second)
                                        .flatMap(window -> window.out().lines())
                                        .distinct()
                                        .count())
                        .isEqualTo(600);
            }
        }
    }
}
