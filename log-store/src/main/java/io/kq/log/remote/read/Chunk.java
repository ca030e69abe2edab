package io.kq.log.remote.read;

import io.kq.log.producer.AbortedTransaction;
import io.kq.log.remote.format.EpochStart;
import io.kq.log.remote.format.ObjectFooter.Block;
import io.kq.log.remote.format.TierEntry;
import io.kq.protocol.record.RecordBatchHeader;
import java.nio.ByteBuffer;
import java.util.BitSet;
import java.util.List;

/** Consecutive blocks of one object, as they were downloaded and checked. Immutable. */
final class Chunk {

    /**
     * Which blocks a chunk has, and all else that a read of them needs.
     *
     * @param aborted the aborted transactions that overlap them
     */
    record Range(
            TierEntry object,
            List<Block> blocks,
            long endOffset,
            List<EpochStart> epochs,
            List<AbortedTransaction> aborted) {

        long baseOffset() {
            return blocks.get(0).baseOffset();
        }

        /** In the object. */
        long position() {
            return blocks.get(0).position();
        }

        int sizeBytes() {
            return positionOf(blocks.size());
        }

        /** Where a block starts in the chunk; for the number of blocks, where the chunk ends. */
        int positionOf(int index) {
            return index < blocks.size()
                    ? (int) (blocks.get(index).position() - position())
                    : positionOf(index - 1) + blocks.get(index - 1).sizeBytes();
        }

        int indexOf(long offset) {
            int index = 0;
            while (index + 1 < blocks.size() && blocks.get(index + 1).baseOffset() <= offset) {
                index++;
            }
            return index;
        }

        /** The range of one of its blocks. */
        Range only(int index) {
            long end = index + 1 < blocks.size() ? blocks.get(index + 1).baseOffset() : endOffset;
            return new Range(object, List.of(blocks.get(index)), end, epochs, aborted);
        }
    }

    /** Whole batches in a chunk. */
    record Batches(int position, int sizeBytes, long baseOffset, long nextOffset) {}

    private final Range range;
    private final ByteBuffer bytes;
    private final BitSet damagedBlocks;

    /** Takes the array and the set over. */
    Chunk(Range range, byte[] bytes, BitSet damagedBlocks) {
        this.range = range;
        this.bytes = ByteBuffer.wrap(bytes);
        this.damagedBlocks = damagedBlocks;
    }

    Range range() {
        return range;
    }

    boolean isDamagedAt(long offset) {
        return damagedBlocks.get(range.indexOf(offset));
    }

    /**
     * The batches from the one that contains an offset: up to {@code bytesMax} but at least one,
     * and none that ends after {@code bound} or is in a damaged block.
     *
     * @param offset in a block that is not damaged
     */
    Batches locate(long offset, long bound, int bytesMax) {
        int index = range.indexOf(offset);
        int damaged = damagedBlocks.nextSetBit(index);
        int limit = range.positionOf(damaged < 0 ? range.blocks().size() : damaged);
        int start = range.positionOf(index);
        int end = start;
        long baseOffset = offset;
        long nextOffset = offset;
        while (end < limit) {
            RecordBatchHeader batch = RecordBatchHeader.read(bytes, end);
            if (batch.nextOffset() <= offset) {
                start = end + batch.sizeBytes();
            } else if (batch.nextOffset() > bound
                    || (end > start && end - start + batch.sizeBytes() > bytesMax)) {
                break;
            } else {
                baseOffset = end == start ? batch.baseOffset() : baseOffset;
                nextOffset = batch.nextOffset();
            }
            end += batch.sizeBytes();
        }
        return new Batches(start, end - start, baseOffset, nextOffset);
    }

    /** A view, which must not be written to. */
    ByteBuffer bytes(int position, int sizeBytes) {
        return bytes.slice(position, sizeBytes);
    }
}
