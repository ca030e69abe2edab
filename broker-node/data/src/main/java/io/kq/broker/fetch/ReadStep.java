package io.kq.broker.fetch;

import io.kq.broker.partition.Isolation;
import io.kq.broker.partition.LeaderLog;
import io.kq.broker.partition.ReadReplica;
import io.kq.broker.partition.Watermarks;
import io.kq.log.PartitionLog.EpochEnd;
import io.kq.log.remote.read.RemoteMissException;
import io.kq.log.slice.FilteredSlice;
import io.kq.log.slice.LogSlice;
import io.kq.log.slice.PendingSlice;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * One read of one partition for a consumer, in either protocol. The caller runs {@link #check} on
 * the position, finds the batches with {@link #locate}, and checks their CRCs with {@link
 * #verified}.
 *
 * <p>Any thread may call these steps. Each may block unless the read {@linkplain #isInMemory is in
 * memory}, and fails with a {@link RejectedException}.
 *
 * @param leaderEpoch the latest leader epoch that the consumer knows; negative if it knows none
 * @param lastEpoch the leader epoch of the record before {@code offset}, or a later one; negative
 *     if unknown
 */
record ReadStep(
        ReadReplica replica, long offset, int leaderEpoch, int lastEpoch, Isolation isolation) {

    /**
     * Returns a later read of the same consumer. It has no epochs, because the consumer's position
     * was already checked.
     */
    ReadStep at(long laterOffset) {
        return new ReadStep(
                replica, laterOffset, FetchTarget.NO_EPOCH, FetchTarget.NO_EPOCH, isolation);
    }

    /** Whether no step of the read blocks, so that it can run on an event loop. */
    boolean isInMemory() {
        return log().isHot(offset, isolation) && isCheckInMemory();
    }

    /** Whether {@link #check} can run on an event loop. */
    boolean isCheckInMemory() {
        return knowsNewerLeader() || log().isEpochLookupHot(lastEpoch);
    }

    boolean knowsNewerLeader() {
        return leaderEpoch > replica.leaderEpoch();
    }

    /** Whether the read would return records or an error. Never blocks. */
    boolean hasRecordsOrError() {
        return knowsNewerLeader() || log().hasRecordsOrError(offset, isolation);
    }

    /**
     * Validates the consumer's leader epoch and offset, and checks for log divergence.
     *
     * @return where the log diverges from what the consumer has read, if it does (KIP-320)
     * @throws RemoteMissException if the check needs a download, which wakes the replica's watchers
     *     when it ends
     */
    Optional<EpochEnd> check() {
        log().checkKnows(leaderEpoch);
        Optional<EpochEnd> divergence = withWakeOnMiss(() -> log().divergence(offset, lastEpoch));
        if (divergence.isEmpty()) {
            log().checkOffset(offset);
        }
        return divergence;
    }

    /** As {@link #check}, for a protocol in which divergence is an error. */
    void checkNotDiverged() {
        Optional<EpochEnd> divergence = check();
        if (divergence.isPresent()) {
            throw log().diverged(offset, divergence.get().endOffset());
        }
    }

    /**
     * Finds whole batches below {@code marks}, at least one if any exists, without verifying them.
     * While they are being downloaded, returns a {@link PendingSlice}, and the download wakes the
     * replica's watchers when it ends.
     */
    LogSlice locate(Watermarks marks, int bytesMax) {
        try {
            return withWakeOnMiss(() -> log().read(offset, marks, isolation, bytesMax));
        } catch (RemoteMissException miss) {
            return PendingSlice.at(offset);
        }
    }

    private <T> T withWakeOnMiss(Supplier<T> read) {
        while (true) {
            try {
                return read.get();
            } catch (RemoteMissException miss) {
                if (replica.wakesAfter(miss)) {
                    throw miss;
                }
            }
        }
    }

    /**
     * Takes ownership of a located slice, and checks its CRCs unless it is hot (recent data in the
     * page cache). If the slice is corrupt, returns only its first batch, so that a consumer gets
     * every batch before the corruption.
     *
     * @param sendsFiles whether the caller can send the slice with sendfile
     * @throws RejectedException STORAGE_FAULT if the first batch is corrupt or unreadable
     */
    LogSlice verified(LogSlice located, Watermarks marks, boolean sendsFiles) {
        if (located.isHot()) {
            return located;
        }
        long firstOffset = Math.max(offset, located.baseOffset());
        try {
            return verifyOrClose(located, sendsFiles);
        } catch (RejectedException damage) {
            return verifyOrClose(at(firstOffset).locate(marks, 1), sendsFiles);
        }
    }

    private LogSlice verifyOrClose(LogSlice slice, boolean sendsFiles) {
        boolean verified = false;
        try {
            if (sendsFiles) {
                slice.verifyInFile();
            } else {
                slice.verify();
            }
            verified = true;
            return slice;
        } catch (IOException e) {
            throw unreadable(e);
        } finally {
            if (!verified) {
                slice.close();
            }
        }
    }

    /**
     * Takes ownership of a verified slice and filters out aborted records, for a consumer that gets
     * no list of aborted transactions.
     */
    LogSlice withoutAborted(LogSlice verified) {
        try {
            return FilteredSlice.of(verified);
        } catch (IOException e) {
            throw unreadable(e);
        }
    }

    RejectedException unreadable(IOException cause) {
        return new RejectedException(
                ErrorCode.STORAGE_FAULT,
                "cannot read " + replica.partition() + ": " + cause.getMessage());
    }

    private LeaderLog log() {
        return replica.reads();
    }
}
