package io.kq.broker.share;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.CompletableFuture.failedFuture;

import io.kq.broker.capacity.StoreBudget;
import io.kq.broker.partition.PartitionWatcher;
import io.kq.broker.partition.core.share.Acknowledgement;
import io.kq.broker.partition.core.share.AcquireRequest;
import io.kq.broker.partition.core.share.AcquiredRange;
import io.kq.broker.partition.core.share.Deferral;
import io.kq.broker.partition.core.share.LogBatch;
import io.kq.broker.partition.core.share.PositionScan;
import io.kq.broker.partition.core.share.Preview;
import io.kq.broker.partition.core.share.Range;
import io.kq.broker.partition.core.share.Receipt;
import io.kq.broker.partition.core.share.ShareQueue;
import io.kq.broker.partition.core.share.ShareRules;
import io.kq.broker.partition.core.share.ShareStatus;
import io.kq.broker.partition.core.share.ShareTotals;
import io.kq.broker.partition.core.share.Unreadable;
import io.kq.broker.share.state.ShareKey;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.OffsetRanges;
import io.kq.protocol.RejectedException;
import io.kq.runtime.Alarm;
import io.kq.runtime.Clock;
import io.kq.runtime.Invariant;
import io.kq.runtime.heap.HeapCost;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The leader's state of one partition for one share group. It runs the {@link ShareQueue} state
 * machine: it supplies the time, fires the timers, stores the changes and wakes waiting fetches. It
 * does not read the log; {@link LedShare} does. An instance is the <em>owner</em> of the stored
 * state from its claim until {@link #end}. Locks that an earlier owner stored are
 * <em>inherited</em>.
 *
 * <p>Thread-safe. The monitor guards the queue, and is held only for one step of it. The step's
 * side effects, such as state writes and wake-ups, run after the monitor is released. An
 * acknowledgement completes only when it is stored and the previous owner's lease has ended.
 */
public final class SharePartition {

    /** A share partition may have this many unfinished records even if the node has no room. */
    static final int RECORDS_GUARANTEED = 32;

    private final ShareKey key;
    private final ShareEnvironment environment;
    private final Clock clock;
    private final QueueTime time;
    private final Supplier<ShareRules> rules;
    private final int leaderEpoch;
    private final int ownerId;
    private final StateWriter writer;
    private final DeadLetterLoop deadLetters;

    /** Reads the keys and delivery times of upcoming records, for delays and key order. */
    private final PreviewLoop previews;

    /** Probes unreadable parts of the log until they can be read again. */
    private final UnreadableLoop unreadable;

    /** One timer, set for the nearest deadline. */
    private final Alarm alarm;

    private final ShareTotals totalsAtStart;
    private final List<PartitionWatcher> watchers = new CopyOnWriteArrayList<>();

    /** The end of the previous owner's lease. No acknowledgement completes before it. */
    private final long confirmsFromNanos;

    // Guarded by this.
    private final ShareQueue queue;

    /** The number of records that are counted in the node's memory budget. */
    private long chargedRecords;

    private long usedNanos;
    private long trimOffset;

    /**
     * The state when this owner ended, with the locks that the next owner inherits. Null until
     * then.
     */
    private StateWriter.@Nullable Revision finalRevision;

    /** Whether a fetch is reading. Only one may, because all would read the same records. */
    private boolean reading;

    /** Whether another fetch arrived during that read, and must be woken after it. */
    private boolean fetchWaiting;

    /** The delay and key order settings as of the last step. */
    private volatile Deferral deferral = Deferral.NONE;

    private volatile Map<String, String> inheritedHolders;
    private volatile @Nullable RejectedException ended;

    /** Tells the next owner of a member's records that were locked here but never sent. */
    private volatile BiConsumer<String, List<AcquiredRange>> unsent = (memberId, ranges) -> {};

    public SharePartition(
            ShareEnvironment environment,
            ShareClaim claim,
            Supplier<ShareRules> rules,
            DeadLetterWriter deadLetterWriter,
            Previews log) {
        this.key = claim.key();
        this.environment = environment;
        this.clock = environment.clock();
        this.rules = rules;
        this.leaderEpoch = claim.owner().leaderEpoch();
        this.ownerId = Receipt.ownerId(claim.owner());
        this.queue = new ShareQueue(claim.snapshot(), claim.pages(), environment.random());
        queue.skip(claim.finished());
        this.inheritedHolders = queue.inheritedHolders();
        this.totalsAtStart = claim.snapshot().totals();
        this.time = QueueTime.start(clock);
        this.usedNanos = time.startNanos();
        this.confirmsFromNanos =
                claim.grantedNanos() + (claim.inherited() ? StateWriter.LEASE.toNanos() : 0);
        this.alarm = new Alarm(environment.timers(), this::advance);
        this.writer =
                new StateWriter(
                        environment,
                        claim.key(),
                        claim.owner(),
                        claim.sentNanos(),
                        this::revision,
                        this::onStored,
                        this::end);
        this.deadLetters = new DeadLetterLoop(this, deadLetterWriter, environment.timers());
        this.previews = new PreviewLoop(this, log, environment.timers());
        this.unreadable = new UnreadableLoop(this, log, environment);
    }

    /** Starts the timers and dead letters, and applies what is due. */
    public void advance() {
        change((currentRules, millis) -> queue.trim(trimOffset));
    }

    /** Makes all waiting records due, and completes when that is stored. */
    CompletableFuture<Void> endBackoffs() {
        change((currentRules, millis) -> queue.endBackoffs());
        return stored();
    }

    /** Drops the unfinished records that the log no longer has, except those that members hold. */
    public void trim(long logStartOffset) {
        synchronized (this) {
            trimOffset = logStartOffset;
            queue.onLogStart(logStartOffset);
            if (!queue.losesRecordsBefore(logStartOffset)) {
                return;
            }
        }
        change((currentRules, millis) -> queue.trim(logStartOffset));
    }

    /** The members that hold inherited locks, with their principals, as of the last step. */
    Map<String, String> inheritedHolders() {
        return inheritedHolders;
    }

    void dropInheritedLocks(String memberId) {
        change((currentRules, millis) -> queue.dropInheritedLocks(memberId));
    }

    void dropInheritedLocks(String memberId, List<AcquiredRange> neverSent) {
        change((currentRules, millis) -> queue.dropInheritedLocks(memberId, neverSent));
    }

    void repeatInherited(String memberId) {
        change((currentRules, millis) -> queue.repeatInherited(memberId));
    }

    /**
     * Makes the member's next fetches deliver again the records that it holds at these offsets, so
     * that it can acknowledge them.
     */
    public void repeat(String memberId, OffsetRanges offsets) {
        change((currentRules, millis) -> queue.repeat(memberId, offsets));
    }

    synchronized long inheritedCount() {
        return queue.inheritedCount();
    }

    synchronized long heldCount(String memberId, AcquiredRange delivered) {
        return queue.heldCount(memberId, delivered);
    }

    /**
     * Turns the unfinished records before an offset into dead letters, if the group has a topic for
     * them. Completes with a start offset that is stored, so that no later owner needs the records
     * before it.
     */
    CompletableFuture<Long> expireBefore(long offset) {
        change((currentRules, millis) -> queue.expireBefore(offset));
        long startOffset = status().startOffset();
        return stored().thenApply(done -> startOffset);
    }

    synchronized List<Range> outerScheduled() {
        return queue.outerScheduled();
    }

    /**
     * Lets fetches skip a part of the log until it can be read again. Returns false, and does
     * nothing, if the cluster's metadata version cannot store skipped records yet.
     */
    boolean onUnreadable(Unreadable.Span span, String reason) {
        if (!rules.get().parks()) {
            return false;
        }
        change((currentRules, millis) -> queue.onUnreadable(span, millis));
        unreadable.start(reason);
        return true;
    }

    void onReadable(long offset) {
        change((currentRules, millis) -> queue.onReadable(offset));
    }

    synchronized Unreadable.@Nullable Span unreadableFrom(long offset) {
        return ended == null ? queue.unreadableFrom(offset) : null;
    }

    Optional<String> readProblem() {
        return unreadable.problem();
    }

    /**
     * The offset below {@code logEnd} at which a fetch would read now, or -1 if it must wait for a
     * wake-up.
     */
    public synchronized long nextOffset(AcquireRequest request, long logEnd) {
        usedNanos = clock.nanoTime();
        fetchWaiting |= reading;
        if (reading || ended != null) {
            return -1;
        }
        ShareRules currentRules = rules.get();
        queue.onLogEnd(logEnd);
        long offset = queue.nextFetchOffset(request, currentRules, room(), time.millis());
        if (!currentRules.deferral().equals(deferral)
                || (offset < 0 && request.workload().reservation().isPaused())) {
            alarm.arm(usedNanos + MemberReservation.RECHECK.toNanos(), usedNanos);
        }
        return offset < logEnd ? offset : -1;
    }

    /**
     * Whether a fetch that began at {@code startNanos} has waited so long that its member may have
     * started work from another broker.
     */
    synchronized boolean isStale(long startNanos) {
        return queue.isStale(
                rules.get(), TimeUnit.NANOSECONDS.toMillis(clock.nanoTime() - startNanos));
    }

    /**
     * Like {@link #nextOffset}, but unless the result is -1, other fetches wait until {@link
     * #endRead}.
     */
    public synchronized long beginRead(AcquireRequest request, long logEnd) {
        long offset = nextOffset(request, logEnd);
        reading |= offset >= 0;
        return offset;
    }

    /**
     * Acquires from what was read, and lets other fetches read.
     *
     * @param batches empty if the read failed
     */
    public List<AcquiredRange> endRead(
            AcquireRequest request, long offset, List<LogBatch> batches) {
        List<AcquiredRange> acquired = List.of();
        Effects effects;
        boolean wakes;
        synchronized (this) {
            Invariant.check(reading, "a read ends that has not begun in %s", key);
            reading = false;
            wakes = fetchWaiting;
            fetchWaiting = false;
            long before = queue.unfinished();
            if (batches.isEmpty()) {
                queue.onReadFailed();
            } else if (ended == null) {
                ShareRules currentRules = rules.get();
                long room = room();
                // Without this lock, two fetches of one member could each acquire a record that
                // must be delivered alone.
                synchronized (request.workload()) {
                    acquired =
                            queue.acquire(
                                    request, offset, batches, currentRules, room, time.millis());
                }
            }
            wakes |= queue.unfinished() < before;
            effects = effects();
        }
        apply(effects, wakes);
        return acquired;
    }

    synchronized Preview.@Nullable Request wantedPreview() {
        return ended == null ? queue.wantedPreview(rules.get(), spareBytes()) : null;
    }

    void onPreview(Preview preview) {
        change((currentRules, millis) -> queue.onPreview(preview, currentRules));
    }

    boolean looksAhead() {
        return deferral.looksAhead();
    }

    Optional<String> previewProblem() {
        return previews.problem().filter(why -> looksAhead());
    }

    private long room() {
        Invariant.checkMonitorHeld(this, key);
        return Math.max(RECORDS_GUARANTEED - queue.unfinished(), environment.records().room());
    }

    /**
     * Completes when it is known that no other leader had confirmed an acknowledgement by {@code
     * sinceNanos}. A fetch that acquired records at that time must wait for this before it sends
     * any that another leader could have delivered. With key order, it also waits until the locks
     * are stored.
     */
    public CompletableFuture<Void> confirmOwner(long sinceNanos) {
        Invariant.checkMonitorNotHeld(this, key);
        long revision;
        synchronized (this) {
            revision = revisionToStore();
        }
        return writer.await(deferral.byKey() ? revision : 0, sinceNanos);
    }

    /** Applies all of the acknowledgements or none, and completes when they are stored. */
    public CompletableFuture<Void> acknowledge(
            String memberId, List<Acknowledgement> acknowledgements) {
        for (Acknowledgement one : acknowledgements) {
            if (!Receipt.admitsOwner(one.receipt(), ownerId)
                    && !inheritedHolders.containsKey(memberId)) {
                return failedFuture(ShareQueue.notHeld(one.firstOffset()));
            }
        }
        long arrivedNanos = clock.nanoTime();
        long revision;
        try {
            revision =
                    change((currentRules, millis) ->
                            queue.acknowledge(memberId, acknowledgements, currentRules, millis));
        } catch (RejectedException rejection) {
            return failedFuture(rejection);
        }
        if (revision < 0) {
            return failedFuture(requireNonNull(ended));
        }
        CompletableFuture<Void> stored = writer.await(revision, arrivedNanos);
        if (confirmsFromNanos - arrivedNanos <= 0) {
            return stored;
        }
        CompletableFuture<Void> leaseOver = new CompletableFuture<>();
        environment
                .timers()
                .schedule(
                        Duration.ofNanos(confirmsFromNanos - arrivedNanos),
                        () -> leaseOver.complete(null));
        return stored.thenCompose(done -> leaseOver);
    }

    /** Releases all that the member holds. */
    public void releaseAll(String memberId) {
        change((currentRules, millis) -> queue.releaseAll(memberId, currentRules, millis));
    }

    /** Undoes an acquisition whose records were not sent. The ranges ascend. */
    public void giveBack(String memberId, List<AcquiredRange> acquired) {
        long revision = change((currentRules, millis) -> queue.giveBack(memberId, acquired));
        if (revision < 0 && deferral.byKey()) {
            unsent.accept(memberId, acquired);
        }
    }

    /**
     * Sets the callback for records that are given back after {@link #end}. Their locks may be
     * stored, so the next owner must be told that they were never sent. It receives the member id
     * and the ranges.
     */
    void passUnsentTo(BiConsumer<String, List<AcquiredRange>> nextOwner) {
        unsent = nextOwner;
    }

    synchronized List<Range> archiving(long fromOffset, int countMax) {
        return ended == null ? queue.archiving(fromOffset, countMax) : List.of();
    }

    /** Completes when all changes so far are stored. */
    CompletableFuture<Void> stored() {
        long revision = change((currentRules, millis) -> {});
        return revision < 0
                ? failedFuture(requireNonNull(ended))
                : writer.await(revision, clock.nanoTime());
    }

    void deadLettered(List<Range> written, long beforeOffset) {
        change((currentRules, millis) -> queue.deadLettered(written, beforeOffset));
    }

    private interface Step {
        void run(ShareRules rules, long nowMillis);
    }

    /** The side effects of a step, which are applied after the lock is released. */
    private record Effects(long revision, long deadlineMillis, boolean archiving, boolean moved) {}

    /**
     * Expires what is due, runs the step under the lock, and applies its side effects. Returns the
     * revision after the step, or -1 if the share partition has ended.
     */
    private long change(Step step) {
        Invariant.checkMonitorNotHeld(this, key);
        if (deferral.delays() && time.hasClockStepped()) {
            end(new RejectedException(ErrorCode.NOT_READY, "The node's clock was changed."));
        }
        Effects effects;
        RejectedException rejection = null;
        synchronized (this) {
            if (ended != null) {
                return -1;
            }
            ShareRules currentRules = rules.get();
            long millis = time.millis();
            queue.advance(currentRules, millis);
            try {
                step.run(currentRules, millis);
            } catch (RejectedException e) {
                rejection = e;
            }
            effects = effects();
        }
        apply(effects, true);
        if (rejection != null) {
            throw rejection;
        }
        return effects.revision();
    }

    private Effects effects() {
        Invariant.checkMonitorHeld(this, key);
        ShareRules currentRules = rules.get();
        long millis = time.millis();
        deferral = currentRules.deferral();
        if (!inheritedHolders.isEmpty()) {
            inheritedHolders = queue.inheritedHolders();
        }
        boolean moved = ended == null && queue.arrange(currentRules, room(), spareBytes(), millis);
        charge(ended == null ? queue.unfinished() + queue.heapBytes() / HeapCost.SHARE_RECORD : 0);
        return new Effects(
                revisionToStore(),
                queue.nextDeadlineMillis(currentRules, millis),
                queue.isArchiving() && currentRules.deadLetters(),
                moved);
    }

    /**
     * The heap that pages and the look-ahead may still take. A quarter of the node's budget is kept
     * for deliveries, and a large queue with key order leaves another eighth free.
     */
    private long spareBytes() {
        Invariant.checkMonitorHeld(this, key);
        StoreBudget budget = environment.records();
        long limit = budget.usage().limit();
        boolean large = deferral.byKey() && chargedRecords > limit / 64;
        return (budget.room() - limit / 4 - (large ? limit / 8 : 0)) * HeapCost.SHARE_RECORD;
    }

    private void charge(long records) {
        Invariant.checkMonitorHeld(this, key);
        Invariant.checkOrder(0, records, "0 <= charged records", key);
        environment.records().add(records - chargedRecords);
        chargedRecords = records;
    }

    private void apply(Effects effects, boolean wakes) {
        Invariant.checkMonitorNotHeld(this, key);
        writer.store(effects.revision());
        if (effects.deadlineMillis() != Long.MAX_VALUE && ended == null) {
            alarm.arm(time.alarmNanos(effects.deadlineMillis()), clock.nanoTime());
        }
        if (effects.archiving()) {
            deadLetters.start();
        }
        if (wakes || effects.moved()) {
            wake();
        }
    }

    /**
     * The revision to store. After {@link #end} it stays at the final revision, so that dropping
     * the locks is not stored.
     */
    private long revisionToStore() {
        Invariant.checkMonitorHeld(this, key);
        return finalRevision != null ? finalRevision.number() : queue.revision();
    }

    private synchronized StateWriter.Revision revision() {
        return finalRevision != null
                ? finalRevision
                : new StateWriter.Revision(
                        queue.revision(), queue.snapshot(leaderEpoch), queue.unstoredPages());
    }

    private void onStored(long revision) {
        boolean waited;
        synchronized (this) {
            waited = queue.onStored(revision);
        }
        if (waited) {
            environment.timers().submit(this::advance);
        }
    }

    /** Tells the watcher of every change after which a fetch may get more. */
    public void addWatcher(PartitionWatcher watcher) {
        watchers.add(watcher);
    }

    public void removeWatcher(PartitionWatcher watcher) {
        watchers.remove(watcher);
    }

    /** Wakes the waiting fetches and the preview loop. The caller must not hold the lock. */
    void wake() {
        Invariant.checkMonitorNotHeld(this, key);
        if (looksAhead()) {
            previews.start();
        }
        for (PartitionWatcher watcher : watchers) {
            watcher.onAdvanced();
        }
    }

    synchronized PositionScan position() {
        return queue.position();
    }

    public synchronized ShareStatus status() {
        return queue.status();
    }

    /** The owner id that goes into the {@link Receipt} of each delivery. */
    public int ownerId() {
        return ownerId;
    }

    /** The status, if a limit has kept the share partition from delivering for a while. */
    synchronized Optional<ShareStatus> stalled() {
        return queue.isStalled(rules.get(), room(), time.millis())
                ? Optional.of(queue.status())
                : Optional.empty();
    }

    /** The totals since this owner claimed the state. */
    public synchronized ShareTotals counted() {
        return queue.totals().since(totalsAtStart);
    }

    /** Why its dead letters keep failing; empty if they do not. */
    public Optional<String> deadLetterProblem() {
        return deadLetters.problem();
    }

    /** Whether ending it would lose nothing, and no fetch has used it for this long. */
    synchronized boolean isIdleFor(Duration period) {
        return clock.nanoTime() - usedNanos >= period.toNanos()
                && watchers.isEmpty()
                && queue.heapBytes() == 0
                && !looksAhead()
                && !queue.isArchiving()
                && queue.status().acquired() == 0
                && writer.isIdle();
    }

    /** Why it has ended; null if it has not. */
    public @Nullable RejectedException ended() {
        return ended;
    }

    /**
     * Stops serving the share partition and drops its record locks. Acknowledgements in progress
     * are still stored if possible. Idempotent.
     */
    public void end(RejectedException reason) {
        Invariant.checkMonitorNotHeld(this, key);
        synchronized (this) {
            if (ended != null) {
                return;
            }
            ended = reason;
            finalRevision = revision();
            queue.dropLocks();
            charge(0);
        }
        writer.close();
        alarm.cancel();
        wake();
    }
}
