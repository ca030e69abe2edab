package io.kq.broker.partition.follower;

import io.kq.log.PartitionLog;
import io.kq.log.producer.ProducerSnapshot;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Runs the blocking file work of one replica in order. Any thread may submit work. */
public interface FollowerFiles {

    /** Queues {@code work}, which may block, behind all earlier work. Returns at once. */
    void run(Runnable work);

    /**
     * The producers with which the log would {@link #restart} at an offset. Those of a tiered topic
     * come from the leader, because the batches that show them are not copied.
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
