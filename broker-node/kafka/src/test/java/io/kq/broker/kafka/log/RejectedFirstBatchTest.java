package io.kq.broker.kafka.log;

import static io.kq.broker.kafka.log.Requests.partitions;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.kafka.shaded.common.message.ProduceResponseData;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import io.kq.kafka.shaded.common.protocol.Errors;
import io.kq.protocol.record.CompressionCodec;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A producer's first batch gets an error that is final for kq, but the client sends it again. */
class RejectedFirstBatchTest {

    @TempDir private static Path directory;

    private static LogNode node;

    @BeforeAll
    static void start() {
        node = LogNode.onDisk(directory);
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    private static Errors send(Requests topic, ByteBuffer batch) {
        ProduceResponseData response =
                node.connect(ApiKeys.PRODUCE)
                        .call(topic.produce(-1, batch), 13, ProduceResponseData.class);
        return Errors.forCode(partitions(response).get(0).errorCode());
    }

    private static ByteBuffer batch(int sequence, String... values) {
        return Requests.builder(values).build(CompressionCodec.NONE, 7, (short) 1, sequence);
    }

    @Test
    void oneThatTheClientSplitsIsNotOvertaken() {
        Requests topic = node.topic(1, "max.message.bytes", "100000");
        String half = "x".repeat(60_000);

        assertThat(send(topic, batch(0, half, half))).isEqualTo(Errors.MESSAGE_TOO_LARGE);
        assertThat(send(topic, batch(2, "c"))).isEqualTo(Errors.NOT_ENOUGH_REPLICAS);

        assertThat(send(topic, batch(0, half))).isEqualTo(Errors.NONE);
        assertThat(send(topic, batch(1, half))).isEqualTo(Errors.NONE);
        assertThat(send(topic, batch(2, "c"))).isEqualTo(Errors.NONE);
        assertThat(node.log(topic).logEndOffset()).isEqualTo(3);
    }

    @Test
    void oneThatWasDamagedInTransitIsNotOvertaken() {
        Requests topic = node.topic(1);
        ByteBuffer damaged = batch(0, "a");
        damaged.put(damaged.limit() - 2, (byte) 'x');

        assertThat(send(topic, damaged)).isEqualTo(Errors.CORRUPT_MESSAGE);
        assertThat(send(topic, batch(1, "b"))).isEqualTo(Errors.NOT_ENOUGH_REPLICAS);

        assertThat(send(topic, batch(0, "a"))).isEqualTo(Errors.NONE);
        assertThat(send(topic, batch(1, "b"))).isEqualTo(Errors.NONE);
        assertThat(node.log(topic).logEndOffset()).isEqualTo(2);
    }
}
