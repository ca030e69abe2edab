package io.kq.broker.history.rpc;

import io.kq.broker.history.NodeTraffic;
import io.kq.broker.history.NodeTraffic.Extent;
import io.kq.internal.v1.DescribeTrafficResponse;
import io.kq.internal.v1.LedTopic;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.rpc.TopicIds;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;

/** A node's traffic as a message, and back. */
final class TrafficCodec {

    private TrafficCodec() {}

    static DescribeTrafficResponse toProto(NodeTraffic traffic) {
        Map<UUID, LedTopic.Builder> topics = new HashMap<>();
        traffic.partitions()
                .forEach((partition, extent) ->
                        topics.computeIfAbsent(
                                        partition.topicId(),
                                        id ->
                                                LedTopic.newBuilder()
                                                        .setTopicId(TopicIds.toBytes(id)))
                                .addPartitions(partition.partition())
                                .addStartOffsets(extent.start())
                                .addEndOffsets(extent.end())
                                .addSizesBytes(extent.sizeBytes()));
        DescribeTrafficResponse.Builder response =
                DescribeTrafficResponse.newBuilder()
                        .setProducedRecords(traffic.recordsIn())
                        .setProducedBytes(traffic.bytesIn())
                        .setFetchedRecords(traffic.recordsOut())
                        .setFetchedBytes(traffic.bytesOut());
        topics.values().forEach(response::addTopics);
        return response.build();
    }

    static NodeTraffic parse(DescribeTrafficResponse response) {
        Map<TopicIdPartition, Extent> partitions = new HashMap<>();
        for (LedTopic topic : response.getTopicsList()) {
            UUID id = TopicIds.fromBytes(topic.getTopicId());
            for (int i = 0; i < topic.getPartitionsCount(); i++) {
                partitions.put(
                        new TopicIdPartition(id, topic.getPartitions(i)),
                        new Extent(
                                topic.getStartOffsets(i),
                                topic.getEndOffsets(i),
                                topic.getSizesBytes(i)));
            }
        }
        return new NodeTraffic(
                response.getProducedRecords(),
                response.getProducedBytes(),
                response.getFetchedRecords(),
                response.getFetchedBytes(),
                partitions);
    }
}
