package io.kq.log.index;

import io.kq.log.segment.BatchSink;
import io.kq.log.segment.LogTail;
import java.io.IOException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The view of a log that its {@link PartitionIndex} uses to validate and rebuild entries. Any
 * thread; methods block.
 */
public interface IndexedLog {

    /** Whether the log has the entry's batch at the entry's position. */
    boolean holds(SparseEntry entry);

    /**
     * Returns the range of the compacted segment that has replaced the entry's file, or empty if
     * that file was not replaced.
     */
    Optional<ReplacedRange> replacementOf(SparseEntry entry);

    /**
     * Schedules a {@link PartitionIndex#drain} to rebuild discarded or stale rows. Does not block.
     */
    void requestIndexRebuild();

    /** Base offset of the oldest segment. */
    long firstSegmentOffset();

    /** The log's end. Batches before it have been given to {@link PartitionIndex#appended}. */
    LogTail tail();

    /**
     * Passes the batches in {@code [fromOffset, toOffset)} to the sink. Both are batch boundaries.
     *
     * @param hint an entry at or before the first batch, or null to scan from its segment's start
     */
    void forEachBatch(@Nullable SparseEntry hint, long fromOffset, long toOffset, BatchSink sink)
            throws IOException;
}
