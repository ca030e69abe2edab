package io.kq.cli.consume;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.cli.fake.CommandRun;
import io.kq.cli.fake.FakeCluster;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Options that Kafka's tutorials use. */
class KafkaToolOptionsTest {

    private static final String LONGS = "org.apache.kafka.common.serialization.LongDeserializer";

    private final FakeCluster cluster = new FakeCluster();

    @BeforeEach
    void wordCounts() {
        cluster.addTopic("t", 4);
        CommandRun.against(cluster)
                .input("all:\0\0\0\0\0\0\1\1\nbad:x\ngone:NULL\n")
                .run(
                        "produce -t t --raw --partition 0 --key-separator : --property"
                                + " null.marker=NULL");
    }

    private CommandRun consume(String options) {
        return CommandRun.against(cluster)
                .run(
                        "consume -t t --from-beginning --until-end --property print.key=true "
                                + options);
    }

    @Test
    void printsNumbersAndStopsAtOrSkipsOtherBytes() {
        CommandRun stopped = consume("--property value.deserializer=" + LONGS);
        assertThat(stopped.out()).isEqualTo("all\t257\n");
        assertThat(stopped.exitCode()).isEqualTo(1);
        assertThat(stopped.err()).contains("t-0 offset 1: it has 1 bytes");

        CommandRun skipped =
                consume(
                        "--formatter kafka.tools.DefaultMessageFormatter --skip-message-on-error"
                                + " --key-deserializer a.StringDeserializer --value-deserializer "
                                + LONGS);
        assertThat(skipped.out()).isEqualTo("all\t257\ngone\tnull\n");
        assertThat(skipped.exitCode()).isZero();
        assertThat(skipped.err()).contains("WARNING: Cannot deserialize t-0 offset 1");
    }

    @Test
    void classesThatKqCannotLoadAreRefusedWithAnAlternative() {
        assertThat(consume("--formatter x.AvroMessageFormatter").err())
                .contains("cannot load", "--decode");
        assertThat(consume("--value-deserializer x.KafkaAvroDeserializer").err())
                .contains("cannot load", "--decode");
    }

    @Test
    void offsetsTakesTopicPartitions() {
        assertThat(CommandRun.against(cluster).run("offsets --topic-partitions t:0,.*:2-3").out())
                .isEqualTo("t:0:3\nt:2:0\n");
        assertThat(CommandRun.against(cluster).run("offsets --topic-partitions :3-").out())
                .isEqualTo("t:3:0\n");
        assertThat(CommandRun.against(cluster).run("offsets --topic-partitions t:9").exitCode())
                .isEqualTo(3);
    }
}
