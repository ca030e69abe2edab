package io.kq.broker.request.share;

import io.kq.broker.partition.core.share.AcquiredRange;
import io.kq.broker.share.ShareRead;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.record.BatchRecord;
import io.kq.protocol.record.RecordReader;
import io.kq.protocol.record.UnpackBudget;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * One partition's acquired records, decompressed. Each acquired offset is in exactly one of the
 * three lists of ranges.
 *
 * @param sizeBytes an upper bound of the records' size in a message
 * @param taken the offsets of {@code records}
 * @param gaps offsets without a record
 * @param left the offsets whose records did not fit into the size limit
 */
public record AcquiredRecords(
        TopicIdPartition partition,
        List<Delivered> records,
        long sizeBytes,
        List<AcquiredRange> taken,
        List<AcquiredRange> gaps,
        List<AcquiredRange> left) {

    /**
     * The size of the fields around a record in a gRPC message, of which the topic name is the
     * longest.
     */
    private static final int RECORD_OVERHEAD_BYTES = 320;

    private static final int HEADER_OVERHEAD_BYTES = 16;

    /** One record. */
    public record Delivered(BatchRecord record, int deliveryCount, boolean logAppendTime) {}

    /**
     * Reads and decompresses the slice, which the caller must still close. Blocks.
     *
     * @param atLeastOne whether the first record may exceed {@code bytesMax}
     * @throws RejectedException STORAGE_FAULT, CORRUPT_BATCH, OVERLOADED
     */
    static AcquiredRecords of(
            ShareRead read, long bytesMax, boolean atLeastOne, UnpackBudget budget) {
        UnpackBudget.Copy reserved = budget.reserveCopy(read.slice().sizeBytes());
        try {
            ByteBuffer batches = ByteBuffer.allocate(read.slice().sizeBytes());
            if (batches.hasRemaining()) {
                read.slice().read(0, batches);
            }
            return of(
                    read.partition(),
                    batches.flip(),
                    read.acquired(),
                    bytesMax,
                    atLeastOne,
                    budget);
        } catch (IOException e) {
            throw new RejectedException(
                    ErrorCode.STORAGE_FAULT, "The log cannot be read: " + e.getMessage());
        } finally {
            reserved.release();
        }
    }

    static AcquiredRecords of(
            TopicIdPartition partition,
            ByteBuffer batches,
            List<AcquiredRange> acquired,
            long bytesMax,
            boolean atLeastOne,
            UnpackBudget budget) {
        Classifier classifier = new Classifier(acquired, bytesMax, atLeastOne);
        while (batches.hasRemaining() && classifier.wantsMore()) {
            try (UnpackBudget.Unpacked batch = budget.nextToRead(batches)) {
                RecordReader reader = batch.reader();
                while (!reader.isControl() && classifier.wantsMore() && reader.advance()) {
                    classifier.offer(reader);
                }
            }
        }
        List<AcquiredRange> left = List.copyOf(classifier.remaining);
        if (!classifier.full) {
            classifier.gaps.addAll(left);
            left = List.of();
        }
        return new AcquiredRecords(
                partition,
                classifier.records,
                classifier.bytes,
                classifier.taken,
                classifier.gaps,
                left);
    }

    /**
     * Walks the records and the acquired ranges together, and classifies each offset as taken or as
     * a gap.
     */
    private static final class Classifier {
        private final Deque<AcquiredRange> remaining;
        private final long bytesMax;
        private final boolean atLeastOne;
        private final List<Delivered> records = new ArrayList<>();
        private final List<AcquiredRange> taken = new ArrayList<>();
        private final List<AcquiredRange> gaps = new ArrayList<>();
        private long bytes;
        private boolean full;

        Classifier(List<AcquiredRange> acquired, long bytesMax, boolean atLeastOne) {
            this.remaining = new ArrayDeque<>(acquired);
            this.bytesMax = bytesMax;
            this.atLeastOne = atLeastOne;
        }

        boolean wantsMore() {
            return !full && !remaining.isEmpty();
        }

        void offer(RecordReader reader) {
            long offset = reader.offset();
            moveBefore(offset, gaps);
            if (remaining.isEmpty() || remaining.getFirst().firstOffset() > offset) {
                return;
            }
            long size =
                    RECORD_OVERHEAD_BYTES
                            + reader.recordSizeBytes()
                            + (long) HEADER_OVERHEAD_BYTES * reader.headerCount();
            full = bytes + size > bytesMax && !(atLeastOne && records.isEmpty());
            if (!full) {
                bytes += size;
                records.add(
                        new Delivered(
                                reader.record(),
                                remaining.getFirst().deliveryCount(),
                                reader.header().hasLogAppendTime()));
                moveBefore(offset + 1, taken);
            }
        }

        private void moveBefore(long end, List<AcquiredRange> target) {
            while (!remaining.isEmpty() && remaining.getFirst().firstOffset() < end) {
                AcquiredRange range = remaining.removeFirst();
                int count = range.deliveryCount();
                if (range.lastOffset() >= end) {
                    remaining.addFirst(new AcquiredRange(end, range.lastOffset(), count));
                }
                long first = range.firstOffset();
                AcquiredRange before = target.isEmpty() ? null : target.get(target.size() - 1);
                if (before != null
                        && before.lastOffset() + 1 == first
                        && before.deliveryCount() == count) {
                    first = target.remove(target.size() - 1).firstOffset();
                }
                target.add(new AcquiredRange(first, Math.min(range.lastOffset(), end - 1), count));
            }
        }
    }
}
