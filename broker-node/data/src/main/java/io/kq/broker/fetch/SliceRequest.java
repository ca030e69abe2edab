package io.kq.broker.fetch;

import io.kq.broker.partition.Isolation;
import io.kq.broker.partition.ReadReplica;

/**
 * One partition of a poll for slices.
 *
 * @param bytesMax exceeded only by the first batch of the whole poll
 * @param lastEpoch of the record before {@code offset}; negative: not known
 */
public record SliceRequest(
        ReadReplica replica, long offset, int bytesMax, int lastEpoch, Isolation isolation) {

    /** The request layer has checked the consumer's leader epoch, by Kafka's stricter rule. */
    ReadStep step() {
        return new ReadStep(replica, offset, FetchTarget.NO_EPOCH, lastEpoch, isolation);
    }

    /** Whether a read would return records or an error. */
    boolean hasNews() {
        return offset < replica.reads().committedWatermarks().end(isolation) || step().hasNews();
    }

    /** Its limit if it is the first partition with data in its response. */
    int bytesWithin(PollLimits limits) {
        return Math.min(bytesMax, limits.bytesMax());
    }
}
