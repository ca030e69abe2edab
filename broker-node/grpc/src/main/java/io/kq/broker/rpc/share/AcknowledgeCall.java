package io.kq.broker.rpc.share;

import io.kq.broker.partition.core.share.AcknowledgeType;
import io.kq.broker.partition.core.share.Acknowledgement;
import io.kq.broker.request.RequestContext;
import io.kq.broker.request.group.NamedPartition;
import io.kq.broker.request.share.PlainShareFetch.Member;
import io.kq.broker.request.share.ShareRequests;
import io.kq.broker.rpc.forward.Forwarder;
import io.kq.internal.v1.AcknowledgeRecordsRequest;
import io.kq.internal.v1.ShareLeaderServiceGrpc;
import io.kq.metadata.image.PartitionImage;
import io.kq.metadata.record.Capability;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.rpc.TopicIds;
import io.kq.v1.AcknowledgeRequest;
import io.kq.v1.AcknowledgeResponse;
import io.kq.v1.ShareGroupServiceGrpc;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** One Acknowledge call, here or at the partition's leader. */
final class AcknowledgeCall {

    private static final Duration FORWARD_TIMEOUT = Duration.ofSeconds(30);

    private AcknowledgeCall() {}

    static CompletableFuture<AcknowledgeResponse> start(
            ShareServices node, RequestContext context, AcknowledgeRequest request) {
        node.shares().authorize(context, request.getGroup(), request.getMemberId());
        Member member = new Member(context, request.getGroup(), request.getMemberId());
        List<Acknowledgement> ranges = ranges(request);
        Acknowledgement.requireOrdered(ranges);
        ranges.forEach(node.shares()::requireValidDelay);
        TopicIdPartition id =
                node.groups()
                        .partitions()
                        .resolve(new NamedPartition(request.getTopic(), request.getPartition()));
        PartitionImage partition = node.image().partition(id).orElse(null);
        if (partition != null
                && partition.leader() != node.nodeId()
                && QueueRoutes.isReachable(node, partition)
                && !context.isForwarded()) {
            return forward(node, member, id, request, partition.leader())
                    .orElseThrow(() -> PeerLeader.unknownAddress(partition.leader()));
        }
        return atLeader(node.shares(), member, id, ranges);
    }

    static List<Acknowledgement> ranges(AcknowledgeRequest request) {
        return request.getAcknowledgementsList().stream()
                .map(AcknowledgeCall::fromProto)
                .sorted(Comparator.comparingLong(Acknowledgement::firstOffset))
                .toList();
    }

    static CompletableFuture<AcknowledgeResponse> atLeader(
            ShareRequests shares,
            Member member,
            TopicIdPartition id,
            List<Acknowledgement> ranges) {
        return shares.acknowledge(member, Map.of(id, ranges))
                .thenApply(errors -> {
                    RejectedException error = errors.get(id);
                    if (error != null) {
                        throw error;
                    }
                    return AcknowledgeResponse.getDefaultInstance();
                });
    }

    private static Optional<CompletableFuture<AcknowledgeResponse>> forward(
            ShareServices node,
            Member member,
            TopicIdPartition id,
            AcknowledgeRequest request,
            int leaderId) {
        RequestContext context = member.context();
        Forwarder forwarder = new Forwarder(node.nodeId(), node.channels());
        Duration timeout = context.timeLeft(FORWARD_TIMEOUT);
        if (!node.image().cluster().supports(Capability.ACKNOWLEDGEMENTS_BY_TOPIC_ID)) {
            return forwarder.send(
                    leaderId,
                    ShareGroupServiceGrpc.getAcknowledgeMethod(),
                    request,
                    timeout,
                    context);
        }
        AcknowledgeRecordsRequest named =
                AcknowledgeRecordsRequest.newBuilder()
                        .setRequest(request)
                        .setPrincipal(member.principal())
                        .setTopicId(TopicIds.toBytes(id.topicId()))
                        .build();
        return forwarder
                .send(
                        leaderId,
                        ShareLeaderServiceGrpc.getAcknowledgeRecordsMethod(),
                        named,
                        timeout,
                        context)
                .map(sent -> sent.thenApply(done -> AcknowledgeResponse.getDefaultInstance()));
    }

    private static Acknowledgement fromProto(io.kq.v1.Acknowledgement proto) {
        AcknowledgeType type =
                switch (proto.getType()) {
                    case ACKNOWLEDGE_TYPE_ACCEPT -> AcknowledgeType.ACCEPT;
                    case ACKNOWLEDGE_TYPE_RELEASE -> AcknowledgeType.RELEASE;
                    case ACKNOWLEDGE_TYPE_REJECT -> AcknowledgeType.REJECT;
                    case ACKNOWLEDGE_TYPE_RENEW -> AcknowledgeType.RENEW;
                    case ACKNOWLEDGE_TYPE_UNSPECIFIED, UNRECOGNIZED ->
                            throw new RejectedException(
                                    ErrorCode.INVALID_ARGUMENT,
                                    "The acknowledgement of offset "
                                            + proto.getOffset()
                                            + " has type "
                                            + proto.getTypeValue()
                                            + "; it must be ACCEPT, RELEASE, REJECT or RENEW.");
                };
        long last = proto.hasLastOffset() ? proto.getLastOffset() : proto.getOffset();
        long delayMillis =
                proto.hasRetryDelayMs()
                        ? Integer.toUnsignedLong(proto.getRetryDelayMs())
                        : Acknowledgement.GROUP_BACKOFF;
        return new Acknowledgement(proto.getOffset(), last, type, proto.getReceipt(), delayMillis);
    }
}
