package io.kq.broker.rpc.sharestate;

import io.kq.broker.rpc.UuidBytes;
import io.kq.internal.v1.DescribeSharePartitionsRequest;
import io.kq.internal.v1.ReadSharePositionsResponse;
import io.kq.metadata.group.ShareStart;
import io.kq.protocol.OffsetRanges;
import io.kq.protocol.SharePosition;
import io.kq.protocol.TopicIdPartition;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;

/** Translates the starts that a leader is given, and the positions that it reports. */
final class SharePositionMessages {
    private SharePositionMessages() {}

    /** In the map's order. */
    static DescribeSharePartitionsRequest request(
            String groupId, Map<TopicIdPartition, ShareStart> starts) {
        var request = DescribeSharePartitionsRequest.newBuilder().setGroupId(groupId);
        starts.forEach((id, start) ->
                request.addPartitionsBuilder()
                        .setTopicId(UuidBytes.of(id.topicId()))
                        .setPartition(id.partition())
                        .setStateEpoch(start.stateEpoch())
                        .setInitialOffset(start.offset())
                        .setLeaderEpoch(start.leaderEpoch())
                        .addAllFinished(start.finished().deltas()));
        return request.build();
    }

    /** In the request's order. */
    static Map<TopicIdPartition, ShareStart> starts(DescribeSharePartitionsRequest request) {
        Map<TopicIdPartition, ShareStart> starts = new LinkedHashMap<>();
        for (DescribeSharePartitionsRequest.Partition one : request.getPartitionsList()) {
            starts.put(
                    new TopicIdPartition(
                            UuidBytes.parse(one.getTopicId(), "topic_id"), one.getPartition()),
                    new ShareStart(
                            one.getStateEpoch(),
                            one.getInitialOffset(),
                            one.getLeaderEpoch(),
                            OffsetRanges.fromDeltas(one.getFinishedList())));
        }
        return starts;
    }

    static ReadSharePositionsResponse response(Map<TopicIdPartition, SharePosition> positions) {
        var response = ReadSharePositionsResponse.newBuilder();
        positions.forEach((id, position) ->
                response.addPartitionsBuilder()
                        .setTopicId(UuidBytes.of(id.topicId()))
                        .setPartition(id.partition())
                        .setStartOffset(position.startOffset())
                        .addAllFinished(position.finished().deltas()));
        return response.build();
    }

    static Map<TopicIdPartition, SharePosition> positions(ReadSharePositionsResponse response) {
        Map<TopicIdPartition, SharePosition> positions = new HashMap<>();
        for (ReadSharePositionsResponse.Partition one : response.getPartitionsList()) {
            positions.put(
                    new TopicIdPartition(
                            UuidBytes.parse(one.getTopicId(), "topic_id"), one.getPartition()),
                    new SharePosition(
                            one.getStartOffset(), OffsetRanges.fromDeltas(one.getFinishedList())));
        }
        return positions;
    }
}
