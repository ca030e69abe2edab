package io.kq.metadata.shard;

/**
 * A group's committed offset in one partition.
 *
 * @param offset the next record to consume. From {@code metadata.version} 7 it may be negative:
 *     {@link #EARLIEST}, or any other value for no position
 * @param leaderEpoch the epoch of the record before the offset, or -1 if unknown
 * @param metadata the client's commit metadata, possibly empty
 * @param atMillis the wall-clock time of the commit
 */
public record CommittedOffset(
        long offset, int leaderEpoch, String metadata, long atMillis, OffsetAuthor author) {

    /** What Kafka's clients commit to have a partition consumed from its log start offset. */
    public static final long EARLIEST = -2;

    /** The heap of one offset without its metadata, including its partition and its map entry. */
    private static final int HELD_BYTES = 256;

    /** The worst case: a string takes one or two bytes of heap per character. */
    private static final int CHARACTER_BYTES = 2;

    /** Without a recorded author. */
    public CommittedOffset(long offset, int leaderEpoch, String metadata, long atMillis) {
        this(offset, leaderEpoch, metadata, atMillis, OffsetAuthor.UNKNOWN);
    }

    /** Whether it tells consumers where to start. */
    public boolean isPosition() {
        return offset >= 0 || offset == EARLIEST;
    }

    /** An upper bound of the heap that this offset takes on each voter. */
    public long heldBytes() {
        return HELD_BYTES + (long) CHARACTER_BYTES * metadata.length();
    }
}
