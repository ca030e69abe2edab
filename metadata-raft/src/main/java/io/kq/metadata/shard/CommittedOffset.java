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

    /**
     * The value that Kafka clients commit to have a partition consumed from its log start offset.
     */
    public static final long EARLIEST = -2;

    /** The heap of one offset without its metadata, including its partition and its map entry. */
    private static final int HELD_BYTES = 256;

    /** The worst case: a string takes one or two bytes of heap per character. */
    private static final int CHARACTER_BYTES = 2;

    /** Creates an offset without a retention time of its own. */
    public CommittedOffset(
            long offset, int leaderEpoch, String metadata, long atMillis, OffsetAuthor author) {
        this(offset, leaderEpoch, metadata, atMillis, author, 0);
    }

    /** Creates an offset whose author is unknown. */
    public CommittedOffset(long offset, int leaderEpoch, String metadata, long atMillis) {
        this(offset, leaderEpoch, metadata, atMillis, OffsetAuthor.UNKNOWN);
    }

    /** Returns a copy that does not expire until at least {@code millis} after its commit. */
    public CommittedOffset keptFor(long millis) {
        long until = atMillis + Math.min(millis, Long.MAX_VALUE - atMillis);
        return new CommittedOffset(offset, leaderEpoch, metadata, atMillis, author, until);
    }

    /** Whether consumers can resume from this offset. Other negative values mean "no offset". */
    public boolean isPosition() {
        return offset >= 0 || offset == EARLIEST;
    }

    /** An upper bound of the heap that this offset takes on each voter. */
    public long heldBytes() {
        return HELD_BYTES + (long) CHARACTER_BYTES * metadata.length();
    }
}
