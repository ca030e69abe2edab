package io.kq.client.fetch;

/**
 * A consumer's position in a partition, with the epochs that detect log truncation (KIP-320).
 *
 * @param offset the offset of the next record
 * @param leaderEpoch the latest known leader epoch, or {@link #NO_EPOCH}; a leader with an older
 *     epoch may lack the offset
 * @param lastEpoch the leader epoch of the record before the offset or a later epoch, or {@link
 *     #NO_EPOCH}; the leader uses it to detect that this record has been lost
 */
public record ReadPosition(long offset, int leaderEpoch, int lastEpoch) {

    public static final int NO_EPOCH = -1;

    /** A position that was reached in this leader epoch, as far as the consumer knows. */
    public static ReadPosition in(int epoch, long offset) {
        return new ReadPosition(offset, epoch, epoch);
    }
}
