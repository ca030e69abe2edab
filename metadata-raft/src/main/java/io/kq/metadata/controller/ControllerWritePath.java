package io.kq.metadata.controller;

import io.kq.metadata.batching.BatchQueue;
import io.kq.metadata.decision.ClusterDecisions;
import io.kq.metadata.decision.Turn;
import io.kq.metadata.decision.access.UserDecisions;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.MetadataImage.RequestResult;
import io.kq.metadata.record.AppliedEntry;
import io.kq.metadata.record.MetadataBatch;
import io.kq.protocol.RejectedException;
import io.kq.runtime.Invariant;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The active controller's write path for one term: the operation queue, the single batch in flight,
 * and the expiry of stored responses. It starts from the committed image alone, and ends when the
 * leadership is lost or the outcome of a batch is unknown. Used only on the controller's event
 * loop.
 *
 * <p>Each operation from the {@link BatchQueue} is decided against the committed image plus the
 * earlier records of its batch. The next batch starts only after this one is applied, so nothing is
 * ever rolled back.
 */
final class ControllerWritePath implements BatchQueue.Owner<PendingOperation<?>> {

    private static final Logger LOG = LoggerFactory.getLogger(ControllerWritePath.class);

    /**
     * The time limit for deciding one batch. It allows a thousand new topics, even before the JIT
     * compiler has run.
     */
    private static final Duration DECIDE_TIME_MAX = Duration.ofMillis(50);

    private static final int OPERATIONS_PER_BATCH_MAX = 1_000;
    private static final int QUEUE_MAX = 10_000;
    private static final int EXPIRED_PER_BATCH_MAX = 1_000;

    private final long term;
    private final ControllerPorts ports;
    private final ControllerConfig config;
    private final Runnable onUnknownOutcome;

    /** Expires the responses that the image stores for retried requests. */
    private final RequestMemory requests;

    private final BatchQueue<PendingOperation<?>> queue;

    /** When the last batch was applied. */
    private long lastCommitNanos;

    /** The timestamp of the latest batch. It never decreases, even if the wall clock does. */
    private long nowMillis;

    private boolean expiring;

    /**
     * Starts a term.
     *
     * @param onUnknownOutcome runs at most once, when the outcome of a batch is unknown
     */
    ControllerWritePath(
            long term, ControllerPorts ports, ControllerConfig config, Runnable onUnknownOutcome) {
        this.term = term;
        this.ports = ports;
        this.config = config;
        this.onUnknownOutcome = onUnknownOutcome;
        this.queue =
                new BatchQueue<>(
                        ports.loop(),
                        ports.clock(),
                        new BatchQueue.Limits("controller", QUEUE_MAX, config.commitStall()),
                        this);
        this.lastCommitNanos = ports.clock().nanoTime();
        this.requests =
                new RequestMemory(
                        config.requestTtl().toNanos(),
                        config.requestCountMax(),
                        image().requests(),
                        lastCommitNanos);
    }

    long term() {
        return term;
    }

    /** Returns the committed image. */
    MetadataImage image() {
        return ports.committedImage().get();
    }

    boolean isOver() {
        return queue.isClosed();
    }

    /**
     * Queues an operation, whose outcome is always reported. Operations of the controller and of
     * brokers go ahead of those of clients, which must not delay a failover.
     */
    void enqueue(PendingOperation<?> operation) {
        if (operation.isFromClient()) {
            queue.add(operation);
        } else {
            queue.addUrgent(operation);
        }
    }

    /**
     * Whether a batch has been uncommitted for so long that another controller may be active. This
     * controller must not answer heartbeats meanwhile.
     */
    boolean isStalled() {
        return queue.isStalled();
    }

    /**
     * Queues periodic work: expiring stored responses and, when idle, creating the configured first
     * users or the secret from which SCRAM derives fake credentials for unknown users, or writing a
     * no-op. Called several times a second.
     */
    void tick(long nowNanos) {
        if (queue.isClosed()) {
            return;
        }
        boolean idle = !queue.hasBatchInFlight() && queue.isEmpty();
        List<UUID> due = expiring ? List.of() : requests.due(nowNanos, EXPIRED_PER_BATCH_MAX);
        if (!due.isEmpty()) {
            expiring = true;
            enqueue(
                    PendingOperation.internal(
                            (image, turn) -> ClusterDecisions.expireRequests(due),
                            new Outcome<>(
                                    done -> {
                                        expiring = false;
                                        requests.forgotten(due.size());
                                    },
                                    error -> expiring = false)));
        } else if (idle
                && !config.firstUsers().isEmpty()
                && UserDecisions.acceptsFirstUsers(image())) {
            createFirstUsers();
        } else if (idle && UserDecisions.needsDecoySecret(image())) {
            enqueue(PendingOperation.internal(UserDecisions::createDecoySecret, Outcome.ignored()));
        } else if (idle && nowNanos - lastCommitNanos >= config.idleNoOp().toNanos()) {
            enqueue(
                    PendingOperation.internal(
                            (image, turn) -> ClusterDecisions.noOp(), Outcome.ignored()));
        }
    }

    /** Creates the configured first users, unless the cluster has had one. */
    void createFirstUsers() {
        if (!config.firstUsers().isEmpty()) {
            enqueue(
                    PendingOperation.internal(
                            (image, turn) ->
                                    UserDecisions.createFirstUsers(
                                            config.firstUsers(), image, turn),
                            Outcome.ignored()));
        }
    }

    /**
     * Ends the term. The batch in flight may still commit, but the queued operations never will.
     */
    void end() {
        queue.close();
    }

    @Override
    public void decideBatch() {
        MetadataImage committed = image();
        nowMillis = Math.max(nowMillis, ports.clock().epochMillis());
        Turn turn =
                new Turn(nowMillis, committed.cluster().lastBatchSequence() + 1, ports.random());
        Batch batch = new Batch(committed);
        queue.drain(
                OPERATIONS_PER_BATCH_MAX,
                DECIDE_TIME_MAX.toNanos(),
                operation -> decideOne(operation, batch, turn));
        if (batch.records().isEmpty()) {
            batch.answerAll();
        } else {
            submit(batch, turn);
        }
    }

    /** Decides one operation into the batch. Returns false if the batch must end here. */
    private boolean decideOne(PendingOperation<?> operation, Batch batch, Turn turn) {
        PendingOperation.Decided<?> decided;
        try {
            decided = operation.decide(batch.scratch(), turn);
            ClusterDecisions.requireReadable(decided.decision().records(), batch.scratch());
        } catch (RejectedException error) {
            batch.add(operation, turn.withSuggestion(error, batch.scratch()));
            return true;
        }
        if (!batch.hasRoomFor(decided.decision())) {
            if (batch.records().isEmpty()) {
                batch.add(operation, Refusals.tooLarge());
            } else {
                // The batch is full. Decide the operation again for the next one.
                queue.putBack(List.of(operation));
            }
            return false;
        }
        batch.add(decided);
        if (!decided.decision().finished()) {
            // An unfinished operation returns to the head of the queue, so that no other is decided
            // between its parts.
            queue.putBack(List.of(operation));
        }
        return decided.decision().finished();
    }

    private void submit(Batch batch, Turn turn) {
        MetadataBatch records =
                new MetadataBatch(term, turn.batchSequence(), turn.nowMillis(), batch.records());
        queue.submit(
                () -> ports.log().append(records),
                entry -> onApplied(batch, entry),
                unknown -> batch.waiting().forEach(operation -> operation.refuse(unknown)));
    }

    private void onApplied(Batch batch, AppliedEntry entry) {
        lastCommitNanos = ports.clock().nanoTime();
        MetadataImage applied = image();
        Invariant.check(
                applied.index() >= entry.index(),
                "committed image is at %d, entry %d is applied",
                applied.index(),
                entry.index());
        for (UUID id : batch.answeredRequests()) {
            RequestResult reply = applied.requests().get(id);
            if (reply != null) {
                requests.add(id, reply, lastCommitNanos);
            }
        }
        batch.answerAll();
    }

    @Override
    public void onOutcomeUnknown(boolean ignored, @Nullable Throwable cause) {
        LOG.info(
                "Outcome of a metadata batch is unknown term={} ignored={} cause={}",
                term,
                ignored,
                String.valueOf(cause));
        onUnknownOutcome.run();
    }

    @Override
    public Duration linger() {
        return Duration.ZERO;
    }

    @Override
    public void reject(PendingOperation<?> operation, RejectedException error) {
        operation.refuse(error);
    }

    @Override
    public RejectedException notLeader() {
        return Refusals.notController();
    }

    @Override
    public RejectedException quorumLost() {
        return Refusals.stalled();
    }
}
