package io.kq.broker.partition.follower;

import io.kq.log.PartitionLog;
import io.kq.log.producer.ProducerSnapshot;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Runs the blocking disk I/O of one replica in order. Any thread may submit work. */
public interface ReplicaIo {

    /** Queues {@code work}, which may block, behind all earlier work. Returns at once. */
    void run(Runnable work);

    /**
     * The producer state for a {@link #restart} at an offset; empty if none is needed or known. For
     * a tiered topic it comes from the leader, because the follower does not copy the earlier
     * batches from which it could be rebuilt.
     */
    default CompletableFuture<Optional<ProducerSnapshot>> producersAt(long startOffset) {
        return CompletableFuture.completedFuture(Optional.empty());
    }

    /**
     * Replaces the log with an empty one. Blocks, so it may be called only within {@link #run}.
     *
     * @throws io.kq.protocol.RejectedException DISK_FULL, STORAGE_FAULT: there may be no log now
     */
    PartitionLog restart(long startOffset, Optional<ProducerSnapshot> producers);
}
