package io.kq.client;

import io.kq.protocol.TopicPartition;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The methods that {@link KqConsumer} and {@link KqGroupConsumer} share for reading their assigned
 * partitions. A consumer is not thread-safe, except for {@link #wakeup} and the methods that say
 * so.
 *
 * <p>Once a process has more consumers than processors, they share I/O threads and connections.
 * Callbacks of a consumer's futures run on such a thread and must not block, or they stall other
 * consumers too.
 */
public interface KqReader extends AutoCloseable {

    /** Moves the position in an assigned partition. */
    void seek(TopicPartition partition, KqConsumer.Position position);

    /** Stops returning records of these partitions until they are resumed. */
    void pause(Set<TopicPartition> partitions);

    /** Resumes paused partitions. */
    void resume(Set<TopicPartition> partitions);

    /** Returns the offset of the next record that {@link #poll} returns for the partition. */
    long position(TopicPartition partition);

    /**
     * Returns each partition's current log start offset and high watermark. With {@code
     * READ_COMMITTED}, the range ends at the last stable offset.
     */
    Map<TopicPartition, KqConsumer.Range> offsets(Set<TopicPartition> partitions);

    /**
     * Returns the fetched records, in order per partition. It waits up to {@code timeout} for the
     * first one, and may return an empty list. An interrupted thread does not wait, and stays
     * interrupted. The consumer retries indefinitely after leader changes and node failures, and
     * {@link #stalls} reports the affected partitions.
     *
     * <p>A partition's error is thrown only after all its earlier records were returned. Every poll
     * throws it again until the partition is paused or unassigned, or until a {@link #seek}. To
     * retry, seek to the current position.
     *
     * @throws RejectedException TOPIC_NOT_FOUND if the topic was deleted, OFFSET_OUT_OF_RANGE or
     *     CORRUPT_BATCH; STORAGE_FAULT if the leader's disk has failed or its data is corrupt,
     *     immediately if there is no other replica and otherwise after the request timeout
     */
    List<ConsumerRecord> poll(Duration timeout);

    /**
     * Like {@link #poll}, but without copying keys and values, which stay readable only until the
     * next poll of either kind. Use it to parse records immediately, or to keep only a few of them.
     * One call returns records of one partition.
     */
    List<RecordView> pollViews(Duration timeout);

    /**
     * Returns the assigned partitions that cannot be read now, with the errors that {@link #poll}
     * is retrying silently. Partitions for which it throws are omitted. Any thread may call it.
     */
    Map<TopicPartition, Stall> stalls();

    /**
     * Returns and clears the automatic offset resets since the last call, at most one per
     * partition. With any reset policy except {@code NONE}, a position whose records were deleted
     * moves to the log start offset, and a position before which records were lost moves to the
     * first record that was written after the loss.
     */
    List<Jump> takeJumps();

    /**
     * An automatic offset reset. If {@code from < to}, the records in between were deleted before
     * the consumer read them. If {@code from > to}, the log has diverged at {@code to}, as after
     * the loss of its last replica.
     *
     * @param from the position before the reset
     * @param to the position after the reset
     */
    record Jump(TopicPartition partition, long from, long to) {}

    /**
     * Makes the current or next {@link #poll} return immediately. Unlike in Kafka, that poll does
     * not throw. Any thread may call it.
     */
    void wakeup();

    /**
     * Closes the consumer and releases all resources. In a callback, it returns without waiting for
     * that.
     */
    @Override
    void close();
}
