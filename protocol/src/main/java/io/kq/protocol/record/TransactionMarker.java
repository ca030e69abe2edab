package io.kq.protocol.record;

import io.kq.protocol.RejectedException;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * The control batch that ends a producer's transaction in one partition, in Kafka's format
 * (KIP-98). It takes one offset.
 *
 * @param producerEpoch that of the transaction's records, or a later one, which fences them
 * @param commit false: the transaction is aborted
 * @param coordinatorEpoch the number of the transaction. It grows with every transaction of the
 *     producer id, and is the same in every copy of the marker.
 */
public record TransactionMarker(
        long producerId, short producerEpoch, boolean commit, int coordinatorEpoch) {
    private static final short VERSION = 0;
    private static final short ABORT = 0;
    private static final short COMMIT = 1;
    private static final int KEY_BYTES = 4;
    private static final int VALUE_BYTES = 6;

    /** No marker's record comes near this size. */
    private static final int RECORD_BYTES_MAX = 1024;

    /** The batch, with base offset 0. */
    public BatchBytes toBatch(long timestampMillis) {
        ByteBuffer key =
                ByteBuffer.allocate(KEY_BYTES).putShort(VERSION).putShort(commit ? COMMIT : ABORT);
        ByteBuffer value =
                ByteBuffer.allocate(VALUE_BYTES).putShort(VERSION).putInt(coordinatorEpoch);
        RecordBatchBuilder builder = new RecordBatchBuilder(2 * RecordBatchHeader.SIZE_BYTES);
        builder.append(timestampMillis, key.array(), value.array());
        ByteBuffer batch =
                builder.build(
                        CompressionCodec.NONE,
                        producerId,
                        producerEpoch,
                        RecordBatchHeader.NO_SEQUENCE);
        batch.putShort(RecordBatchHeader.ATTRIBUTES_POSITION, RecordBatchHeader.MARKER_ATTRIBUTES);
        RecordBatchBuilder.writeCrc(batch);
        return BatchBytes.of(batch);
    }

    /**
     * The marker that a batch is; empty for any other batch, including a malformed one.
     *
     * @param batch exactly one; its position stays
     */
    public static Optional<TransactionMarker> read(ByteBuffer batch) {
        try {
            RecordReader record = RecordReader.open(batch.duplicate(), RECORD_BYTES_MAX);
            RecordBatchHeader header = record.header();
            return header.isControl() && header.isIdempotent() && record.advance()
                    ? of(header, record)
                    : Optional.empty();
        } catch (RejectedException malformed) {
            return Optional.empty();
        }
    }

    private static Optional<TransactionMarker> of(RecordBatchHeader header, RecordReader record) {
        byte[] key = record.key();
        byte[] value = record.value();
        if (key == null || key.length < KEY_BYTES || value == null || value.length < VALUE_BYTES) {
            return Optional.empty();
        }
        short type = ByteBuffer.wrap(key).getShort(Short.BYTES);
        if (type != ABORT && type != COMMIT) {
            return Optional.empty();
        }
        return Optional.of(
                new TransactionMarker(
                        header.producerId(),
                        header.producerEpoch(),
                        type == COMMIT,
                        ByteBuffer.wrap(value).getInt(Short.BYTES)));
    }
}
