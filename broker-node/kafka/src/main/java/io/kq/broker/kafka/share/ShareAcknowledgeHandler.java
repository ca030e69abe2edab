package io.kq.broker.kafka.share;

import io.kq.broker.kafka.ApiHandler;
import io.kq.broker.kafka.ErrorMapping;
import io.kq.broker.kafka.KafkaRequest;
import io.kq.broker.kafka.Reply;
import io.kq.broker.kafka.ServedApi;
import io.kq.broker.kafka.log.LeaderHints;
import io.kq.broker.request.share.ShareRequests;
import io.kq.broker.request.share.ShareSession;
import io.kq.kafka.shaded.common.message.ShareAcknowledgeRequestData;
import io.kq.kafka.shaded.common.message.ShareAcknowledgeResponseData;
import io.kq.kafka.shaded.common.message.ShareAcknowledgeResponseData.NodeEndpoint;
import io.kq.kafka.shaded.common.message.ShareAcknowledgeResponseData.PartitionData;
import io.kq.kafka.shaded.common.message.ShareAcknowledgeResponseData.ShareAcknowledgeTopicResponse;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import io.kq.kafka.shaded.common.protocol.Errors;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** ShareAcknowledge. It responds when the acknowledgements are stored. */
final class ShareAcknowledgeHandler implements ApiHandler<ShareAcknowledgeRequestData> {

    private final ShareRequests shares;

    ShareAcknowledgeHandler(ShareRequests shares) {
        this.shares = shares;
    }

    @Override
    public ServedApi<ShareAcknowledgeRequestData> api() {
        return ServedApi.of(
                ApiKeys.SHARE_ACKNOWLEDGE,
                ShareAcknowledgeRequestData.class,
                1,
                2,
                ErrorMapping.PARTITION);
    }

    @Override
    public CompletionStage<Reply> handle(KafkaRequest<ShareAcknowledgeRequestData> request) {
        ShareAcknowledgeRequestData body = request.body();
        MemberRequest member =
                new MemberRequest(
                        shares, request, body.groupId(), body.memberId(), body.isRenewAck());
        for (var topic : body.topics()) {
            for (var partition : topic.partitions()) {
                TopicIdPartition id = member.name(topic.topicId(), partition.partitionIndex());
                for (var batch : partition.acknowledgementBatches()) {
                    member.add(
                            id, batch.firstOffset(), batch.lastOffset(), batch.acknowledgeTypes());
                }
            }
        }
        List<TopicIdPartition> named = member.named();
        MemberRequest.Step step = member.advance(body.shareSessionEpoch());
        ShareSession session = step.session();
        if (session == null) {
            return request.errorReply(step.error(), step.error().message()).now();
        }
        CompletableFuture<Map<TopicIdPartition, RejectedException>> stored = member.acknowledge();
        if (body.shareSessionEpoch() == MemberRequest.CLOSE) {
            session.close();
        }
        CompletableFuture<Reply> reply =
                stored.thenApply(errors -> reply(request, session, named, errors));
        if (!reply.isDone()) {
            request.onCancel(() -> reply.complete(Reply.none()));
        }
        return reply;
    }

    private Reply reply(
            KafkaRequest<?> request,
            ShareSession session,
            List<TopicIdPartition> named,
            Map<TopicIdPartition, RejectedException> errors) {
        ShareAcknowledgeResponseData response =
                new ShareAcknowledgeResponseData()
                        .setAcquisitionLockTimeoutMs((int) session.lockDuration().toMillis());
        LeaderHints hints = new LeaderHints(shares.image(), request.connection().listenerName());
        for (TopicIdPartition id : named) {
            ShareAcknowledgeTopicResponse topic =
                    response.responses().find(ShareFields.topicId(id));
            if (topic == null) {
                topic = new ShareAcknowledgeTopicResponse().setTopicId(ShareFields.topicId(id));
                response.responses().add(topic);
            }
            PartitionData partition = new PartitionData().setPartitionIndex(id.partition());
            topic.partitions().add(partition);
            RejectedException failure = errors.get(id);
            if (failure != null) {
                Errors error = ShareFields.acknowledgeError(failure);
                partition.setErrorCode(error.code()).setErrorMessage(failure.getMessage());
                LeaderHints.Hint hint = ShareFields.hint(hints, id, error);
                partition
                        .currentLeader()
                        .setLeaderId(hint.nodeId())
                        .setLeaderEpoch(hint.leaderEpoch());
            }
        }
        for (LeaderHints.Node node : hints.nodes()) {
            response.nodeEndpoints()
                    .add(
                            new NodeEndpoint()
                                    .setNodeId(node.id())
                                    .setHost(node.host())
                                    .setPort(node.port())
                                    .setRack(node.rack()));
        }
        return Reply.of(response);
    }
}
