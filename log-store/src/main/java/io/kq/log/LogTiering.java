package io.kq.log;

import io.kq.log.layout.UnconfirmedStart;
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
     * Returns the producer state, including open transactions, after the batches that end at or
     * before an offset. Empty if the offset is outside the log's segments.
     *
     * @param offset at most the high watermark
     */
    Optional<ProducerSnapshot> producersAt(long offset);

    /**
     * Restarts an empty log at the snapshot's offset, as {@link PartitionLog#beginAt} does, and
     * restores the snapshot's producer state. The caller holds the partition's lock.
     */
    void beginAt(ProducerSnapshot producers);

    /**
     * Excludes the batches before an offset from duplicate detection, because they were inherited
     * from another topic, to which their producers had sent them. The setting is lost when the log
     * is truncated or restarted, so each new leader calls this.
     */
    void inheritBefore(long offset);

    /**
     * Saves a start durably, unless the log has an earlier one at the same manifest.
     *
     * @return the start that the log now has
     * @throws io.kq.protocol.RejectedException STORAGE_FAULT, DISK_FULL
     */
    UnconfirmedStart saveUnconfirmedStart(UnconfirmedStart start);

    /** Deletes what {@link #saveUnconfirmedStart} has saved, and fails in the same ways. */
    void deleteUnconfirmedStart();

    /** Whether any offset that the log still has was covered by a compaction pass. Never blocks. */
    boolean hasCompactedRecords();

    /** Where the last compaction pass ended. Never blocks. */
    long compactedEndOffset();

    /**
     * Describes the segments, oldest first, with their records' timestamps. This is the input for
     * the topic's total retention, which covers local and remote data.
     */
    List<SegmentFacts> segments();

    /**
     * Describes the segments for local retention: as {@link #segments}, but each timestamp is
     * capped at the file's modification time. Otherwise a timestamp in the future would keep an
     * uploaded segment on disk.
     */
    List<SegmentFacts> segmentsByArrival();
}
