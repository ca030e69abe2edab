package io.kq.broker.partition.follower;

import io.kq.log.PartitionLog;
import io.kq.protocol.record.BatchBytes;
import java.util.List;

/**
 * Detects that a replica that copies a log has missed a tombstone, and so may keep a deleted key
 * (rule 8). Only a copy from a single source is safe: that source had removed the key's values
 * first. One thread at a time.
 */
public final class MissedTombstones {
    /** All records of the log were copied in this leader epoch; -1: unknown. */
    private volatile int copiedInEpoch = -1;

    /** The log has only what it has copied in this leader epoch. */
    void onRestarted(int leaderEpoch) {
        copiedInEpoch = leaderEpoch;
    }

    /**
     * Whether the log must be emptied, and copied again. Must be called before every append.
     *
     * @param endOffset batches from here on are not looked at
     */
    public boolean existIn(
            List<BatchBytes> batches, long endOffset, PartitionLog log, int leaderEpoch) {
        if (log.logStartOffset() == log.logEndOffset()) {
            onRestarted(leaderEpoch);
        }
        if (copiedInEpoch == leaderEpoch) {
            return false;
        }
        for (BatchBytes batch : batches) {
            if (batch.header().lacksTombstone() && batch.header().baseOffset() < endOffset) {
                return true;
            }
        }
        return false;
    }
}
