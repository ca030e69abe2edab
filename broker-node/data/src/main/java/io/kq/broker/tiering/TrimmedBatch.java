package io.kq.broker.tiering;

import io.kq.log.compaction.BatchLook;
import io.kq.log.io.LogBytes;
import io.kq.log.remote.format.DamagedObjectException;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.record.BatchFilter;
import io.kq.protocol.record.RecordBatchHeader;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * The first batch of an object, without the records before the object's base offset.
 *
 * @param endPosition of the whole batch in its source
 */
record TrimmedBatch(ByteBuffer bytes, long endPosition) {

    /**
     * Reads the batch at a position, which contains the offset. Blocking.
     *
     * @throws DamagedObjectException its records cannot be parsed
     */
    static TrimmedBatch read(LogBytes source, long position, long offset) throws IOException {
        ByteBuffer start = ByteBuffer.allocate(RecordBatchHeader.SIZE_BYTES);
        source.read(start, position);
        RecordBatchHeader header = RecordBatchHeader.read(start, 0);
        ByteBuffer whole = ByteBuffer.allocate(header.sizeBytes());
        source.read(whole, position);
        whole.flip();
        return new TrimmedBatch(
                header.baseOffset() == offset ? whole : startingAt(whole, offset),
                position + header.sizeBytes());
    }

    private static ByteBuffer startingAt(ByteBuffer batch, long offset) {
        try {
            return BatchLook.into(batch, records -> BatchFilter.startingAt(records, offset));
        } catch (RejectedException e) {
            if (e.code() != ErrorCode.CORRUPT_BATCH) {
                throw e;
            }
            throw new DamagedObjectException(
                    "the batch with offset " + offset + " is damaged: " + e.getMessage());
        }
    }

    /** This batch, and then the later ones of its source. */
    LogBytes followedBy(LogBytes source) {
        int size = bytes.remaining();
        return (target, position) -> {
            int count = (int) Math.max(0, Math.min(target.remaining(), size - position));
            if (count > 0) {
                target.put(bytes.slice(bytes.position() + (int) position, count));
            }
            return target.hasRemaining()
                    ? count + source.read(target, endPosition + position + count - size)
                    : count;
        };
    }
}
