package io.kq.broker.partition.core.leader;

import java.util.OptionalLong;

/**
 * Detects that records which a consumer has read are no longer in the log, as after an unclean
 * election.
 */
public final class ReaderMatch {

    private ReaderMatch() {}

    /**
     * The offset at which this log diverges from the one that a consumer read up to {@code offset}.
     * Empty if it does not, or if the offset is at or before the log start, where nothing can be
     * compared.
     *
     * <p>A consumer sends the epoch of its last record or a later one, which need not have a record
     * in this log (KIP-320). So only the epoch's end is compared, unlike for a follower (KIP-101,
     * {@link LeaderCore}).
     *
     * @param ownEpochEnd the start of the first epoch in this log after the consumer's, or the log
     *     end if there is none
     */
    public static OptionalLong findDivergence(long offset, long ownEpochEnd, long logStartOffset) {
        return offset <= logStartOffset || ownEpochEnd >= offset
                ? OptionalLong.empty()
                : OptionalLong.of(ownEpochEnd);
    }
}
