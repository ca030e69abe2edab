package io.kq.protocol.record;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kq.protocol.DeliveryTime;
import io.kq.protocol.RejectedException;
import java.nio.ByteBuffer;

/**
 * Walks over the uncompressed records of a producer's batch in place, and checks their structure.
 * Unlike {@link RecordReader} it copies nothing from a direct buffer and accepts any offset deltas,
 * which a broker can correct. One thread.
 */
public final class RecordScanner {

    /** The attributes and five varints. */
    private static final int RECORD_BYTES_MIN = 6;

    private static final int NULL_LENGTH = -1;

    private static final ByteBuffer DELIVERY_TIME =
            ByteBuffer.wrap(DeliveryTime.HEADER.getBytes(UTF_8));

    private final RecordBatchHeader header;
    private final ByteBuffer records;

    private int position;
    private int index = -1;

    private int recordStart;
    private int offsetDeltaStart;
    private int keyStart;
    private long timestampDelta;
    private int offsetDelta;
    private boolean hasKey;
    private boolean sawDeliveryTime;

    /** Starts before the first of the remaining bytes of {@code records}, whose position stays. */
    public RecordScanner(RecordBatchHeader header, ByteBuffer records) {
        this.header = header;
        this.records = records;
        this.position = records.position();
    }

    /**
     * Moves to the next record.
     *
     * @return false after the last one
     * @throws RejectedException CORRUPT_BATCH
     */
    public boolean advance() {
        int end = records.limit();
        if (index + 1 == header.recordCount()) {
            if (position != end) {
                throw BatchCheck.corrupt((end - position) + " bytes after the last record");
            }
            return false;
        }
        index++;
        int length = readLength(end, RECORD_BYTES_MIN);
        readRecord(position + length);
        return true;
    }

    private void readRecord(int end) {
        recordStart = position++;
        timestampDelta = Varint.unzigzag(readUnsigned(end, Varint.LONG_BYTES_MAX));
        offsetDeltaStart = position;
        offsetDelta = readVarint(end);
        keyStart = position;
        hasKey = skipField(end, NULL_LENGTH) != NULL_LENGTH;
        skipField(end, NULL_LENGTH);
        for (int headers = readLength(end, 0); headers > 0; headers--) {
            int nameLength = skipField(end, 0);
            sawDeliveryTime |=
                    nameLength == DELIVERY_TIME.capacity()
                            && records.slice(position - nameLength, nameLength)
                                    .equals(DELIVERY_TIME);
            skipField(end, NULL_LENGTH);
        }
        if (position != end) {
            throw malformed((end - position) + " bytes after its headers");
        }
    }

    private int skipField(int end, int lengthMin) {
        int length = readLength(end, lengthMin);
        position += Math.max(0, length);
        return length;
    }

    private int readLength(int end, int lengthMin) {
        int length = readVarint(end);
        if (length < lengthMin || length > end - position) {
            throw malformed("the invalid length " + length);
        }
        return length;
    }

    private int readVarint(int end) {
        return Varint.unzigzag((int) readUnsigned(end, Varint.INT_BYTES_MAX));
    }

    private long readUnsigned(int end, int bytesMax) {
        long bits = 0;
        for (int i = 0; i < bytesMax && position < end; i++) {
            byte next = records.get(position++);
            bits |= (next & 0x7fL) << (7 * i);
            if (next >= 0) {
                return bits;
            }
        }
        throw malformed("a truncated or overlong varint");
    }

    private RejectedException malformed(String what) {
        return BatchCheck.corrupt("record " + index + " of the batch has " + what);
    }

    /** The current record's position in the batch, from 0. */
    public int index() {
        return index;
    }

    /** The size of the current record, without its length prefix. */
    public int sizeBytes() {
        return position - recordStart;
    }

    /** The current record's create time. */
    public long timestampMillis() {
        return header.baseTimestamp() + timestampDelta;
    }

    /** Whether the current record has a key, which may be empty. */
    public boolean hasKey() {
        return hasKey;
    }

    /** Whether the current record or an earlier one has the header of a {@link DeliveryTime}. */
    public boolean sawDeliveryTime() {
        return sawDeliveryTime;
    }

    /** Whether the current record's offset delta is its position in the batch. */
    public boolean isInSequence() {
        return offsetDelta == index;
    }

    /** Appends the current record, with its position in the batch as the offset delta. */
    void copyInSequence(ByteAppender out) {
        int before = offsetDeltaStart - recordStart;
        int after = position - keyStart;
        int length = before + Varint.sizeOf(index) + after;
        out.ensure((long) Varint.INT_BYTES_MAX + length);
        out.putVarint(length);
        out.putBytes(records, recordStart, before);
        out.putVarint(index);
        out.putBytes(records, keyStart, after);
    }
}
