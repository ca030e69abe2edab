package io.kq.broker.rpc.share;

import io.kq.broker.request.Operation;
import io.kq.broker.request.RequestContext;
import io.kq.broker.request.Resource;
import io.kq.broker.request.group.NamedPartition;
import io.kq.broker.request.group.ShareGroupOffsets;
import io.kq.broker.request.group.ShareOffset;
import io.kq.broker.rpc.group.GroupCodec;
import io.kq.broker.share.ShareBacklog;
import io.kq.broker.share.ShareDescription;
import io.kq.broker.share.codec.DeferredCodec;
import io.kq.protocol.SharePosition;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.rpc.RejectionCodec;
import io.kq.v1.GetGroupResponse;
import io.kq.v1.GetShareGroupResponse;
import io.kq.v1.SharePartition;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/** One GetShareGroup call. */
final class DescribeCall {

    private DescribeCall() {}

    static CompletableFuture<GetShareGroupResponse> start(
            ShareServices node, RequestContext context, String groupId) {
        CompletableFuture<List<SharePartition>> partitions =
                node.groups()
                        .share()
                        .offsets()
                        .describe(context, groupId, Optional.empty())
                        .thenCompose(offsets -> withBacklogs(node, context, groupId, offsets));
        String deadLetterTopic =
                node.shares()
                        .deadLetterTopic(groupId)
                        .filter(topic -> context.mayDescribe(Resource.topic(topic)))
                        .orElse("");
        // The first error to report is the one that says that there is no such share group.
        return partitions.thenCompose(found ->
                node.groups()
                        .admin()
                        .describe(context, groupId)
                        .thenApply(GroupCodec::toProto)
                        .thenApply(group -> response(group, found, deadLetterTopic)));
    }

    /** The same with each partition's finished offsets. */
    static CompletableFuture<GetShareGroupResponse> withFinished(
            ShareServices node, RequestContext context, String groupId) {
        return start(node, context, groupId)
                .thenCompose(group ->
                        node.groups()
                                .share()
                                .offsets()
                                .positions(context, groupId)
                                .thenApply(positions -> withPositions(node, group, positions)));
    }

    private static GetShareGroupResponse withPositions(
            ShareServices node,
            GetShareGroupResponse group,
            Map<TopicIdPartition, Optional<SharePosition>> positions) {
        GetShareGroupResponse.Builder response = group.toBuilder();
        for (SharePartition.Builder one : response.getPartitionsBuilderList()) {
            Optional<SharePosition> position =
                    node.groups()
                            .partitions()
                            .topicId(one.getTopic())
                            .map(id -> new TopicIdPartition(id, one.getPartition()))
                            .flatMap(id -> positions.getOrDefault(id, Optional.empty()));
            if (position.isPresent()) {
                one.setStartOffset(position.get().startOffset())
                        .addAllFinished(position.get().finished().deltas());
            } else if (!one.hasError()) {
                NamedPartition name = new NamedPartition(one.getTopic(), one.getPartition());
                one.setError(RejectionCodec.toProto(ShareGroupOffsets.unreported(name)));
            }
        }
        return response.build();
    }

    private static GetShareGroupResponse response(
            GetGroupResponse group, List<SharePartition> partitions, String deadLetterTopic) {
        return GetShareGroupResponse.newBuilder()
                .setSummary(group.getSummary())
                .setGroupEpoch(group.getGroupEpoch())
                .addAllMembers(group.getMembersList())
                .addAllPartitions(partitions)
                .setDeadLetterTopic(deadLetterTopic)
                .build();
    }

    private static CompletableFuture<List<SharePartition>> withBacklogs(
            ShareServices node, RequestContext context, String groupId, List<ShareOffset> offsets) {
        Set<TopicIdPartition> answered =
                offsets.stream()
                        .filter(offset -> offset.error().isEmpty())
                        .flatMap(offset -> id(offset).stream())
                        .collect(Collectors.toSet());
        return node.shares()
                .describe(groupId, answered)
                .thenApply(found ->
                        offsets.stream().map(one -> toProto(one, found, context)).toList());
    }

    private static Optional<TopicIdPartition> id(ShareOffset offset) {
        return offset.topicId().map(id -> new TopicIdPartition(id, offset.partition().partition()));
    }

    private static SharePartition toProto(
            ShareOffset offset,
            Map<TopicIdPartition, ShareDescription> described,
            RequestContext context) {
        SharePartition.Builder proto =
                SharePartition.newBuilder()
                        .setTopic(offset.partition().topic())
                        .setPartition(offset.partition().partition())
                        .setStartOffset(offset.startOffset())
                        .setBacklog(offset.lag());
        Optional<ShareDescription> description = id(offset).map(described::get);
        offset.error()
                .or(() -> description.map(ShareDescription::failure))
                .ifPresent(error -> proto.setError(RejectionCodec.toProto(error)));
        boolean mayRead =
                context.allows(Operation.FETCH, Resource.topic(offset.partition().topic()));
        description
                .map(ShareDescription::backlog)
                .ifPresent(backlog -> set(proto, backlog, mayRead));
        return proto.build();
    }

    private static void set(SharePartition.Builder proto, ShareBacklog backlog, boolean mayRead) {
        proto.setStartOffset(backlog.startOffset())
                .setBacklog(backlog.backlog())
                .setInFlight(backlog.acquired())
                .setRedeliveries(backlog.totals().redelivered())
                .setDeadLetters(backlog.totals().deadLettered())
                .setArchiving(backlog.archiving())
                .setDeferred(DeferredCodec.toProto(backlog.deferred(), mayRead))
                .setDiscarded(backlog.totals().archived() + backlog.totals().deleted());
    }
}
