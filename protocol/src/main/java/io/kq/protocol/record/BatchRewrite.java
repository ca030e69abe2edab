package io.kq.protocol.record;

import io.kq.runtime.Invariant;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/** The changes that a broker makes to a batch before it stores it. */
public final class BatchRewrite {

    private BatchRewrite() {}

    /**
     * The header as a broker stores it: no attribute but the codec and the transactional flag, and
     * no epoch or sequence without a producer id. Kafka ignores the rest, so several clients leave
     * zeros there.
     *
     * @param maxTimestamp the largest timestamp of the records, or -1
     */
    public static RecordBatchHeader canonical(RecordBatchHeader sent, long maxTimestamp) {
        boolean anonymous =
                !sent.isIdempotent()
                        || (sent.producerEpoch() == RecordBatchHeader.NO_PRODUCER_EPOCH
                                && sent.baseSequence() >= 0);
        return new RecordBatchHeader(
                sent.baseOffset(),
                sent.lengthBytes(),
                sent.leaderEpoch(),
                sent.magic(),
                sent.crc(),
                RecordBatchHeader.attributesOf(sent.codecId(), sent.isTransactional()),
                sent.lastOffsetDelta(),
                sent.baseTimestamp(),
                maxTimestamp,
                anonymous ? RecordBatchHeader.NO_PRODUCER_ID : sent.producerId(),
                anonymous ? RecordBatchHeader.NO_PRODUCER_EPOCH : sent.producerEpoch(),
                anonymous ? RecordBatchHeader.NO_SEQUENCE : sent.baseSequence(),
                sent.recordCount());
    }

    /** The batch with another header and its new CRC. The records are not copied. */
    public static BatchBytes withHeader(BatchBytes batch, RecordBatchHeader header) {
        ByteBuffer[] parts = batch.stampedWith(header);
        CRC32C crc = new CRC32C();
        crc.update(parts[0].duplicate().position(RecordBatchHeader.ATTRIBUTES_POSITION));
        for (int i = 1; i < parts.length; i++) {
            crc.update(parts[i].duplicate());
        }
        parts[0].putInt(RecordBatchHeader.CRC_POSITION, (int) crc.getValue());
        return BatchBytes.owning(parts);
    }

    /** Changes a batch without records so that it {@link RecordBatchHeader#lacksTombstone}. */
    public static void setLacksTombstone(ByteBuffer batch) {
        RecordBatchHeader header = RecordBatchHeader.read(batch, 0);
        Invariant.check(header.recordCount() == 0, "%s has records", header);
        batch.putShort(
                RecordBatchHeader.ATTRIBUTES_POSITION,
                RecordBatchHeader.withDeleteHorizon(header.attributes()));
        batch.putLong(
                RecordBatchHeader.BASE_TIMESTAMP_POSITION,
                RecordBatchHeader.REMOVED_TOMBSTONE_HORIZON);
        RecordBatchBuilder.writeCrc(batch);
    }

    /** A copy of well-formed, uncompressed records, with offset deltas that count from 0. */
    public static ByteBuffer inSequence(RecordBatchHeader header, ByteBuffer records) {
        ByteAppender out = new ByteAppender(records.remaining() + Varint.INT_BYTES_MAX);
        for (RecordScanner scanner = new RecordScanner(header, records); scanner.advance(); ) {
            scanner.copyInSequence(out);
        }
        return out.toBuffer();
    }

    /**
     * A batch of uncompressed {@code records} in another compression, even if that is larger.
     *
     * @param header {@linkplain #canonical canonical}
     */
    public static BatchBytes compressed(
            RecordBatchHeader header, ByteBuffer records, Compression compression) {
        CompressionCodec codec = compression.codec();
        ByteBuffer stored =
                codec == CompressionCodec.NONE
                        ? records
                        : codec.compress(records, compression.level());
        ByteBuffer head = ByteBuffer.allocate(RecordBatchHeader.SIZE_BYTES);
        header.write(head, 0);
        int sizeBytes = RecordBatchHeader.SIZE_BYTES + stored.remaining();
        head.putInt(
                RecordBatchHeader.LENGTH_POSITION,
                sizeBytes - RecordBatchHeader.LENGTH_OVERHEAD_BYTES);
        head.putShort(
                RecordBatchHeader.ATTRIBUTES_POSITION,
                RecordBatchHeader.attributesOf(codec.id(), header.isTransactional()));
        return withHeader(BatchBytes.of(head, stored), RecordBatchHeader.read(head, 0));
    }
}
