package io.kq.system.windows;

import static io.kq.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.system.harness.Distribution;
import io.kq.system.harness.Ran;
import io.kq.system.harness.Shell;
import io.kq.system.harness.Window;
import io.kq.system.session.SessionPlayer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * kq for Windows, under Wine. It uses the default ports, so only {@code windows/run.sh} runs it, in
 * a network namespace. Where the node is the subject, the clients run on Linux.
 */
class WindowsSuite {

    private static final String ADDRESS = "127.0.0.1:9092";
    private static final Path NOTES = Path.of("src/test/resources/windows/kafka-notes.txt");
    private static final String START =
            "kq server start conf\\kq.properties --override log.retention.check.interval.ms=200"
                    + " --override log.cleaner.backoff.ms=200"
                    + " --override \"data.dirs=my data\\one,my data\\two\"";
    private static final int RECORDS = 3000;

    @TempDir private Path directory;

    @BeforeAll
    static void prepareDrive() throws IOException {
        Installation.prepareDrive();
    }

    /** A failed test must not leave its node on the next one's ports. */
    @AfterEach
    void killJavaInThePrefix() {
        Installation.cmdIn(directory).run("taskkill /f /im java.exe");
    }

    @Test
    void tutorialRunsAsTyped() throws IOException {
        Installation kq = Installation.in("tutorial");

        new SessionPlayer("windows/kafka-notes.txt", kq.cmd(), ADDRESS)
                .onWindows()
                .play(Files.readString(NOTES));

        assertThat(kq.home().resolve("kq-data/node-0/clean-shutdown")).exists();
    }

    @Test
    void recordsSurviveRestartsAndDeletedOnesLeaveTheDisk() throws IOException {
        Installation kq = Installation.in("storage");
        Path data = kq.home().resolve("my data");
        try (Window node = ready(kq.cmd().open(START))) {
            fill("kept", "");
            fill("expired", "--config retention.bytes=20000");
            fill(
                    "compacted",
                    "--config cleanup.policy=compact --config min.cleanable.dirty.ratio=0");
            fill("deleted", "");
            Path expired = partitionOf(data, "expired");
            Path compacted = partitionOf(data, "compacted");
            Path deleted = partitionOf(data, "deleted");

            linux("kq topics --delete --topic deleted");
            eventually("retention frees files", () -> segmentBytes(expired) < 100_000);
            eventually("compaction frees files", () -> segmentBytes(compacted) < 100_000);
            eventually("the topic's files are gone", () -> !Files.exists(deleted));
            Shell second = kq.cmd().with("KQ_LOG_DIR", "other logs");
            assertThat(second.run(START).err()).contains("[DATA_DIRECTORY_IN_USE]");
            node.interrupt();
            assertThat(node.awaitEnd()).isEqualTo(130);
            assertThat(data.resolve("one/clean-shutdown")).exists();
        }
        try (Window node = ready(kq.cmd().open(START))) {
            fill("deleted", "");
            kq.cmd().run("taskkill /f /im java.exe");
            node.awaitEnd();
            assertThat(data.resolve("one/clean-shutdown")).doesNotExist();
        }
        try (Window node = ready(kq.cmd().open(START))) {
            List<String> all = IntStream.range(0, RECORDS).mapToObj(WindowsSuite::value).toList();
            assertThat(readWithKafkasClient("kept")).isEqualTo(all);
            assertThat(readWithKafkasClient("deleted")).isEqualTo(all);
            assertThat(readWithKafkasClient("expired")).isSubsetOf(all.subList(2000, RECORDS));
            assertThat(readWithKafkasClient("compacted"))
                    .hasSizeLessThan(1000)
                    .containsAll(all.subList(RECORDS - 10, RECORDS));
            node.interrupt();
            node.awaitEnd();
        }
        assertThat(kq.cmd().run("kq inspect \"my data\\one\"").exitCode()).isZero();
        assertThat(Files.readString(kq.home().resolve("logs/kq.log"))).doesNotContain(" ERROR ");
    }

    @Test
    void devClusterServesAConsoleAndStopsCleanly() throws IOException {
        Installation kq = Installation.in("K\u00f6ln");
        try (Window dev = kq.cmd().open("kq dev --brokers 2")) {
            eventually("ready", () -> (dev.out() + dev.err()).contains("ready") || !dev.isAlive());
            assertThat(dev.isAlive()).as(dev.err()).isTrue();
            linux("kq topics --create --topic typed --partitions 1 --replication-factor 2");
            try (Window producer = kq.cmd().openAtTerminal("kq produce --topic typed")) {
                eventually("a prompt", () -> producer.out().contains(">"));
                producer.type("K\u00f6ln");
                // Enter is lost until Wine's console reads the terminal, which its echo shows.
                eventually("an echo", () -> producer.out().contains("\u001b[?25lK"));
                producer.type("\r");
                assertThat(readWithKafkasClient("typed", "K\u00f6ln")).hasSize(1);
            }
            dev.interrupt();
            dev.awaitEnd();
        }
        for (String node : List.of("node-0", "node-1")) {
            assertThat(kq.home().resolve("kq-data/" + node + "/clean-shutdown")).exists();
            assertThat(kq.home().resolve("kq-data/" + node + "/index/CURRENT")).exists();
        }
    }

    @Test
    void launcherFindsJavaAndPassesArgumentsOn() throws IOException {
        Installation kq = Installation.in("long ".repeat(16) + "path");
        Shell cmd = kq.cmd();
        Shell withoutHome = cmd.with("JAVA_HOME", "C:\\none");

        assertVersion(cmd.with("JAVA_HOME", '"' + Installation.javaHome() + '"').run("kq -V"));
        assertVersion(
                withoutHome.with("WINEPATH", Installation.javaHome() + "\\bin").run("bin\\kq -V"));
        assertVersion(cmd.with("JAVA_TOOL_OPTIONS", "-XX:+UseG1GC -Da=b|c").run("kq -V"));
        assertVersion(cmd.with("KQ_CLI_OPTS", "-XX:+UseParallelGC \"-Da=b c\"").run("kq -V"));
        assertFails(cmd.with("KQ_JAVA_HOME", "C:\\none").run("kq -V"), 1, "needs Java 25");
        assertFails(cmd.run("kq \"a b&c!d!(e)\""), 2, "'a b&c!d!(e)'");
        assertFails(cmd.run("kq server start \"a<b\""), 2, "is not a valid path");
        assertFails(cmd.run("kq profile use nul"), 2, "Windows reserves it");
        assertFails(Installation.in("wow!").cmd().run("kq -V"), 1, "exclamation mark");
        assertThat(cmd.run("kq server start --help").out()).startsWith("Usage: kq server start");
        assertThat(
                        cmd.run(
                                        "kq server show-config conf\\kq.properties --override"
                                                + " data.dirs=C:\\a,C:\\b")
                                .out())
                .contains("data.dirs=C:\\a,C:\\b");
    }

    /** With a stand-in for Maven, which counts its runs. */
    @Test
    void checkoutIsBuiltWhenItsSourcesChange() throws IOException {
        String name = Distribution.home().getFileName().toString();
        Path root =
                Installation.in("checkout/deploy/target/" + name)
                        .home()
                        .resolve("../../..")
                        .normalize();
        for (String file : List.of("kq.bat", "pom.xml", "deploy/CheckoutBuild.java")) {
            Files.copy(Path.of("..", file), root.resolve(file));
        }
        Path maven = Files.createDirectory(root.resolve("maven"));
        Files.writeString(
                maven.resolve("mvn.cmd"),
                "@echo %*>>runs.txt\r\n@echo.>deploy\\target\\" + name + ".built\r\n");
        Shell cmd = Installation.cmdIn(root);

        assertFails(cmd.run("kq -V"), 1, "needs Maven");
        cmd = cmd.with("WINEPATH", Installation.onWindows(maven));
        assertVersion(cmd.run("kq -V"));
        assertFails(cmd.run("kq \"a=b, c\""), 2, "'a=b, c'");
        assertThat(Files.readAllLines(root.resolve("runs.txt")))
                .singleElement()
                .asString()
                .contains("package");
        Files.setLastModifiedTime(
                root.resolve("deploy/target/" + name + ".built"), FileTime.fromMillis(1000));
        assertVersion(cmd.run("kq -V"));
        assertThat(Files.readAllLines(root.resolve("runs.txt"))).hasSize(2);
    }

    private static void assertVersion(Ran ran) {
        assertThat(ran.out()).as(ran.toString()).matches("kq \\d\\S+\\n");
        assertThat(ran.exitCode()).as(ran.toString()).isZero();
    }

    private static void assertFails(Ran ran, int exitCode, String message) {
        assertThat(ran.err()).as(ran.toString()).contains(message);
        assertThat(ran.exitCode()).as(ran.toString()).isEqualTo(exitCode);
    }

    private static Window ready(Window node) {
        eventually("the node is ready", () -> node.out().contains(" ready ") || !node.isAlive());
        assertThat(node.isAlive()).as(node.out() + node.err()).isTrue();
        return node;
    }

    private void linux(String line) {
        Ran ran = Shell.in(directory).embeddingCommands().run(line);
        assertThat(ran.exitCode()).as(ran.toString()).isZero();
    }

    /** About 300 kB in small segments, under ten keys. */
    private void fill(String topic, String options) throws IOException {
        Files.write(
                directory.resolve("records"),
                IntStream.range(0, RECORDS).mapToObj(i -> i % 10 + ":" + value(i)).toList());
        linux(
                "kq topics --create --partitions 1 --topic "
                        + topic
                        + " --config segment.bytes=20000 "
                        + options);
        linux(
                "kq produce --topic "
                        + topic
                        + " --property parse.key=true --property key.separator=:"
                        + " --producer-property batch.size=8000 <records");
    }

    private static String value(int number) {
        return number + "x".repeat(100);
    }

    private static List<String> readWithKafkasClient(String topic) {
        return readWithKafkasClient(topic, value(RECORDS - 1));
    }

    private static List<String> readWithKafkasClient(String topic, String last) {
        Map<String, Object> settings =
                Map.of("bootstrap.servers", ADDRESS, "auto.offset.reset", "earliest");
        List<String> values = new ArrayList<>();
        try (KafkaConsumer<String, String> consumer =
                new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(new TopicPartition(topic, 0)));
            eventually(
                    topic + " is read up to " + last,
                    () -> {
                        consumer.poll(Duration.ofMillis(100))
                                .forEach(record -> values.add(record.value()));
                        return values.contains(last);
                    });
        }
        return values;
    }

    private static Path partitionOf(Path data, String topic) throws IOException {
        try (Stream<Path> files = Files.walk(data, 4)) {
            for (Path file : files.filter(each -> each.endsWith("partition.properties")).toList()) {
                if (Files.readAllLines(file).stream()
                        .anyMatch(line -> line.endsWith("=" + topic))) {
                    return file.resolveSibling("");
                }
            }
        }
        throw new AssertionError("no directory of " + topic);
    }

    private static long segmentBytes(Path partition) throws IOException {
        try (Stream<Path> files = Files.list(partition)) {
            return files.mapToLong(file -> file.toFile().length()).sum();
        }
    }
}
