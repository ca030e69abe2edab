package io.kq.broker.fetch;

import io.kq.broker.partition.Isolation;
import io.kq.broker.partition.PartitionLeader;
import io.kq.log.slice.FilteredSlice;
import io.kq.log.slice.LogSlice;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import java.io.IOException;

/** One partition of a poll and its leader on this node. */
public record LocalRead(FetchTarget target, PartitionLeader leader) {

    /** Whether there is something to answer now: data, or an error. */
    public boolean hasNews() {
        return target.leaderEpoch() > leader.leaderEpoch()
                || leader.reads().hasNews(target.offset(), target.isolation());
    }

    /**
     * The batches from an offset on that the target may see: none of them is aborted if it reads
     * committed.
     */
    LogSlice read(long offset, int bytesMax) {
        if (target.isolation() == Isolation.READ_UNCOMMITTED) {
            return leader.reads().read(offset, bytesMax);
        }
        try {
            return FilteredSlice.of(leader.reads().readCommitted(offset, bytesMax));
        } catch (IOException e) {
            throw new RejectedException(
                    ErrorCode.STORAGE_FAULT,
                    "cannot read " + leader.partition() + ": " + e.getMessage());
        }
    }
}
