package io.kq.broker.share;

import io.kq.broker.fetch.BatchScan;
import io.kq.broker.partition.core.share.AcquiredRange;
import io.kq.log.compaction.BatchLook;
import io.kq.log.slice.LogSlice;
import io.kq.protocol.RejectedException;
import io.kq.protocol.memory.HeapBudget;
import io.kq.protocol.record.BatchFilter;
import io.kq.protocol.record.CompressionCodec;
import io.kq.protocol.record.RecordBatchHeader;
import io.kq.protocol.record.RecordReader;
import io.kq.runtime.heap.RequestHeap;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Rebuilds the batches of a read with only the acquired records, when those are a small part of the
 * bytes that would otherwise be sent. The rebuilt batches have offset gaps, like compacted ones.
 * Used by one thread.
 */
final class SparseDelivery {

    private static final HeapBudget BUDGET = HeapBudget.within(RequestHeap.PROCESS);

    /** A smaller saving is not worth a copy. */
    private static final int SAVED_BYTES_MIN = 512;

    /** A batch at its position in the read, and how many of its offsets are acquired. */
    private record Part(RecordBatchHeader header, int position, long count) {
        boolean isWhole() {
            return count == offsetCount() || header.recordCount() <= 1;
        }

        long offsetCount() {
            return header.nextOffset() - header.baseOffset();
        }

        boolean isCompressed() {
            return CompressionCodec.NONE.id() != header.codecId();
        }
    }

    private final List<AcquiredRange> acquired;
    private final List<Part> parts = new ArrayList<>();

    /** {@code acquired} must be ascending and not empty. */
    SparseDelivery(List<RecordBatchHeader> headers, List<AcquiredRange> acquired) {
        this.acquired = acquired;
        int position = 0;
        int first = 0;
        for (RecordBatchHeader header : headers) {
            first = indexFrom(first, header.baseOffset());
            long count = 0;
            for (int i = first;
                    i < acquired.size() && acquired.get(i).firstOffset() < header.nextOffset();
                    i++) {
                AcquiredRange range = acquired.get(i);
                count +=
                        Math.min(range.lastOffset() + 1, header.nextOffset())
                                - Math.max(range.firstOffset(), header.baseOffset());
            }
            if (count > 0) {
                parts.add(new Part(header, position, count));
            }
            position += header.sizeBytes();
        }
    }

    /** The first range from an index on that does not end before the offset. */
    private int indexFrom(int index, long offset) {
        int found = index;
        while (found < acquired.size() && acquired.get(found).lastOffset() < offset) {
            found++;
        }
        return found;
    }

    /**
     * Whether more than half of the bytes from the first needed batch to the last were not
     * acquired.
     */
    boolean isSparse() {
        if (parts.isEmpty()) {
            return false;
        }
        Part last = parts.get(parts.size() - 1);
        int spanBytes = last.position() + last.header().sizeBytes() - parts.get(0).position();
        long usedBytes =
                parts.stream()
                        .mapToLong(part ->
                                part.header().sizeBytes() * part.count() / part.offsetCount())
                        .sum();
        return spanBytes - usedBytes > Math.max(usedBytes, SAVED_BYTES_MIN);
    }

    boolean needsDecompression() {
        return parts.stream().anyMatch(part -> !part.isWhole() && part.isCompressed());
    }

    /**
     * Copies the batches without the records that were not acquired. Returns null if there is no
     * memory or the copy fails. The caller then sends the original batches, and whoever reads those
     * reports any corruption.
     *
     * @param decompresses false on an event loop, where compressed batches stay whole
     */
    @Nullable LogSlice copy(BatchScan scan, boolean decompresses) {
        int capacity = parts.stream().mapToInt(part -> part.header().sizeBytes()).sum();
        HeapBudget.Reservation memory = BUDGET.open("Sending a queue's records");
        LogSlice copy = null;
        try {
            memory.add(2L * capacity);
            ByteBuffer bytes = ByteBuffer.allocate(capacity);
            for (Part part : parts) {
                ByteBuffer batch = bytes.slice(bytes.position(), part.header().sizeBytes());
                scan.copyTo(part.position(), batch.duplicate());
                ByteBuffer kept =
                        part.isWhole() || (part.isCompressed() && !decompresses)
                                ? batch
                                : BatchLook.into(batch, this::acquiredOnly);
                if (kept.remaining() < batch.remaining()) {
                    bytes.put(kept);
                } else {
                    bytes.position(bytes.position() + batch.remaining());
                }
            }
            ByteBuffer exact = ByteBuffer.wrap(Arrays.copyOf(bytes.array(), bytes.position()));
            memory.shrinkTo(exact.remaining());
            copy =
                    new Copy(
                            new BatchCopy(exact, memory),
                            parts.get(0).header().baseOffset(),
                            parts.get(parts.size() - 1).header().nextOffset());
            return copy;
        } catch (IOException | RejectedException e) {
            return null;
        } finally {
            if (copy == null) {
                memory.close();
            }
        }
    }

    private ByteBuffer acquiredOnly(RecordReader records) {
        BitSet retained = new BitSet();
        int range = 0;
        for (int i = 0; records.advance(); i++) {
            range = indexFrom(range, records.offset());
            retained.set(
                    i,
                    range < acquired.size()
                            && acquired.get(range).firstOffset() <= records.offset());
        }
        return retained.isEmpty()
                ? BatchFilter.emptied(records.header())
                : BatchFilter.retain(records, retained, OptionalLong.empty());
    }

    private record Copy(BatchCopy batches, long baseOffset, long nextOffset) implements LogSlice {
        @Override
        public int sizeBytes() {
            return batches.bytes().limit();
        }

        @Override
        public boolean isHot() {
            return true;
        }

        @Override
        public void read(int position, ByteBuffer target) {
            target.put(batches.bytes().slice(position, target.remaining()));
        }

        /** Does nothing: the source batches were appended recently or have been verified. */
        @Override
        public void verify() {}

        @Override
        public void close() {
            batches.close();
        }
    }
}
