package io.kq.log.remote.format;

import io.kq.log.producer.AbortedTransaction;
import io.kq.log.producer.ProducerSnapshot;
import java.util.List;

/**
 * What follows the batches of an object. With it the object can be read, also as committed, and a
 * log can be continued from its end, without any other object.
 *
 * @param endOffset exclusive
 * @param blocks the index; contiguous from position 0
 * @param epochs the first starts at the base offset
 * @param aborted every aborted transaction that overlaps the object, in the order of the markers.
 *     All other transactions with records in it are committed, also if their markers come later
 * @param producers as of {@code endOffset}
 */
public record ObjectFooter(
        long endOffset,
        List<Block> blocks,
        List<EpochStart> epochs,
        List<AbortedTransaction> aborted,
        ProducerSnapshot producers) {

    /**
     * A row of the index: whole batches of about {@link BatchIndex#BLOCK_BYTES}.
     *
     * @param maxTimestampMillis of its records; -1 if none has a timestamp
     */
    public record Block(long baseOffset, long position, int sizeBytes, long maxTimestampMillis) {}

    public ObjectFooter {
        blocks = List.copyOf(blocks);
        epochs = EpochStart.requireAscending(epochs);
        aborted = List.copyOf(aborted);
        long position = 0;
        long offset = -1;
        for (Block block : blocks) {
            if (block.position() != position
                    || block.sizeBytes() <= 0
                    || block.baseOffset() <= offset) {
                throw new IllegalArgumentException(block + " does not follow the one before it");
            }
            position += block.sizeBytes();
            offset = block.baseOffset();
        }
        if (blocks.isEmpty()
                || offset >= endOffset
                || producers.offset() != endOffset
                || epochs.isEmpty()
                || epochs.get(0).startOffset() != blocks.get(0).baseOffset()) {
            throw new IllegalArgumentException("its parts do not all end at offset " + endOffset);
        }
    }

    public long baseOffset() {
        return blocks.get(0).baseOffset();
    }

    /** Of the batches. */
    public long sizeBytes() {
        Block last = blocks.get(blocks.size() - 1);
        return last.position() + last.sizeBytes();
    }

    public long maxTimestampMillis() {
        return blocks.stream().mapToLong(Block::maxTimestampMillis).max().orElseThrow();
    }

    /** The block that contains an offset of the object. */
    public int blockIndexOf(long offset) {
        int low = 0;
        int high = blocks.size() - 1;
        while (low < high) {
            int middle = (low + high + 1) >>> 1;
            if (blocks.get(middle).baseOffset() <= offset) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return low;
    }

    /** The leader epoch of an offset of the object. */
    public int epochAt(long offset) {
        return EpochStart.epochAt(epochs, offset);
    }

    /** The aborted transactions that overlap {@code [fromOffset, toOffset)}. */
    public List<AbortedTransaction> aborted(long fromOffset, long toOffset) {
        return aborted.stream()
                .filter(one -> one.markerOffset() >= fromOffset && one.firstOffset() < toOffset)
                .toList();
    }

    /** The object's entry in a manifest. */
    public TierEntry entry(String name, int footerBytes, long uploadedAtMillis) {
        return new TierEntry(
                0,
                name,
                baseOffset(),
                endOffset,
                sizeBytes(),
                footerBytes,
                maxTimestampMillis(),
                uploadedAtMillis);
    }
}
