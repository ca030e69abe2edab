package io.kq.log;

import io.kq.log.producer.ProducerSnapshot;
import io.kq.log.retention.SegmentFacts;
import java.util.List;
import java.util.Optional;

/** What tiered storage needs of a {@link PartitionLog} beside its batches. Blocking; any thread. */
public interface LogTiering {

    /**
     * The producers and open transactions after the batches that end at or before an offset. Empty
     * if the offset is outside the log's segments.
     *
     * @param offset at most the high watermark
     */
    Optional<ProducerSnapshot> producersAt(long offset);

    /**
     * As {@link PartitionLog#beginAt} at the snapshot's offset, with its producers. Under the lock
     * of the caller that owns the partition.
     */
    void beginAt(ProducerSnapshot producers);

    /**
     * Makes no append a duplicate of a batch before an offset, because those were sent to another
     * topic. It holds until the log is truncated or restarted, so each new leader calls it.
     */
    void inheritBefore(long offset);

    /** Whether a compaction pass has covered offsets that the log still has. Never blocks. */
    boolean hasCompactedRecords();

    /** Where the last compaction pass ended. Never blocks. */
    long compactedEndOffset();

    /** The segments, oldest first, as total retention sees them. */
    List<SegmentFacts> segments();

    /**
     * The same for local retention, where no segment is younger than its file: a timestamp in the
     * future must not keep an uploaded segment on the disk.
     */
    List<SegmentFacts> segmentsByArrival();
}
