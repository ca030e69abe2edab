package io.kq.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.client.fake.FakeCluster;
import io.kq.protocol.TopicPartition;
import io.kq.runtime.Eventually;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Full batches, whose memory is reused for later ones. */
@Timeout(120)
class FullBatchesIT {

    private static final String TOPIC = "t";
    private static final int RECORDS = 40_000;
    private static final int RECORDS_PER_LEADER = 8_000;

    @Test
    void arriveUnchangedWhileLeadersMoveAndConnectionsBreak() throws Exception {
        try (FakeCluster cluster = FakeCluster.start(2)) {
            cluster.createTopic(TOPIC, 1);
            ClientConfig config = ClientConfig.of(cluster.address(0));
            List<CompletableFuture<RecordMetadata>> sends = new ArrayList<>();
            try (KqProducer producer = KqProducer.open(config, ProducerConfig.defaults())) {
                for (int i = 0; i < RECORDS; i++) {
                    sends.add(producer.send(ProducerRecord.of(TOPIC, numbered(i))));
                    disturb(cluster, i);
                }
            }
            sends.forEach(CompletableFuture::join);

            assertReadsAllInOrder(config);
        }
    }

    private static void disturb(FakeCluster cluster, int record) {
        int leader = record / RECORDS_PER_LEADER % 2;
        if (record % RECORDS_PER_LEADER == 0) {
            cluster.moveLeader(TOPIC, 0, leader);
        } else if (record % RECORDS_PER_LEADER == RECORDS_PER_LEADER / 2) {
            cluster.node(leader).breakAfterBatches(cluster.node(leader).produced() + 2);
        }
    }

    private static void assertReadsAllInOrder(ClientConfig config) {
        int[] seen = {0};
        try (KqConsumer consumer = KqConsumer.open(config, ConsumerConfig.defaults())) {
            consumer.assign(Map.of(new TopicPartition(TOPIC, 0), KqConsumer.Position.EARLIEST));
            Eventually.eventually(
                    "all records",
                    () -> {
                        for (ConsumerRecord each : consumer.poll(Duration.ofMillis(100))) {
                            assertThat(each.value()).isEqualTo(numbered(seen[0]++));
                        }
                        return seen[0] >= RECORDS;
                    });
        }
        assertThat(seen[0]).isEqualTo(RECORDS);
    }

    private static byte[] numbered(int number) {
        return (number + " ").repeat(100).getBytes(UTF_8);
    }
}
