package io.kq.client.fetch;

import io.kq.client.metadata.OffsetQuery;
import io.kq.protocol.TopicPartition;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/** Port to the leaders' answers about offsets; made by the rpc room. Any thread. */
public interface OffsetLookup {

    /**
     * One offset per query, -1 where no record is that young. Retries until the request timeout;
     * fails with a {@link io.kq.protocol.RejectedException}.
     */
    default CompletableFuture<Map<TopicPartition, Long>> find(List<OffsetQuery> queries) {
        Map<TopicPartition, Long> found = new ConcurrentHashMap<>();
        return find(queries, found::put).thenApply(done -> found);
    }

    /**
     * The same, but each answer is given as it comes, on the loop: a partition without a leader
     * holds up no other.
     */
    CompletableFuture<Void> find(List<OffsetQuery> queries, Answers answers);

    /** The same kind of offset of each partition. The kind takes no timestamp. */
    default CompletableFuture<Map<TopicPartition, Long>> findAll(
            Set<TopicPartition> partitions, OffsetQuery.Kind kind) {
        return find(partitions.stream().map(one -> new OffsetQuery(one, kind, 0)).toList());
    }

    /** Told of each partition's offset. */
    @FunctionalInterface
    interface Answers {
        void onOffset(TopicPartition partition, long offset);
    }
}
