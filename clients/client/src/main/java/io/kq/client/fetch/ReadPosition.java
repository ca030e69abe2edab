package io.kq.client.fetch;

/**
 * Where a partition is read from.
 *
 * @param offset of the next record
 * @param leaderEpoch the newest that is known, or {@link #NO_EPOCH}: an older leader may lack the
 *     offset (KIP-320)
 * @param lastEpoch of the record before the offset or of a later one, or {@link #NO_EPOCH}: by it a
 *     leader sees whether that record was lost since
 */
public record ReadPosition(long offset, int leaderEpoch, int lastEpoch) {

    public static final int NO_EPOCH = -1;

    /** An offset that was come to in this epoch, as far as is known. */
    public static ReadPosition in(int epoch, long offset) {
        return new ReadPosition(offset, epoch, epoch);
    }
}
