package io.kq.broker.kafka;

import static io.kq.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.kafka.testing.KafkaCluster;
import io.kq.broker.kafka.testing.RawKafkaClient;
import io.kq.kafka.shaded.common.message.FetchRequestData;
import io.kq.kafka.shaded.common.message.FetchRequestData.FetchPartition;
import io.kq.kafka.shaded.common.message.FetchRequestData.FetchTopic;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Kafka's own producer and consumer carry on beside clients that stall, on real sockets. */
class BadKafkaClientsIT {

    private static final int MIB = 1 << 20;
    private static final int BUDGET_BYTES = 8 * MIB;
    private static final int FETCH_VERSION = 11;
    private static final TopicPartition PARTITION = new TopicPartition("t", 0);

    /** More than the buffers of a socket take. */
    private static final List<byte[]> VALUES =
            IntStream.range(0, 16).mapToObj(BadKafkaClientsIT::value).toList();

    private static byte[] value(int seed) {
        byte[] bytes = new byte[900_000];
        new SplittableRandom(seed).nextBytes(bytes);
        return bytes;
    }

    @Test
    void stalledRequestsAndUnreadResponsesHoldUpNobody(@TempDir Path directory) throws Exception {
        List<RawKafkaClient> bad = new ArrayList<>();
        try (KafkaCluster cluster =
                KafkaCluster.start(directory, 1, "max.inflight.bytes=" + BUDGET_BYTES)) {
            RawKafkaClient truncated = cluster.connect();
            bad.add(truncated);
            truncated.sendBytes(ByteBuffer.allocate(BUDGET_BYTES).putInt(2 * BUDGET_BYTES).array());

            produce(cluster);
            assertThat(truncated.isClosedByNode()).isTrue();

            for (int i = 0; i < 10; i++) {
                RawKafkaClient deaf = cluster.connect();
                bad.add(deaf);
                IntStream.range(0, 20).forEach(each -> deaf.send(fetchAll(), FETCH_VERSION));
            }
            assertThat(consume(cluster)).containsExactlyElementsOf(VALUES);
            // The node also has to stop while they are connected.
        } finally {
            bad.forEach(RawKafkaClient::close);
        }
    }

    private static FetchRequestData fetchAll() {
        FetchPartition partition = new FetchPartition().setPartitionMaxBytes(16 * MIB);
        FetchTopic topic =
                new FetchTopic().setTopic(PARTITION.topic()).setPartitions(List.of(partition));
        return new FetchRequestData().setTopics(List.of(topic));
    }

    private static void produce(KafkaCluster cluster) throws Exception {
        try (var producer = cluster.producer(Map.of())) {
            for (byte[] value : VALUES) {
                producer.send(new ProducerRecord<>(PARTITION.topic(), value)).get();
            }
        }
    }

    private static List<byte[]> consume(KafkaCluster cluster) {
        List<byte[]> values = new ArrayList<>();
        try (var consumer = cluster.consumer(Map.of())) {
            consumer.assign(List.of(PARTITION));
            consumer.seek(PARTITION, 0);
            eventually(
                    "all records are read",
                    () -> {
                        consumer.poll(Duration.ofMillis(200))
                                .forEach(record -> values.add(record.value()));
                        return values.size() >= VALUES.size();
                    });
        }
        return values;
    }
}
