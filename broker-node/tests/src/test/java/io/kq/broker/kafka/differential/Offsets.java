package io.kq.broker.kafka.differential;

import com.google.gson.JsonObject;
import io.kq.kafka.shaded.common.message.ConsumerGroupDescribeRequestData;
import io.kq.kafka.shaded.common.message.DeleteGroupsRequestData;
import io.kq.kafka.shaded.common.message.DescribeGroupsRequestData;
import io.kq.kafka.shaded.common.message.DescribeGroupsResponseData;
import io.kq.kafka.shaded.common.message.ListGroupsRequestData;
import io.kq.kafka.shaded.common.message.ListGroupsResponseData;
import io.kq.kafka.shaded.common.message.OffsetCommitRequestData;
import io.kq.kafka.shaded.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import io.kq.kafka.shaded.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import io.kq.kafka.shaded.common.message.OffsetDeleteRequestData;
import io.kq.kafka.shaded.common.message.OffsetDeleteRequestData.OffsetDeleteRequestPartition;
import io.kq.kafka.shaded.common.message.OffsetDeleteRequestData.OffsetDeleteRequestTopic;
import io.kq.kafka.shaded.common.message.OffsetFetchRequestData;
import io.kq.kafka.shaded.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import io.kq.kafka.shaded.common.message.OffsetFetchRequestData.OffsetFetchRequestTopic;
import io.kq.kafka.shaded.common.message.OffsetFetchRequestData.OffsetFetchRequestTopics;
import io.kq.kafka.shaded.common.message.OffsetFetchResponseData;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import java.util.List;
import java.util.stream.IntStream;

/** The requests for a group's offsets, and those of its administrator. */
record Offsets(Session session, String group) {

    /**
     * Who commits or fetches.
     *
     * @param instanceId null for a dynamic member
     * @param epoch the generation or member epoch; -1 outside the group
     */
    record Sender(String group, String memberId, String instanceId, int epoch) {

        Sender inEpoch(int other) {
            return new Sender(group, memberId, instanceId, other);
        }

        Sender as(String otherId, String otherInstanceId) {
            return new Sender(group, otherId, otherInstanceId, epoch);
        }
    }

    Sender outsider() {
        return new Sender(group, "", null, -1);
    }

    static OffsetCommitRequestPartition offset(int partition, long offset) {
        return new OffsetCommitRequestPartition()
                .setPartitionIndex(partition)
                .setCommittedOffset(offset);
    }

    static OffsetCommitRequestTopic topic(Topic topic, List<OffsetCommitRequestPartition> offsets) {
        return new OffsetCommitRequestTopic()
                .setName(topic.name())
                .setTopicId(topic.id())
                .setPartitions(offsets);
    }

    static OffsetCommitRequestData commitRequest(
            Sender sender, int version, List<OffsetCommitRequestTopic> topics) {
        return new OffsetCommitRequestData()
                .setGroupId(sender.group())
                .setMemberId(sender.memberId())
                .setGenerationIdOrMemberEpoch(sender.epoch())
                .setGroupInstanceId(version >= 7 ? sender.instanceId() : null)
                .setTopics(topics);
    }

    Exchange commit(String situation, Sender sender, int version, Topic topic, int partition) {
        return session.call(
                situation,
                commitRequest(
                        sender,
                        version,
                        List.of(topic(topic, List.of(offset(partition, session.between(0, 999)))))),
                version);
    }

    Exchange commit(String situation, Sender sender, Topic topic, int partition) {
        return commit(situation, sender, session.version(ApiKeys.OFFSET_COMMIT), topic, partition);
    }

    /**
     * @param topics null for all that have offsets
     */
    static OffsetFetchRequestData fetchRequest(Sender sender, int version, List<Topic> topics) {
        if (version < 8) {
            return new OffsetFetchRequestData()
                    .setGroupId(sender.group())
                    .setTopics(
                            topics == null
                                    ? null
                                    : topics.stream()
                                            .map(topic ->
                                                    new OffsetFetchRequestTopic()
                                                            .setName(topic.name())
                                                            .setPartitionIndexes(indexes(topic)))
                                            .toList());
        }
        return new OffsetFetchRequestData()
                .setGroups(
                        List.of(
                                new OffsetFetchRequestGroup()
                                        .setGroupId(sender.group())
                                        .setMemberEpoch(sender.epoch())
                                        .setMemberId(
                                                sender.memberId().isEmpty()
                                                        ? null
                                                        : sender.memberId())
                                        .setTopics(
                                                topics == null
                                                        ? null
                                                        : topics.stream()
                                                                .map(topic ->
                                                                        new OffsetFetchRequestTopics()
                                                                                .setName(
                                                                                        topic
                                                                                                .name())
                                                                                .setTopicId(
                                                                                        topic.id())
                                                                                .setPartitionIndexes(
                                                                                        indexes(
                                                                                                topic)))
                                                                .toList())));
    }

    private static List<Integer> indexes(Topic topic) {
        return IntStream.range(0, topic.partitions()).boxed().toList();
    }

    /** Fetches these topics, or all, and returns the step's response. */
    JsonObject fetch(String situation, List<Topic> topics) {
        int version = session.version(ApiKeys.OFFSET_FETCH);
        boolean all = session.chance(30) && version >= 2;
        boolean stable = session.chance(50) && version >= 7;
        return session.record(
                situation + (all ? ", all" : "") + (stable ? ", stable" : ""),
                session.send(
                        fetchRequest(outsider(), version, all ? null : topics)
                                .setRequireStable(stable),
                        version));
    }

    boolean hasOffset(Topic topic) {
        return session
                .send(fetchRequest(outsider(), 7, List.of(topic)), 7)
                .as(OffsetFetchResponseData.class)
                .topics()
                .stream()
                .flatMap(found -> found.partitions().stream())
                .anyMatch(partition -> partition.committedOffset() >= 0);
    }

    void delete(String situation, Topic topic, int partition) {
        OffsetDeleteRequestData request = new OffsetDeleteRequestData().setGroupId(group);
        request.topics()
                .add(
                        new OffsetDeleteRequestTopic()
                                .setName(topic.name())
                                .setPartitions(
                                        List.of(
                                                new OffsetDeleteRequestPartition()
                                                        .setPartitionIndex(partition))));
        session.call(situation, request, 0);
    }

    void deleteGroup(String situation) {
        session.call(
                situation,
                new DeleteGroupsRequestData().setGroupsNames(List.of(group)),
                session.version(ApiKeys.DELETE_GROUPS));
    }

    void describeClassic(String situation) {
        int version = session.version(ApiKeys.DESCRIBE_GROUPS);
        session.call(
                situation,
                new DescribeGroupsRequestData()
                        .setGroups(List.of(group))
                        .setIncludeAuthorizedOperations(session.chance(20) && version >= 3),
                version);
    }

    Exchange describeConsumer() {
        return session.send(
                new ConsumerGroupDescribeRequestData().setGroupIds(List.of(group)),
                session.version(ApiKeys.CONSUMER_GROUP_DESCRIBE));
    }

    String classicState() {
        return session.send(new DescribeGroupsRequestData().setGroups(List.of(group)), 5)
                .as(DescribeGroupsResponseData.class)
                .groups()
                .get(0)
                .groupState();
    }

    /** Lists the groups, without those of other seeds. */
    void list(String situation) {
        Exchange listed =
                session.send(new ListGroupsRequestData(), session.version(ApiKeys.LIST_GROUPS));
        listed.as(ListGroupsResponseData.class)
                .groups()
                .removeIf(other -> !other.groupId().equals(group));
        session.record(situation, listed);
    }
}
