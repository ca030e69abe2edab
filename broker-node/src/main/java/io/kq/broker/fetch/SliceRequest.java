package io.kq.broker.fetch;

import io.kq.broker.partition.Isolation;
import io.kq.broker.partition.PartitionLeader;

/**
 * One partition of a {@link SlicePoll}.
 *
 * @param bytesMax exceeded only by the first batch of the whole poll
 * @param lastEpoch of the record before {@code offset}; negative: not known
 */
public record SliceRequest(
        PartitionLeader leader, long offset, int bytesMax, int lastEpoch, Isolation isolation) {

    /** Whether it can be read on an event loop. */
    boolean isInMemory() {
        return leader.reads().isHot(offset, isolation) && leader.reads().isHistoryAtHand(lastEpoch);
    }

    /** Whether a read would return records or an error. */
    boolean hasNews() {
        return offset < leader.reads().committedWatermarks().end(isolation)
                || leader.reads().hasNews(offset, isolation);
    }
}
