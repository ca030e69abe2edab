package io.kq.broker.rpc.survey;

import io.kq.v1.GetTrafficResponse;
import io.kq.v1.NodeTraffic;
import io.kq.v1.TopicTraffic;
import java.util.List;

/** Fits the traffic of hundreds of nodes into one message. Pure. */
final class TrafficLimit {

    static final int TOPIC_BYTES_MAX = 3 << 20;

    /** The tag and the length in front of a topic. */
    private static final int FRAMING_BYTES = 3;

    private TrafficLimit() {}

    /**
     * All nodes with their totals, each with as many of its busiest topics as fit its equal share
     * of {@link #TOPIC_BYTES_MAX}.
     *
     * @param nodes each with its topics sorted, the busiest first
     */
    static GetTrafficResponse fit(List<NodeTraffic> nodes) {
        GetTrafficResponse.Builder response = GetTrafficResponse.newBuilder();
        for (NodeTraffic node : nodes) {
            NodeTraffic.Builder kept = node.toBuilder().clearTopics();
            long bytesLeft = TOPIC_BYTES_MAX / nodes.size();
            for (TopicTraffic topic : node.getTopicsList()) {
                bytesLeft -= topic.getSerializedSize() + FRAMING_BYTES;
                if (bytesLeft < 0) {
                    break;
                }
                kept.addTopics(topic);
            }
            response.addNodes(kept);
        }
        return response.build();
    }
}
