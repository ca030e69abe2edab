package io.kq.broker.partition.core.leader;

import java.util.OptionalLong;

/** The rule by which a leader knows that its log is the one that a reader has read (rule 39). */
public final class ReaderMatch {

    private ReaderMatch() {}

    /**
     * Where another log begins than the one that was read up to {@code offset}; empty: all of it is
     * here, or before the log's start, where nothing is left to compare.
     *
     * <p>A reader names the epoch of its last record or a later one, which need not have a record
     * here (KIP-320): other than with a follower (KIP-101, {@link LogMatch}) only its end counts.
     *
     * @param ownEpochEnd where the first epoch begins here that is later than the reader's; the
     *     log's end if there is none
     */
    public static OptionalLong partsAt(long offset, long ownEpochEnd, long logStartOffset) {
        return offset <= logStartOffset || ownEpochEnd >= offset
                ? OptionalLong.empty()
                : OptionalLong.of(ownEpochEnd);
    }
}
