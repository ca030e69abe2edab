package io.kq.mirror.fetch;

import io.kq.protocol.record.BatchBytes;
import io.kq.protocol.record.BatchFilter;
import io.kq.protocol.record.BatchRecord;
import io.kq.protocol.record.BatchRewrite;
import io.kq.protocol.record.RecordBatchHeader;
import io.kq.protocol.record.RecordReader;
import io.kq.protocol.record.TransactionMarker;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;

/** Turns the source's batches into this cluster's, and compares the two. Pure. */
public final class BatchCopies {

    /** Only a batch that differs from its counterpart is decompressed. */
    public static final int PLAIN_BYTES_MAX = 64 << 20;

    /** A batch covers fewer than 2^31 offsets. */
    private static final long PLACEHOLDER_OFFSETS_MAX = Integer.MAX_VALUE;

    private BatchCopies() {}

    /**
     * The batch in this leader's epoch, with a salted producer id. Without the salt, a producer of
     * this cluster could get the same id, and its records would be dropped as duplicates.
     */
    static BatchBytes stamped(BatchBytes batch, int leaderEpoch, long salt) {
        RecordBatchHeader sent = batch.header();
        if (sent.recordCount() == 0) {
            // An emptied transactional batch would open a transaction whose marker is gone.
            return BatchBytes.of(
                    BatchFilter.placeholder(
                            sent.baseOffset(),
                            sent.lastOffset(),
                            leaderEpoch,
                            sent.replacesMarker()));
        }
        RecordBatchHeader header =
                new RecordBatchHeader(
                        sent.baseOffset(),
                        sent.lengthBytes(),
                        leaderEpoch,
                        sent.magic(),
                        sent.crc(),
                        sent.attributes(),
                        sent.lastOffsetDelta(),
                        sent.baseTimestamp(),
                        sent.maxTimestamp(),
                        sent.isIdempotent() ? sent.producerId() ^ salt : sent.producerId(),
                        sent.producerEpoch(),
                        sent.baseSequence(),
                        sent.recordCount());
        return BatchRewrite.withHeader(batch, header);
    }

    /** A marker of this cluster's own, in place of an offset that the source has deleted. */
    static BatchBytes marker(
            TransactionMarker marker, long offset, int leaderEpoch, long timestampMillis) {
        ByteBuffer bytes = marker.toBatch(timestampMillis).toContiguous();
        ByteBuffer placed = ByteBuffer.allocate(bytes.remaining()).put(bytes).flip();
        // The CRC covers neither field.
        placed.putLong(RecordBatchHeader.BASE_OFFSET_POSITION, offset);
        placed.putInt(RecordBatchHeader.LEADER_EPOCH_POSITION, leaderEpoch);
        return BatchBytes.of(placed);
    }

    /** Placeholders for the offsets from {@code from} up to {@code to}, exclusive. */
    static List<BatchBytes> gap(long from, long to, int leaderEpoch) {
        List<BatchBytes> placeholders = new ArrayList<>();
        for (long base = from; base < to; base += PLACEHOLDER_OFFSETS_MAX) {
            placeholders.add(
                    BatchBytes.of(
                            BatchFilter.placeholder(
                                    base,
                                    Math.min(to, base + PLACEHOLDER_OFFSETS_MAX) - 1,
                                    leaderEpoch)));
        }
        return placeholders;
    }

    /** Whether some of its offsets have no record. */
    static boolean isCompacted(BatchBytes batch) {
        return batch.header().recordCount() <= batch.header().lastOffsetDelta();
    }

    /** Whether the batches are equal in everything that a consumer sees, byte for byte. */
    public static boolean areIdentical(BatchBytes one, BatchBytes other) {
        RecordBatchHeader a = one.header();
        RecordBatchHeader b = other.header();
        return a.baseOffset() == b.baseOffset()
                && a.attributes() == b.attributes()
                && a.baseTimestamp() == b.baseTimestamp()
                && a.maxTimestamp() == b.maxTimestamp()
                && a.recordCount() == b.recordCount()
                && one.records().equals(other.records());
    }

    /** The first offset at which both batches have a record, and not the same. */
    static OptionalLong firstDifference(BatchBytes one, BatchBytes other) {
        return areIdentical(one, other)
                ? OptionalLong.empty()
                : firstShared(one, other, (a, b) -> differingPart(a, b).isPresent());
    }

    /** Whether both batches have a record at some offset. */
    static boolean shareAnOffset(BatchBytes one, BatchBytes other) {
        return areIdentical(one, other) || firstShared(one, other, (a, b) -> true).isPresent();
    }

    private static OptionalLong firstShared(
            BatchBytes one, BatchBytes other, BiPredicate<RecordReader, RecordReader> wanted) {
        if (one.header().nextOffset() <= other.header().baseOffset()
                || other.header().nextOffset() <= one.header().baseOffset()) {
            return OptionalLong.empty();
        }
        RecordReader a = RecordReader.open(one.toContiguous(), PLAIN_BYTES_MAX);
        RecordReader b = RecordReader.open(other.toContiguous(), PLAIN_BYTES_MAX);
        boolean more = a.advance() && b.advance();
        while (more) {
            if (a.offset() == b.offset() && wanted.test(a, b)) {
                return OptionalLong.of(a.offset());
            }
            more = a.offset() < b.offset() ? a.advance() : b.advance();
        }
        return OptionalLong.empty();
    }

    /** In what the current records of two readers differ. */
    public static Optional<String> differingPart(RecordReader one, RecordReader other) {
        if (one.isControl() != other.isControl()) {
            return Optional.of("type");
        }
        if (!Arrays.equals(one.key(), other.key())) {
            return Optional.of("key");
        }
        if (!Arrays.equals(one.value(), other.value())) {
            return Optional.of("value");
        }
        if (one.timestampMillis() != other.timestampMillis()) {
            return Optional.of("timestamp");
        }
        List<BatchRecord.Header> a = one.headers();
        List<BatchRecord.Header> b = other.headers();
        boolean same =
                a.size() == b.size()
                        && IntStream.range(0, a.size())
                                .allMatch(i ->
                                        a.get(i).key().equals(b.get(i).key())
                                                && Arrays.equals(
                                                        a.get(i).value(), b.get(i).value()));
        return same ? Optional.empty() : Optional.of("headers");
    }
}
