package io.kq.broker.partition.follower;

import io.kq.broker.partition.core.follower.FollowerInput;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.record.BatchBytes;
import io.kq.protocol.record.RecordBatchHeader;
import java.util.List;

/** How the batches of a push relate to the follower's log and its leader epoch. */
final class PushedBatches {

    private PushedBatches() {}

    /** DeleteRecords can move the log start into a batch. A placeholder is appended in part. */
    static boolean spans(List<BatchBytes> batches, long offset, int leaderEpoch) {
        if (batches.isEmpty()) {
            return false;
        }
        RecordBatchHeader header = batches.get(0).header();
        return header.baseOffset() < offset
                && offset < header.nextOffset()
                && !header.isPlaceholder()
                && header.leaderEpoch() <= leaderEpoch;
    }

    /**
     * Where a batch goes on from a log that ends at {@code end}. Where the leader has compacted,
     * one batch stands for offsets of which this log may have the first ones.
     */
    static long beginning(List<BatchBytes> batches, long end) {
        if (batches.isEmpty()) {
            return FollowerInput.Pushed.NO_DATA;
        }
        RecordBatchHeader header = batches.get(0).header();
        boolean reachesOver = header.baseOffset() < end && header.nextOffset() > end;
        return reachesOver && header.isPlaceholder() ? end : header.baseOffset();
    }

    static FollowerInput problemOf(ErrorCode code, long leaderLogStart) {
        if (code == ErrorCode.DISK_FULL || code == ErrorCode.STORAGE_FAULT) {
            return new FollowerInput.StorageHealth(true);
        }
        return code == ErrorCode.INVALID_TXN_STATE
                ? new FollowerInput.MissedRemoval(leaderLogStart)
                : new FollowerInput.PushRefused();
    }

    /**
     * A leader that was replaced may cut its log and go on as a follower while slices of its files
     * are on their way: what they hold then is the next leader's, and does not follow what was
     * pushed before.
     */
    static int countOfEpoch(List<BatchBytes> batches, int leaderEpoch) {
        int count = 0;
        while (count < batches.size() && batches.get(count).header().leaderEpoch() <= leaderEpoch) {
            count++;
        }
        return count;
    }

    static RejectedException ofLaterEpoch(BatchBytes batch, int leaderEpoch) {
        return new RejectedException(
                ErrorCode.FENCED_LEADER_EPOCH,
                "the leader of epoch "
                        + leaderEpoch
                        + " pushed a batch of epoch "
                        + batch.header().leaderEpoch());
    }
}
