package io.kq.broker.partition;

import io.kq.broker.partition.core.leader.LeaderTerm;
import io.kq.broker.partition.core.leader.ReaderMatch;
import io.kq.broker.partition.core.leader.Refusal;
import io.kq.log.PartitionLog;
import io.kq.log.PartitionLog.EpochEnd;
import io.kq.log.PartitionLog.TimestampAndOffset;
import io.kq.log.slice.LogSlice;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import io.kq.protocol.record.RecordBatchHeader;
import io.kq.protocol.tier.TierPointer;
import io.kq.runtime.Invariant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The leader's view of a partition's log, for reads, offset lookups and deletions. Consumers read
 * up to the high watermark, and followers up to the log end. An instance belongs to one leader
 * epoch. Any thread may call it.
 *
 * <p>A <em>stand-in</em>, a replica that serves consumers in the leader's place, has one too
 * ({@link #standingIn}), whose high watermark is the latest one that the replica knows.
 *
 * <p>Reads and lookups below the local log start go to remote storage, and throw if the data must
 * first be downloaded ({@link TieredLog}).
 *
 * <p>Invariants of an active leader: {@code last stable offset <= high watermark <= log end}, and
 * neither of the first two decreases. Consumers get no high watermark until it reaches the start of
 * the epoch, because the previous leader may have reported a higher one (invariant R5 in
 * docs/internals/invariants.md). A stand-in or a resigned leader is exempt, because its log can be
 * truncated at any time.
 */
public final class LeaderLog {

    private final TopicPartition partition;
    private final int leaderEpoch;
    private final long epochStartOffset;
    private final PartitionLog log;
    private final Runnable onStartAdvanced;
    private final ReadSource source;

    /**
     * The high watermark, or -1 while it must be hidden from consumers. Written under the lock, and
     * read by any thread. Never decreases.
     */
    private volatile long readableEnd = -1;

    /** A copy of the state's high watermark that can be read without the lock. */
    private volatile long highWatermark;

    /**
     * The last stable offset if it is below the high watermark, else {@link Long#MAX_VALUE}.
     * Written before the high watermark and read after it, so that the smaller of the two is always
     * stable.
     */
    private volatile long firstUnstable = Long.MAX_VALUE;

    private volatile TieredLog tiered;

    /** True while no controller responds, so that another node may lead and have more records. */
    private volatile boolean controllerLost;

    /** The error for requests after the epoch has ended, else null. Set once. */
    private volatile @Nullable RejectedException endReason;

    /**
     * Creates a view that is unreadable until {@link #publish}.
     *
     * @param onStartAdvanced called when the log start has advanced
     */
    LeaderLog(
            TopicPartition partition,
            LeaderTerm term,
            PartitionLog log,
            long highWatermark,
            ReadSource source,
            Runnable onStartAdvanced) {
        this.partition = partition;
        this.leaderEpoch = term.leaderEpoch();
        this.epochStartOffset = term.epochStartOffset();
        this.log = log;
        this.highWatermark = highWatermark;
        this.onStartAdvanced = onStartAdvanced;
        this.source = source;
        this.tiered = new TieredLog(partition, log, PartitionTier.none(log.partition()));
        publishStable(log.transactions().lastStableOffset(highWatermark), highWatermark);
    }

    /**
     * Creates the view of a replica that serves consumers in the leader's place. No offset counts
     * as written in the current epoch, because only the leader knows where that epoch starts.
     */
    static LeaderLog standingIn(
            TopicPartition partition, int leaderEpoch, PartitionLog log, ReadSource source) {
        LeaderTerm term = new LeaderTerm(-1, leaderEpoch, Long.MAX_VALUE, false);
        return new LeaderLog(partition, term, log, 0, source, () -> {});
    }

    ReadSource source() {
        return source;
    }

    /** Publishes the watermarks to lock-free readers. Called under the owner's lock. */
    void publish(long committedEnd, boolean readable, boolean withoutController) {
        long stable = log.transactions().lastStableOffset(committedEnd);
        if (source == ReadSource.LEADER && endReason == null) {
            checkWatermarks(stable, committedEnd, readable);
        }
        controllerLost = withoutController;
        publishStable(stable, committedEnd);
        highWatermark = committedEnd;
        readableEnd = readable ? committedEnd : -1;
    }

    private void checkWatermarks(long stable, long committedEnd, boolean readable) {
        long previous = highWatermark;
        if (committedEnd != previous) {
            Invariant.checkOrder(previous, committedEnd, "old <= new high watermark", partition);
            Invariant.checkOrder(
                    committedEnd, log.logEndOffset(), "high watermark <= log end", partition);
        }
        Invariant.checkOrder(
                Math.min(firstUnstable, previous),
                stable,
                "old <= new last stable offset",
                partition);
        Invariant.checkOrder(
                stable, committedEnd, "last stable offset <= high watermark", partition);
        if (readable) {
            Invariant.checkOrder(
                    epochStartOffset, committedEnd, "epoch start <= readable end", partition);
        }
    }

    private void publishStable(long stable, long committedEnd) {
        long unstable = stable < committedEnd ? stable : Long.MAX_VALUE;
        if (unstable != firstUnstable) {
            firstUnstable = unstable;
        }
    }

    /**
     * Returns the last stable offset, but at least the log start: retention and DeleteRecords may
     * delete the first records of an open transaction.
     */
    private long stableEnd(long committedEnd) {
        long unstable = firstUnstable;
        return unstable >= committedEnd
                ? committedEnd
                : Math.min(committedEnd, Math.max(unstable, logStartOffset()));
    }

    private long end(long committedEnd, Isolation isolation) {
        return isolation == Isolation.READ_COMMITTED ? stableEnd(committedEnd) : committedEnd;
    }

    /** Ends the epoch. Later requests fail with {@code reason}. */
    void end(RejectedException reason) {
        endReason = reason;
    }

    void checkLeading() {
        RejectedException reason = endReason;
        if (reason != null) {
            throw reason;
        }
    }

    /**
     * The offset up to which consumers may read, or -1 until a new leader's high watermark has
     * reached the start of its epoch.
     */
    public long readableEnd() {
        return readableEnd;
    }

    /** As {@link #readableEnd()}, but the last stable offset for READ_COMMITTED. */
    public long readableEnd(Isolation isolation) {
        return end(readableEnd, isolation);
    }

    /**
     * {@link #readableEnd()} without trailing transaction markers, for consumer lag: a consumer
     * that has committed the last record is not behind.
     */
    public long recordsEnd() {
        return log.transactions().withoutLastMarkers(readableEnd);
    }

    /**
     * Whether the coordinator must confirm that this partition is part of the batch's transaction
     * before the batch is appended (KIP-890).
     */
    public boolean needsEnlisting(RecordBatchHeader header) {
        return log.transactions().needsEnlisting(header);
    }

    /**
     * Whether the log knows enough of the producer's markers to detect that a deposed coordinator
     * has confirmed a transaction that has already ended.
     */
    public boolean detectsStaleConfirmation(long producerId) {
        return log.transactions().detectsStaleConfirmation(producerId);
    }

    /** The watermarks for a fetch response. Meaningless while {@link #readableEnd} is -1. */
    public Watermarks watermarks() {
        long end = readableEnd;
        return new Watermarks(end, stableEnd(end), logStartOffset(), source);
    }

    /**
     * Reads whole committed batches, starting with the one that contains {@code offset}. Returns at
     * least one, or none at the end. May block unless {@link #isHot(long)}.
     *
     * @throws RejectedException as {@link #checkOffset}; OFFSET_OUT_OF_RANGE has the metadata
     *     log_start and log_end
     */
    public LogSlice read(long offset, int maxBytes) {
        checkOffset(offset);
        return log.read(offset, Math.max(readableEnd, logStartOffset()), maxBytes);
    }

    /**
     * The watermarks of what this leader knows to be committed. Until {@link #readableEnd} is
     * known, the high watermark may be lower than one that the previous leader reported.
     */
    public Watermarks committedWatermarks() {
        long start = logStartOffset();
        long end = Math.max(start, highWatermark);
        return new Watermarks(end, stableEnd(end), start, source);
    }

    /** As {@link #read(long, int)}, up to an end in {@code watermarks}. */
    public LogSlice read(long offset, Watermarks watermarks, Isolation isolation, int maxBytes) {
        checkOffset(offset);
        return tiered.read(offset, watermarks.end(isolation), isolation, maxBytes);
    }

    /**
     * Rejects a request whose current leader epoch differs from this one (KIP-320).
     *
     * @param epoch negative if the client knows none
     * @throws RejectedException FENCED_LEADER_EPOCH, UNKNOWN_LEADER_EPOCH
     */
    public void checkCurrentEpoch(int epoch) {
        checkKnows(epoch);
        if (epoch >= 0 && epoch < leaderEpoch) {
            throw Refusals.of(Refusal.OLDER_EPOCH, partition, leaderEpoch);
        }
    }

    /** Whether a read at this offset is served from memory and the page cache. Never blocks. */
    public boolean isHot(long offset) {
        return log.isHot(offset);
    }

    /**
     * As {@link #isHot(long)}, but READ_COMMITTED may also need the aborted-transaction index. A
     * remote offset counts as hot, because its read never blocks.
     */
    public boolean isHot(long offset, Isolation isolation) {
        boolean committed = isolation == Isolation.READ_COMMITTED;
        return isRemote(offset) || (committed ? log.transactions().isHot(offset) : isHot(offset));
    }

    /** Whether compaction may have left batches without records. Never blocks. */
    public boolean mayBeCompacted() {
        return log.mayBeCompacted();
    }

    /**
     * Whether the offset is read from remote storage. Such a read never blocks, and throws if the
     * data must first be downloaded.
     */
    public boolean isRemote(long offset) {
        return tiered.isRemote(offset);
    }

    /**
     * Rejects a request with a newer leader epoch, whose leader may have more records than this
     * one.
     *
     * @throws RejectedException UNKNOWN_LEADER_EPOCH
     */
    public void checkKnows(int epoch) {
        if (epoch > leaderEpoch) {
            throw Refusals.of(Refusal.NEWER_EPOCH, partition, leaderEpoch);
        }
    }

    /**
     * Rejects an offset outside the log; an uncommitted offset is inside. Without controller
     * contact, an offset after the log end gets QUORUM_LOST, because a newer leader may have it.
     *
     * @throws RejectedException NOT_LEADER, OFFSET_OUT_OF_RANGE, QUORUM_LOST
     */
    public void checkOffset(long offset) {
        checkLeading();
        if (controllerLost && offset > log.logEndOffset()) {
            throw quorumLost(offset);
        }
        if (offset < logStartOffset() || offset > log.logEndOffset()) {
            // A leader that has resigned may have truncated its log meanwhile.
            checkLeading();
            throw offsetNotFound(offset);
        }
    }

    /**
     * Throws if another node may have been elected, since this log's end may then be outdated.
     *
     * @throws RejectedException NOT_LEADER, QUORUM_LOST
     */
    public void checkNotSuperseded() {
        checkLeading();
        if (controllerLost) {
            throw quorumLost(log.logEndOffset());
        }
    }

    /** Whether {@link #divergence} for this epoch never blocks. */
    public boolean isEpochLookupHot(int lastEpoch) {
        int newest = log.lastLeaderEpoch();
        return lastEpoch < 0 || (newest >= 0 && lastEpoch >= newest);
    }

    /**
     * Detects log truncation for a consumer (KIP-320). If records that it has read were lost, this
     * returns the last epoch that both share, and its end. The consumer would otherwise skip the
     * records that now have those offsets. May block unless {@link #isEpochLookupHot}.
     *
     * @param lastEpoch the epoch of the record before {@code offset}, or a later one; negative if
     *     unknown
     * @throws RejectedException NOT_LEADER, QUORUM_LOST
     */
    public Optional<EpochEnd> divergence(long offset, int lastEpoch) {
        checkLeading();
        if (lastEpoch < 0) {
            return Optional.empty();
        }
        EpochEnd epochEnd = lookUpEpochEnd(lastEpoch);
        if (ReaderMatch.findDivergence(offset, epochEnd.endOffset(), logStartOffset()).isEmpty()) {
            return Optional.empty();
        }
        if (controllerLost) {
            throw quorumLost(offset);
        }
        return Optional.of(epochEnd);
    }

    /**
     * The largest epoch up to {@code epoch} and the offset at which it ends (KIP-279). The current
     * epoch ends at the log end offset. Both are -1 for a negative or a future epoch. May block
     * unless {@link #isEpochLookupHot}.
     *
     * @throws RejectedException NOT_LEADER; UNKNOWN_LEADER_EPOCH for a future epoch, if this leader
     *     may have been replaced
     */
    public EpochEnd endOfEpoch(int epoch) {
        checkLeading();
        if (controllerLost) {
            checkKnows(epoch);
        }
        if (epoch < 0 || epoch > leaderEpoch) {
            return new EpochEnd(-1, -1);
        }
        return epoch == leaderEpoch
                ? new EpochEnd(epoch, log.logEndOffset())
                : lookUpEpochEnd(epoch);
    }

    /** An epoch older than every epoch in the log ends at the log start offset. */
    private EpochEnd lookUpEpochEnd(int epoch) {
        EpochEnd epochEnd = tiered.endOfEpoch(epoch);
        // A leader that has resigned may have truncated its log meanwhile.
        checkLeading();
        return epochEnd.leaderEpoch() < 0 ? new EpochEnd(epoch, epochEnd.endOffset()) : epochEnd;
    }

    /** Whether the offset was or will be written in this epoch. */
    public boolean isOfThisEpoch(long offset) {
        return offset >= epochStartOffset;
    }

    /** The leader epoch of an offset. Blocks unless {@link #isOfThisEpoch}. */
    public int epochAt(long offset) {
        return isOfThisEpoch(offset) ? leaderEpoch : tiered.epochAt(offset);
    }

    /** A {@link #divergence} as OFFSET_OUT_OF_RANGE with the metadata diverged_at. */
    public RejectedException diverged(long offset, long divergingOffset) {
        return outOfRange(
                        "records of "
                                + partition
                                + " were lost after they were consumed up to offset "
                                + offset
                                + ": the log diverges at offset "
                                + divergingOffset)
                .with("diverged_at", Long.toString(divergingOffset));
    }

    private RejectedException quorumLost(long offset) {
        return new RejectedException(
                ErrorCode.QUORUM_LOST,
                "offset "
                        + offset
                        + " of "
                        + partition
                        + " is not on this replica, but another one may have it: this node has"
                        + " had no controller contact for a session timeout");
    }

    private RejectedException offsetNotFound(long offset) {
        return outOfRange("offset " + offset + " of " + partition + " does not exist");
    }

    private RejectedException outOfRange(String message) {
        return new RejectedException(
                ErrorCode.OFFSET_OUT_OF_RANGE,
                message,
                true,
                Map.of(
                        "log_start", Long.toString(logStartOffset()),
                        "log_end", Long.toString(Math.max(readableEnd, logStartOffset()))));
    }

    /** Whether a fetch at {@code offset} would return records or an error, rather than wait. */
    public boolean hasRecordsOrError(long offset, Isolation isolation) {
        return endReason != null
                || offset < readableEnd(isolation)
                || offset < logStartOffset()
                || offset > log.logEndOffset();
    }

    /** The first offset that still exists. */
    public long earliestOffset() {
        checkLeading();
        return logStartOffset();
    }

    /**
     * The high watermark.
     *
     * @throws RejectedException OFFSET_NOT_AVAILABLE until it reaches the start of the epoch
     */
    public long latestOffset() {
        checkLeading();
        long end = readableEnd;
        if (end < 0) {
            throw notAvailable();
        }
        return end;
    }

    /** The high watermark or the last stable offset. Throws as {@link #latestOffset()}. */
    public long latestOffset(Isolation isolation) {
        return end(latestOffset(), isolation);
    }

    /** {@link #latestOffset(Isolation)} without trailing markers, and at least the log start. */
    public long recordsEnd(Isolation isolation) {
        long end = latestOffset(isolation);
        return Math.max(logStartOffset(), log.transactions().withoutLastMarkers(end));
    }

    /** The first committed record with at least this timestamp. Blocking. */
    public Optional<TimestampAndOffset> findByTimestamp(long timestampMillis, Isolation isolation) {
        return tiered.findByTimestamp(timestampMillis, latestOffset(isolation));
    }

    /** The first committed record with the largest timestamp. Blocking. */
    public Optional<TimestampAndOffset> findMaxTimestamp(Isolation isolation) {
        return tiered.findMaxTimestamp(latestOffset(isolation));
    }

    /**
     * Permanently deletes the records before an offset. Blocking.
     *
     * @param beforeOffset at most the high watermark, or -1 for the high watermark
     * @param locally deletes them from the replicas' local logs
     * @return completes with the log start offset
     * @throws RejectedException NOT_LEADER, OFFSET_NOT_AVAILABLE, OFFSET_OUT_OF_RANGE
     */
    CompletableFuture<Long> deleteRecords(
            long beforeOffset, LongFunction<CompletableFuture<Long>> locally) {
        long end = latestOffset();
        if (beforeOffset < -1 || beforeOffset > end) {
            throw offsetNotFound(beforeOffset);
        }
        return tiered.tier()
                .deleteRecords(
                        leaderEpoch,
                        beforeOffset == -1 ? end : beforeOffset,
                        localStartOffset(),
                        locally);
    }

    /** The holds that retention must respect before it deletes local or remote records. */
    public LogHolds holds() {
        return tiered.tier().holds().get();
    }

    /** The operations that advance the local start offset. */
    public LogTrimming trimming() {
        return new LogTrimming(this, log, onStartAdvanced);
    }

    private RejectedException notAvailable() {
        return new RejectedException(
                ErrorCode.OFFSET_NOT_AVAILABLE,
                "the new leader of " + partition + " does not know its high watermark yet");
    }

    /**
     * Reads whole batches for a follower, including uncommitted ones. Empty at the log end. May
     * block unless {@link #isHot(long)}.
     *
     * @throws RejectedException NOT_LEADER, OFFSET_OUT_OF_RANGE
     */
    public LogSlice readForReplica(long offset, int maxBytes) {
        checkLeading();
        return log.read(offset, log.logEndOffset(), maxBytes);
    }

    /** The offset up to which followers replicate. */
    public long logEndOffset() {
        return log.logEndOffset();
    }

    /** The first offset that clients can read, from either tier. */
    public long logStartOffset() {
        return tiered.tier().logStart(log.logStartOffset());
    }

    /**
     * The first offset on this node's disk. Replication uses this start offset, and ignores remote
     * storage.
     */
    public long localStartOffset() {
        return log.logStartOffset();
    }

    /** The partition's remote tier; empty if it has none. Never blocks. */
    public Optional<TierPointer> tier() {
        return tiered.tier().pointer();
    }

    /** Must be called before other threads can see this object. */
    void setTier(PartitionTier replacement) {
        tiered = new TieredLog(partition, log, replacement);
    }

    /** The current high watermark, even while it is hidden from consumers. */
    public long highWatermark() {
        return highWatermark;
    }
}
