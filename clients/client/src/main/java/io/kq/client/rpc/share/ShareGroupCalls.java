package io.kq.client.rpc.share;

import io.kq.client.admin.DeadLetter;
import io.kq.client.admin.RedriveStep;
import io.kq.client.admin.SchedulingLimits;
import io.kq.client.admin.ShareGroupDescription;
import io.kq.client.admin.ShareGroups;
import io.kq.client.rpc.UnaryCalls;
import io.kq.client.rpc.group.GroupMapping;
import io.kq.protocol.OffsetRanges;
import io.kq.protocol.SharePosition;
import io.kq.protocol.TopicPartition;
import io.kq.protocol.rpc.RecordMessages;
import io.kq.protocol.rpc.RejectionCodec;
import io.kq.v1.AlterShareOffsetsRequest;
import io.kq.v1.BlockedKey;
import io.kq.v1.DeferredRecords;
import io.kq.v1.DeleteShareOffsetsRequest;
import io.kq.v1.EndBackoffsRequest;
import io.kq.v1.EndBackoffsResponse;
import io.kq.v1.GetSchedulingLimitsRequest;
import io.kq.v1.GetShareGroupRequest;
import io.kq.v1.GetShareGroupResponse;
import io.kq.v1.ListDeadLettersRequest;
import io.kq.v1.ListDeadLettersResponse;
import io.kq.v1.RedriveDeadLettersRequest;
import io.kq.v1.RedriveDeadLettersResponse;
import io.kq.v1.RedriveSelectedDeadLettersRequest;
import io.kq.v1.ShareGroupServiceGrpc;
import io.kq.v1.SharePartition;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** The admin calls about share groups in the client's own values. */
public final class ShareGroupCalls implements ShareGroups {

    private final UnaryCalls calls;

    public ShareGroupCalls(UnaryCalls calls) {
        this.calls = calls;
    }

    @Override
    public CompletableFuture<ShareGroupDescription> describe(String group) {
        return calls.callNewer(
                        ShareGroupServiceGrpc.getGetShareGroupMethod(),
                        GetShareGroupRequest.newBuilder().setGroup(group).build())
                .thenApply(ShareGroupCalls::description);
    }

    @Override
    public CompletableFuture<Map<TopicPartition, SharePosition>> positions(String group) {
        return calls.callNewer(
                        ShareGroupServiceGrpc.getGetShareGroupMethod(),
                        GetShareGroupRequest.newBuilder()
                                .setGroup(group)
                                .setIncludeFinished(true)
                                .build())
                .thenApply(ShareGroupCalls::positionsOf);
    }

    private static Map<TopicPartition, SharePosition> positionsOf(GetShareGroupResponse proto) {
        Map<TopicPartition, SharePosition> positions = new HashMap<>();
        for (SharePartition one : proto.getPartitionsList()) {
            if (one.hasError()) {
                throw RejectionCodec.fromProto(one.getError());
            }
            positions.put(
                    new TopicPartition(one.getTopic(), one.getPartition()),
                    new SharePosition(
                            one.getStartOffset(), OffsetRanges.fromDeltas(one.getFinishedList())));
        }
        return positions;
    }

    private static ShareGroupDescription description(GetShareGroupResponse proto) {
        Map<TopicPartition, ShareGroupDescription.Deferred> deferred = new HashMap<>();
        for (SharePartition one : proto.getPartitionsList()) {
            if (one.getDeferred().getScheduled() + one.getDeferred().getBlocked() > 0) {
                deferred.put(
                        new TopicPartition(one.getTopic(), one.getPartition()),
                        deferred(one.getDeferred()));
            }
        }
        return new ShareGroupDescription(
                GroupMapping.listing(proto.getSummary()),
                proto.getGroupEpoch(),
                proto.getMembersList().stream().map(GroupMapping::member).toList(),
                proto.getPartitionsList().stream().map(ShareGroupCalls::partition).toList(),
                Optional.of(proto.getDeadLetterTopic()).filter(topic -> !topic.isEmpty()),
                deferred);
    }

    private static ShareGroupDescription.Partition partition(SharePartition proto) {
        return new ShareGroupDescription.Partition(
                new TopicPartition(proto.getTopic(), proto.getPartition()),
                proto.getStartOffset(),
                proto.getBacklog(),
                proto.getInFlight(),
                proto.getRedeliveries(),
                proto.getDeadLetters(),
                proto.getArchiving(),
                proto.getDiscarded(),
                proto.hasError()
                        ? Optional.of(RejectionCodec.fromProto(proto.getError()))
                        : Optional.empty());
    }

    private static ShareGroupDescription.Deferred deferred(DeferredRecords proto) {
        return new ShareGroupDescription.Deferred(
                proto.getScheduled(),
                proto.getBlocked(),
                proto.getBlockedKeys(),
                proto.getMostBlockedList().stream().map(ShareGroupCalls::blockedKey).toList());
    }

    private static ShareGroupDescription.BlockedKey blockedKey(BlockedKey proto) {
        return new ShareGroupDescription.BlockedKey(
                proto.hasKey() ? Optional.of(proto.getKey().toStringUtf8()) : Optional.empty(),
                proto.getOffset(),
                proto.getBlocked());
    }

    @Override
    public CompletableFuture<Void> setOffsets(
            String group, Map<TopicPartition, Long> startOffsets, boolean validateOnly) {
        AlterShareOffsetsRequest.Builder request =
                AlterShareOffsetsRequest.newBuilder().setGroup(group).setValidateOnly(validateOnly);
        startOffsets.forEach((partition, offset) ->
                request.addOffsetsBuilder()
                        .setTopic(partition.topic())
                        .setPartition(partition.partition())
                        .setStartOffset(offset));
        return calls.callNewer(ShareGroupServiceGrpc.getAlterShareOffsetsMethod(), request.build())
                .thenApply(done -> null);
    }

    @Override
    public CompletableFuture<Long> endBackoffs(String group) {
        return calls.callNewer(
                        ShareGroupServiceGrpc.getEndBackoffsMethod(),
                        EndBackoffsRequest.newBuilder().setGroup(group).build())
                .thenApply(EndBackoffsResponse::getRecordCount);
    }

    @Override
    public CompletableFuture<SchedulingLimits> schedulingLimits(String topic) {
        return calls.callNewer(
                        ShareGroupServiceGrpc.getGetSchedulingLimitsMethod(),
                        GetSchedulingLimitsRequest.newBuilder().setTopic(topic).build())
                .thenApply(proto ->
                        new SchedulingLimits(
                                Optional.of(Duration.ofMillis(proto.getMaxDelayMs()))
                                        .filter(delay -> !delay.isNegative()),
                                proto.getHasGroup(),
                                proto.getSizeLimited(),
                                proto.getDeadLetters()));
    }

    @Override
    public CompletableFuture<Void> deleteOffsets(String group, Set<String> topics) {
        return calls.callNewer(
                        ShareGroupServiceGrpc.getDeleteShareOffsetsMethod(),
                        DeleteShareOffsetsRequest.newBuilder()
                                .setGroup(group)
                                .addAllTopics(topics)
                                .build())
                .thenApply(done -> null);
    }

    @Override
    public CompletableFuture<DeadLetter.Page> listDeadLetters(
            String group, boolean includeRedriven, int countMax, String pageToken) {
        return calls.callNewer(
                        ShareGroupServiceGrpc.getListDeadLettersMethod(),
                        ListDeadLettersRequest.newBuilder()
                                .setGroup(group)
                                .setIncludeRedriven(includeRedriven)
                                .setPageSize(requirePositive(countMax))
                                .setPageToken(pageToken)
                                .build())
                .thenApply(ShareGroupCalls::page);
    }

    private static int requirePositive(int countMax) {
        if (countMax < 1) {
            throw new IllegalArgumentException(
                    "countMax is " + countMax + "; it must be at least 1.");
        }
        return countMax;
    }

    private static DeadLetter.Page page(ListDeadLettersResponse proto) {
        return new DeadLetter.Page(
                proto.getDeadLetterTopic(),
                proto.getDeadLettersList().stream().map(ShareGroupCalls::letter).toList(),
                proto.getNextPageToken(),
                proto.getEndOffsetsMap());
    }

    private static DeadLetter letter(io.kq.v1.DeadLetter proto) {
        return new DeadLetter(
                proto.getPartition(),
                proto.getOffset(),
                proto.getTimestampMs(),
                new DeadLetter.Source(
                        new TopicPartition(proto.getSourceTopic(), proto.getSourcePartition()),
                        proto.getSourceOffset()),
                proto.getDeliveryCount(),
                proto.getCause(),
                proto.getRedriven(),
                proto.hasOriginal()
                        ? Optional.of(RecordMessages.fromProto(proto.getOriginal()))
                        : Optional.empty(),
                proto.hasError()
                        ? Optional.of(RejectionCodec.fromProto(proto.getError()))
                        : Optional.empty());
    }

    @Override
    public CompletableFuture<RedriveStep> redrive(
            String group, Map<Integer, Long> ends, int countMax, boolean skipFailed) {
        return calls.callNewer(
                        ShareGroupServiceGrpc.getRedriveDeadLettersMethod(),
                        RedriveDeadLettersRequest.newBuilder()
                                .setGroup(group)
                                .putAllEndOffsets(ends)
                                .setMaxRecords(requirePositive(countMax))
                                .setSkipFailed(skipFailed)
                                .build())
                .thenApply(ShareGroupCalls::step);
    }

    @Override
    public CompletableFuture<RedriveStep> redriveSelected(
            String group, List<DeadLetter> letters, boolean skipFailed) {
        var request =
                RedriveSelectedDeadLettersRequest.newBuilder()
                        .setGroup(group)
                        .setSkipFailed(skipFailed);
        letters.forEach(one ->
                request.addLettersBuilder().setPartition(one.partition()).setOffset(one.offset()));
        return calls.callNewer(
                        ShareGroupServiceGrpc.getRedriveSelectedDeadLettersMethod(),
                        request.build())
                .thenApply(response -> step(response.getOutcome()));
    }

    private static RedriveStep step(RedriveDeadLettersResponse proto) {
        return new RedriveStep(
                proto.getDeadLetterTopic(),
                proto.getSentCount(),
                proto.getSkippedList().stream().map(RejectionCodec::fromProto).toList(),
                proto.getMore(),
                proto.getEndOffsetsMap(),
                proto.hasError()
                        ? Optional.of(RejectionCodec.fromProto(proto.getError()))
                        : Optional.empty());
    }
}
