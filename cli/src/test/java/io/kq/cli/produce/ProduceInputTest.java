package io.kq.cli.produce;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.cli.fake.CommandRun;
import io.kq.cli.fake.FakeCluster;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.runtime.RandomSource;
import io.kq.runtime.text.SavedForms;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Input as people save it. */
class ProduceInputTest {

    private static final String KEYED = "--key-separator : --property null.marker=NULL";
    private static final String JSONL = "--input-format jsonl";

    private FakeCluster cluster = new FakeCluster();

    private CommandRun run(String options, InputStream input) {
        cluster = new FakeCluster();
        cluster.addTopic("t", 1);
        return CommandRun.against(cluster).input(input).run("produce -t t " + options);
    }

    private CommandRun run(String options, byte[] input) {
        return run(options, new ByteArrayInputStream(input));
    }

    private CommandRun run(String options, String input) {
        return run(options, input.getBytes(UTF_8));
    }

    private List<String> records() {
        return cluster.log("t", 0).stream()
                .map(r -> text(r.key()) + "=" + text(r.value()))
                .toList();
    }

    private static String text(byte @Nullable [] bytes) {
        return bytes == null ? "(null)" : new String(bytes, UTF_8);
    }

    @Test
    void everySavedFormGivesTheSameKeysAndTombstones() {
        String jsonl =
                """
                {"key":"anna","value":"K\u00f6ln \u010a"}

                {"Key":"anna","VALUE":null}

                """;
        Map.of(KEYED, "anna:K\u00f6ln \u010a\n\nanna:NULL\n\n", JSONL, jsonl)
                .forEach((options, text) ->
                        SavedForms.of(text)
                                .forEach((form, input) -> {
                                    CommandRun run = run(options, input);
                                    assertThat(run.exitCode()).as(form + run.err()).isZero();
                                    assertThat(records())
                                            .as(form)
                                            .containsExactly(
                                                    "anna=K\u00f6ln \u010a", "anna=(null)");
                                    assertThat(run.err().contains("converted to" + " UTF-8"))
                                            .as(form)
                                            .isEqualTo(form.matches("UTF-(16|32).*"));
                                }));
    }

    @Test
    void encodingIsDetectedHoweverThePipeDeliversTheBytes() {
        long seed = Long.getLong("kq.seed", 1);
        RandomSource random = RandomSource.seeded(seed);
        for (byte[] form : SavedForms.of("one:1\ntwo:\u0a0a\n").values()) {
            run(
                    KEYED,
                    new ByteArrayInputStream(form) {
                        @Override
                        public synchronized int read(byte[] target, int offset, int length) {
                            return super.read(
                                    target, offset, Math.min(length, 1 + random.nextInt(3)));
                        }
                    });
            assertThat(records()).as("-Dkq.seed=%d", seed).containsExactly("one=1", "two=\u0a0a");
        }
    }

    @Test
    void propertyWithoutEffectIsReported() {
        assertThat(run("--property key.separator=:", "k:v\n").err())
                .contains("key.separator has no effect without parse.key=true");
        assertThat(run("--property headers.separator=;", "k:v\n").err())
                .contains("headers.separator has no effect without parse.headers=true");
        assertThat(run("--key-separator : --property key.separator==", "k:v\n").err())
                .contains("key.separator has no effect beside --key-separator");
        assertThat(run("--property parse.key=true --property key.separator=:", "k:v\n").err())
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    --key-separator \\t | k\tv
                    -K \\x3d | k=v
                    -K= -p 0 -z lz4 | k=v
                    -K: | k:v
                    -K \\ | k\\v
                    -k k | v
                    --property parse.key=true --property key.separator=\\t | k\\tv
                    """)
    void keyIsSplitOffAsKcatOrKafkaWould(String options, String line) {
        CommandRun run = run(options, line + "\n");

        assertThat(run.exitCode()).as(run.err()).isZero();
        assertThat(records()).containsExactly("k=v");
    }

    @Test
    void habitsFromKcatAndRpkWorkOrNameKqsOption() {
        assertThat(run("", "a\nb\n").exitCode()).isZero();
        CommandRun.Setting kq = CommandRun.against(cluster);

        assertThat(kq.run("consume t --brokers 127.0.0.1:9092 -p 0 -e -c 1 --from-beginning").out())
                .isEqualTo("a\n");
        assertThat(kq.run("consume t -o start").err()).contains("--from-beginning");
        assertThat(kq.run("consume t --until-end").err()).contains("add --from-beginning");
        assertThat(kq.run("produce t hello").err()).contains("standard input");
        assertThat(kq.run("topics --list --brokers x").err())
                .contains("did you mean: --bootstrap-server");
    }

    @ParameterizedTest
    @CsvSource({
        "produce t -P, omit -P",
        "produce t -X acks=1, --command-property",
        "produce t -l file, standard input",
        "consume t -Xa=b, --command-property",
        "consume t -J, -o jsonl",
        "consume t -K:, with -f",
        "consume t --read-committed, --isolation-level"
    })
    void otherOptionsOfKcatAndRpkNameKqsWay(String line, String advice) {
        CommandRun run = CommandRun.against(cluster).run(line);

        assertThat(run.exitCode()).isEqualTo(2);
        assertThat(run.err()).contains("unknown option", advice);
    }

    @Test
    void longOptionsOfRpkWork() {
        assertThat(run("--acks -1 --compression gzip", "a\nb\n").exitCode()).isZero();

        assertThat(CommandRun.against(cluster).run("consume t --num 1 --from-beginning").out())
                .isEqualTo("a\n");
    }

    @Test
    void rawKeepsEveryByte() {
        long seed = Long.getLong("kq.seed", 1);
        RandomSource random = RandomSource.seeded(seed);
        for (byte[] start : SavedForms.of("one\ntwo\n").values()) {
            byte[] input = Arrays.copyOf(start, 2_000);
            for (int i = start.length; i < input.length; i++) {
                input[i] = (byte) (i == input.length - 1 ? '\n' : random.nextInt(32) - 8);
            }
            assertThat(run("--raw", input).err()).isEmpty();
            assertThat(
                            CommandRun.against(cluster)
                                    .run("consume -t t --from-beginning --until-end")
                                    .outBytes())
                    .as("-Dkq.seed=%d", seed)
                    .isEqualTo(new String(input, ISO_8859_1));
        }
    }

    @Test
    void withoutRawWhatIsNotPlainTextIsReported() {
        assertThat(run("", "K\u00f6ln\n".getBytes(ISO_8859_1)).err())
                .contains("Line 1 is not UTF-8");
        assertThat(cluster.log("t", 0).get(0).value()).isEqualTo("K\u00f6ln".getBytes(ISO_8859_1));
        assertThat(run("", "a\nb\r\nbinary\0\r\n").err()).contains("Line 2 ends with CRLF");
        assertThat(records()).containsExactly("(null)=a", "(null)=b", "(null)=binary\0\r");
        assertThat(run("", new byte[] {0x1f, (byte) 0x8b, 8, 0}).err())
                .contains("gzip file", "--raw");
        assertThat(records()).isEmpty();
    }

    @Test
    void jsonThatIsNotUtf8IsRefusedAndNotAltered() {
        CommandRun run = run(JSONL, "\n{\"key\":\"M\u00fcller\",\"value\":1}".getBytes(ISO_8859_1));
        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.err()).startsWith("error: line 2: it is not UTF-8 text");
        assertThat(records()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "\"timestamp\":\"2017-08-01 08:00:00+08\"",
                "\"timestamp\":1501545600000",
                "\"timestampMs\":1.5015456e12",
                "\"timestamp\":\"2017-08-01T00:00:00Z\",\"timestampMs\":1501545600000"
            })
    void timeThatALineGivesIsUsed(String fields) {
        assertThat(run(JSONL, "{\"value\":1," + fields + "}").err()).isEmpty();
        assertThat(cluster.log("t", 0).get(0).timestampMillis()).isEqualTo(1_501_545_600_000L);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{\"value\":1,\"timestampMs\":-86400000}|is before 1970",
                "{\"value\":1,\"timestamp\":1501545600}|looks like seconds",
                "{\"value\":1,\"timestamp\":\"2017-08-02\",\"timestampMs\":1501545600000}|different"
                        + " times",
                "{\"value\":1,\"valueBase64\":\"YQ==\"}|\"value\" is given twice",
                "{\"value\":\"\\ud83d\"}|Unpaired surrogate",
                "{\"value\":{\"a\":[\"\\ud83d\"]}}|Unpaired surrogate",
                "{\"value\":1,\"headers\":{\"\\ud83d\":1}}|Unpaired surrogate",
                "[{\"value\":1}]|each line must be one whole object",
                "{value:1}|record: malformed JSON at column"
            })
    void lineThatWouldLoseSomethingIsRefused(String line, String cause) {
        assertThat(run(JSONL, line).err()).startsWith("error: line 1: ").contains(cause);
        assertThat(records()).isEmpty();
    }

    @Test
    void millisecondsThatLookLikeSecondsAreUsedWithAWarning() {
        assertThat(run(JSONL, "{\"value\":1,\"timestampMs\":1501545600}").err())
                .startsWith("WARNING")
                .contains("looks like seconds");
        assertThat(cluster.log("t", 0).get(0).timestampMillis()).isEqualTo(1_501_545_600);
    }

    @Test
    void copyKeepsPartitionsOnRequest() {
        cluster.addTopic("a", 3);
        cluster.addTopic("b", 3);
        CommandRun.against(cluster).input("1\n2\n3\n4\n").run("produce -t a --partition 2");
        String copy =
                CommandRun.against(cluster)
                        .run("consume -t a --from-beginning --until-end -o jsonl")
                        .out();
        CommandRun run =
                CommandRun.against(cluster)
                        .input(copy)
                        .run("produce -t b --keep-partitions " + JSONL);
        assertThat(run.err()).isEmpty();
        assertThat(cluster.log("b", 2))
                .extracting(r -> text(r.value()))
                .containsExactly("1", "2", "3", "4");
        assertThat(run("--keep-partitions " + JSONL, "{\"value\":1}").err())
                .contains("requires a \"partition\"");
    }

    @Test
    void invalidRecordsAreNamedAndDoNotEndTheInput() {
        cluster.addTopic("t", 1);
        cluster.refuseSends(1, new RejectedException(ErrorCode.INVALID_ARGUMENT, "it has no key"));
        CommandRun run = CommandRun.against(cluster).input("1\n2\n3\n4\n").run("produce -t t");
        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.err())
                .contains(
                        "3 of 4 line(s) were not acknowledged; line 2: it has no key",
                        "also check line 3, 4");
    }

    @Test
    void takesTheOptionsOfKafkasTool(@TempDir Path directory) throws IOException {
        Path reader = Files.writeString(directory.resolve("r"), "parse.key=true\nkey.separator=#");
        CommandRun run =
                run(
                        "--request-timeout-ms 1500 --message-send-max-retries 3 --max-block-ms 7"
                                + " --reader-config "
                                + reader,
                        "k#v");
        assertThat(run.err()).isEqualTo("WARNING: 'retries' has no effect in kq.\n");
        assertThat(cluster.lastClient().requestTimeout()).isEqualTo(Duration.ofMillis(1_500));
        assertThat(cluster.lastProducer().blockMax()).isEqualTo(Duration.ofMillis(7));
        assertThat(records()).containsExactly("k=v");
    }
}
