package io.kq.broker.partition;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.kq.log.PartitionLog;
import io.kq.log.retention.RetentionPolicy;
import io.kq.protocol.RejectedException;
import io.kq.protocol.record.BatchBytes;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** A part of the node that can keep records beyond their retention or compaction. Any thread. */
public interface Holder {

    /** Finds the log start offset that a policy leads to. May block. */
    @FunctionalInterface
    interface Search<E extends Exception> {
        long retainedFrom(RetentionPolicy policy) throws E;
    }

    /**
     * Its holds against the retention of a partition that this node leads. It searches on the
     * caller's thread, and may then ask other nodes. The result never fails.
     *
     * @param expiredEnd how far retention would go without this holder
     */
    default <E extends Exception> CompletableFuture<List<Hold>> onRetention(
            PartitionLeader leader, RetentionPolicy policy, long expiredEnd, Search<E> search)
            throws E {
        return completedFuture(List.of());
    }

    /** Its holds against the compaction of any replica. May block on the disk. */
    List<Hold> onCompaction(PartitionLog log, long committedEnd);

    /** The same for a follower, whose records can be newer than its metadata. */
    default List<Hold> onFollowerCompaction(PartitionLog log, long committedEnd) {
        return onCompaction(log, committedEnd);
    }

    /**
     * Whether a producer's batch can be appended at once. If not, a worker must validate it, ask
     * again, and wait for {@link #prepare} if the result is the same. Never blocks.
     */
    default boolean isPrepared(PartitionLeader leader, BatchBytes batch) {
        return true;
    }

    /** Stores what it needs to keep the records of such a batch. Never blocks. */
    default CompletableFuture<Void> prepare(PartitionLeader leader) {
        return completedFuture(null);
    }

    /**
     * Sees each batch of a producer before it is appended. Never blocks.
     *
     * @throws RejectedException LIMIT_EXCEEDED: the partition is full of held records
     */
    default void admit(PartitionLeader leader, BatchBytes batch) {}
}
