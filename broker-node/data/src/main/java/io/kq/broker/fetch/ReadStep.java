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
 * One read of one partition for a consumer, in either protocol: {@link #check} its position, {@link
 * #locate} the batches, and have them {@link #verified}. Any thread. Each may block unless the read
 * {@linkplain #isInMemory is in memory}, and fails with a {@link RejectedException}.
 *
 * @param leaderEpoch the newest that the consumer knows of; negative: none
 * @param lastEpoch of the record before {@code offset}, or a later one; negative: not known
 */
record ReadStep(
        ReadReplica replica, long offset, int leaderEpoch, int lastEpoch, Isolation isolation) {

    /** A later read of the same consumer, whose position needs no further check. */
    ReadStep at(long laterOffset) {
        return new ReadStep(
                replica, laterOffset, FetchTarget.NO_EPOCH, FetchTarget.NO_EPOCH, isolation);
    }

    /** Whether all of it can run on an event loop. */
    boolean isInMemory() {
        return log().isHot(offset, isolation) && isCheckInMemory();
    }

    /** Whether {@link #check} can run on an event loop. */
    boolean isCheckInMemory() {
        return knowsNewerLeader() || log().isHistoryAtHand(lastEpoch);
    }

    boolean knowsNewerLeader() {
        return leaderEpoch > replica.leaderEpoch();
    }

    /** Whether it would yield records or an error. Never blocks. */
    boolean hasNews() {
        return knowsNewerLeader() || log().hasNews(offset, isolation);
    }

    /**
     * Checks the consumer's leader epoch, history and offset.
     *
     * @return where the log diverges from what the consumer has read, if it does (KIP-320)
     * @throws RemoteMissException that needs a download, after which the watchers are woken
     */
    Optional<EpochEnd> check() {
        log().checkKnows(leaderEpoch);
        Optional<EpochEnd> divergence = awaiting(() -> log().divergence(offset, lastEpoch));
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
     * Whole batches below {@code marks}, at least one if there is one. They are not verified. While
     * they are downloaded it is a {@link PendingSlice}, and the replica's watchers will be woken.
     */
    LogSlice locate(Watermarks marks, int bytesMax) {
        try {
            return awaiting(() -> log().read(offset, marks, isolation, bytesMax));
        } catch (RemoteMissException miss) {
            return PendingSlice.at(offset);
        }
    }

    private <T> T awaiting(Supplier<T> read) {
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
     * Takes a located slice over, and checks its CRCs unless it is hot. If it is damaged, only its
     * first batch is returned, so that a consumer gets all batches before the damage.
     *
     * @param sendsFiles whether the caller can send it from its file
     * @throws RejectedException STORAGE_FAULT: the first batch is damaged or unreadable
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

    /** Takes a verified slice over, for a consumer that gets no list of aborted transactions. */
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
