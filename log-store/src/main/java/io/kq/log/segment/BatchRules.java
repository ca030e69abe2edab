package io.kq.log.segment;

import io.kq.protocol.record.RecordBatchHeader;
import org.jspecify.annotations.Nullable;

/**
 * Checks the headers of stored batches, including the fields that the CRC does not cover: the
 * broker assigns the base offset and leader epoch after the producer has computed the CRC.
 * Stateless.
 */
public final class BatchRules {

    /** An expected offset that matches every batch. */
    public static final long ANY_OFFSET = -1;

    /** The problem that is reported for a CRC mismatch. */
    public static final String CRC_PROBLEM = "expected a CRC that matches the batch's contents";

    private BatchRules() {}

    /**
     * The problem that is reported if no segment starts at {@code offset}, where the previous ends.
     */
    public static String segmentProblem(long offset) {
        return "expected a segment for offset " + offset;
    }

    /**
     * Returns why this header cannot start a complete batch, or null if it can.
     *
     * @param bytesLeft the bytes that are available from the start of the batch
     */
    public static @Nullable String shapeProblem(RecordBatchHeader header, long bytesLeft) {
        if (header.lengthBytes()
                < RecordBatchHeader.SIZE_BYTES - RecordBatchHeader.LENGTH_OVERHEAD_BYTES) {
            return "expected a batch, found a length field of " + header.lengthBytes();
        }
        if (header.magic() != RecordBatchHeader.MAGIC) {
            return "expected magic 2, found " + header.magic();
        }
        long sizeBytes = (long) header.lengthBytes() + RecordBatchHeader.LENGTH_OVERHEAD_BYTES;
        if (sizeBytes > bytesLeft) {
            return "expected " + sizeBytes + " bytes of a batch, found " + bytesLeft;
        }
        if (header.baseOffset() < 0 || header.lastOffsetDelta() < 0 || header.recordCount() < 0) {
            return "expected offsets and counts of a batch, found base offset "
                    + header.baseOffset()
                    + ", last offset delta "
                    + header.lastOffsetDelta()
                    + ", record count "
                    + header.recordCount();
        }
        return null;
    }

    /**
     * Returns why this batch cannot follow the previous one, or null if it can.
     *
     * @param expectedOffset the offset after the previous batch, or {@link #ANY_OFFSET}
     * @param lastLeaderEpoch the previous batch's epoch, or -1 if unknown
     */
    public static @Nullable String successionProblem(
            RecordBatchHeader header, long expectedOffset, int lastLeaderEpoch) {
        if (expectedOffset != ANY_OFFSET && header.baseOffset() != expectedOffset) {
            return "expected base offset " + expectedOffset + ", found " + header.baseOffset();
        }
        if (header.leaderEpoch() < lastLeaderEpoch) {
            return "expected a leader epoch of at least "
                    + lastLeaderEpoch
                    + ", found "
                    + header.leaderEpoch();
        }
        return null;
    }
}
