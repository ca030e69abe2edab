package io.kq.broker.rpc.survey;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.protocol.MessageLimits;
import io.kq.v1.GetTrafficResponse;
import io.kq.v1.NodeTraffic;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TrafficLimitTest {

    private static List<NodeTraffic> nodes(int count) {
        NodeTraffic.Builder node = NodeTraffic.newBuilder();
        IntStream.range(0, 2_000).forEach(i -> node.addTopicsBuilder().setTopic("topic-" + i));
        return IntStream.range(0, count).mapToObj(id -> node.setNodeId(id).build()).toList();
    }

    @Test
    void smallClusterKeepsAllTopics() {
        assertThat(TrafficLimit.fit(nodes(3)).getNodesList()).isEqualTo(nodes(3));
    }

    @Test
    void largeClusterKeepsEveryNodeAndItsBusiestTopics() {
        GetTrafficResponse response = TrafficLimit.fit(nodes(500));

        assertThat(response.getSerializedSize()).isLessThan(MessageLimits.MESSAGE_BYTES_MAX);
        assertThat(response.getNodesList())
                .extracting(node -> node.getTopics(0).getTopic())
                .hasSize(500)
                .containsOnly("topic-0");
    }
}
