package io.kq.broker.partition;

import io.kq.broker.partition.core.follower.LogEnds;
import io.kq.protocol.record.BatchBytes;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** An elected replica that downloads the backup of its partition. Never blocks. */
public interface CopyTarget {

    /** The offsets of its log. */
    LogEnds ends();

    /** False if the log has turned out not to fit the backup. */
    boolean mayResume();

    /** Replaces the log with an empty one. */
    void restartAt(long offset);

    /** Completes when the batches are no longer needed. */
    CompletableFuture<?> append(List<BatchBytes> batches, long nowMillis);
}
