package io.kq.broker.simulation;

import static java.util.Objects.requireNonNull;

import io.kq.protocol.record.BatchRecord;
import io.kq.protocol.record.RecordBatchBuilder;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A keyed record as its producer sent it. Its id is in a header, because a tombstone has no value.
 *
 * @param valueBytes 0 for a tombstone
 */
record Write(int id, byte key, int valueBytes, long sentMillis, @Nullable Transaction transaction) {

    static int idOf(BatchRecord record) {
        return ByteBuffer.wrap(requireNonNull(record.headers().get(0).value())).getInt();
    }

    boolean isTombstone() {
        return valueBytes == 0;
    }

    boolean isCommitted() {
        return transaction == null || transaction.state == Transaction.State.COMMITTED;
    }

    void appendTo(RecordBatchBuilder batch) {
        byte[] header = ByteBuffer.allocate(Integer.BYTES).putInt(id).array();
        batch.append(
                sentMillis,
                new byte[] {key},
                value(),
                List.of(new BatchRecord.Header("id", header)));
    }

    boolean matches(BatchRecord record) {
        return record.timestampMillis() == sentMillis
                && Arrays.equals(record.key(), new byte[] {key})
                && Arrays.equals(record.value(), value());
    }

    private byte @Nullable [] value() {
        byte[] value = new byte[valueBytes];
        Arrays.fill(value, (byte) id);
        return isTombstone() ? null : value;
    }
}
