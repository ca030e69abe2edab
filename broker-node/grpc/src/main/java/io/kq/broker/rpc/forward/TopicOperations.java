package io.kq.broker.rpc.forward;

import io.kq.broker.request.admin.Applied;
import io.kq.broker.request.admin.ControllerRequest;
import io.kq.broker.request.admin.CreatedTopic;
import io.kq.broker.request.admin.CreationSummary;
import io.kq.broker.request.admin.Outcome;
import io.kq.broker.rpc.UuidBytes;
import io.kq.v1.CreateTopicResponse;
import io.kq.v1.CreateTopicsRequest;
import io.kq.v1.CreateTopicsResponse;
import io.kq.v1.GetTopicRequest;
import io.kq.v1.PurgeTopicResponse;
import io.kq.v1.TopicServiceGrpc;
import java.util.List;

/** How requests about topics are forwarded. */
final class TopicOperations {

    static final List<OperationCodec<?, ?>> ALL =
            List.of(
                    OperationCodec.of(
                            ControllerRequest.NewTopic.class,
                            TopicServiceGrpc.getCreateTopicMethod(),
                            request -> TopicCodec.toProto(request.id(), request.operation()),
                            TopicOperations::created),
                    OperationCodec.of(
                            ControllerRequest.NewTopics.class,
                            TopicServiceGrpc.getCreateTopicsMethod(),
                            TopicOperations::toProto,
                            TopicOperations::outcomes),
                    OperationCodec.of(
                            ControllerRequest.NewPartitions.class,
                            TopicServiceGrpc.getCreatePartitionsMethod(),
                            request -> TopicCodec.toProto(request.id(), request.operation()),
                            response -> TopicCodec.fromProto(response.getTopic())),
                    OperationCodec.of(
                            ControllerRequest.TopicDeletion.class,
                            TopicServiceGrpc.getDeleteTopicMethod(),
                            request -> TopicCodec.toProto(request.id(), request.operation()),
                            response -> UuidBytes.parse(response.getTopicId(), "topic_id")),
                    OperationCodec.of(
                            ControllerRequest.TopicRestore.class,
                            TopicServiceGrpc.getRestoreTopicMethod(),
                            request -> TopicCodec.toProto(request.id(), request.operation()),
                            response -> UuidBytes.parse(response.getTopicId(), "topic_id")),
                    OperationCodec.of(
                            ControllerRequest.TopicPurge.class,
                            TopicServiceGrpc.getPurgeTopicMethod(),
                            request -> TopicCodec.toProto(request.id(), request.operation()),
                            PurgeTopicResponse::getPurgedCount),
                    OperationCodec.of(
                            ControllerRequest.DescribeTopic.class,
                            TopicServiceGrpc.getGetTopicMethod(),
                            request -> GetTopicRequest.newBuilder().setName(request.name()).build(),
                            response -> TopicCodec.fromProto(response.getTopic())));

    private TopicOperations() {}

    private static CreatedTopic created(CreateTopicResponse response) {
        return new CreatedTopic(
                TopicCodec.fromProto(response.getTopic()),
                response.getCreated(),
                response.getWarningsList());
    }

    private static CreateTopicsRequest toProto(ControllerRequest.NewTopics topics) {
        CreateTopicsRequest.Builder request = CreateTopicsRequest.newBuilder();
        topics.byRequestId()
                .forEach((id, topic) -> request.addTopics(TopicCodec.toProto(id, topic)));
        return request.build();
    }

    private static Applied<List<Outcome<CreationSummary>>> outcomes(CreateTopicsResponse response) {
        return new Applied<>(
                response.getResultsList().stream().map(TopicCodec::fromProto).toList(),
                response.getVersion());
    }
}
