package io.kq.system.operations;

import static io.kq.system.harness.ClusterUnderLoad.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import io.kq.system.harness.Ran;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A partition that {@code kq produce} fills with numbered lines. It has one producer at a time, so
 * {@code kq consume} must print a prefix of the input. One thread at a time.
 */
final class LinePartition {
    private static final Pattern UNACKNOWLEDGED = Pattern.compile("(\\d+) of (\\d+) line");
    private static final Duration DELIVERY_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration FAILING_DELIVERY_TIMEOUT = Duration.ofSeconds(6);

    private final OneNode node;
    private final int index;

    /** The number of the line at each offset. A lost line's number is not used again. */
    private final List<Integer> sent = new ArrayList<>();

    private int nextNumber;
    private int startOffset;
    private volatile int acknowledged;

    LinePartition(OneNode node, int index) {
        this.node = node;
        this.index = index;
    }

    int index() {
        return index;
    }

    /** The offset after the last line that was acknowledged or recovered. Any thread. */
    int acknowledged() {
        return acknowledged;
    }

    /** About 200 bytes on average. */
    private static String line(int number) {
        return number + " " + "x".repeat(number * 7 % 400 + 1);
    }

    /** The next input of a producer. */
    String nextLines(int count) {
        StringBuilder input = new StringBuilder();
        for (int i = 0; i < count; i++) {
            sent.add(nextNumber);
            input.append(line(nextNumber++)).append('\n');
        }
        return input.toString();
    }

    void produce(int count, String... options) {
        Ran ran = send(count, DELIVERY_TIMEOUT, options);
        assertThat(ran.exitCode()).as(ran.toString()).isZero();
    }

    /** Sends lines that the node may reject. */
    Ran tryProduce(int count) {
        return send(count, FAILING_DELIVERY_TIMEOUT);
    }

    void assertProduceFails(int count, String errorCode) {
        Ran ran = tryProduce(count);
        assertThat(ran.exitCode()).as(ran.toString()).isNotZero();
        assertThat(ran.err()).contains(errorCode).containsPattern(UNACKNOWLEDGED);
    }

    private Ran send(int count, Duration timeout, String... options) {
        List<String> arguments = new ArrayList<>(List.of(options));
        arguments.add("--command-property=delivery.timeout.ms=" + timeout.toMillis());
        Ran ran = run("produce", arguments, nextLines(count));
        Matcher missing = UNACKNOWLEDGED.matcher(ran.err());
        if (ran.exitCode() == 0) {
            acknowledged = sent.size();
        } else if (missing.find()) {
            int stored = Integer.parseInt(missing.group(2)) - Integer.parseInt(missing.group(1));
            if (stored > 0) {
                acknowledged = sent.size() - count + stored;
            }
        }
        return ran;
    }

    /** Reads from the start. The read may fail or end early, but no line may be wrong. */
    Ran tryConsume() {
        Ran ran = run("consume", List.of("--from-beginning", "--until-end"), "");
        int offset = startOffset;
        for (String read : ran.out().lines().toList()) {
            assertThat(offset).as("the offset of %s", read).isLessThan(sent.size());
            assertThat(read).as("offset %d", offset).isEqualTo(line(sent.get(offset)));
            offset++;
        }
        return ran;
    }

    /** Reads to the end, and returns its offset. Later lines are expected to follow from there. */
    int consumeSurvivors() {
        Ran ran = tryConsume();
        assertThat(ran.exitCode()).as(ran.err()).isZero();
        int end = startOffset + (int) ran.out().lines().count();
        sent.subList(end, sent.size()).clear();
        acknowledged = end;
        return end;
    }

    void assertHasAcknowledgedLines() {
        assertReaches(acknowledged);
    }

    void assertHasAllLines() {
        assertReaches(sent.size());
    }

    void assertReaches(int offset) {
        assertThat(consumeSurvivors()).as("the end offset").isGreaterThanOrEqualTo(offset);
    }

    /** Returns the log start offset, from which later reads are expected to begin. */
    int refreshStartOffset() {
        Ran ran =
                node.kq()
                        .run(
                                List.of(
                                        "offsets",
                                        "--topic=" + OneNode.TOPIC,
                                        "--partitions=" + index,
                                        "--time=earliest"),
                                "");
        assertThat(ran.exitCode()).as(ran.toString()).isZero();
        startOffset = Integer.parseInt(ran.out().strip().split(":", -1)[2]);
        return startOffset;
    }

    private Ran run(String command, List<String> options, String input) {
        List<String> arguments =
                new ArrayList<>(
                        List.of(command, "--topic=" + OneNode.TOPIC, "--partition=" + index));
        arguments.addAll(options);
        Ran ran = assertTimeoutPreemptively(TIMEOUT, () -> node.kq().run(arguments, input));
        assertThat(ran.err()).as("an error without a stack trace").doesNotContain("\tat ");
        return ran;
    }
}
