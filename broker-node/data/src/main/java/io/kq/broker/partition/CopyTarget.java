package io.kq.broker.partition;

import io.kq.broker.partition.core.follower.LogEnds;
import io.kq.protocol.record.BatchBytes;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * The log of an elected replica, as the destination of a download of its partition's backup. No
 * method blocks.
 */
public interface CopyTarget {

    /** The log's start and end offsets. */
    LogEnds ends();

    /**
     * Whether the download may continue at the log's end. False if the log has turned out not to
     * match the backup.
     */
    boolean mayResume();

    /** Replaces the log with an empty one that starts at {@code offset}. */
    void restartAt(long offset);

    /** Appends downloaded batches. The result completes when their bytes are no longer needed. */
    CompletableFuture<?> append(List<BatchBytes> batches, long nowMillis);
}
