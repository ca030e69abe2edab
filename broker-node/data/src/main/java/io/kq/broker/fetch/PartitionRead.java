package io.kq.broker.fetch;

import io.kq.broker.partition.Watermarks;
import io.kq.protocol.RejectedException;
import io.kq.protocol.record.BatchRecord;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of reading one partition for a unary fetch: data in the requested format, or an error.
 * Both {@code packed} and {@code plain} are empty if there was nothing to read.
 *
 * @param sizeBytes the approximate size of the data
 * @param nextOffset the consumer's position after this data
 * @param marks null if and only if the read failed
 */
public record PartitionRead(
        FetchTarget target,
        ByteBuffer packed,
        List<BatchRecord> plain,
        long sizeBytes,
        long nextOffset,
        @Nullable Watermarks marks,
        @Nullable RejectedException failure) {

    private static final ByteBuffer EMPTY = ByteBuffer.allocate(0).asReadOnlyBuffer();

    static PartitionRead packed(
            FetchTarget target, ByteBuffer bytes, long nextOffset, Watermarks marks) {
        return new PartitionRead(
                target, bytes, List.of(), bytes.remaining(), nextOffset, marks, null);
    }

    static PartitionRead plain(
            FetchTarget target,
            List<BatchRecord> records,
            long sizeBytes,
            long nextOffset,
            Watermarks marks) {
        return new PartitionRead(target, EMPTY, records, sizeBytes, nextOffset, marks, null);
    }

    static PartitionRead failed(FetchTarget target, RejectedException reason) {
        return new PartitionRead(target, EMPTY, List.of(), 0, target.offset(), null, reason);
    }
}
