package io.kq.protocol.tier;

/**
 * What the metadata holds about a partition's remote tier. Its size does not depend on the tier's.
 *
 * @param generation of the topic's {@link TierId}
 * @param sequence counts the manifests that were committed
 * @param manifest the name of the last one; empty at sequence 0
 * @param startOffset the log start offset that clients see. The manifest may still list objects
 *     before it
 * @param endOffset exclusive end of the uploaded records; at least {@code startOffset}
 * @param lastEpoch leader epoch of the record before {@code endOffset}; -1 if it is unknown
 * @param sizeBytes of the batches in the manifest's objects
 */
public record TierPointer(
        long generation,
        long sequence,
        String manifest,
        long startOffset,
        long endOffset,
        int lastEpoch,
        long sizeBytes) {

    public TierPointer {
        if (startOffset < 0 || endOffset < startOffset || sizeBytes < 0 || sequence < 0) {
            throw new IllegalArgumentException(
                    "invalid tier from offset "
                            + startOffset
                            + " to "
                            + endOffset
                            + " with "
                            + sizeBytes
                            + " bytes at sequence "
                            + sequence);
        }
        if (manifest.isEmpty() != (sequence == 0) || (sequence == 0 && endOffset > startOffset)) {
            throw new IllegalArgumentException(
                    "the manifest '" + manifest + "' does not fit sequence " + sequence);
        }
    }

    /** Before the first upload. */
    public static TierPointer initial(long generation, long startOffset) {
        return new TierPointer(generation, 0, "", startOffset, startOffset, -1, 0);
    }

    /** Whether the tier has no record that a client can read. */
    public boolean isEmpty() {
        return startOffset == endOffset;
    }

    /** The same without the records before an offset, which may be after its end. */
    public TierPointer startingAt(long offset) {
        if (offset <= startOffset) {
            return this;
        }
        return offset < endOffset
                ? new TierPointer(
                        generation, sequence, manifest, offset, endOffset, lastEpoch, sizeBytes)
                : new TierPointer(generation, sequence, manifest, offset, offset, -1, 0);
    }
}
