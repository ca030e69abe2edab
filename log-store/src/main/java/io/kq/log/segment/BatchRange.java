package io.kq.log.segment;

/**
 * A range of consecutive whole batches in one segment, by file position in bytes and by record
 * offset. In both, the end is exclusive.
 *
 * @param position the file position of the first batch
 * @param endPosition the file position after the last batch
 * @param baseOffset the base offset of the first batch
 * @param nextOffset the offset after the last batch
 */
public record BatchRange(long position, long endPosition, long baseOffset, long nextOffset) {

    public int sizeBytes() {
        return (int) (endPosition - position);
    }

    /**
     * Checks that {@code count} bytes lie within this range.
     *
     * @param from relative to the range's first byte
     * @throws IllegalArgumentException if they do not
     */
    public void requireWithin(int from, int count) {
        if (from < 0 || count > sizeBytes() - from) {
            throw new IllegalArgumentException(
                    count + " bytes from " + from + " reach over a slice of " + sizeBytes());
        }
    }
}
