package io.kq.system.tools;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.kq.system.harness.Cluster;
import io.kq.system.harness.EmbeddedCli;
import io.kq.system.harness.Ran;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs each line through Kafka's tool on one cluster and through kq's on another, so that later
 * lines also compare the effects of earlier ones. {@code system-tests/kafka-tools.sh} starts it.
 */
class KafkaToolsScenario {

    private static final Pattern OPTION =
            Pattern.compile("(?m)^(?:  (?:-\\w, )?|\\* )?(--[a-z][\\w.-]*\\w)");
    private static final Pattern SUBCOMMAND = Pattern.compile("(?m)^    ([a-z][\\w-]+)(?:  |$)");

    /** A consumer would wait forever for the records of a line that has failed. */
    private static final Duration LINE_TIMEOUT = Duration.ofSeconds(40);

    private static ApacheTools kafka;
    private static List<ToolLine> lines;
    private static Cluster reference;
    private static Cluster tested;
    private static final List<StreamsFixture> STREAMS = new ArrayList<>();

    @TempDir private static Path streamsState;

    @BeforeAll
    static void start(@TempDir Path first, @TempDir Path second) throws IOException {
        kafka =
                new ApacheTools(
                        Files.readString(Path.of(System.getProperty("kq.kafka.classpath"))));
        lines = ToolLine.readAll();
        Map<String, String> settings =
                Map.of(
                        "group.initial.rebalance.delay.ms",
                        "0",
                        "coordination.shards",
                        "1",
                        "authorization.enabled",
                        "true",
                        "super.users",
                        "User:ANONYMOUS");
        reference = Cluster.prepare(first, 1, settings);
        tested = Cluster.prepare(second, 1, settings);
        reference.startDeadNodes();
        tested.startDeadNodes();
    }

    @AfterAll
    static void stop() {
        STREAMS.forEach(StreamsFixture::close);
        reference.close();
        tested.close();
    }

    private static Ran kq(List<String> words, String input) {
        return EmbeddedCli.against(tested).run(words, input);
    }

    @TestFactory
    Stream<DynamicTest> eachLineHasKafkasOutputAndExitStatus() {
        return lines.stream()
                .map(line ->
                        dynamicTest(
                                line.text(),
                                () -> {
                                    prepareFor(line);
                                    assertTimeoutPreemptively(LINE_TIMEOUT, () -> compare(line));
                                }));
    }

    /**
     * The applications start late, because their topics and transactions would show in other lines.
     */
    private static void prepareFor(ToolLine line) {
        if (STREAMS.isEmpty() && line.words("").get(0).equals("kafka-streams-groups")) {
            STREAMS.add(new StreamsFixture(reference, streamsState.resolve("reference")));
            STREAMS.add(new StreamsFixture(tested, streamsState.resolve("tested")));
        }
    }

    private static void compare(ToolLine line) throws Exception {
        if (line.is("unserved")) {
            assertThat(kq(line.words(tested.bootstrap()), "").err()).contains("[BROKER_NOT_FOUND]");
            return;
        }
        Ran expected =
                kafka.run(
                        line.words((line.is("same") ? tested : reference).bootstrap()),
                        line.input());
        List<String> words = line.words(tested.bootstrap());
        Ran actual = line.is("setup") ? kafka.run(words, line.input()) : kq(words, line.input());

        assertThat(line.comparable(actual))
                .as("kq: %s%nKafka: %.400s", actual.err(), expected.err())
                .isEqualTo(line.comparable(expected));
        if (line.is("more")) {
            assertThat(actual.out().lines()).containsAll(expected.out().lines().toList());
        }
        assertThat(expected.exitCode() != 0)
                .as("fails: %s%.400s", expected.out(), expected.err())
                .isEqualTo(line.is("fails"));
    }

    @TestFactory
    Stream<DynamicTest> eachOptionOfKafkasHelpIsComparedOrRefusedByName() {
        return ApacheTools.names().stream()
                .map(tool ->
                        dynamicTest(tool, () -> assertThat(unhandled(List.of(tool))).isEmpty()));
    }

    /**
     * The options of a tool or subcommand that no line uses with success, and that kq does not
     * refuse.
     */
    private static List<String> unhandled(List<String> command) throws Exception {
        String help = kafka.help(command);
        List<String> options = found(OPTION, help);
        assertThat(options).as(help).contains("--help");
        assertThat(kq(with(command, "--help"), "").exitCode()).isZero();
        List<String> unhandled = new ArrayList<>();
        for (String option : options) {
            List<String> words = with(command, option);
            if (option.equals("--version")) {
                assertThat(kq(words, "").out())
                        .startsWith(
                                kafka.run(List.of("kafka-topics", option), "").out().strip() + " ");
            } else if (!option.equals("--help") && !isCompared(words) && !isRefused(words)) {
                unhandled.add(String.join(" ", words));
            }
        }
        if (command.size() == 1 && help.contains("usage: ")) {
            for (String subcommand : found(SUBCOMMAND, help)) {
                List<String> words = with(command, subcommand);
                if (isCompared(words) || !isRefused(words)) {
                    unhandled.addAll(unhandled(words));
                }
            }
        }
        return unhandled;
    }

    private static boolean isCompared(List<String> words) {
        return lines.stream()
                .filter(line -> !line.is("setup") && (!line.is("fails") || line.is("parsed")))
                .anyMatch(line -> line.words("").containsAll(words));
    }

    private static boolean isRefused(List<String> words) {
        Ran ran = kq(words, "");
        return ran.exitCode() == 1
                && ran.err().contains(words.get(words.size() - 1))
                && ran.err().contains("next: ")
                && !ran.err().contains("--help");
    }

    private static List<String> found(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(match -> match.group(1)).distinct().toList();
    }

    private static List<String> with(List<String> words, String last) {
        return Stream.concat(words.stream(), Stream.of(last)).toList();
    }
}
