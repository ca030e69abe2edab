package io.kq.client;

import io.kq.client.admin.DeletedTopic;
import io.kq.client.admin.DeletedTopicDescription;
import io.kq.client.admin.TopicRestore;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.DoubleConsumer;

/**
 * Lists, restores and purges the deleted topics whose records are still in the object store. Needs
 * kq 0.4.0. Thread-safe.
 */
public interface DeletedTopics {

    /** Lists the deleted topics, sorted by name and then by the time of deletion. */
    CompletableFuture<List<DeletedTopic>> list();

    /**
     * Like {@link #list}, but also says what a restore of each topic would and would not bring
     * back.
     */
    default CompletableFuture<List<DeletedTopicDescription>> describe() {
        return list().thenApply(all ->
                all.stream()
                        .map(topic ->
                                new DeletedTopicDescription(
                                        topic, 0, 0, Optional.empty(), List.of()))
                        .toList());
    }

    /**
     * Restores a topic and returns its new id. Fails with TOPIC_NOT_FOUND, or with any error of
     * topic creation.
     */
    CompletableFuture<UUID> restore(TopicRestore restore);

    /**
     * Schedules the objects of deleted topics for deletion, and returns the number of topics. Fails
     * with TOPIC_NOT_FOUND.
     *
     * @param topicId if empty, all deleted topics of that name are purged
     */
    CompletableFuture<Integer> purge(String name, Optional<UUID> topicId);

    /**
     * Copies a topic from the last restore point up to the given time. The call has no timeout. The
     * copy is listed as a deleted topic, whose id is returned: pass {@code restore.withTopicId(id)}
     * to {@link #restore}. Needs {@code metadata.version} 9.
     *
     * @param progress receives the copied fraction about once a second, and must not block
     */
    default CompletableFuture<UUID> copyFromPoint(
            TopicRestore restore, Instant at, DoubleConsumer progress) {
        return CompletableFuture.failedFuture(
                new RejectedException(
                        ErrorCode.UNSUPPORTED, "This implementation cannot copy topics."));
    }
}
