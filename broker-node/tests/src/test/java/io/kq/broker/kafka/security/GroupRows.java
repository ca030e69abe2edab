package io.kq.broker.kafka.security;

import static io.kq.broker.kafka.security.ApiRow.GROUP;
import static io.kq.broker.kafka.security.ApiRow.TOPIC;
import static io.kq.broker.kafka.security.ApiRow.group;
import static io.kq.broker.kafka.security.ApiRow.row;
import static io.kq.broker.kafka.security.ApiRow.topic;
import static io.kq.protocol.acl.AclOperation.DELETE;
import static io.kq.protocol.acl.AclOperation.DESCRIBE;
import static io.kq.protocol.acl.AclOperation.READ;

import io.kq.broker.kafka.group.ShareGroupMessages;
import io.kq.kafka.shaded.common.Uuid;
import io.kq.kafka.shaded.common.message.ConsumerGroupDescribeRequestData;
import io.kq.kafka.shaded.common.message.ConsumerGroupHeartbeatRequestData;
import io.kq.kafka.shaded.common.message.DeleteGroupsRequestData;
import io.kq.kafka.shaded.common.message.DescribeGroupsRequestData;
import io.kq.kafka.shaded.common.message.FindCoordinatorRequestData;
import io.kq.kafka.shaded.common.message.HeartbeatRequestData;
import io.kq.kafka.shaded.common.message.JoinGroupRequestData;
import io.kq.kafka.shaded.common.message.LeaveGroupRequestData;
import io.kq.kafka.shaded.common.message.ListGroupsRequestData;
import io.kq.kafka.shaded.common.message.OffsetCommitRequestData;
import io.kq.kafka.shaded.common.message.OffsetDeleteRequestData;
import io.kq.kafka.shaded.common.message.OffsetFetchRequestData;
import io.kq.kafka.shaded.common.message.StreamsGroupDescribeRequestData;
import io.kq.kafka.shaded.common.message.StreamsGroupHeartbeatRequestData;
import io.kq.kafka.shaded.common.message.SyncGroupRequestData;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import io.kq.kafka.shaded.common.protocol.ApiMessage;
import java.util.List;

/** The ACLs of the group APIs. Members use an unknown id, so that no request waits. */
final class GroupRows {

    /** A share group, which the row of AlterShareGroupOffsets creates. */
    private static final String QUEUE = "queue";

    private GroupRows() {}

    static List<ApiRow> all(Uuid topicId) {
        return List.of(
                row(ApiKeys.FIND_COORDINATOR, version -> findCoordinator(version), group(DESCRIBE)),
                row(ApiKeys.OFFSET_COMMIT, version -> commit(topicId), group(READ), topic(READ)),
                row(
                        ApiKeys.OFFSET_FETCH,
                        version -> fetchOffsets(version, topicId),
                        group(DESCRIBE),
                        topic(DESCRIBE)),
                row(ApiKeys.OFFSET_DELETE, version -> deleteOffsets(), group(DELETE), topic(READ)),
                row(ApiKeys.JOIN_GROUP, version -> join(), group(READ)),
                row(ApiKeys.SYNC_GROUP, version -> sync(), group(READ)),
                row(ApiKeys.HEARTBEAT, version -> heartbeat(), group(READ)),
                row(ApiKeys.LEAVE_GROUP, version -> leave(version), group(READ)),
                row(
                        ApiKeys.CONSUMER_GROUP_HEARTBEAT,
                        version -> consumerHeartbeat(),
                        group(READ),
                        topic(READ)),
                row(
                        ApiKeys.CONSUMER_GROUP_DESCRIBE,
                        version -> consumerDescribe(),
                        group(DESCRIBE)),
                row(
                        ApiKeys.SHARE_GROUP_HEARTBEAT,
                        version -> ShareGroupMessages.join(GROUP, "m", TOPIC),
                        group(READ),
                        topic(DESCRIBE)),
                row(
                        ApiKeys.SHARE_GROUP_DESCRIBE,
                        version -> ShareGroupMessages.describe(GROUP),
                        group(DESCRIBE)),
                row(
                        ApiKeys.DESCRIBE_SHARE_GROUP_OFFSETS,
                        version -> ShareGroupMessages.describeOffsets(GROUP, TOPIC),
                        group(DESCRIBE),
                        topic(DESCRIBE)),
                row(
                        ApiKeys.ALTER_SHARE_GROUP_OFFSETS,
                        version -> ShareGroupMessages.alterOffsets(QUEUE, 0, TOPIC),
                        group(READ, QUEUE),
                        topic(READ)),
                row(
                        ApiKeys.DELETE_SHARE_GROUP_OFFSETS,
                        version -> ShareGroupMessages.deleteOffsets(QUEUE, TOPIC),
                        group(DELETE, QUEUE),
                        topic(READ)),
                row(
                        ApiKeys.STREAMS_GROUP_HEARTBEAT,
                        version -> streamsHeartbeat(),
                        group(READ),
                        topic(DESCRIBE)),
                row(
                        ApiKeys.STREAMS_GROUP_DESCRIBE,
                        version ->
                                new StreamsGroupDescribeRequestData().setGroupIds(List.of(GROUP)),
                        group(DESCRIBE)),
                row(ApiKeys.DESCRIBE_GROUPS, version -> describe(), group(DESCRIBE)),
                row(ApiKeys.LIST_GROUPS, version -> list(), group(DESCRIBE)).filtering(GROUP),
                row(ApiKeys.DELETE_GROUPS, version -> delete(), group(DELETE, "absent")));
    }

    private static ApiMessage findCoordinator(int version) {
        var request = new FindCoordinatorRequestData();
        return version < 4 ? request.setKey(GROUP) : request.setCoordinatorKeys(List.of(GROUP));
    }

    private static ApiMessage commit(Uuid topicId) {
        return new OffsetCommitRequestData()
                .setGroupId(GROUP)
                .setTopics(
                        List.of(
                                new OffsetCommitRequestData.OffsetCommitRequestTopic()
                                        .setName(TOPIC)
                                        .setTopicId(topicId)
                                        .setPartitions(
                                                List.of(
                                                        new OffsetCommitRequestData
                                                                .OffsetCommitRequestPartition()))));
    }

    private static ApiMessage fetchOffsets(int version, Uuid topicId) {
        var request = new OffsetFetchRequestData();
        if (version < 8) {
            return request.setGroupId(GROUP)
                    .setTopics(
                            List.of(
                                    new OffsetFetchRequestData.OffsetFetchRequestTopic()
                                            .setName(TOPIC)
                                            .setPartitionIndexes(List.of(0))));
        }
        var topic =
                new OffsetFetchRequestData.OffsetFetchRequestTopics()
                        .setName(TOPIC)
                        .setTopicId(topicId)
                        .setPartitionIndexes(List.of(0));
        return request.setGroups(
                List.of(
                        new OffsetFetchRequestData.OffsetFetchRequestGroup()
                                .setGroupId(GROUP)
                                .setTopics(List.of(topic))));
    }

    private static ApiMessage deleteOffsets() {
        var request = new OffsetDeleteRequestData().setGroupId(GROUP);
        request.topics()
                .add(
                        new OffsetDeleteRequestData.OffsetDeleteRequestTopic()
                                .setName(TOPIC)
                                .setPartitions(
                                        List.of(
                                                new OffsetDeleteRequestData
                                                                .OffsetDeleteRequestPartition()
                                                        .setPartitionIndex(1))));
        return request;
    }

    private static ApiMessage join() {
        var request =
                new JoinGroupRequestData()
                        .setGroupId(GROUP)
                        .setMemberId("unknown")
                        .setSessionTimeoutMs(30_000)
                        .setRebalanceTimeoutMs(30_000)
                        .setProtocolType("connect");
        request.protocols()
                .add(new JoinGroupRequestData.JoinGroupRequestProtocol().setName("range"));
        return request;
    }

    private static ApiMessage sync() {
        return new SyncGroupRequestData()
                .setGroupId(GROUP)
                .setMemberId("unknown")
                .setProtocolType("connect")
                .setProtocolName("range");
    }

    private static ApiMessage heartbeat() {
        return new HeartbeatRequestData().setGroupId(GROUP).setMemberId("unknown");
    }

    private static ApiMessage leave(int version) {
        var request = new LeaveGroupRequestData().setGroupId(GROUP);
        return version < 3
                ? request.setMemberId("unknown")
                : request.setMembers(
                        List.of(new LeaveGroupRequestData.MemberIdentity().setMemberId("unknown")));
    }

    private static ApiMessage consumerHeartbeat() {
        return new ConsumerGroupHeartbeatRequestData()
                .setGroupId(GROUP)
                .setMemberId("unknown")
                .setMemberEpoch(7)
                .setSubscribedTopicNames(List.of(TOPIC));
    }

    /** A topology after the join is authorized, and then rejected. */
    private static ApiMessage streamsHeartbeat() {
        var subtopology =
                new StreamsGroupHeartbeatRequestData.Subtopology()
                        .setSubtopologyId("0")
                        .setSourceTopics(List.of(TOPIC));
        return new StreamsGroupHeartbeatRequestData()
                .setGroupId(GROUP)
                .setMemberId("unknown")
                .setMemberEpoch(7)
                .setTopology(
                        new StreamsGroupHeartbeatRequestData.Topology()
                                .setSubtopologies(List.of(subtopology)));
    }

    private static ApiMessage consumerDescribe() {
        return new ConsumerGroupDescribeRequestData().setGroupIds(List.of(GROUP));
    }

    private static ApiMessage describe() {
        return new DescribeGroupsRequestData().setGroups(List.of(GROUP));
    }

    private static ApiMessage list() {
        return new ListGroupsRequestData();
    }

    private static ApiMessage delete() {
        return new DeleteGroupsRequestData().setGroupsNames(List.of("absent"));
    }
}
