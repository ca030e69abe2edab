package io.kq.broker.request.redrive;

import io.kq.protocol.TopicPartition;
import io.kq.protocol.record.BatchRecord;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.UUID;

/**
 * The cluster as one client may use it: each call is authorized and charged as that client's own.
 * Methods block, and throw {@link io.kq.protocol.RejectedException}.
 */
public interface ClientLog extends AutoCloseable {

    /** A consumer group's offset in one partition. */
    record Commit(long offset, String metadata) {
        public static final Commit NONE = new Commit(-1, "");
    }

    /** Records in order, and where the next fetch starts. */
    record Fetched(List<BatchRecord> records, long nextOffset) {}

    /** The first offset of each partition. */
    SortedMap<Integer, Long> starts(String topic);

    /** The end offset of each partition. */
    SortedMap<Integer, Long> ends(String topic);

    /** Some records from an offset on: at least one, if there is any. */
    Fetched fetch(TopicPartition partition, Optional<UUID> topicId, long offset, int bytesMax);

    /** Appends the key, value and headers with the broker's time, and waits for the commit. */
    void produce(TopicPartition partition, BatchRecord record);

    /** A consumer group's offsets in a topic; empty if there is no such group. */
    Map<Integer, Commit> committed(String groupId, String topic);

    /** Fails with FAILED_PRECONDITION unless the group has the {@code expected} one. */
    void commit(String groupId, TopicPartition partition, Commit expected, Commit next);

    /** Releases the memory of the fetched records. */
    @Override
    void close();
}
