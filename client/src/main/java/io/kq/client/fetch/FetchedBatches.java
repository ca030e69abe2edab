package io.kq.client.fetch;

import io.kq.protocol.record.CompressionCodec;
import io.kq.protocol.record.RecordBatchHeader;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Whole RecordBatches v2, one after the other, as they came: perhaps still in the transport's
 * memory, which is free again once they are taken or dropped. Either is done once, by one owner.
 */
public interface FetchedBatches {

    /** A smaller batch is not worth waking a thread for. */
    int AHEAD_BYTES_MIN = 16 << 10;

    int sizeBytes();

    /** The number in the four bytes from there on. */
    int getInt(int position);

    /** The bytes on the heap, in {@code memory} if they are not there yet. */
    ByteBuffer take(FetchMemory memory);

    /** The very buffer that {@link #take} will give, if they are on the heap already. */
    default @Nullable ByteBuffer peek() {
        return null;
    }

    /** Nobody wants them. */
    void drop();

    /** Whether a helper decompresses such a batch; other codecs are slower with one (ADR 46). */
    static boolean isOpenedAhead(int batchBytes, short attributes) {
        int codec = RecordBatchHeader.codecIdOf(attributes);
        return batchBytes >= AHEAD_BYTES_MIN
                && (codec == CompressionCodec.GZIP.id() || codec == CompressionCodec.ZSTD.id());
    }

    /** Data that is on the heap, from the buffer's position to its limit. */
    static FetchedBatches onHeap(ByteBuffer bytes) {
        return new FetchedBatches() {
            @Override
            public int sizeBytes() {
                return bytes.remaining();
            }

            @Override
            public int getInt(int position) {
                return bytes.getInt(bytes.position() + position);
            }

            @Override
            public ByteBuffer take(FetchMemory memory) {
                return bytes;
            }

            @Override
            public ByteBuffer peek() {
                return bytes;
            }

            @Override
            public void drop() {}
        };
    }
}
