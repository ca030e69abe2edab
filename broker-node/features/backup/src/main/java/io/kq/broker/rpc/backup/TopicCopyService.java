package io.kq.broker.rpc.backup;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.grpc.stub.StreamObserver;
import io.kq.broker.request.admin.DeletedTopicAdmin;
import io.kq.broker.restore.TopicCopies;
import io.kq.broker.rpc.Answers;
import io.kq.broker.rpc.ControllerCalls;
import io.kq.broker.rpc.UuidBytes;
import io.kq.broker.rpc.access.Access;
import io.kq.metadata.MetadataQuorum;
import io.kq.v1.CopyTopicRequest;
import io.kq.v1.CopyTopicResponse;
import io.kq.v1.TopicCopyServiceGrpc;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** The gRPC service that copies topics from restore points. The active controller does the work. */
public final class TopicCopyService extends TopicCopyServiceGrpc.TopicCopyServiceImplBase {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final ControllerCalls controller;
    private final DeletedTopicAdmin deletedTopics;
    private final TopicCopies copies;

    public TopicCopyService(
            ControllerCalls controller, DeletedTopicAdmin deletedTopics, TopicCopies copies) {
        this.deletedTopics = deletedTopics;
        this.controller = controller;
        this.copies = copies;
    }

    @Override
    public void copyTopic(CopyTopicRequest request, StreamObserver<CopyTopicResponse> observer) {
        String name = request.getName();
        String newName = request.getNewName().isEmpty() ? name : request.getNewName();
        deletedTopics.authorizeRestore(Access.current().context(), name, newName);
        Function<MetadataQuorum, CompletableFuture<CopyTopicResponse>> local =
                voter ->
                        completedFuture(voter)
                                .thenCompose(active ->
                                        copies.poll(active, name, request.getAtMs(), newName))
                                .thenApply(TopicCopyService::response);
        Answers.unary(
                observer,
                () ->
                        controller.forCaller(
                                TopicCopyServiceGrpc.getCopyTopicMethod(), request, local, TIMEOUT),
                response -> response);
    }

    private static CopyTopicResponse response(TopicCopies.Progress progress) {
        CopyTopicResponse.Builder response =
                CopyTopicResponse.newBuilder()
                        .setCopiedBytes(progress.copiedBytes())
                        .setTotalBytes(progress.totalBytes());
        progress.topicId().map(UuidBytes::of).ifPresent(response::setTopicId);
        return response.build();
    }
}
