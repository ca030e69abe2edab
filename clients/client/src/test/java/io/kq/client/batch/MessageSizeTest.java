package io.kq.client.batch;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.protocol.record.CompressionCodec;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class MessageSizeTest {

    @Test
    void aMessageOfManyTinyBatchesStaysWithinAMebibyteWithTheirHeads() {
        Duration minute = Duration.ofMinutes(1);
        ProducerSettings oneRecordEach =
                new ProducerSettings(
                        AckMode.NONE,
                        false,
                        Duration.ZERO,
                        70,
                        8 << 20,
                        minute,
                        minute,
                        minute,
                        CompressionCodec.NONE,
                        "");
        SimulatedProducer producer = new SimulatedProducer(1, 1, oneRecordEach);

        for (int i = 0; i < 15_000; i++) {
            producer.send(0, "v");
        }
        producer.run(Duration.ofMillis(200));

        assertThat(producer.cluster.largestMessageBytes()).isBetween(512 << 10, 1 << 20);
    }
}
