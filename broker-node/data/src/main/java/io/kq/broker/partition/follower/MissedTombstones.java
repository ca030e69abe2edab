package io.kq.broker.partition.follower;

import io.kq.log.PartitionLog;
import io.kq.protocol.record.BatchBytes;
import java.util.List;

/**
 * Detects that compaction has removed a tombstone before this replica copied it, so that the
 * replica may keep a deleted key forever. A log that was copied entirely in one leader epoch is
 * safe, because that leader removed the key's values before the tombstone. One thread at a time may
 * use it.
 */
public final class MissedTombstones {
    /** All records of the log were copied in this leader epoch; -1: unknown. */
    private volatile int copiedInEpoch = -1;

    /** Records that the log is empty, so that all its records will come from this leader epoch. */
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
