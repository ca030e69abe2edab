package io.kq.broker.kafka.group;

import io.kq.kafka.shaded.common.message.AlterShareGroupOffsetsRequestData;
import io.kq.kafka.shaded.common.message.AlterShareGroupOffsetsRequestData.AlterShareGroupOffsetsRequestPartition;
import io.kq.kafka.shaded.common.message.AlterShareGroupOffsetsRequestData.AlterShareGroupOffsetsRequestTopic;
import io.kq.kafka.shaded.common.message.DeleteShareGroupOffsetsRequestData;
import io.kq.kafka.shaded.common.message.DeleteShareGroupOffsetsRequestData.DeleteShareGroupOffsetsRequestTopic;
import io.kq.kafka.shaded.common.message.DescribeShareGroupOffsetsRequestData;
import io.kq.kafka.shaded.common.message.DescribeShareGroupOffsetsRequestData.DescribeShareGroupOffsetsRequestGroup;
import io.kq.kafka.shaded.common.message.DescribeShareGroupOffsetsRequestData.DescribeShareGroupOffsetsRequestTopic;
import io.kq.kafka.shaded.common.message.ShareGroupDescribeRequestData;
import io.kq.kafka.shaded.common.message.ShareGroupHeartbeatRequestData;
import java.util.List;
import java.util.stream.Stream;

/** Requests of the share group APIs. */
public final class ShareGroupMessages {
    private ShareGroupMessages() {}

    public static ShareGroupHeartbeatRequestData heartbeat(
            String group, String memberId, int epoch) {
        return new ShareGroupHeartbeatRequestData()
                .setGroupId(group)
                .setMemberId(memberId)
                .setMemberEpoch(epoch);
    }

    public static ShareGroupHeartbeatRequestData join(
            String group, String memberId, String... topics) {
        return heartbeat(group, memberId, 0).setSubscribedTopicNames(List.of(topics));
    }

    public static ShareGroupDescribeRequestData describe(String group) {
        return new ShareGroupDescribeRequestData().setGroupIds(List.of(group));
    }

    /** Without topics: all of the group's. Otherwise partition 0 of each. */
    public static DescribeShareGroupOffsetsRequestData describeOffsets(
            String group, String... topics) {
        List<DescribeShareGroupOffsetsRequestTopic> named =
                Stream.of(topics)
                        .map(topic ->
                                new DescribeShareGroupOffsetsRequestTopic()
                                        .setTopicName(topic)
                                        .setPartitions(List.of(0)))
                        .toList();
        return new DescribeShareGroupOffsetsRequestData()
                .setGroups(
                        List.of(
                                new DescribeShareGroupOffsetsRequestGroup()
                                        .setGroupId(group)
                                        .setTopics(named.isEmpty() ? null : named)));
    }

    /** For partition 0 of each topic. */
    public static AlterShareGroupOffsetsRequestData alterOffsets(
            String group, long offset, String... topics) {
        var request = new AlterShareGroupOffsetsRequestData().setGroupId(group);
        for (String topic : topics) {
            request.topics()
                    .add(
                            new AlterShareGroupOffsetsRequestTopic()
                                    .setTopicName(topic)
                                    .setPartitions(
                                            List.of(
                                                    new AlterShareGroupOffsetsRequestPartition()
                                                            .setStartOffset(offset))));
        }
        return request;
    }

    public static DeleteShareGroupOffsetsRequestData deleteOffsets(String group, String... topics) {
        return new DeleteShareGroupOffsetsRequestData()
                .setGroupId(group)
                .setTopics(
                        Stream.of(topics)
                                .map(topic ->
                                        new DeleteShareGroupOffsetsRequestTopic()
                                                .setTopicName(topic))
                                .toList());
    }
}
