package io.kq.metadata.coordinator;

import static io.kq.metadata.coordinator.CoordinatorErrors.notCoordinator;

import io.kq.metadata.batching.BatchQueue;
import io.kq.metadata.completion.TransactionEnvironment;
import io.kq.metadata.group.TopicIndex;
import io.kq.metadata.shard.ShardBatch;
import io.kq.metadata.shard.ShardImage;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.acl.AclRules;
import io.kq.runtime.EventLoop;
import io.kq.runtime.Invariant;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The running coordinator of one shard. It is created when this node is ready to lead, and ends
 * when the node loses the leadership or the outcome of a batch is unknown. One Raft term can
 * therefore have several instances in succession.
 *
 * <p>It owns the operation queue, the timer tick, and each {@link ShardService} with its soft
 * state: the sessions and timers that are not replicated. At most one batch is in flight. The
 * operations that arrive meanwhile form the next batch, so concurrent offset commits share one log
 * entry and one disk write per voter (rule 15). Loop thread only.
 *
 * <p>Invariant: the responses of a batch are sent only after the committed image includes it.
 */
final class ActiveCoordinator
        implements OperationQueue, BatchQueue.Owner<ActiveCoordinator.Waiting> {

    private static final Logger LOG = LoggerFactory.getLogger(ActiveCoordinator.class);

    private static final Duration TICK = Duration.ofMillis(100);

    /** The tick interval while there is no session that could expire. */
    private static final Duration IDLE_TICK = Duration.ofSeconds(1);

    private static final Duration SWEEP_INTERVAL = Duration.ofSeconds(30);

    /**
     * An idle shard writes an empty entry this often, so that a voter that lost its disk is caught
     * up.
     */
    private static final Duration IDLE_ENTRY_INTERVAL = Duration.ofSeconds(3);

    private static final int OPERATIONS_PER_BATCH_MAX = 10_000;

    private static final int QUEUE_MAX = 100_000;

    /** A queued operation, as a function that adds it to a batch, and its caller's future. */
    record Waiting(Consumer<ShardBatchBuilder> operation, CompletableFuture<?> reply) {}

    private final int shard;
    private final String name;
    private final long term;
    private final CoordinatorPorts ports;
    private final Runnable requestRestart;
    private final BatchQueue<Waiting> queue;
    private final ConsumerGroups consumers;
    private final ClassicGroups classic;
    private final ShardTransactions transactions;

    /** Handles transactional offset commits and their markers. */
    private final PendingOffsetCommits pendingOffsets;

    private final ShareGroups shareGroups;
    private final List<ShardService> services;

    /** The sequence number of the last batch that the soft state reflects. */
    private long sequence;

    /** Determines how long the next batch lingers. */
    private BatchTiming.LastEntry lastEntry = BatchTiming.LastEntry.NONE;

    /** How long the last entry took from submission until it was applied. */
    private long lastCommitNanos;

    private long nowMillis;
    private long sweptNanos;

    /** When the next tick is due. */
    private long tickNanos;

    /** Finds the groups that are affected by created, expanded or deleted topics. */
    private final TopicSweep topicSweep;

    /** Updates groups after topics or ACLs have changed. */
    private final GroupReview review;

    /**
     * The ACLs with which members' topic patterns were last matched; null before the first tick.
     */
    private @Nullable AclRules matchedAcls;

    private EventLoop.Cancellable ticks;

    /**
     * @param requestRestart run at most once, when a batch's outcome is unknown
     */
    ActiveCoordinator(
            int shard,
            long term,
            CoordinatorPorts ports,
            TransactionEnvironment environment,
            TopicSweep topicSweep,
            Runnable requestRestart) {
        this.shard = shard;
        this.name = "shard " + shard;
        this.term = term;
        this.ports = ports;
        this.topicSweep = topicSweep;
        this.requestRestart = requestRestart;
        this.queue =
                new BatchQueue<>(
                        ports.loop(),
                        ports.clock(),
                        new BatchQueue.Limits("coordinator", QUEUE_MAX, ports.commitStall()),
                        this);
        ShardImage image = ports.committed().get();
        this.sequence = image.lastBatchSequence();
        this.consumers = new ConsumerGroups(ports, image, this::enqueue);
        this.classic = new ClassicGroups(ports, image, consumers.sessions(), this::enqueue);
        this.shareGroups = new ShareGroups(ports, image, this);
        this.transactions = new ShardTransactions(ports, environment, image, this);
        this.pendingOffsets = new PendingOffsetCommits(ports, this);
        this.services = List.of(consumers, classic, shareGroups, transactions);
        this.review = new GroupReview(ports, queue::add);
        this.sweptNanos = ports.clock().nanoTime();
        this.tickNanos = sweptNanos + TICK.toNanos();
        this.ticks = ports.loop().schedule(TICK, this::tick);
    }

    MemberSessions sessions() {
        return consumers.sessions();
    }

    AssignmentPacing pacing() {
        return consumers.pacing();
    }

    ClassicGroups classic() {
        return classic;
    }

    ShareGroups shareGroups() {
        return shareGroups;
    }

    ShardTransactions transactions() {
        return transactions;
    }

    PendingOffsetCommits pendingOffsets() {
        return pendingOffsets;
    }

    /**
     * Restarts the coordinator if the image has a batch that this instance did not write. An
     * earlier instance in the same term may have given up on a batch that is committed after all,
     * and the soft state does not reflect that batch (rule 17).
     */
    private boolean restartIfStale(ShardImage image) {
        boolean stale = !queue.hasBatchInFlight() && image.lastBatchSequence() != sequence;
        if (stale) {
            requestRestart.run();
        }
        return stale;
    }

    /**
     * Extends all timers by the delay of a late tick. The loop or the process was paused, so
     * heartbeats from that time may still be unread.
     */
    private void extendTimers(long now) {
        long late = now - tickNanos;
        if (late >= TICK.toNanos()) {
            services.forEach(service -> service.extendTimers(late));
        }
    }

    /** Queues a review of the groups that created, expanded or deleted topics affect. */
    void topicsChanged(TopicIndex changed, Set<UUID> removed) {
        topicSweep.onDeleted(removed);
        queueReview(image -> TopicSweep.changed(image, changed, removed));
    }

    /**
     * Queues a review of groups. They are selected only when the operation is dequeued, so that the
     * image includes the members whose joins are in flight now.
     */
    private void queueReview(Function<ShardImage, List<TopicSweep.AffectedGroup>> selectGroups) {
        queue.add(
                new Waiting(
                        batch -> review.add(selectGroups.apply(ports.committed().get()), batch),
                        new CompletableFuture<>()));
    }

    /**
     * Queues a review if ACLs have changed. It runs on a tick and not at each change, because tools
     * create thousands of ACLs one by one.
     */
    @SuppressWarnings("ReferenceEquality") // the same object until an ACL changes
    private void checkAclChanges() {
        AclRules acls = ports.decisions().topics().acls();
        if (acls != matchedAcls) {
            matchedAcls = acls;
            if (!TopicSweep.aclsChanged(ports.committed().get()).isEmpty()
                    || queue.hasBatchInFlight()) {
                queueReview(TopicSweep::aclsChanged);
            }
        }
    }

    private void tick() {
        if (queue.isClosed() || restartIfStale(ports.committed().get())) {
            return;
        }
        long now = ports.clock().nanoTime();
        extendTimers(now);
        services.forEach(ShardService::tick);
        checkAclChanges();
        review.tick();
        if (now - sweptNanos >= SWEEP_INTERVAL.toNanos()) {
            sweptNanos = now;
            ShardImage image = ports.committed().get();
            queueReview(latest -> topicSweep.sweep(latest, ports.decisions().topics()));
            new GroupExpiry(ports, this).sweep(image);
        }
        if (!queue.hasBatchInFlight()
                && queue.isEmpty()
                && now - queue.submittedNanos() >= IDLE_ENTRY_INTERVAL.toNanos()
                && ports.followed().getAsBoolean()) {
            submit(newBatch(ports.committed().get()), 0);
        }
        scheduleTick(now, needsFastTicks() ? TICK : IDLE_TICK);
    }

    private boolean needsFastTicks() {
        return services.stream().anyMatch(ShardService::needsFastTicks);
    }

    /** The first member of an idle shard may start a timer that is shorter than the idle tick. */
    private void tickSooner() {
        long now = ports.clock().nanoTime();
        if (tickNanos - now > TICK.toNanos() && needsFastTicks()) {
            ticks.cancel();
            scheduleTick(now, TICK);
        }
    }

    private void scheduleTick(long now, Duration interval) {
        long pause = untilTick(now, interval);
        tickNanos = now + pause;
        ticks = ports.loop().schedule(Duration.ofNanos(pause), this::tick);
    }

    /**
     * Returns the time until the next multiple of the interval. All coordinators of a node
     * therefore tick at the same moments, and the node wakes up only once for them.
     */
    private static long untilTick(long now, Duration interval) {
        return interval.toNanos() - Math.floorMod(now, interval.toNanos());
    }

    long term() {
        return term;
    }

    @Override
    public <R> void enqueue(ShardOperation<R> operation, CompletableFuture<R> reply) {
        Invariant.checkOnLoop(ports.loop(), name);
        queue.add(new Waiting(batch -> batch.add(operation, reply), reply));
    }

    <R> void enqueue(GroupOperation<R> operation, CompletableFuture<R> reply) {
        Invariant.checkOnLoop(ports.loop(), name);
        queue.add(new Waiting(batch -> batch.add(operation, reply), reply));
    }

    @Override
    public void reject(Waiting operation, RejectedException error) {
        operation.reply().completeExceptionally(error);
    }

    @Override
    public RejectedException notLeader() {
        return notCoordinator(shard);
    }

    @Override
    public RejectedException quorumLost() {
        return new RejectedException(
                        ErrorCode.QUORUM_LOST,
                        "the coordinator of shard "
                                + shard
                                + " is waiting for a majority of the shard's voters")
                .with("shard", Integer.toString(shard));
    }

    boolean isStalled() {
        return queue.isStalled();
    }

    /**
     * Stops this instance. Queued operations fail and are never written. Those of the batch in
     * flight fail with an unknown outcome.
     */
    void end() {
        if (queue.isClosed()) {
            return;
        }
        ticks.cancel();
        services.forEach(service -> service.onEnding(notCoordinator(shard)));
        queue.close();
        services.forEach(service -> service.end(notCoordinator(shard).indefinite()));
    }

    @Override
    public Duration linger() {
        long elapsedNanos = ports.clock().nanoTime() - queue.submittedNanos();
        return Duration.ofNanos(BatchTiming.lingerNanos(lastEntry, queue.size(), elapsedNanos));
    }

    @Override
    public void decideBatch() {
        ShardImage image = ports.committed().get();
        if (restartIfStale(image)) {
            return;
        }
        nowMillis = Math.max(nowMillis, ports.clock().epochMillis());
        ShardBatchBuilder batch = newBatch(image);
        int clientCount = decideAll(batch);
        lastEntry = BatchTiming.LastEntry.NONE;
        ports.decisions().patterns().resume(ports.loop(), ports.clock());
        tickSooner();
        if (batch.needsEntry()) {
            submit(batch, clientCount);
        } else {
            batch.answer();
        }
        review.queueStep();
    }

    private ShardBatchBuilder newBatch(ShardImage image) {
        return new ShardBatchBuilder(image, ports.decisions(), pacing(), ports.clock(), nowMillis);
    }

    /**
     * Fills the batch from the queue. Returns how many clients it responds to, or 0 if the next
     * batch must not linger.
     */
    private int decideAll(ShardBatchBuilder batch) {
        int count =
                queue.drain(
                        OPERATIONS_PER_BATCH_MAX,
                        BatchTiming.turnNanos(lastCommitNanos),
                        next -> {
                            next.operation().accept(batch);
                            return !batch.isFull();
                        });
        batch.decideChanges();

        queue.putBack(
                batch.postponed().stream()
                        .map(postponedOperation ->
                                new Waiting(
                                        postponedOperation.operation(), postponedOperation.reply()))
                        .toList());
        // The next batch must not linger if operations are queued already, or if a group has
        // changed: the rebalance proceeds only with its members' next requests.
        return queue.isEmpty() && batch.changedGroups().isEmpty()
                ? count - batch.partialCount()
                : 0;
    }

    private void submit(ShardBatchBuilder batch, int clientCount) {
        ShardBatch records = new ShardBatch(term, sequence + 1, nowMillis, batch.records());
        queue.submit(
                () -> ports.log().apply(records),
                entry -> onApplied(batch, clientCount),
                batch::fail);
    }

    @Override
    public void onOutcomeUnknown(boolean ignored, @Nullable Throwable cause) {
        LOG.info(
                "Outcome of a coordinator batch is unknown shard={} term={} ignored={} cause={}",
                shard,
                term,
                ignored,
                String.valueOf(cause));
        requestRestart.run();
    }

    private void onApplied(ShardBatchBuilder batch, int clientCount) {
        Invariant.checkOnLoop(ports.loop(), name);
        sequence++;
        lastCommitNanos = ports.clock().nanoTime() - queue.submittedNanos();
        lastEntry = new BatchTiming.LastEntry(clientCount, queue.size(), lastCommitNanos);
        ShardImage image = ports.committed().get();
        Invariant.checkOrder(
                sequence, image.lastBatchSequence(), "answered batch <= committed batch", name);
        services.forEach(service -> service.onCommitted(batch.records(), image));
        batch.answer();
        Set<String> changed = batch.changedGroups();
        services.forEach(service -> service.onAnswered(changed, image));
    }

    TopicSweep topicSweep() {
        return topicSweep;
    }
}
