package io.kq.broker.partition.follower;

import io.kq.log.PartitionLog;
import io.kq.log.producer.ProducerSnapshot;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Work on the files of a follower's log. Any thread; never blocks. */
public interface FollowerFiles {

    /** Runs {@code work}, which may block, after all that was asked for before. */
    void run(Runnable work);

    /**
     * The producers with which the log would {@link #restart} at an offset. Those of a tiered topic
     * come from the leader, because the batches that show them are not copied.
     */
    default CompletableFuture<Optional<ProducerSnapshot>> producersAt(long startOffset) {
        return CompletableFuture.completedFuture(Optional.empty());
    }

    /**
     * Deletes the log and begins an empty one. Blocking, in {@link #run} only.
     *
     * @throws io.kq.protocol.RejectedException DISK_FULL, STORAGE_FAULT: there may be no log now
     */
    PartitionLog restart(long startOffset, Optional<ProducerSnapshot> producers);
}
