package io.kq.log.index;

import io.kq.protocol.record.RecordBatchHeader;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the batches that get an index entry: the first one seen, the first of each segment, and
 * the next after every 64 KiB. A denser index would add much load on RocksDB, and make a read only
 * three microseconds faster. Not thread-safe.
 */
final class Sampler {

    private static final int BYTES_PER_ENTRY = 64 << 10;

    private long lastSegment = -1;
    private long lastPosition;

    /** Returns the batch's entry, or null if it gets none. */
    @Nullable SparseEntry sample(
            RecordBatchHeader header,
            long segmentBaseOffset,
            int generation,
            long position,
            long maxBefore) {
        if (segmentBaseOffset == lastSegment && position - lastPosition < BYTES_PER_ENTRY) {
            return null;
        }
        lastSegment = segmentBaseOffset;
        lastPosition = position;
        return new SparseEntry(
                header.baseOffset(),
                segmentBaseOffset,
                generation,
                position,
                header.crc(),
                header.leaderEpoch(),
                maxBefore);
    }

    /** Makes the next batch get an entry. */
    void restart() {
        lastSegment = -1;
    }
}
