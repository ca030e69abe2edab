package io.kq.broker.rpc.admin;

import io.grpc.stub.StreamObserver;
import io.kq.broker.request.RequestContext;
import io.kq.broker.request.admin.AdminOperations;
import io.kq.broker.request.admin.TopicCreator;
import io.kq.broker.rpc.Answers;
import io.kq.broker.rpc.UuidBytes;
import io.kq.broker.rpc.access.Access;
import io.kq.broker.rpc.forward.TopicCodec;
import io.kq.metadata.MetadataSource;
import io.kq.v1.CreatePartitionsRequest;
import io.kq.v1.CreatePartitionsResponse;
import io.kq.v1.CreateTopicRequest;
import io.kq.v1.CreateTopicResponse;
import io.kq.v1.CreateTopicsRequest;
import io.kq.v1.CreateTopicsResponse;
import io.kq.v1.DeleteTopicRequest;
import io.kq.v1.DeleteTopicResponse;
import io.kq.v1.GetTopicRequest;
import io.kq.v1.GetTopicResponse;
import io.kq.v1.ListDeletedTopicsRequest;
import io.kq.v1.ListDeletedTopicsResponse;
import io.kq.v1.ListTopicsRequest;
import io.kq.v1.ListTopicsResponse;
import io.kq.v1.PurgeTopicRequest;
import io.kq.v1.PurgeTopicResponse;
import io.kq.v1.RestoreTopicRequest;
import io.kq.v1.RestoreTopicResponse;
import io.kq.v1.TopicServiceGrpc.TopicServiceImplBase;
import java.util.List;
import java.util.UUID;

/** The gRPC service for topics. */
public final class TopicService extends TopicServiceImplBase {

    private final MetadataSource metadata;
    private final AdminOperations admin;

    public TopicService(MetadataSource metadata, AdminOperations admin) {
        this.metadata = metadata;
        this.admin = admin;
    }

    @Override
    public void createTopic(
            CreateTopicRequest request, StreamObserver<CreateTopicResponse> observer) {
        Answers.unary(
                observer,
                () -> admin.creator().create(Access.current().context(), creation(request)),
                created ->
                        CreateTopicResponse.newBuilder()
                                .setCreated(created.created())
                                .setTopic(ImageCodec.topic(created.topic(), metadata.image()))
                                .addAllWarnings(created.warnings())
                                .build());
    }

    @Override
    public void createTopics(
            CreateTopicsRequest request, StreamObserver<CreateTopicsResponse> observer) {
        List<TopicCreator.Request> creations =
                request.getTopicsList().stream().map(this::creation).toList();
        Answers.unary(
                observer,
                () -> admin.creator().createAll(Access.current().context(), creations),
                applied ->
                        CreateTopicsResponse.newBuilder()
                                .addAllResults(
                                        applied.reply().stream().map(TopicCodec::toProto).toList())
                                .setVersion(applied.version())
                                .build());
    }

    private TopicCreator.Request creation(CreateTopicRequest request) {
        return new TopicCreator.Request(
                RequestIds.parse(request.getRequestId(), admin.changes()),
                TopicCodec.fromProto(request));
    }

    @Override
    public void getTopic(GetTopicRequest request, StreamObserver<GetTopicResponse> observer) {
        Answers.unary(
                observer,
                () ->
                        admin.catalog()
                                .get(
                                        Access.current().context(),
                                        request.getName(),
                                        request.getAutoCreate()),
                topic ->
                        GetTopicResponse.newBuilder()
                                .setTopic(ImageCodec.topic(topic, metadata.image()))
                                .build());
    }

    @Override
    public void listTopics(ListTopicsRequest request, StreamObserver<ListTopicsResponse> observer) {
        RequestContext context = Access.current().context();
        Answers.unary(
                observer,
                () -> admin.catalog().createMissing(context, request.getNamesList(), false),
                errors -> TopicPages.page(request, context, metadata.image()));
    }

    @Override
    public void deleteTopic(
            DeleteTopicRequest request, StreamObserver<DeleteTopicResponse> observer) {
        UUID id = RequestIds.parse(request.getRequestId(), admin.changes());
        Answers.unary(
                observer,
                () ->
                        admin.topics()
                                .delete(
                                        Access.current().context(),
                                        id,
                                        TopicCodec.fromProto(request)),
                topicId ->
                        DeleteTopicResponse.newBuilder().setTopicId(UuidBytes.of(topicId)).build());
    }

    @Override
    public void createPartitions(
            CreatePartitionsRequest request, StreamObserver<CreatePartitionsResponse> observer) {
        UUID id = RequestIds.parse(request.getRequestId(), admin.changes());
        Answers.unary(
                observer,
                () ->
                        admin.topics()
                                .addPartitions(
                                        Access.current().context(),
                                        id,
                                        TopicCodec.fromProto(request)),
                topic ->
                        CreatePartitionsResponse.newBuilder()
                                .setTopic(ImageCodec.topic(topic, metadata.image()))
                                .build());
    }

    @Override
    public void listDeletedTopics(
            ListDeletedTopicsRequest request, StreamObserver<ListDeletedTopicsResponse> observer) {
        Answers.one(
                observer,
                DeletedTopicPages.page(request, Access.current().context(), metadata.image()));
    }

    @Override
    public void restoreTopic(
            RestoreTopicRequest request, StreamObserver<RestoreTopicResponse> observer) {
        UUID id = RequestIds.parse(request.getRequestId(), admin.changes());
        RequestContext context = Access.current().context();
        Answers.unary(
                observer,
                () -> admin.deletedTopics().restore(context, id, TopicCodec.fromProto(request)),
                topicId ->
                        RestoreTopicResponse.newBuilder()
                                .setTopicId(UuidBytes.of(topicId))
                                .build());
    }

    @Override
    public void purgeTopic(PurgeTopicRequest request, StreamObserver<PurgeTopicResponse> observer) {
        UUID id = RequestIds.parse(request.getRequestId(), admin.changes());
        RequestContext context = Access.current().context();
        Answers.unary(
                observer,
                () -> admin.deletedTopics().purge(context, id, TopicCodec.fromProto(request)),
                count -> PurgeTopicResponse.newBuilder().setPurgedCount(count).build());
    }
}
