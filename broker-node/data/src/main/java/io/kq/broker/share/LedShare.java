package io.kq.broker.share;

import io.kq.broker.fetch.BatchScan;
import io.kq.broker.partition.Isolation;
import io.kq.broker.partition.LeaderLog;
import io.kq.broker.partition.PartitionLeader;
import io.kq.broker.partition.PartitionWatcher;
import io.kq.broker.partition.ReadReplica;
import io.kq.broker.partition.Watermarks;
import io.kq.broker.partition.core.share.AcquireRequest;
import io.kq.broker.partition.core.share.AcquiredRange;
import io.kq.broker.partition.core.share.Deferral;
import io.kq.broker.partition.core.share.Deferred;
import io.kq.broker.partition.core.share.LogBatch;
import io.kq.broker.partition.core.share.ShareStatus;
import io.kq.broker.share.state.ShareKey;
import io.kq.log.slice.LogSlice;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.record.RecordBatchHeader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Connects a {@link SharePartition} to the log of the partition that this node leads. The share
 * partition chooses the offset to read and the records to acquire. This class reads the batches,
 * forwards the log's wake-ups, and reports the backlog and health.
 *
 * <p>Thread-safe. The share partition admits one acquiring read at a time.
 */
public final class LedShare implements PartitionWatcher {

    private static final int READ_BYTES_MIN = 32 << 10;

    /**
     * The minimum read with delays or key order, where the deliverable records are scattered over
     * the log.
     */
    private static final int SCATTERED_READ_BYTES_MIN = 256 << 10;

    private static final int FIRST_READ_BYTES = 1 << 20;
    private static final int BACKGROUND_READS = 16;

    private final ShareKey key;
    private final SharePartition partition;
    private final PartitionLeader leader;
    private final GroupRules group;

    /**
     * Marks offsets as unreadable after a failed or slow read, so that later records are delivered.
     */
    private final FailedReads failedReads;

    /** The record locks that the previous leader granted. */
    private final InheritedLocks inheritedLocks;

    /** Detects scheduled records that retention may delete before they are due. */
    private final ScheduleWatch schedule;

    /** Counts the responses of all share partitions of the node. */
    private final AtomicLong responseCounter;

    private volatile long lastTurn;

    /**
     * The average bytes per offset in the last read that acquired records, or 0 before the first.
     * It keeps the next read from being much larger than needed.
     */
    private volatile long bytesPerOffset;

    /** Counts the log's wake-ups, one of which follows each download from remote storage. */
    private final AtomicLong wakeCount = new AtomicLong();

    /**
     * The value of {@link #wakeCount} before the last read, if that read found its records still
     * being downloaded; otherwise -1.
     */
    private volatile long downloadWakeCount = -1;

    /**
     * How many more deliveries are read off the event loop, because a recent one needed
     * decompression.
     */
    private final AtomicInteger backgroundReads = new AtomicInteger();

    LedShare(
            ShareClaim claim,
            SharePartition partition,
            PartitionLeader leader,
            GroupRules group,
            AtomicLong responseCounter,
            ShareEnvironment environment,
            Previews log) {
        this.key = claim.key();
        this.partition = partition;
        this.leader = leader;
        this.group = group;
        this.responseCounter = responseCounter;
        this.failedReads =
                new FailedReads(partition, leader.reads(), environment, this::onAdvanced);
        this.inheritedLocks = new InheritedLocks(partition, claim, group.image(), environment);
        this.schedule = new ScheduleWatch(log, environment.clock());
    }

    public InheritedLocks inheritedLocks() {
        return inheritedLocks;
    }

    public int leaderEpoch() {
        return leader.leaderEpoch();
    }

    /**
     * Completes with the first offset that retention must keep for this group.
     *
     * @param deadLetterEnd the unfinished jobs before it become dead letters
     */
    CompletableFuture<Long> hold(long deadLetterEnd) {
        partition.trim(leader.reads().logStartOffset());
        return partition.expireBefore(deadLetterEnd);
    }

    /**
     * Stops turning old records into dead letters, because none is expired any more, for example
     * after the retention was raised.
     */
    void endHold() {
        var _ = partition.expireBefore(0);
    }

    public SharePartition partition() {
        return partition;
    }

    /**
     * The sequence number of the last response that began with this partition's records, or 0 if
     * none has.
     */
    long lastTurn() {
        return lastTurn;
    }

    long logEndOffset() {
        return leader.reads().logEndOffset();
    }

    /** The offset at which a fetch would read now, or -1 if it has to wait. */
    long nextOffset(AcquireRequest request) {
        return partition.nextOffset(request, readableEnd(group.isolation()));
    }

    private long readableEnd(Isolation isolation) {
        Watermarks marks = leader.reads().committedWatermarks();
        partition.trim(marks.logStartOffset());
        return marks.end(isolation);
    }

    /**
     * Whether an immediate read could return records: some are deliverable, and no download is
     * pending.
     */
    boolean isWorthRereading(AcquireRequest request) {
        return nextOffset(request) >= 0 && downloadWakeCount != wakeCount.get();
    }

    boolean needsDisk(AcquireRequest request) {
        long offset = nextOffset(request);
        return offset >= 0
                && (backgroundReads.get() > 0
                        || !BatchScan.isInMemory(leader.readReplica(), offset, group.isolation()));
    }

    /**
     * Estimates the bytes that a fetch could get, up to {@code bytesMax}. Reads the disk only if
     * {@code mayBlock} is set.
     */
    int availableBytes(AcquireRequest request, int bytesMax, boolean mayBlock) {
        long offset = nextOffset(request);
        if (offset < 0) {
            return 0;
        }
        ReadReplica replica = leader.readReplica();
        return mayBlock || BatchScan.isInMemory(replica, offset, group.isolation())
                ? BatchScan.sizeBytes(replica, offset, group.isolation(), bytesMax)
                : bytesMax;
    }

    /**
     * Reads the log once and acquires records from the result. Returns null if none were acquired.
     *
     * @param first whether one batch may exceed {@code bytesMax} (KIP-74)
     * @throws RejectedException the log cannot be read
     */
    @Nullable ShareRead acquire(
            AcquireRequest request, int bytesMax, boolean first, boolean mayBlock) {
        Isolation isolation = group.isolation();
        long offset = partition.beginRead(request, readableEnd(isolation));
        if (offset < 0) {
            return null;
        }
        long wakesBefore = wakeCount.get();
        BatchScan read = null;
        try {
            read = scan(offset, isolation, Math.min(bytesMax, readBytes(request)), mayBlock);
        } finally {
            downloadWakeCount = read != null && read.isPending() ? wakesBefore : -1;
            if (read == null) {
                partition.endRead(request, offset, List.of());
            }
        }
        if (read == null) {
            return null;
        }
        try (BatchScan scan = read) {
            boolean fits = first || scan.sizeBytes() <= bytesMax;
            List<AcquiredRange> acquired =
                    partition.endRead(request, offset, fits ? batches(scan) : List.of());
            if (acquired.isEmpty()) {
                return null;
            }
            if (first) {
                lastTurn = responseCounter.incrementAndGet();
            }
            List<RecordBatchHeader> headers = scan.headers();
            long offsets =
                    headers.get(headers.size() - 1).nextOffset() - headers.get(0).baseOffset();
            bytesPerOffset = scan.sizeBytes() / offsets + 1;
            return new ShareRead(key.partition(), slice(scan, acquired, mayBlock), acquired, null);
        }
    }

    private LogSlice slice(BatchScan scan, List<AcquiredRange> acquired, boolean mayBlock) {
        LogSlice copy = null;
        backgroundReads.updateAndGet(left -> Math.max(0, left - 1));
        // Only delays, key order and redeliveries scatter the acquired records. Other deliveries
        // are contiguous, and are sent without a copy.
        if (partition.looksAhead() || acquired.get(0).deliveryCount() > 1) {
            SparseDelivery delivery = new SparseDelivery(scan.headers(), acquired);
            if (delivery.isSparse()) {
                if (delivery.needsDecompression()) {
                    backgroundReads.set(BACKGROUND_READS);
                }
                copy = delivery.copy(scan, mayBlock);
            }
        }
        return copy != null
                ? copy
                : scan.take(
                        acquired.get(0).firstOffset(),
                        acquired.get(acquired.size() - 1).lastOffset());
    }

    /**
     * Returns null if the fetch should read again, at another offset or on a thread that may block.
     */
    private @Nullable BatchScan scan(
            long offset, Isolation isolation, int bytesMax, boolean mayBlock) {
        ReadReplica replica = leader.readReplica();
        try {
            if (!mayBlock && !BatchScan.isInMemory(replica, offset, isolation)) {
                return null;
            }
            BatchScan scan = BatchScan.read(replica, offset, isolation, bytesMax);
            if (!scan.isPending()) {
                failedReads.onRead();
            } else if (failedReads.onPending(offset)) {
                scan.close();
                return null;
            }
            return scan;
        } catch (RejectedException rejection) {
            // Out of range: retention has just passed the offset, and the next read starts after
            // it.
            if (rejection.code() == ErrorCode.OFFSET_OUT_OF_RANGE
                    || failedReads.onFailed(offset, readableEnd(isolation), rejection)) {
                return null;
            }
            throw rejection;
        }
    }

    private int readBytes(AcquireRequest request) {
        long each = bytesPerOffset;
        long expected =
                each * Math.min(request.recordsMax(), request.pacedMax()) * 3 / 2
                        + (partition.looksAhead() ? SCATTERED_READ_BYTES_MIN : READ_BYTES_MIN);
        return each == 0 ? FIRST_READ_BYTES : (int) Math.min(Integer.MAX_VALUE, expected);
    }

    private static List<LogBatch> batches(BatchScan scan) {
        List<LogBatch> batches = new ArrayList<>(scan.headers().size());
        for (RecordBatchHeader header : scan.headers()) {
            LogBatch.Content content =
                    header.isControl() ? LogBatch.Content.MARKER : LogBatch.Content.RECORDS;
            batches.add(
                    new LogBatch(
                            header.baseOffset(),
                            header.nextOffset(),
                            header.recordCount() == 0 ? LogBatch.Content.NOTHING : content));
        }
        return batches;
    }

    ShareBacklog backlog() {
        partition.advance();
        LeaderLog log = leader.reads();
        partition.trim(log.logStartOffset());
        return ShareBacklog.of(
                partition.status(), Math.max(0, log.recordsEnd()), leader.leaderEpoch());
    }

    ShareReport report() {
        ShareBacklog backlog = backlog();
        return new ShareReport(
                key.groupId(),
                leader.partition(),
                backlog,
                partition.counted(),
                partition.deadLetterProblem(),
                stall(),
                Duration.ZERO,
                notices());
    }

    private List<ShareNotice> notices() {
        Map<ShareNotice.Kind, String> found = new EnumMap<>(ShareNotice.Kind.class);
        JobLifetime lifetime = group.lifetimeAsHolder(key.groupId(), leader.topicId());
        schedule.risk(partition.outerScheduled(), lifetime, group.config())
                .ifPresent(risk -> found.put(ShareNotice.Kind.JOBS_AT_RISK, risk));
        partition
                .readProblem()
                .ifPresent(why -> found.put(ShareNotice.Kind.JOBS_UNREADABLE, "fails: " + why));
        long inherited = inheritedLocks.lastingCount();
        if (inherited > 0) {
            found.put(ShareNotice.Kind.LOCKS_INHERITED, "has " + inherited + " of them.");
        }
        return found.entrySet().stream()
                .map(one ->
                        new ShareNotice(one.getKey(), leader.partition() + " " + one.getValue()))
                .toList();
    }

    /** Why records that the log has are not delivered, if that is because of a limit. */
    Optional<String> stall() {
        return partition
                .stalled()
                .filter(status ->
                        group.config().orderedByKey()
                                || status.endOffset() < leader.reads().recordsEnd())
                .map(this::explainStall)
                .or(partition::previewProblem);
    }

    private String explainStall(ShareStatus status) {
        Deferral deferral = group.deferral(leader.topicId());
        if (deferral.outlastsRetention()) {
            return leader.partition()
                    + " keeps records for "
                    + deferral.retentionMillis()
                    + " ms ("
                    + group.lifetime(leader.topicId()).settings()
                    + "), and would remove them before share.delivery.delay.ms="
                    + deferral.delayMillis()
                    + " has passed. Correct one of them.";
        }
        int limit = group.config().recordLocksMax();
        if (group.config().orderedByKey() && status.acquired() + status.archiving() < limit) {
            return explainFullLookAhead(status);
        }
        return leader.partition()
                + " has "
                + status.unfinished()
                + " unfinished records ("
                + status.acquired()
                + " held, "
                + status.waiting()
                + " in backoff, "
                + (status.deferred().scheduled() > 0
                        ? status.deferred().scheduled() + " scheduled, "
                        : "")
                + status.archiving()
                + " waiting for their dead letters), and "
                + (status.unfinished() >= limit
                        ? "share.partition.max.record.locks is " + limit + "."
                        : "its leader's heap has no room for more.");
    }

    /** Leaves out the record key, because the reader of this message may lack Read on the topic. */
    private String explainFullLookAhead(ShareStatus status) {
        String text =
                leader.partition()
                        + " has "
                        + status.unfinished()
                        + " unfinished records ("
                        + status.waiting()
                        + " in backoff, "
                        + status.deferred().scheduled()
                        + " scheduled), which fill the look-ahead of share.ordering=key.";
        if (status.deferred().mostBlocked().isEmpty()) {
            return text;
        }
        Deferred.Key key = status.deferred().mostBlocked().get(0);
        return text
                + " "
                + key.blocked()
                + " of them wait for the record at offset "
                + key.offset()
                + ", which has their key.";
    }

    @Override
    public void onAdvanced() {
        wakeCount.incrementAndGet();
        partition.wake();
    }

    @Override
    public void onResigned(RejectedException reason) {
        partition.end(reason);
    }
}
