package io.kq.broker.fetch;

import io.kq.broker.partition.Isolation;
import io.kq.broker.partition.ReadReplica;

/**
 * One partition of a {@link SlicePoll}.
 *
 * @param bytesMax exceeded only by the first batch of the whole poll
 * @param lastEpoch of the record before {@code offset}; negative: not known
 */
public record SliceRequest(
        ReadReplica replica, long offset, int bytesMax, int lastEpoch, Isolation isolation) {

    /** Whether it can be read on an event loop. */
    boolean isInMemory() {
        return replica.reads().isHot(offset, isolation)
                && replica.reads().isHistoryAtHand(lastEpoch);
    }

    /** Whether a read would return records or an error. */
    boolean hasNews() {
        return offset < replica.reads().committedWatermarks().end(isolation)
                || replica.reads().hasNews(offset, isolation);
    }
}
