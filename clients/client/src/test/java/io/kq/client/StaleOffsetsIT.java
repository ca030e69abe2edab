package io.kq.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.client.KqConsumer.Position;
import io.kq.client.fake.FakeCluster;
import io.kq.protocol.TopicPartition;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Only a consumer without a group accepts offsets from a stale replica. */
class StaleOffsetsIT {

    private static final TopicPartition PARTITION = new TopicPartition("t", 0);

    private FakeCluster cluster;
    private ClientConfig config;

    @BeforeEach
    void start() throws IOException {
        cluster = FakeCluster.start(1);
        cluster.createTopic("t", 1);
        cluster.node(0).setStale(true);
        config = new ClientConfig(List.of(cluster.address(0)), "test", Duration.ofSeconds(3));
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void aStandaloneConsumerAcceptsThem() {
        try (KqConsumer consumer =
                KqConsumer.open(ClientConfig.of(cluster.address(0)), ConsumerConfig.defaults())) {
            assertThat(consumer.offsets(Set.of(PARTITION))).containsOnlyKeys(PARTITION);
        }
    }

    @Test
    void aGroupMemberAndTheAdminClientDoNot() {
        try (KqConsumer reader = ConsumerClient.ofGroupMember(config, ConsumerConfig.defaults());
                KqAdmin admin = KqAdmin.open(config)) {
            var listed = admin.listOffsets(Map.of(PARTITION, Position.LATEST));

            assertThatThrownBy(() -> reader.offsets(Set.of(PARTITION)))
                    .hasMessageContaining("only a stale replica");
            assertThatThrownBy(listed::join).hasMessageContaining("only a stale replica");
        }
    }
}
