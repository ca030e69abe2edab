package io.kq.log.producer;

import io.kq.protocol.record.RecordBatchHeader;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * Tells a retry from another batch with the same producer id, epoch and sequence. A fingerprint has
 * a checksum of the batch's records in its high half, and the low half of its base timestamp. Pure.
 *
 * <p>The batch's own CRC would not do, because it also covers the header's timestamps. Some clients
 * set those for each attempt, and the leader does with LogAppendTime.
 */
final class Fingerprint {

    /** Of a batch that compaction has changed, or that a snapshot of an earlier release lists. */
    static final long UNKNOWN = 0;

    /** Of CRC-32C. As in a CRC, the highest bit is the coefficient of x^0. */
    private static final int POLYNOMIAL = 0x82f63b78;

    /** Element i is x^(8 * 2^i), which moves a CRC past 2^i bytes. */
    private static final int[] SHIFTS = new int[Integer.SIZE];

    static {
        SHIFTS[0] = Integer.MIN_VALUE >>> Byte.SIZE;
        for (int i = 1; i < SHIFTS.length; i++) {
            SHIFTS[i] = multiply(SHIFTS[i - 1], SHIFTS[i - 1]);
        }
    }

    private Fingerprint() {}

    static long of(RecordBatchHeader header) {
        if (header.recordCount() != header.lastOffsetDelta() + 1
                || header.deleteHorizonMillis().isPresent()) {
            return UNKNOWN;
        }
        return ((long) recordsCrc(header) << Integer.SIZE)
                | Integer.toUnsignedLong((int) header.baseTimestamp());
    }

    static boolean haveSameRecords(long first, long second) {
        return first >>> Integer.SIZE == second >>> Integer.SIZE;
    }

    /**
     * Recovery reads only headers, so the header's share is taken out of the batch's CRC: crc(A +
     * B) = crc(A) * x^(8 * length(B)) + crc(B), modulo the polynomial.
     */
    private static int recordsCrc(RecordBatchHeader header) {
        ByteBuffer bytes = ByteBuffer.allocate(RecordBatchHeader.SIZE_BYTES);
        header.write(bytes, 0);
        CRC32C ofHeader = new CRC32C();
        ofHeader.update(bytes.position(RecordBatchHeader.ATTRIBUTES_POSITION));
        int share = (int) ofHeader.getValue();
        int recordsBytes = header.sizeBytes() - RecordBatchHeader.SIZE_BYTES;
        for (int bits = recordsBytes; bits != 0; bits &= bits - 1) {
            share = multiply(share, SHIFTS[Integer.numberOfTrailingZeros(bits)]);
        }
        return header.crc() ^ share;
    }

    /** The product of two polynomials over GF(2), modulo {@link #POLYNOMIAL}. */
    private static int multiply(int first, int second) {
        int product = 0;
        int term = second;
        for (int bit = Integer.SIZE - 1; bit >= 0; bit--) {
            product ^= term * ((first >>> bit) & 1);
            term = (term >>> 1) ^ (POLYNOMIAL * (term & 1));
        }
        return product;
    }
}
