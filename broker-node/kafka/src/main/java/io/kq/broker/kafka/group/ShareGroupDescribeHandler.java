package io.kq.broker.kafka.group;

import io.kq.broker.kafka.ApiHandler;
import io.kq.broker.kafka.ErrorMapping;
import io.kq.broker.kafka.KafkaRequest;
import io.kq.broker.kafka.Reply;
import io.kq.broker.kafka.ServedApi;
import io.kq.broker.kafka.security.AuthorizedOperations;
import io.kq.broker.request.Resource;
import io.kq.broker.request.group.DescribedShareGroup;
import io.kq.broker.request.group.GroupPartitions;
import io.kq.broker.request.group.ShareGroupMembership;
import io.kq.kafka.shaded.common.message.ShareGroupDescribeRequestData;
import io.kq.kafka.shaded.common.message.ShareGroupDescribeResponseData;
import io.kq.kafka.shaded.common.message.ShareGroupDescribeResponseData.Assignment;
import io.kq.kafka.shaded.common.message.ShareGroupDescribeResponseData.DescribedGroup;
import io.kq.kafka.shaded.common.message.ShareGroupDescribeResponseData.Member;
import io.kq.kafka.shaded.common.message.ShareGroupDescribeResponseData.TopicPartitions;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import io.kq.kafka.shaded.common.protocol.Errors;
import io.kq.metadata.sharegroup.ShareAssignor;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/**
 * ShareGroupDescribe. As in Kafka, the caller must be allowed to describe all of a group's topics.
 */
record ShareGroupDescribeHandler(ShareGroupMembership membership, GroupPartitions partitions)
        implements ApiHandler<ShareGroupDescribeRequestData> {
    @Override
    public ServedApi<ShareGroupDescribeRequestData> api() {
        return ServedApi.of(
                ApiKeys.SHARE_GROUP_DESCRIBE,
                ShareGroupDescribeRequestData.class,
                1,
                1,
                ErrorMapping.COORDINATOR);
    }

    @Override
    public CompletionStage<Reply> handle(KafkaRequest<ShareGroupDescribeRequestData> request) {
        return Items.eachCharged(
                        request.body().groupIds().stream().distinct().toList(),
                        id ->
                                membership
                                        .describe(request.context(), id)
                                        .thenApply(group -> described(request, group)),
                        ShareGroupDescribeHandler::heapBytes,
                        (id, why) -> failed(id, GroupErrors.of(why), why.getMessage()))
                .thenApply(
                        groups -> Reply.of(new ShareGroupDescribeResponseData().setGroups(groups)));
    }

    private DescribedGroup described(
            KafkaRequest<ShareGroupDescribeRequestData> request, DescribedShareGroup group) {
        if (group.topicsHidden()) {
            return failed(
                    group.id(),
                    Errors.TOPIC_AUTHORIZATION_FAILED,
                    "The group subscribes to a topic that the client may not describe.");
        }
        DescribedGroup result =
                new DescribedGroup()
                        .setGroupId(group.id())
                        .setGroupState(group.state().kafkaName())
                        .setGroupEpoch(group.epoch())
                        .setAssignmentEpoch(group.epoch())
                        .setAssignorName(ShareAssignor.NAME)
                        .setMembers(group.members().stream().map(this::member).toList());
        if (request.body().includeAuthorizedOperations()) {
            result.setAuthorizedOperations(
                    AuthorizedOperations.of(request.context(), Resource.group(group.id())));
        }
        return result;
    }

    private Member member(DescribedShareGroup.Member member) {
        Assignment assignment = new Assignment();
        for (Map.Entry<String, List<Integer>> topic :
                Fields.byTopic(member.assigned()).entrySet()) {
            partitions
                    .topicId(topic.getKey())
                    .map(id ->
                            new TopicPartitions()
                                    .setTopicId(Fields.toKafka(id))
                                    .setTopicName(topic.getKey())
                                    .setPartitions(topic.getValue()))
                    .ifPresent(assignment.topicPartitions()::add);
        }
        return new Member()
                .setMemberId(member.id())
                .setRackId(Fields.orNull(member.rackId()))
                .setMemberEpoch(member.epoch())
                .setClientId(member.clientId())
                .setClientHost(member.clientHost())
                .setSubscribedTopicNames(List.copyOf(member.topicNames()))
                .setAssignment(assignment);
    }

    private static DescribedGroup failed(String id, Errors error, String message) {
        return new DescribedGroup()
                .setGroupId(id)
                .setErrorCode(error.code())
                .setErrorMessage(message);
    }

    private static long heapBytes(DescribedGroup group) {
        long elements = 0;
        for (Member member : group.members()) {
            elements += 1L + member.subscribedTopicNames().size();
            for (TopicPartitions topic : member.assignment().topicPartitions()) {
                elements += topic.partitions().size();
            }
        }
        return Items.ELEMENT_BYTES * elements;
    }
}
