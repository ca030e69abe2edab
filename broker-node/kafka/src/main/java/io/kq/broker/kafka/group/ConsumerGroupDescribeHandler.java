package io.kq.broker.kafka.group;

import io.kq.broker.kafka.ApiHandler;
import io.kq.broker.kafka.ErrorMapping;
import io.kq.broker.kafka.KafkaRequest;
import io.kq.broker.kafka.Reply;
import io.kq.broker.kafka.ServedApi;
import io.kq.broker.kafka.security.AuthorizedOperations;
import io.kq.broker.request.Resource;
import io.kq.broker.request.group.DescribedGroup;
import io.kq.broker.request.group.GroupAdmin;
import io.kq.broker.request.group.GroupPartitions;
import io.kq.broker.request.group.ListedGroup;
import io.kq.broker.request.group.NamedPartition;
import io.kq.kafka.shaded.common.message.ConsumerGroupDescribeRequestData;
import io.kq.kafka.shaded.common.message.ConsumerGroupDescribeResponseData;
import io.kq.kafka.shaded.common.message.ConsumerGroupDescribeResponseData.Assignment;
import io.kq.kafka.shaded.common.message.ConsumerGroupDescribeResponseData.Member;
import io.kq.kafka.shaded.common.message.ConsumerGroupDescribeResponseData.TopicPartitions;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import io.kq.kafka.shaded.common.protocol.Errors;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/**
 * ConsumerGroupDescribe: groups of KIP-848 and gRPC members. A classic group is reported as not
 * found, upon which clients ask DescribeGroups.
 */
final class ConsumerGroupDescribeHandler implements ApiHandler<ConsumerGroupDescribeRequestData> {

    /** The member types of KIP-1099. */
    private static final byte CLASSIC_MEMBER = 0;

    private static final byte CONSUMER_MEMBER = 1;

    /** The heap of a boxed number in a list. */
    private static final int NUMBER_BYTES = 20;

    private final GroupAdmin admin;
    private final GroupPartitions partitions;

    ConsumerGroupDescribeHandler(GroupAdmin admin, GroupPartitions partitions) {
        this.admin = admin;
        this.partitions = partitions;
    }

    @Override
    public ServedApi<ConsumerGroupDescribeRequestData> api() {
        return ServedApi.of(
                ApiKeys.CONSUMER_GROUP_DESCRIBE,
                ConsumerGroupDescribeRequestData.class,
                0,
                1,
                ErrorMapping.COORDINATOR);
    }

    @Override
    public CompletionStage<Reply> handle(KafkaRequest<ConsumerGroupDescribeRequestData> request) {
        return Items.eachCharged(
                        request.body().groupIds().stream().distinct().toList(),
                        id ->
                                admin.describe(request.context(), id)
                                        .thenApply(group -> described(request, group)),
                        ConsumerGroupDescribeHandler::heapBytes,
                        (id, why) -> failed(id, GroupErrors.of(why), why.getMessage()))
                .thenApply(groups ->
                        Reply.of(new ConsumerGroupDescribeResponseData().setGroups(groups)));
    }

    private ConsumerGroupDescribeResponseData.DescribedGroup described(
            KafkaRequest<ConsumerGroupDescribeRequestData> request, DescribedGroup group) {
        String id = group.listing().id();
        if (!Fields.groupType(group.listing()).equals(ListedGroup.CONSUMER)) {
            return failed(
                    id, Errors.GROUP_ID_NOT_FOUND, "Group " + id + " is not a consumer group.");
        }
        ConsumerGroupDescribeResponseData.DescribedGroup result =
                new ConsumerGroupDescribeResponseData.DescribedGroup()
                        .setGroupId(id)
                        .setGroupState(group.listing().state().kafkaName())
                        .setGroupEpoch(group.epoch())
                        .setAssignmentEpoch(group.epoch())
                        .setAssignorName(group.assignor())
                        .setMembers(group.members().stream().map(this::member).toList());
        if (request.body().includeAuthorizedOperations()) {
            result.setAuthorizedOperations(
                    AuthorizedOperations.of(request.context(), Resource.group(id)));
        }
        return result;
    }

    private Member member(DescribedGroup.Member member) {
        return new Member()
                .setMemberId(member.id())
                .setInstanceId(Fields.orNull(member.instanceId()))
                .setMemberEpoch(member.epoch())
                .setClientId(member.client().id())
                .setClientHost(member.client().host())
                .setSubscribedTopicNames(List.copyOf(member.subscription().topicNames()))
                .setSubscribedTopicRegex(member.subscription().topicPattern())
                .setAssignment(assignment(member.partitions().assigned()))
                .setTargetAssignment(assignment(member.partitions().target()))
                .setMemberType(member.classic() ? CLASSIC_MEMBER : CONSUMER_MEMBER);
    }

    private Assignment assignment(List<NamedPartition> named) {
        Assignment assignment = new Assignment();
        for (Map.Entry<String, List<Integer>> topic : Fields.byTopic(named).entrySet()) {
            partitions
                    .topicId(topic.getKey())
                    .map(id ->
                            new TopicPartitions()
                                    .setTopicId(Fields.toKafka(id))
                                    .setTopicName(topic.getKey())
                                    .setPartitions(topic.getValue()))
                    .ifPresent(assignment.topicPartitions()::add);
        }
        return assignment;
    }

    private static ConsumerGroupDescribeResponseData.DescribedGroup failed(
            String id, Errors error, String message) {
        return new ConsumerGroupDescribeResponseData.DescribedGroup()
                .setGroupId(id)
                .setErrorCode(error.code())
                .setErrorMessage(message);
    }

    /** Each assigned partition is a number in the current and in the target assignment. */
    private static long heapBytes(ConsumerGroupDescribeResponseData.DescribedGroup group) {
        long bytes = 0;
        for (Member member : group.members()) {
            bytes += Items.ELEMENT_BYTES * (1L + member.subscribedTopicNames().size());
            for (TopicPartitions topic : member.assignment().topicPartitions()) {
                bytes +=
                        2L
                                * (Items.ELEMENT_BYTES
                                        + NUMBER_BYTES * (long) topic.partitions().size());
            }
        }
        return bytes;
    }
}
