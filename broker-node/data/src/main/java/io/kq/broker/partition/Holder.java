package io.kq.broker.partition;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.kq.log.PartitionLog;
import io.kq.log.retention.RetentionPolicy;
import io.kq.protocol.RejectedException;
import io.kq.protocol.record.BatchBytes;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * A component that can keep records from being removed by retention or compaction, such as the
 * share groups or a mirror. It does so by returning {@link Hold}s, each with the first offset that
 * must stay. Any thread may call it.
 */
public interface Holder {

    /** Finds the log start offset that a policy leads to. May block. */
    @FunctionalInterface
    interface Search<E extends Exception> {
        long retainedFrom(RetentionPolicy policy) throws E;
    }

    /**
     * Returns the holds that limit retention in a partition that this node leads. It runs {@code
     * search} on the caller's thread, and may then ask other nodes. The future never fails.
     *
     * @param expiredEnd the offset up to which retention would delete without this holder
     */
    default <E extends Exception> CompletableFuture<List<Hold>> onRetention(
            PartitionLeader leader, RetentionPolicy policy, long expiredEnd, Search<E> search)
            throws E {
        return completedFuture(List.of());
    }

    /** Returns the holds that limit the compaction of a replica. May block on the disk. */
    List<Hold> onCompaction(PartitionLog log, long committedEnd);

    /** Like {@link #onCompaction}, for a follower, whose log can be newer than its metadata. */
    default List<Hold> onFollowerCompaction(PartitionLog log, long committedEnd) {
        return onCompaction(log, committedEnd);
    }

    /**
     * Whether a producer's batch can be appended without {@link #prepare}. If not, the caller
     * validates the batch on a worker thread and asks again. If the result is still false, it waits
     * for {@link #prepare}. Never blocks.
     */
    default boolean isPrepared(PartitionLeader leader, BatchBytes batch) {
        return true;
    }

    /**
     * Stores what this holder needs in order to hold the records of a batch for which {@link
     * #isPrepared} was false. Never blocks.
     */
    default CompletableFuture<Void> prepare(PartitionLeader leader) {
        return completedFuture(null);
    }

    /**
     * Checks a producer's batch before it is appended. Never blocks.
     *
     * @throws RejectedException LIMIT_EXCEEDED if held records keep the partition above its size
     *     limit
     */
    default void admit(PartitionLeader leader, BatchBytes batch) {}
}
