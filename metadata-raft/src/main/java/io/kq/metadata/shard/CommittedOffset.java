package io.kq.metadata.shard;

/**
 * A group's committed offset in one partition.
 *
 * @param offset the next record to consume. From {@code metadata.version} 7 it may be negative:
 *     {@link #EARLIEST}, or any other value for no position
 * @param leaderEpoch the epoch of the record before the offset, or -1 if unknown
 * @param metadata the client's commit metadata, possibly empty
 * @param atMillis the wall-clock time of the commit
 * @param keptUntilMillis it does not expire before this wall-clock time; 0 unless its client asked
 *     for a retention time
 */
public record CommittedOffset(
        long offset,
        int leaderEpoch,
        String metadata,
        long atMillis,
        OffsetAuthor author,
        long keptUntilMillis) {

    /** What Kafka's clients commit to have a partition consumed from its log start offset. */
    public static final long EARLIEST = -2;

    /** The heap of one offset without its metadata, including its partition and its map entry. */
    private static final int HELD_BYTES = 256;

    /** The worst case: a string takes one or two bytes of heap per character. */
    private static final int CHARACTER_BYTES = 2;

    /** Without a retention time of its own. */
    public CommittedOffset(
            long offset, int leaderEpoch, String metadata, long atMillis, OffsetAuthor author) {
        this(offset, leaderEpoch, metadata, atMillis, author, 0);
    }

    /** Without a recorded author. */
    public CommittedOffset(long offset, int leaderEpoch, String metadata, long atMillis) {
        this(offset, leaderEpoch, metadata, atMillis, OffsetAuthor.UNKNOWN);
    }

    /** The same offset, kept for at least that long after its commit. */
    public CommittedOffset keptFor(long millis) {
        long until = atMillis + Math.min(millis, Long.MAX_VALUE - atMillis);
        return new CommittedOffset(offset, leaderEpoch, metadata, atMillis, author, until);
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
