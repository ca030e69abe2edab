package io.kq.broker.kafka.group;

import io.kq.broker.kafka.ApiHandler;
import io.kq.broker.kafka.ErrorMapping;
import io.kq.broker.kafka.KafkaRequest;
import io.kq.broker.kafka.Reply;
import io.kq.broker.kafka.ServedApi;
import io.kq.broker.request.group.GroupOffsets;
import io.kq.broker.request.group.GroupPartitions;
import io.kq.broker.request.group.NamedPartition;
import io.kq.broker.request.group.PartitionOffset;
import io.kq.kafka.shaded.common.message.OffsetCommitRequestData;
import io.kq.kafka.shaded.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import io.kq.kafka.shaded.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import io.kq.kafka.shaded.common.message.OffsetCommitResponseData;
import io.kq.kafka.shaded.common.message.OffsetCommitResponseData.OffsetCommitResponsePartition;
import io.kq.kafka.shaded.common.message.OffsetCommitResponseData.OffsetCommitResponseTopic;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import io.kq.kafka.shaded.common.protocol.Errors;
import io.kq.metadata.group.GroupError;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletionStage;

/**
 * OffsetCommit, for members of either protocol and for consumers outside a group. The retention
 * time of versions 2 to 4 can extend the life of offsets, but not shorten it.
 */
final class OffsetCommitHandler implements ApiHandler<OffsetCommitRequestData> {

    private static final int FIRST_VERSION_WITH_MEMBER_EPOCH = 9;
    private static final int FIRST_VERSION_WITH_TOPIC_IDS = 10;

    private final GroupOffsets offsets;
    private final GroupPartitions partitions;

    OffsetCommitHandler(GroupOffsets offsets, GroupPartitions partitions) {
        this.offsets = offsets;
        this.partitions = partitions;
    }

    /** A topic of the request; it has no name if its id is unknown. */
    private record Topic(OffsetCommitRequestTopic sent, Optional<String> name, Optional<UUID> id) {}

    @Override
    public ServedApi<OffsetCommitRequestData> api() {
        return ServedApi.of(
                ApiKeys.OFFSET_COMMIT,
                OffsetCommitRequestData.class,
                2,
                10,
                ErrorMapping.COORDINATOR);
    }

    @Override
    public CompletionStage<Reply> handle(KafkaRequest<OffsetCommitRequestData> request) {
        OffsetCommitRequestData body = request.body();
        short version = request.version();
        List<Topic> topics = body.topics().stream().map(sent -> topic(sent, version)).toList();
        List<PartitionOffset> commits = new ArrayList<>();
        for (Topic topic : topics) {
            if (topic.name().isPresent()) {
                topic.sent().partitions().forEach(sent -> commits.add(offset(topic, sent)));
            }
        }
        GroupOffsets.Requester requester =
                new GroupOffsets.Requester(
                        Fields.groupOfOffsets(body.groupId()),
                        Fields.member(body.memberId(), body.groupInstanceId()),
                        body.generationIdOrMemberEpoch());
        return offsets.commitEach(request.context(), requester, commits, body.retentionTimeMs())
                .thenApply(outcome -> Reply.of(response(topics, outcome, version)));
    }

    private Topic topic(OffsetCommitRequestTopic sent, short version) {
        if (version < FIRST_VERSION_WITH_TOPIC_IDS) {
            return new Topic(sent, Optional.of(sent.name()), Optional.empty());
        }
        UUID id = Fields.fromKafka(sent.topicId());
        return new Topic(sent, partitions.topicName(id), Optional.of(id));
    }

    private static PartitionOffset offset(Topic topic, OffsetCommitRequestPartition sent) {
        return new PartitionOffset(
                new NamedPartition(topic.name().orElseThrow(), sent.partitionIndex()),
                topic.id(),
                sent.committedOffset(),
                sent.committedLeaderEpoch(),
                Fields.orEmpty(sent.committedMetadata()),
                0);
    }

    private static OffsetCommitResponseData response(
            List<Topic> topics, GroupOffsets.Outcome outcome, short version) {
        OffsetCommitResponseData response = new OffsetCommitResponseData();
        for (Topic topic : topics) {
            OffsetCommitResponseTopic result =
                    new OffsetCommitResponseTopic()
                            .setName(topic.sent().name())
                            .setTopicId(topic.sent().topicId());
            for (OffsetCommitRequestPartition sent : topic.sent().partitions()) {
                int index = sent.partitionIndex();
                Errors error =
                        topic.name()
                                .map(name ->
                                        error(new NamedPartition(name, index), outcome, version))
                                .orElse(Errors.UNKNOWN_TOPIC_ID);
                result.partitions()
                        .add(
                                new OffsetCommitResponsePartition()
                                        .setPartitionIndex(index)
                                        .setErrorCode(error.code()));
            }
            if (!result.partitions().isEmpty()) {
                response.topics().add(result);
            }
        }
        return response;
    }

    private static Errors error(
            NamedPartition partition, GroupOffsets.Outcome outcome, short version) {
        RejectedException rejection = outcome.rejected().get(partition);
        if (rejection != null) {
            // The offset store is full. Clients would retry the general mapping until they time
            // out, so they get the code of every other limit.
            return rejection.code() == ErrorCode.OVERLOADED
                    ? Errors.POLICY_VIOLATION
                    : GroupErrors.of(rejection);
        }
        return outcome.error() == GroupError.STALE_MEMBER_EPOCH
                        && version < FIRST_VERSION_WITH_MEMBER_EPOCH
                ? Errors.ILLEGAL_GENERATION
                : GroupErrors.of(outcome.error());
    }

    @Override
    public Reply rejected(
            KafkaRequest<OffsetCommitRequestData> request, RejectedException rejection) {
        return rejection.code() == ErrorCode.MESSAGE_TOO_LARGE
                ? request.errorReply(Errors.INVALID_COMMIT_OFFSET_SIZE, rejection.getMessage())
                : GroupErrors.reply(request, rejection);
    }
}
