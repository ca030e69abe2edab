package io.kq.broker.fetch;

import io.kq.broker.partition.Isolation;
import io.kq.broker.partition.ReadReplica;

/**
 * One partition of a Kafka fetch, which reads slices of the log without copying them.
 *
 * @param bytesMax the partition's limit, which only the first batch of the whole poll may exceed
 * @param lastEpoch the leader epoch of the record before {@code offset}; negative if unknown
 */
public record SliceRequest(
        ReadReplica replica, long offset, int bytesMax, int lastEpoch, Isolation isolation) {

    /**
     * Returns the read of this partition. It omits the consumer's leader epoch, which the request
     * layer has already checked by Kafka's stricter rule.
     */
    ReadStep step() {
        return new ReadStep(replica, offset, FetchTarget.NO_EPOCH, lastEpoch, isolation);
    }

    /** Whether a read would return records or an error. */
    boolean hasRecordsOrError() {
        return offset < replica.reads().committedWatermarks().end(isolation)
                || step().hasRecordsOrError();
    }

    /** The partition's size limit if it is the first one with data in the response. */
    int bytesWithin(PollLimits limits) {
        return Math.min(bytesMax, limits.bytesMax());
    }
}
