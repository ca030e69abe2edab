package io.kq.broker.fetch;

import io.kq.broker.partition.Isolation;
import io.kq.broker.partition.ReadReplica;
import io.kq.log.slice.FilteredSlice;
import io.kq.log.slice.LogSlice;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import java.io.IOException;

/** One partition of a poll and the replica on this node that serves it. */
public record LocalRead(FetchTarget target, ReadReplica replica) {

    /** Whether there is something to answer now: data, or an error. */
    public boolean hasNews() {
        return target.leaderEpoch() > replica.leaderEpoch()
                || replica.reads().hasNews(target.offset(), target.isolation());
    }

    /**
     * The batches from an offset on that the target may see: none of them is aborted if it reads
     * committed.
     */
    LogSlice read(long offset, int bytesMax) {
        if (target.isolation() == Isolation.READ_UNCOMMITTED) {
            return replica.reads().read(offset, bytesMax);
        }
        try {
            return FilteredSlice.of(replica.reads().readCommitted(offset, bytesMax));
        } catch (IOException e) {
            throw new RejectedException(
                    ErrorCode.STORAGE_FAULT,
                    "cannot read " + replica.partition() + ": " + e.getMessage());
        }
    }
}
