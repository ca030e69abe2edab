package io.kq.log;

import io.kq.log.producer.ProducerSnapshot;
import io.kq.log.retention.SegmentFacts;
import java.util.List;
import java.util.Optional;

/**
 * The operations that tiered storage needs of a {@link PartitionLog}, apart from reading batches.
 * They block and may run on any thread.
 */
public interface LogTiering {

    /**
     * The producers and open transactions after the batches that end at or before an offset. Empty
     * if the offset is outside the log's segments.
     *
     * @param offset at most the high watermark
     */
    Optional<ProducerSnapshot> producersAt(long offset);

    /**
     * As {@link PartitionLog#beginAt} at the snapshot's offset, and restores the snapshot's
     * producers. The caller holds the partition's lock.
     */
    void beginAt(ProducerSnapshot producers);

    /**
     * Stops treating appends as duplicates of the batches before an offset, because those were sent
     * to another topic. This lasts until the log is truncated or restarted, so each new leader
     * calls it.
     */
    void inheritBefore(long offset);

    /** Whether a compaction pass has covered offsets that the log still has. Never blocks. */
    boolean hasCompactedRecords();

    /** Where the last compaction pass ended. Never blocks. */
    long compactedEndOffset();

    /** The segments, oldest first, as total retention sees them. */
    List<SegmentFacts> segments();

    /**
     * The segments as local retention sees them: none is newer than its file's modification time. A
     * timestamp in the future must not keep an uploaded segment on disk.
     */
    List<SegmentFacts> segmentsByArrival();
}
