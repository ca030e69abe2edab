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
 * @param left offsets that did not fit
 */
public record AcquiredRecords(
        TopicIdPartition partition,
        List<Delivered> records,
        long sizeBytes,
        List<AcquiredRange> taken,
        List<AcquiredRange> gaps,
        List<AcquiredRange> left) {

    /** The fields around a record's bytes, of which a topic's name is the longest. */
    private static final int RECORD_OVERHEAD_BYTES = 320;

    private static final int HEADER_OVERHEAD_BYTES = 16;

    /** One record. */
    public record Delivered(BatchRecord record, int deliveryCount, boolean logAppendTime) {}

    /**
     * Reads the slice, which stays the caller's. Blocking.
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
        Sorter sorter = new Sorter(acquired, bytesMax, atLeastOne);
        while (batches.hasRemaining() && sorter.wantsMore()) {
            try (UnpackBudget.Unpacked batch = budget.nextToRead(batches)) {
                RecordReader reader = batch.reader();
                while (!reader.isControl() && sorter.wantsMore() && reader.advance()) {
                    sorter.offer(reader);
                }
            }
        }
        List<AcquiredRange> left = List.copyOf(sorter.open);
        if (!sorter.full) {
            sorter.gaps.addAll(left);
            left = List.of();
        }
        return new AcquiredRecords(
                partition, sorter.records, sorter.bytes, sorter.taken, sorter.gaps, left);
    }

    /** Walks the records and the acquired ranges together. */
    private static final class Sorter {
        private final Deque<AcquiredRange> open;
        private final long bytesMax;
        private final boolean atLeastOne;
        private final List<Delivered> records = new ArrayList<>();
        private final List<AcquiredRange> taken = new ArrayList<>();
        private final List<AcquiredRange> gaps = new ArrayList<>();
        private long bytes;
        private boolean full;

        Sorter(List<AcquiredRange> acquired, long bytesMax, boolean atLeastOne) {
            this.open = new ArrayDeque<>(acquired);
            this.bytesMax = bytesMax;
            this.atLeastOne = atLeastOne;
        }

        boolean wantsMore() {
            return !full && !open.isEmpty();
        }

        void offer(RecordReader reader) {
            long offset = reader.offset();
            moveBefore(offset, gaps);
            if (open.isEmpty() || open.getFirst().firstOffset() > offset) {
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
                                open.getFirst().deliveryCount(),
                                reader.header().hasLogAppendTime()));
                moveBefore(offset + 1, taken);
            }
        }

        private void moveBefore(long end, List<AcquiredRange> target) {
            while (!open.isEmpty() && open.getFirst().firstOffset() < end) {
                AcquiredRange range = open.removeFirst();
                int count = range.deliveryCount();
                if (range.lastOffset() >= end) {
                    open.addFirst(new AcquiredRange(end, range.lastOffset(), count));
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
