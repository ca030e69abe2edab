package io.kq.broker.partition.core.share;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import java.util.List;

/**
 * One outcome for the offsets from {@code firstOffset} to {@code lastOffset}, inclusive.
 *
 * @param receipt the {@link Receipt} of their delivery
 * @param delayMillis for a release, the delay before the next delivery; or {@link #GROUP_BACKOFF}
 */
public record Acknowledgement(
        long firstOffset, long lastOffset, AcknowledgeType type, long receipt, long delayMillis) {

    public static final long GROUP_BACKOFF = -1;

    public Acknowledgement(long firstOffset, long lastOffset, AcknowledgeType type, long receipt) {
        this(firstOffset, lastOffset, type, receipt, GROUP_BACKOFF);
    }

    /**
     * An acknowledgement without a receipt, which applies to whichever delivery the member holds.
     */
    public Acknowledgement(long firstOffset, long lastOffset, AcknowledgeType type) {
        this(firstOffset, lastOffset, type, Receipt.NONE);
    }

    /**
     * Checks that the ranges ascend and do not overlap.
     *
     * @throws RejectedException INVALID_ARGUMENT
     */
    public static void requireOrdered(List<Acknowledgement> acknowledgements) {
        long previous = -1;
        for (Acknowledgement one : acknowledgements) {
            if (one.firstOffset <= previous
                    || one.lastOffset < one.firstOffset
                    || one.lastOffset == Long.MAX_VALUE) {
                throw new RejectedException(
                        ErrorCode.INVALID_ARGUMENT,
                        "The acknowledged range "
                                + one.firstOffset
                                + " to "
                                + one.lastOffset
                                + " is invalid. Ranges must ascend from offset 0 and must not"
                                + " overlap.");
            }
            previous = one.lastOffset;
        }
    }
}
