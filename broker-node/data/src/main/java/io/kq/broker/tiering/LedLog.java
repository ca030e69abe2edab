package io.kq.broker.tiering;

import io.kq.broker.partition.CleanupPlan;
import io.kq.broker.partition.Holder;
import io.kq.broker.partition.LogHolds;
import io.kq.log.producer.ProducerSnapshot;
import io.kq.log.remote.ObjectStoreException;
import io.kq.log.retention.RetentionPolicy;
import io.kq.log.retention.SegmentFacts;
import io.kq.log.slice.LogSlice;
import io.kq.protocol.TopicIdPartition;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The local log of a partition in one leader epoch. Any thread; may block on the disk. */
interface LedLog {

    TopicIdPartition id();

    int leaderEpoch();

    /** False once the epoch is over, and while no controller answers. */
    boolean isLeading();

    long localStartOffset();

    /** Everything before it is committed, and belongs to no open transaction. */
    long stableEndOffset();

    long highWatermark();

    long logEndOffset();

    /** Where the last compaction pass ended. */
    long compactedEndOffset();

    /** From an offset to the log end, roughly. */
    long bytesFrom(long offset);

    List<SegmentFacts> segments();

    /** Batches of one segment that end at or before {@code toOffset}, read as committed. */
    LogSlice read(long fromOffset, long toOffset, int maxBytes);

    Optional<ProducerSnapshot> producersAt(long offset);

    /** As {@link LogHolds#planRetention}. */
    CompletableFuture<CleanupPlan> planRetention(
            RetentionPolicy policy, Holder.Search<ObjectStoreException> search)
            throws ObjectStoreException;

    /** As {@link io.kq.broker.partition.PartitionLeader#onStoreCompared}. */
    void onStoreCompared(long generation, Optional<String> laterUploads);

    /** Deletes the records before an offset on all replicas. */
    void deleteBefore(long offset);
}
