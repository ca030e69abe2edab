package io.kq.broker.rpc.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.doubles.HandMadeMetadata;
import io.kq.v1.Topic;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TopicMessagesTest {

    private final HandMadeMetadata metadata = new HandMadeMetadata();
    private final TopicMessages messages = new TopicMessages();

    private Topic orders() {
        return messages.topic(metadata.image().topic("orders").orElseThrow(), metadata.image());
    }

    @Test
    void makesATopicOnceForAnImage() {
        metadata.topic("orders", Map.of(), 0);
        Topic first = orders();
        assertThat(orders()).isSameAs(first);
    }

    @Test
    void tellsOfAReplicaThatHasGoneDownThoughTheTopicIsTheSame() {
        metadata.broker(0, 9092, 1);
        metadata.topic("orders", Map.of(), 0);
        assertThat(orders().getPartitions(0).getOfflineIdsList()).isEmpty();
        metadata.down(0);
        assertThat(orders().getPartitions(0).getOfflineIdsList()).isEqualTo(List.of(0));
    }
}
