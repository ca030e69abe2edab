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
import io.kq.broker.request.group.GroupState;
import io.kq.broker.request.group.ListedGroup;
import io.kq.kafka.shaded.common.message.ConsumerProtocolAssignment;
import io.kq.kafka.shaded.common.message.ConsumerProtocolSubscription;
import io.kq.kafka.shaded.common.message.DescribeGroupsRequestData;
import io.kq.kafka.shaded.common.message.DescribeGroupsResponseData;
import io.kq.kafka.shaded.common.message.DescribeGroupsResponseData.DescribedGroupMember;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import io.kq.kafka.shaded.common.protocol.Errors;
import io.kq.kafka.shaded.common.protocol.MessageUtil;
import io.kq.metadata.group.OpaqueBytes;
import java.util.List;
import java.util.concurrent.CompletionStage;

/**
 * DescribeGroups: classic groups. Up to version 5 it also shows a consumer group in classic form,
 * where Kafka reports it as dead, because those clients may have no other way to describe it.
 */
final class DescribeGroupsHandler implements ApiHandler<DescribeGroupsRequestData> {

    /** Earlier versions report a missing group as dead, without an error (KIP-1043). */
    private static final int FIRST_VERSION_WITH_NOT_FOUND = 6;

    private static final String DEAD = "Dead";

    /** The version of the consumer protocol that every client reads. */
    private static final short PAYLOAD_VERSION = 0;

    private final GroupAdmin admin;

    DescribeGroupsHandler(GroupAdmin admin) {
        this.admin = admin;
    }

    @Override
    public ServedApi<DescribeGroupsRequestData> api() {
        return ServedApi.of(
                ApiKeys.DESCRIBE_GROUPS,
                DescribeGroupsRequestData.class,
                0,
                6,
                ErrorMapping.COORDINATOR);
    }

    @Override
    public CompletionStage<Reply> handle(KafkaRequest<DescribeGroupsRequestData> request) {
        return Items.eachCharged(
                        request.body().groups().stream().distinct().toList(),
                        id ->
                                admin.describe(request.context(), id)
                                        .thenApply(group -> described(request, group)),
                        DescribeGroupsHandler::heapBytes,
                        (id, why) -> failed(request, id, GroupErrors.of(why), why.getMessage()))
                .thenApply(groups -> Reply.of(new DescribeGroupsResponseData().setGroups(groups)));
    }

    private static DescribeGroupsResponseData.DescribedGroup described(
            KafkaRequest<DescribeGroupsRequestData> request, DescribedGroup group) {
        ListedGroup listing = group.listing();
        String id = listing.id();
        boolean classic = Fields.groupType(listing).equals(ListedGroup.CLASSIC);
        if (listing.type().equals(ListedGroup.SHARE)
                || listing.type().equals(ListedGroup.STREAMS)
                || (!classic && request.version() >= FIRST_VERSION_WITH_NOT_FOUND)) {
            return failed(
                    request,
                    id,
                    Errors.GROUP_ID_NOT_FOUND,
                    "Group " + id + " is not a classic group.");
        }
        GroupState state =
                listing.state() == GroupState.RECONCILING
                        ? GroupState.COMPLETING_REBALANCE
                        : listing.state();
        // As in Kafka, a group shows its protocol and its members' metadata only while it is
        // stable.
        boolean stable = state == GroupState.STABLE;
        DescribeGroupsResponseData.DescribedGroup result =
                new DescribeGroupsResponseData.DescribedGroup()
                        .setGroupId(id)
                        .setGroupState(state.kafkaName())
                        .setProtocolType(listing.protocolType())
                        .setProtocolData(stable ? group.assignor() : "");
        for (DescribedGroup.Member member : group.members()) {
            DescribedGroupMember shown =
                    new DescribedGroupMember()
                            .setMemberId(member.id())
                            .setGroupInstanceId(Fields.orNull(member.instanceId()))
                            .setClientId(member.client().id())
                            .setClientHost(member.client().host());
            DescribedGroup.Payloads payloads = classic ? member.payloads() : encode(member);
            shown.setMemberAssignment(payloads.assignment().toArray());
            if (stable) {
                shown.setMemberMetadata(payloads.metadata().toArray());
            }
            result.members().add(shown);
        }
        return withOperations(request, result);
    }

    private static DescribeGroupsResponseData.DescribedGroup withOperations(
            KafkaRequest<DescribeGroupsRequestData> request,
            DescribeGroupsResponseData.DescribedGroup group) {
        if (request.body().includeAuthorizedOperations()) {
            group.setAuthorizedOperations(
                    AuthorizedOperations.of(request.context(), Resource.group(group.groupId())));
        }
        return group;
    }

    /** What a classic consumer with this member's subscription and partitions would exchange. */
    private static DescribedGroup.Payloads encode(DescribedGroup.Member member) {
        ConsumerProtocolSubscription subscription =
                new ConsumerProtocolSubscription()
                        .setTopics(List.copyOf(member.subscription().topicNames()));
        ConsumerProtocolAssignment assignment = new ConsumerProtocolAssignment();
        Fields.byTopic(member.partitions().assigned())
                .forEach((topic, numbers) ->
                        assignment
                                .assignedPartitions()
                                .add(
                                        new ConsumerProtocolAssignment.TopicPartition()
                                                .setTopic(topic)
                                                .setPartitions(numbers)));
        return new DescribedGroup.Payloads(
                OpaqueBytes.of(MessageUtil.toVersionPrefixedBytes(PAYLOAD_VERSION, subscription)),
                OpaqueBytes.of(MessageUtil.toVersionPrefixedBytes(PAYLOAD_VERSION, assignment)));
    }

    private static DescribeGroupsResponseData.DescribedGroup failed(
            KafkaRequest<DescribeGroupsRequestData> request,
            String id,
            Errors error,
            String message) {
        boolean missing = error == Errors.GROUP_ID_NOT_FOUND;
        DescribeGroupsResponseData.DescribedGroup result =
                new DescribeGroupsResponseData.DescribedGroup()
                        .setGroupId(id)
                        .setGroupState(missing ? DEAD : "");
        if (request.version() >= FIRST_VERSION_WITH_NOT_FOUND) {
            return result.setErrorCode(error.code()).setErrorMessage(message);
        }
        return missing ? withOperations(request, result) : result.setErrorCode(error.code());
    }

    private static long heapBytes(DescribeGroupsResponseData.DescribedGroup group) {
        long bytes = 0;
        for (DescribedGroupMember member : group.members()) {
            bytes +=
                    (long) Items.ELEMENT_BYTES
                            + member.memberMetadata().length
                            + member.memberAssignment().length;
        }
        return bytes;
    }
}
