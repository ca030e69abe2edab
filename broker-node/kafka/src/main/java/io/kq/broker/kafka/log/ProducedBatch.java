package io.kq.broker.kafka.log;

import io.kq.kafka.shaded.common.record.internal.BaseRecords;
import io.kq.kafka.shaded.common.record.internal.MemoryRecords;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.record.BatchBytes;
import io.kq.protocol.record.CompressionCodec;
import io.kq.protocol.record.RecordBatchHeader;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** The {@code records} field of one partition of a Produce request. */
final class ProducedBatch {

    /** Older clients cannot have written zstd on purpose (KIP-110). */
    private static final int ZSTD_VERSION = 7;

    private ProducedBatch() {}

    /**
     * A view of the one batch that the field must hold.
     *
     * @throws RejectedException CORRUPT_BATCH, UNSUPPORTED_COMPRESSION
     */
    static BatchBytes of(@Nullable BaseRecords records, int version) {
        ByteBuffer bytes =
                records instanceof MemoryRecords memory ? memory.buffer() : ByteBuffer.allocate(0);
        int magicPosition = bytes.position() + RecordBatchHeader.MAGIC_POSITION;
        if (magicPosition < bytes.limit() && bytes.get(magicPosition) != RecordBatchHeader.MAGIC) {
            throw invalid(
                    "only batches with magic 2 are accepted, not magic "
                            + bytes.get(magicPosition));
        }
        if (bytes.remaining() < RecordBatchHeader.SIZE_BYTES) {
            throw invalid(
                    "a partition needs one record batch of at least 61 bytes, not "
                            + bytes.remaining());
        }
        BatchBytes batch = BatchBytes.owning(new ByteBuffer[] {bytes});
        if (batch.header().sizeBytes() != batch.sizeBytes()) {
            throw invalid(
                    "a partition needs exactly one record batch, but the first declares "
                            + batch.header().sizeBytes()
                            + " of the "
                            + batch.sizeBytes()
                            + " bytes");
        }
        if (version < ZSTD_VERSION && batch.header().codecId() == CompressionCodec.ZSTD.id()) {
            throw new RejectedException(
                    ErrorCode.UNSUPPORTED_COMPRESSION,
                    "zstd needs Produce version " + ZSTD_VERSION);
        }
        return batch;
    }

    private static RejectedException invalid(String problem) {
        return new RejectedException(ErrorCode.CORRUPT_BATCH, problem);
    }
}
