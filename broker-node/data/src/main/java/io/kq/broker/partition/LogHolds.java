package io.kq.broker.partition;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.kq.broker.compaction.CompactedPartition;
import io.kq.protocol.RejectedException;
import io.kq.protocol.record.BatchBytes;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/** Keeps retention and compaction from removing records that are still needed. Any thread. */
public interface LogHolds {

    /** A {@link #holdMillis} with which nothing is held. */
    long OFF = -1;

    LogHolds NONE =
            new LogHolds() {
                @Override
                public long holdMillis(UUID topicId) {
                    return OFF;
                }

                @Override
                public CompletableFuture<Long> deletableEnd(PartitionLeader leader, Expiry expiry) {
                    return completedFuture(expiry.end());
                }

                @Override
                public CompactedPartition bounded(CompactedPartition partition) {
                    return partition;
                }
            };

    /**
     * What retention would delete.
     *
     * @param end the log start offset without any hold
     * @param forcedEnd the records before it exceed the size limit or the longest hold
     * @param oversizeEnd the records before it exceed the size limit
     */
    record Expiry(long end, long forcedEnd, long oversizeEnd) {}

    /**
     * Sees each batch of a producer before it is appended. Never blocks.
     *
     * @throws RejectedException LIMIT_EXCEEDED: the partition is full of held records
     */
    default void admit(PartitionLeader leader, BatchBytes batch) {}

    /** How much longer than its retention a record may be kept, or {@link #OFF}. Never blocks. */
    long holdMillis(UUID topicId);

    /** How far the log start may move now. It may ask other nodes, but never blocks or fails. */
    CompletableFuture<Long> deletableEnd(PartitionLeader leader, Expiry expiry);

    /** The part of a replica that may be compacted now. May block on the disk. */
    CompactedPartition bounded(CompactedPartition partition);
}
