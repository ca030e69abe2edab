package io.kq.broker.kafka;

import io.kq.kafka.shaded.common.record.internal.BaseRecords;
import io.kq.kafka.shaded.common.record.internal.RecordsSend;
import io.kq.log.slice.LogSlice;

/**
 * A slice of a log as the {@code records} field of a response. The connection sends it without a
 * copy where it can. It does so on its event loop, so the slice must be hot or already verified.
 */
public record SliceRecords(LogSlice slice) implements BaseRecords, AutoCloseable {

    @Override
    public int sizeInBytes() {
        return slice.sizeBytes();
    }

    /** Belongs to Kafka's network layer, which kq does not use. */
    @Override
    public RecordsSend<? extends BaseRecords> toSend() {
        throw new UnsupportedOperationException("a log slice is sent by kq's own connection");
    }

    @Override
    public void close() {
        slice.close();
    }
}
