package io.kq.client;

import io.kq.client.admin.DeletedTopic;
import io.kq.client.admin.TopicRestore;
import io.kq.client.rpc.DeletedTopicCalls;
import io.kq.client.rpc.UnaryCalls;
import io.kq.runtime.RandomSource;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/** The {@link DeletedTopics} of an admin client. */
record DeletedTopicsClient(DeletedTopicCalls calls) implements DeletedTopics {

    DeletedTopicsClient(UnaryCalls unary) {
        this(new DeletedTopicCalls(unary, RandomSource.secure()));
    }

    @Override
    public CompletableFuture<List<DeletedTopic>> list() {
        return calls.list();
    }

    @Override
    public CompletableFuture<UUID> restore(TopicRestore restore) {
        return calls.restore(restore);
    }

    @Override
    public CompletableFuture<Integer> purge(String name, Optional<UUID> topicId) {
        return calls.purge(name, topicId);
    }
}
