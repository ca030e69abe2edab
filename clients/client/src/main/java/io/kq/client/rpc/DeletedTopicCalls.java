package io.kq.client.rpc;

import com.google.protobuf.ByteString;
import io.kq.client.admin.DeletedTopic;
import io.kq.client.admin.DeletedTopicDescription;
import io.kq.client.admin.TopicRestore;
import io.kq.runtime.RandomSource;
import io.kq.v1.CopyTopicRequest;
import io.kq.v1.ListDeletedTopicsRequest;
import io.kq.v1.ListDeletedTopicsResponse;
import io.kq.v1.PurgeTopicRequest;
import io.kq.v1.PurgeTopicResponse;
import io.kq.v1.RestoreTopicRequest;
import io.kq.v1.TopicCopyServiceGrpc;
import io.kq.v1.TopicServiceGrpc;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.DoubleConsumer;

/** The calls about deleted topics. Any thread; futures complete on the loop. */
public record DeletedTopicCalls(UnaryCalls calls, RandomSource random) {

    private static final int PAGE_SIZE = 1000;

    public CompletableFuture<List<DeletedTopicDescription>> describe() {
        return Pages.all(
                token ->
                        calls.callNewer(
                                TopicServiceGrpc.getListDeletedTopicsMethod(),
                                ListDeletedTopicsRequest.newBuilder()
                                        .setPageSize(PAGE_SIZE)
                                        .setPageToken(token)
                                        .build()),
                ListDeletedTopicsResponse::getNextPageToken,
                page -> page.getTopicsList().stream().map(DeletedTopicCalls::description));
    }

    private static DeletedTopic topic(io.kq.v1.DeletedTopic topic) {
        return new DeletedTopic(
                topic.getName(),
                AdminMapping.uuid(topic.getTopicId()),
                topic.getPartitionCount(),
                topic.getReplicationFactor(),
                Instant.ofEpochMilli(topic.getDeletedAtMs()),
                Instant.ofEpochMilli(topic.getPurgeAtMs()),
                topic.getOffsetCount(),
                topic.getSizeBytes());
    }

    private static DeletedTopicDescription description(io.kq.v1.DeletedTopic topic) {
        return new DeletedTopicDescription(
                topic(topic),
                topic.getGroupCount(),
                topic.getLostOffsetCount(),
                Optional.of(topic.getPointAtMs())
                        .filter(millis -> millis > 0)
                        .map(Instant::ofEpochMilli),
                topic.getWarningsList());
    }

    public CompletableFuture<UUID> restore(TopicRestore restore) {
        String requestId = random.nextUuid().toString();
        RestoreTopicRequest.Builder request =
                RestoreTopicRequest.newBuilder()
                        .setRequestId(requestId)
                        .setName(restore.name())
                        .setNewName(restore.newName())
                        .setSkipPositions(restore.skipPositions())
                        .setReplicationFactor(restore.replicationFactor())
                        .putAllConfigs(restore.configs());
        restore.topicId().map(DeletedTopicCalls::bytes).ifPresent(request::setTopicId);
        return calls.call(TopicServiceGrpc.getRestoreTopicMethod(), request.build(), requestId)
                .thenApply(response -> AdminMapping.uuid(response.getTopicId()));
    }

    public CompletableFuture<Integer> purge(String name, Optional<UUID> topicId) {
        String requestId = random.nextUuid().toString();
        PurgeTopicRequest.Builder request =
                PurgeTopicRequest.newBuilder().setRequestId(requestId).setName(name);
        topicId.map(DeletedTopicCalls::bytes).ifPresent(request::setTopicId);
        return calls.call(TopicServiceGrpc.getPurgeTopicMethod(), request.build(), requestId)
                .thenApply(PurgeTopicResponse::getPurgedCount);
    }

    public CompletableFuture<UUID> copyFromPoint(
            TopicRestore restore, Instant at, DoubleConsumer progress) {
        CompletableFuture<UUID> result = new CompletableFuture<>();
        poll(
                CopyTopicRequest.newBuilder()
                        .setName(restore.name())
                        .setNewName(restore.newName())
                        .setAtMs(at.toEpochMilli())
                        .build(),
                progress,
                result);
        return result;
    }

    /** The node paces the calls. */
    private void poll(
            CopyTopicRequest request, DoubleConsumer progress, CompletableFuture<UUID> result) {
        var unused =
                calls.callNewer(TopicCopyServiceGrpc.getCopyTopicMethod(), request)
                        .thenAccept(response -> {
                            if (!response.getTopicId().isEmpty()) {
                                result.complete(AdminMapping.uuid(response.getTopicId()));
                            } else if (!result.isDone()) {
                                progress.accept(
                                        (double) response.getCopiedBytes()
                                                / Math.max(1, response.getTotalBytes()));
                                poll(request, progress, result);
                            }
                        })
                        .exceptionally(failure -> {
                            result.completeExceptionally(failure);
                            return null;
                        });
    }

    private static ByteString bytes(UUID id) {
        return ByteString.copyFrom(
                ByteBuffer.allocate(2 * Long.BYTES)
                        .putLong(id.getMostSignificantBits())
                        .putLong(id.getLeastSignificantBits())
                        .array());
    }
}
