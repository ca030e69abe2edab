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

    /**
     * Whether {@code offset} is inside the first batch, as a log start can be after DeleteRecords.
     * A compaction placeholder does not count, because it can be appended in part.
     */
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
     * The offset at which the batches continue a log that ends at {@code end}. A compaction
     * placeholder covers a range of offsets, of which this log may already have the first.
     */
    static long beginning(List<BatchBytes> batches, long end) {
        if (batches.isEmpty()) {
            return FollowerInput.Pushed.NO_DATA;
        }
        RecordBatchHeader header = batches.get(0).header();
        boolean spansEnd = header.baseOffset() < end && header.nextOffset() > end;
        return spansEnd && header.isPlaceholder() ? end : header.baseOffset();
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
     * Counts the leading batches that are not of a later epoch. A deposed leader may truncate and
     * refill its log while slices of its files are in flight. They then contain the next leader's
     * batches, which do not continue the earlier pushes.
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
