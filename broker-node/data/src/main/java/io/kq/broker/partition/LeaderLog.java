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
 * A partition's log as its leader lets it be seen, and cut at its start: readers up to the high
 * watermark, followers up to the end. Any thread; one for each leader epoch, over with it.
 *
 * <p>A replica that serves consumers in the leader's place has one too ({@link #standingIn}), to
 * which it publishes as much of the leader's high watermark as it knows.
 *
 * <p>Reads and lookups below the local start can miss the cache: see {@link TieredLog}.
 *
 * <p>Invariants, while it leads: {@code last stable offset <= high watermark <= log end}, and
 * neither of the first two falls. Readers are told no high watermark before the start of the epoch
 * (R5). A stand-in or a resigned leader is exempt, because its log can be truncated at any time.
 */
public final class LeaderLog {

    private final TopicPartition partition;
    private final int leaderEpoch;
    private final long epochStartOffset;
    private final PartitionLog log;
    private final Runnable startMoved;
    private final ReadSource source;

    /**
     * The high watermark, or -1 while readers may not be told it (R5). Moved only under the lock;
     * read by any thread. Invariant: never falls.
     */
    private volatile long readableEnd = -1;

    /** The state's, for any thread. */
    private volatile long highWatermark;

    /**
     * The last stable offset if it is below the high watermark, else {@link Long#MAX_VALUE}.
     * Written before the high watermark and read after it, so that the smaller of the two is always
     * stable.
     */
    private volatile long firstUnstable = Long.MAX_VALUE;

    private volatile TieredLog tiered;

    /** No controller answers: another node may lead, and have more (rule 28). */
    private volatile boolean controllerLost;

    /** Why the epoch is over; null while it is not. Set once. */
    private volatile @Nullable RejectedException over;

    /**
     * Nothing may be read yet.
     *
     * @param startMoved run when there is a later start to be told of
     */
    LeaderLog(
            TopicPartition partition,
            LeaderTerm term,
            PartitionLog log,
            long highWatermark,
            ReadSource source,
            Runnable startMoved) {
        this.partition = partition;
        this.leaderEpoch = term.leaderEpoch();
        this.epochStartOffset = term.epochStartOffset();
        this.log = log;
        this.highWatermark = highWatermark;
        this.startMoved = startMoved;
        this.source = source;
        this.tiered = new TieredLog(partition, log, PartitionTier.none(log.partition()));
        publishStable(log.transactions().lastStableOffset(highWatermark), highWatermark);
    }

    /** For consumers only. No offset counts as this epoch's, since its start is not known here. */
    static LeaderLog standingIn(
            TopicPartition partition, int leaderEpoch, PartitionLog log, ReadSource source) {
        LeaderTerm term = new LeaderTerm(-1, leaderEpoch, Long.MAX_VALUE, false);
        return new LeaderLog(partition, term, log, 0, source, () -> {});
    }

    ReadSource source() {
        return source;
    }

    /** What the leader knows now, under its lock. */
    void publish(long committedEnd, boolean readable, boolean withoutController) {
        long stable = log.transactions().lastStableOffset(committedEnd);
        if (source == ReadSource.LEADER && over == null) {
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

    /** Retention and DeleteRecords do not wait for transactions, so the log start can be later. */
    private long stableEnd(long committedEnd) {
        long unstable = firstUnstable;
        return unstable >= committedEnd
                ? committedEnd
                : Math.min(committedEnd, Math.max(unstable, logStartOffset()));
    }

    private long end(long committedEnd, Isolation isolation) {
        return isolation == Isolation.READ_COMMITTED ? stableEnd(committedEnd) : committedEnd;
    }

    /** The epoch is over, with this reason for those who ask. */
    void end(RejectedException reason) {
        over = reason;
    }

    void checkLeading() {
        RejectedException reason = over;
        if (reason != null) {
            throw reason;
        }
    }

    /** Exclusive end of what may be read now, or -1 while that must not be told (R5). */
    public long readableEnd() {
        return readableEnd;
    }

    /** The same at an isolation level. */
    public long readableEnd(Isolation isolation) {
        return end(readableEnd, isolation);
    }

    /**
     * The same without markers at the end, for consumer lag: a consumer that has committed the last
     * record is not behind.
     */
    public long recordsEnd() {
        return log.transactions().withoutLastMarkers(readableEnd);
    }

    /** Whether a transactional batch needs its coordinator's confirmation. */
    public boolean needsEnlisting(RecordBatchHeader header) {
        return log.transactions().needsEnlisting(header);
    }

    /** Whether the log can tell that a confirmed transaction of the producer has ended. */
    public boolean detectsStaleConfirmation(long producerId) {
        return log.transactions().detectsStaleConfirmation(producerId);
    }

    /** What readers are told beside the data. Meaningless while {@link #readableEnd} is -1. */
    public Watermarks watermarks() {
        long end = readableEnd;
        return new Watermarks(end, stableEnd(end), logStartOffset(), source);
    }

    /**
     * Whole batches from the one that contains {@code offset}: committed ones only, at least one if
     * there is one. Empty at the end. May block unless the result is hot.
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

    /** As {@link #read(long, int)}, up to an end in {@code marks}. */
    public LogSlice read(long offset, Watermarks marks, Isolation isolation, int maxBytes) {
        checkOffset(offset);
        return tiered.read(offset, marks.end(isolation), isolation, maxBytes);
    }

    /**
     * Refuses a caller that knows of another leader epoch (KIP-320).
     *
     * @param epoch negative: it knows of none
     * @throws RejectedException FENCED_LEADER_EPOCH, UNKNOWN_LEADER_EPOCH
     */
    public void checkCurrentEpoch(int epoch) {
        checkKnows(epoch);
        if (epoch >= 0 && epoch < leaderEpoch) {
            throw Refusals.of(Refusal.OLDER_EPOCH, partition, leaderEpoch);
        }
    }

    /** Whether {@link #read} from there finds all in memory and page cache. Never blocks. */
    public boolean isHot(long offset) {
        return log.isHot(offset);
    }

    /** The same at an isolation level, which may need the aborted-transaction index. */
    public boolean isHot(long offset, Isolation isolation) {
        boolean committed = isolation == Isolation.READ_COMMITTED;
        return isRemote(offset) || (committed ? log.transactions().isHot(offset) : isHot(offset));
    }

    /** Whether compaction may have left batches without records. Never blocks. */
    public boolean mayBeCompacted() {
        return log.mayBeCompacted();
    }

    /** Whether the offset is read from remote storage, which never blocks but can miss. */
    public boolean isRemote(long offset) {
        return tiered.isRemote(offset);
    }

    /**
     * Refuses those who know of a newer leader epoch: its leader may have more than this one.
     *
     * @throws RejectedException UNKNOWN_LEADER_EPOCH
     */
    public void checkKnows(int epoch) {
        if (epoch > leaderEpoch) {
            throw Refusals.of(Refusal.NEWER_EPOCH, partition, leaderEpoch);
        }
    }

    /**
     * Refuses offsets that do not exist. One that is written but not committed yet does; one behind
     * the end may, where another node leads without this one having heard of it.
     *
     * @throws RejectedException NOT_LEADER, OFFSET_OUT_OF_RANGE, QUORUM_LOST
     */
    public void checkOffset(long offset) {
        checkLeading();
        if (controllerLost && offset > log.logEndOffset()) {
            throw maybeElsewhere(offset);
        }
        if (offset < logStartOffset() || offset > log.logEndOffset()) {
            // A leader that has resigned may have truncated its log meanwhile.
            checkLeading();
            throw notThere(offset);
        }
    }

    /**
     * Refuses to vouch for the end of the log if another node may have been elected.
     *
     * @throws RejectedException NOT_LEADER, QUORUM_LOST
     */
    public void checkNotSuperseded() {
        checkLeading();
        if (controllerLost) {
            throw maybeElsewhere(log.logEndOffset());
        }
    }

    /** Whether {@link #divergence} for this epoch never blocks. */
    public boolean isHistoryAtHand(int lastEpoch) {
        int newest = log.lastLeaderEpoch();
        return lastEpoch < 0 || (newest >= 0 && lastEpoch >= newest);
    }

    /**
     * The last epoch that the log and a consumer share, if records before its offset were lost
     * since it read them: what has their offsets now would be skipped. May block unless {@link
     * #isHistoryAtHand}.
     *
     * @param lastEpoch of the record before {@code offset}, or a later one; negative: not known
     * @throws RejectedException NOT_LEADER, QUORUM_LOST
     */
    public Optional<EpochEnd> divergence(long offset, int lastEpoch) {
        checkLeading();
        if (lastEpoch < 0) {
            return Optional.empty();
        }
        EpochEnd own = ownEnd(lastEpoch);
        if (ReaderMatch.partsAt(offset, own.endOffset(), logStartOffset()).isEmpty()) {
            return Optional.empty();
        }
        if (controllerLost) {
            throw maybeElsewhere(offset);
        }
        return Optional.of(own);
    }

    /**
     * The largest epoch up to {@code epoch} and the offset at which it ends (KIP-279). The current
     * epoch ends at the log end offset. Both are -1 for a negative or a future epoch. May block
     * unless {@link #isHistoryAtHand}.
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
        return epoch == leaderEpoch ? new EpochEnd(epoch, log.logEndOffset()) : ownEnd(epoch);
    }

    /** An epoch before all that the log has ends at the log start offset. */
    private EpochEnd ownEnd(int epoch) {
        EpochEnd own = tiered.endOfEpoch(epoch);
        // A leader that has resigned may have truncated its log meanwhile.
        checkLeading();
        return own.leaderEpoch() < 0 ? new EpochEnd(epoch, own.endOffset()) : own;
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
    public RejectedException diverged(long offset, long parting) {
        return outOfRange(
                        "records of "
                                + partition
                                + " were lost after they were consumed up to offset "
                                + offset
                                + ": the log diverges at offset "
                                + parting)
                .with("diverged_at", Long.toString(parting));
    }

    private RejectedException maybeElsewhere(long offset) {
        return new RejectedException(
                ErrorCode.QUORUM_LOST,
                "offset "
                        + offset
                        + " of "
                        + partition
                        + " is not on this replica, but another one may have it: this node has"
                        + " had no controller contact for a session timeout");
    }

    private RejectedException notThere(long offset) {
        return outOfRange("offset " + offset + " of " + partition + " does not exist");
    }

    private RejectedException outOfRange(String what) {
        return new RejectedException(
                ErrorCode.OFFSET_OUT_OF_RANGE,
                what,
                true,
                Map.of(
                        "log_start", Long.toString(logStartOffset()),
                        "log_end", Long.toString(Math.max(readableEnd, logStartOffset()))));
    }

    /** Whether a reader at {@code offset} has something to be told: data, or an error. */
    public boolean hasNews(long offset, Isolation isolation) {
        return over != null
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
     * @throws RejectedException OFFSET_NOT_AVAILABLE while it must not be told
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

    /** The same before trailing markers, and at least the log start offset. */
    public long recordsEnd(Isolation isolation) {
        long end = latestOffset(isolation);
        return Math.max(logStartOffset(), log.transactions().withoutLastMarkers(end));
    }

    /** The first committed record that is at least as young. Blocking. */
    public Optional<TimestampAndOffset> findByTimestamp(long timestampMillis, Isolation isolation) {
        return tiered.findByTimestamp(timestampMillis, latestOffset(isolation));
    }

    /** The first committed record with the largest timestamp. Blocking. */
    public Optional<TimestampAndOffset> findMaxTimestamp(Isolation isolation) {
        return tiered.findMaxTimestamp(latestOffset(isolation));
    }

    /**
     * Deletes the records before an offset, for good. Blocking.
     *
     * @param beforeOffset at most the high watermark; -1: that
     * @param locally deletes them on the replicas
     * @return completes with the log start offset
     * @throws RejectedException NOT_LEADER, OFFSET_NOT_AVAILABLE, OFFSET_OUT_OF_RANGE
     */
    CompletableFuture<Long> deleteRecords(
            long beforeOffset, LongFunction<CompletableFuture<Long>> locally) {
        long end = latestOffset();
        if (beforeOffset < -1 || beforeOffset > end) {
            throw notThere(beforeOffset);
        }
        return tiered.tier()
                .deleteRecords(
                        leaderEpoch,
                        beforeOffset == -1 ? end : beforeOffset,
                        localStartOffset(),
                        locally);
    }

    /** What retention must ask before it moves the start of either tier. */
    public LogHolds holds() {
        return tiered.tier().holds().get();
    }

    /** What moves the local start. */
    public LogTrimming trimming() {
        return new LogTrimming(this, log, startMoved);
    }

    private RejectedException notAvailable() {
        return new RejectedException(
                ErrorCode.OFFSET_NOT_AVAILABLE,
                "the new leader of " + partition + " does not know its high watermark yet");
    }

    /**
     * Whole batches from {@code offset} on, committed or not: for followers. Empty at the log's
     * end. May block unless the result is hot.
     *
     * @throws RejectedException NOT_LEADER, OFFSET_OUT_OF_RANGE
     */
    public LogSlice readForReplica(long offset, int maxBytes) {
        checkLeading();
        return log.read(offset, log.logEndOffset(), maxBytes);
    }

    /** Exclusive end of what followers are pushed. */
    public long logEndOffset() {
        return log.logEndOffset();
    }

    /** The first offset that clients can read, from either tier. */
    public long logStartOffset() {
        return tiered.tier().logStart(log.logStartOffset());
    }

    /** The first offset on this node's disk. It is the only start that replication knows. */
    public long localStartOffset() {
        return log.logStartOffset();
    }

    /** The partition's remote tier; empty if it has none. Never blocks. */
    public Optional<TierPointer> tier() {
        return tiered.tier().pointer();
    }

    /** Before it is published. */
    void setTier(PartitionTier replacement) {
        tiered = new TieredLog(partition, log, replacement);
    }

    /** The high watermark as of now, also while readers may not be told it. */
    public long highWatermark() {
        return highWatermark;
    }
}
