package io.kq.client;

import io.kq.client.admin.DeletedTopic;
import io.kq.client.admin.TopicRestore;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/** The deleted topics whose records are still in the object store. Needs kq 0.4.0. Any thread. */
public interface DeletedTopics {

    /** Sorted by name, then by the time of deletion. */
    CompletableFuture<List<DeletedTopic>> list();

    /** Returns the restored topic's new id. Fails with TOPIC_NOT_FOUND, or as a creation does. */
    CompletableFuture<UUID> restore(TopicRestore restore);

    /**
     * Has the objects deleted, and returns of how many topics. Fails with TOPIC_NOT_FOUND.
     *
     * @param topicId empty: all deleted topics of that name
     */
    CompletableFuture<Integer> purge(String name, Optional<UUID> topicId);
}
