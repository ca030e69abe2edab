package io.kq.client;

import io.kq.protocol.TopicPartition;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Reads records of the partitions that it has, however it came to them. One thread at a time,
 * except {@link #wakeup} and where a method says so.
 *
 * <p>The readers of a process share threads and connections once there are more of them than
 * processors. What is done at the end of a future that one of them gives is done on such a thread:
 * it must not wait, which would hold up others too.
 */
public interface KqReader extends AutoCloseable {

    /** Goes on elsewhere in an assigned partition. */
    void seek(TopicPartition partition, KqConsumer.Position position);

    void pause(Set<TopicPartition> partitions);

    void resume(Set<TopicPartition> partitions);

    /** Offset of the next record that {@link #poll} gives for the partition. */
    long position(TopicPartition partition);

    /**
     * First and next offset of a partition now: [log start, high watermark). With {@code
     * READ_COMMITTED} it ends at the last stable offset.
     */
    Map<TopicPartition, KqConsumer.Range> offsets(Set<TopicPartition> partitions);

    /**
     * Records that arrived, in order per partition; waits for the first one at most {@code
     * timeout}; may be empty. An interrupted thread does not wait, and stays interrupted. Leader
     * changes and lost nodes are retried inside, without an end: {@link #stalls} tells of them.
     *
     * @throws RejectedException TOPIC_NOT_FOUND (deleted meanwhile), OFFSET_OUT_OF_RANGE,
     *     CORRUPT_BATCH; STORAGE_FAULT if the leader's disk is broken or its data are damaged, at
     *     once where there is no other replica, else after the client's request timeout. All
     *     records before were given; thrown again each time, until the partition is sought (also to
     *     where it is: to try again), paused or no longer assigned
     */
    List<ConsumerRecord> poll(Duration timeout);

    /**
     * As {@link #poll}, but keys and values are not copied: they can be read until the next poll of
     * either kind. For who parses records at once, or wants few of them. One call gives records of
     * one partition.
     */
    List<RecordView> pollViews(Duration timeout);

    /**
     * Assigned partitions that cannot be read now, and why: what {@link #poll} is silent about
     * while it goes on trying. Without those that it throws for. Any thread.
     */
    Map<TopicPartition, Stall> stalls();

    /**
     * Where reading had to go on elsewhere since this was asked the last time, by the reset policy:
     * a position whose records were deleted goes on at the first one that exists, and one before
     * which records were lost at the first one that was written since, whatever the policy says but
     * {@code NONE}. One for each partition.
     */
    List<Jump> takeJumps();

    /**
     * Reading went on elsewhere than behind the last record. What lies between is not given: it was
     * deleted before it was read ({@code from < to}), or the log is another one from {@code to} on,
     * as after the loss of its last replica ({@code from > to}).
     *
     * @param from the next offset that was to be read
     * @param to the next one that is
     */
    record Jump(TopicPartition partition, long from, long to) {}

    /** Makes the current or next {@link #poll} return at once. Any thread. */
    void wakeup();

    /** Ends it and frees everything. In a callback it returns before that is done. */
    @Override
    void close();
}
