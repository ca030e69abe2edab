package io.kq.log.segment;

import io.kq.protocol.record.RecordBatchHeader;

/** Receives a log's batches in offset order during a scan of its files. */
@FunctionalInterface
public interface BatchSink {

    /** Receives a batch's header and its position in the segment. */
    void onBatch(RecordBatchHeader header, Segment segment, long position);
}
