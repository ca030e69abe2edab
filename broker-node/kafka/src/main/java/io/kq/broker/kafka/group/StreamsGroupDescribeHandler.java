package io.kq.broker.kafka.group;

import io.kq.broker.kafka.ApiHandler;
import io.kq.broker.kafka.ErrorMapping;
import io.kq.broker.kafka.KafkaRequest;
import io.kq.broker.kafka.Reply;
import io.kq.broker.kafka.ServedApi;
import io.kq.broker.kafka.security.AuthorizedOperations;
import io.kq.broker.request.Resource;
import io.kq.broker.request.group.GroupState;
import io.kq.broker.request.group.StreamsGroups;
import io.kq.kafka.shaded.common.message.StreamsGroupDescribeRequestData;
import io.kq.kafka.shaded.common.message.StreamsGroupDescribeResponseData;
import io.kq.kafka.shaded.common.message.StreamsGroupDescribeResponseData.Assignment;
import io.kq.kafka.shaded.common.message.StreamsGroupDescribeResponseData.DescribedGroup;
import io.kq.kafka.shaded.common.message.StreamsGroupDescribeResponseData.Endpoint;
import io.kq.kafka.shaded.common.message.StreamsGroupDescribeResponseData.KeyValue;
import io.kq.kafka.shaded.common.message.StreamsGroupDescribeResponseData.Member;
import io.kq.kafka.shaded.common.message.StreamsGroupDescribeResponseData.Subtopology;
import io.kq.kafka.shaded.common.message.StreamsGroupDescribeResponseData.TaskIds;
import io.kq.kafka.shaded.common.message.StreamsGroupDescribeResponseData.TopicInfo;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import io.kq.kafka.shaded.common.protocol.ObjectSerializationCache;
import io.kq.metadata.group.ConsumerGroup;
import io.kq.metadata.group.GroupMember;
import io.kq.metadata.streams.StreamsProfile;
import io.kq.metadata.streams.Task;
import io.kq.metadata.streams.Tasks;
import io.kq.metadata.streams.TopicLayout;
import io.kq.metadata.streams.Topology;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/**
 * StreamsGroupDescribe: the topology, members and tasks of streams groups. It has no description of
 * a topology's processors (KIP-1331), for which Kafka needs a plug-in.
 */
final class StreamsGroupDescribeHandler implements ApiHandler<StreamsGroupDescribeRequestData> {
    /** A topology description was requested, but the broker stores none. */
    private static final byte DESCRIPTION_NOT_STORED = 1;

    /** A message's strings, lists and boxed numbers take about this multiple of its size. */
    private static final int HEAP_PER_ENCODED_BYTE = 5;

    private final StreamsGroups groups;

    StreamsGroupDescribeHandler(StreamsGroups groups) {
        this.groups = groups;
    }

    @Override
    public ServedApi<StreamsGroupDescribeRequestData> api() {
        return ServedApi.of(
                ApiKeys.STREAMS_GROUP_DESCRIBE,
                StreamsGroupDescribeRequestData.class,
                0,
                1,
                ErrorMapping.COORDINATOR);
    }

    @Override
    public CompletionStage<Reply> handle(KafkaRequest<StreamsGroupDescribeRequestData> request) {
        return Items.eachCharged(
                        request.body().groupIds().stream().distinct().toList(),
                        id ->
                                groups.describe(request.context(), id)
                                        .thenApply(group -> described(request, group)),
                        group ->
                                (long) HEAP_PER_ENCODED_BYTE
                                        * group.size(
                                                new ObjectSerializationCache(), request.version()),
                        (id, why) ->
                                new DescribedGroup()
                                        .setGroupId(id)
                                        .setErrorCode(GroupErrors.of(why).code())
                                        .setErrorMessage(why.getMessage()))
                .thenApply(all -> Reply.of(new StreamsGroupDescribeResponseData().setGroups(all)));
    }

    private static DescribedGroup described(
            KafkaRequest<StreamsGroupDescribeRequestData> request,
            StreamsGroups.Described described) {
        ConsumerGroup group = described.group();
        Topology topology = described.topology();
        DescribedGroup result =
                new DescribedGroup()
                        .setGroupId(group.id())
                        .setGroupState(GroupState.of(group).kafkaName())
                        .setGroupEpoch(group.epoch())
                        .setAssignmentEpoch(group.epoch())
                        .setAssignorName(group.assignor())
                        .setTopology(topology(topology, described.layout()))
                        .setMembers(
                                group.members().values().stream()
                                        .map(one -> member(one).setTopologyEpoch(topology.epoch()))
                                        .toList());
        if (request.body().includeTopologyDescription()) {
            result.setTopologyDescriptionStatus(DESCRIPTION_NOT_STORED);
        }
        if (request.body().includeAuthorizedOperations()) {
            result.setAuthorizedOperations(
                    AuthorizedOperations.of(request.context(), Resource.group(group.id())));
        }
        return result;
    }

    private static StreamsGroupDescribeResponseData.Topology topology(
            Topology topology, TopicLayout layout) {
        return new StreamsGroupDescribeResponseData.Topology()
                .setEpoch(topology.epoch())
                .setSubtopologies(
                        topology.subtopologies().stream()
                                .map(one -> subtopology(one, layout))
                                .toList());
    }

    private static Subtopology subtopology(Topology.Subtopology subtopology, TopicLayout layout) {
        return new Subtopology()
                .setSubtopologyId(subtopology.id())
                .setSourceTopics(List.copyOf(subtopology.sourceTopics()))
                .setRepartitionSinkTopics(List.copyOf(subtopology.repartitionSinks()))
                .setRepartitionSourceTopics(topics(subtopology.repartitionSources(), layout))
                .setStateChangelogTopics(topics(subtopology.changelogs(), layout));
    }

    private static List<TopicInfo> topics(List<Topology.InternalTopic> topics, TopicLayout layout) {
        return topics.stream()
                .map(topic ->
                        new TopicInfo()
                                .setName(topic.name())
                                .setPartitions(layout.partitionCount(topic.name()))
                                .setReplicationFactor((short) topic.replicationFactor())
                                .setTopicConfigs(pairs(topic.configs())))
                .toList();
    }

    private static Member member(GroupMember member) {
        StreamsProfile profile = member.info().streams().orElseThrow();
        return new Member()
                .setMemberId(member.id())
                .setMemberEpoch(member.epoch())
                .setInstanceId(Fields.orNull(member.info().instanceId()))
                .setRackId(Fields.orNull(profile.rackId()))
                .setClientId(member.info().clientId())
                .setClientHost(member.info().clientHost())
                .setProcessId(profile.processId())
                .setUserEndpoint(
                        profile.endpoint()
                                .map(one -> new Endpoint().setHost(one.host()).setPort(one.port()))
                                .orElse(null))
                .setClientTags(pairs(profile.clientTags()))
                .setAssignment(assignment(member.tasks().assigned()))
                .setTargetAssignment(assignment(member.tasks().target()));
    }

    private static Assignment assignment(Tasks tasks) {
        return new Assignment()
                .setActiveTasks(taskIds(tasks.active()))
                .setStandbyTasks(taskIds(tasks.standby()));
    }

    private static List<TaskIds> taskIds(Set<Task> tasks) {
        return Tasks.bySubtopology(tasks).entrySet().stream()
                .map(one ->
                        new TaskIds().setSubtopologyId(one.getKey()).setPartitions(one.getValue()))
                .toList();
    }

    private static List<KeyValue> pairs(Map<String, String> map) {
        return map.entrySet().stream()
                .map(one -> new KeyValue().setKey(one.getKey()).setValue(one.getValue()))
                .toList();
    }
}
