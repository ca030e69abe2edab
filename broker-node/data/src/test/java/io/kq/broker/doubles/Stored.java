package io.kq.broker.doubles;

import io.kq.protocol.record.BatchBytes;
import io.kq.protocol.record.RecordBatchHeader;
import java.nio.ByteBuffer;

/** A batch in a {@link MemoryLog}. */
@SuppressWarnings("ArrayRecordComponent")
record Stored(RecordBatchHeader header, byte[] bytes) {

    static Stored stamped(BatchBytes batch, long end, int leaderEpoch) {
        ByteBuffer bytes = ByteBuffer.allocate(batch.sizeBytes()).put(batch.toContiguous());
        bytes.putLong(RecordBatchHeader.BASE_OFFSET_POSITION, end);
        bytes.putInt(RecordBatchHeader.LEADER_EPOCH_POSITION, leaderEpoch);
        return new Stored(RecordBatchHeader.read(bytes, 0), bytes.array());
    }
}
