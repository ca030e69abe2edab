package io.kq.metadata.controller;

import io.kq.metadata.decision.BrokerCapacity;
import io.kq.metadata.decision.BrokerDecisions;
import io.kq.metadata.decision.ClusterDecisions;
import io.kq.metadata.decision.MetadataOperation;
import io.kq.metadata.decision.MetadataOperation.AlterIsr;
import io.kq.metadata.decision.MetadataOperation.ElectLeaders;
import io.kq.metadata.decision.PartitionLimits;
import io.kq.metadata.decision.Registration;
import io.kq.metadata.decision.ValidatedTopics;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.record.MetadataRecord;
import io.kq.protocol.RejectedException;
import io.kq.runtime.Invariant;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The metadata controller of one voter, the counterpart of Kafka's {@code QuorumController}. It is
 * a standby until its node leads the metadata quorum. It then becomes the active controller, which
 * decides metadata operations, tracks broker sessions and elects partition leaders. A standby
 * rejects requests with NOT_CONTROLLER.
 *
 * <p>The controller is single-threaded. Any thread may call the public methods, which hand their
 * work to one event loop. An operation succeeds only after its records are committed and applied.
 * Futures complete on the event loop, so a callback must move slow work to another thread.
 *
 * <p>Each time the controller becomes active it starts from the committed image, with a new {@link
 * ControllerWritePath} for the operation queue. It discards the queue and the sessions when it
 * loses the leadership, or when the outcome of a batch is unknown.
 */
public final class ControllerLoop implements BrokerSessions, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ControllerLoop.class);

    private static final Duration TICK_INTERVAL = Duration.ofMillis(100);

    /** How long after an unknown batch outcome to check whether this node still leads. */
    private static final Duration LEADERSHIP_RECHECK_DELAY = Duration.ofMillis(500);

    private static final int PARTITIONS_PER_BATCH_MAX = 8_000;

    private final String clusterId;
    private final ControllerConfig config;
    private final ControllerPorts ports;
    private final Optional<ReachabilityPorts> reachability;
    private final BrokerDecisions brokerDecisions;
    private final OperationHandlers handlers;
    private final DiskReports disks;

    /** Kept across terms, because an old capacity report is better than none. Event loop only. */
    private final PartitionLimits limits;

    /** The state of the current term, or null on a standby. Event loop only. */
    private @Nullable ActiveController activeController;

    /**
     * Whether {@link #activeController} is set and its startup operations have completed, so that
     * the cluster exists. Written only on the event loop.
     */
    private volatile boolean active;

    /** Is told of each election that compared the replicas' logs. */
    private volatile Consumer<MetadataRecord> comparisonObserver = election -> {};

    private record ActiveController(
            ControllerWritePath writePath,
            BrokerSessionTracker sessions,
            PeriodicElections leaders,
            DemotionKeeper demotions,
            StaticMinIsr minIsr) {}

    /**
     * Creates a standby controller.
     *
     * @param reachability if empty, every node that sends heartbeats counts as reachable
     */
    public ControllerLoop(
            String clusterId,
            ControllerConfig config,
            ControllerPorts ports,
            Optional<ReachabilityPorts> reachability) {
        this(clusterId, config, ports, reachability, PARTITIONS_PER_BATCH_MAX);
    }

    /**
     * Creates a controller for simulations.
     *
     * @param partitionsPerBatchMax the most partitions that one batch may change
     */
    public ControllerLoop(
            String clusterId,
            ControllerConfig config,
            ControllerPorts ports,
            int partitionsPerBatchMax) {
        this(clusterId, config, ports, Optional.empty(), partitionsPerBatchMax);
    }

    private ControllerLoop(
            String clusterId,
            ControllerConfig config,
            ControllerPorts ports,
            Optional<ReachabilityPorts> reachability,
            int partitionsPerBatchMax) {
        this.clusterId = clusterId;
        this.config = config;
        this.ports = ports;
        this.reachability = reachability;
        this.disks = new DiskReports(ports.clock());
        this.brokerDecisions = new BrokerDecisions(partitionsPerBatchMax);
        this.limits =
                new PartitionLimits(
                        config.assumedCapacity(),
                        ports.storeHeap(),
                        () -> ports.committedImage().get().summary().partitionCount());
        this.handlers =
                new OperationHandlers(
                        config.topicDefaults(), limits, brokerDecisions, ports.storeHeap());
    }

    /**
     * Activates the controller. Call it when this node leads the quorum and has applied the first
     * entry of {@code term}.
     */
    public void onLeaderReady(long term, FormerLeader former) {
        ports.loop().submit(() -> activate(term, former));
    }

    /** Makes the controller a standby. Call it when this node does not lead the quorum. */
    public void onNotLeader() {
        ports.loop().submit(this::resign);
    }

    /**
     * Lets a simulation observe each record that a log comparison produces, before it is committed.
     * The record alone can be identical to that of an unclean election, which may lose more data.
     */
    public void observeComparisons(Consumer<MetadataRecord> observer) {
        comparisonObserver = observer;
    }

    /** The nodes' disk reports, which a standby keeps as well. */
    public DiskReports disks() {
        return disks;
    }

    /** Whether this node is the active controller. */
    public boolean isActive() {
        return active;
    }

    /**
     * Submits an operation. {@link io.kq.metadata.decision.MetadataOperation} lists the errors that
     * it can fail with.
     */
    public <R> CompletableFuture<R> submit(
            Optional<UUID> requestId, MetadataOperation<R> operation) {
        CompletableFuture<R> reply = new CompletableFuture<>();
        ports.loop()
                .submit(() ->
                        dispatch(requestId, operation, new ValidatedTopics(), Outcome.to(reply)));
        return reply;
    }

    /** Submits several operations in one event loop task, so that they can share a batch. */
    public <R> List<CompletableFuture<R>> submitAll(
            Map<UUID, ? extends MetadataOperation<R>> byRequestId) {
        List<CompletableFuture<R>> replies = new ArrayList<>();
        List<Runnable> dispatches = new ArrayList<>();
        ValidatedTopics validated = new ValidatedTopics();
        byRequestId.forEach((id, operation) -> {
            CompletableFuture<R> reply = new CompletableFuture<>();
            replies.add(reply);
            dispatches.add(
                    () -> dispatch(Optional.of(id), operation, validated, Outcome.to(reply)));
        });
        ports.loop().submit(() -> dispatches.forEach(Runnable::run));
        return replies;
    }

    private <R> void dispatch(
            Optional<UUID> requestId,
            MetadataOperation<R> operation,
            ValidatedTopics validated,
            Outcome<R> outcome) {
        ActiveController current = activeController;
        if (current == null) {
            outcome.onRefusal().accept(Refusals.notController());
        } else if (operation instanceof AlterIsr proposal
                && current.sessions().defersIsrProposalsOf(proposal.brokerId())) {
            outcome.onRefusal().accept(Refusals.reachabilityUnknown(proposal.brokerId()));
        } else if (operation instanceof ElectLeaders election && election.unclean()) {
            current.leaders()
                    .survey(
                            election,
                            surveyed ->
                                    current.writePath()
                                            .enqueue(
                                                    handlers.pending(
                                                            requestId,
                                                            withResponseType(surveyed),
                                                            validated,
                                                            outcome)));
        } else {
            current.writePath().enqueue(handlers.pending(requestId, operation, validated, outcome));
        }
    }

    /** Restores the response type, which adding the log surveys to an election does not change. */
    @SuppressWarnings("unchecked")
    private static <R> MetadataOperation<R> withResponseType(ElectLeaders election) {
        return (MetadataOperation<R>) election;
    }

    @Override
    public CompletableFuture<Long> register(Registration registration) {
        CompletableFuture<Long> reply = new CompletableFuture<>();
        ports.loop()
                .submit(() -> {
                    ActiveController current = activeController;
                    if (current == null) {
                        reply.completeExceptionally(Refusals.notController());
                    } else {
                        current.sessions().register(registration, reply);
                    }
                });
        return reply;
    }

    @Override
    public CompletableFuture<HeartbeatAnswer> heartbeat(
            int brokerId, long brokerEpoch, long appliedIndex, boolean wantsShutdown) {
        CompletableFuture<HeartbeatAnswer> reply = new CompletableFuture<>();
        ports.loop()
                .submit(() -> {
                    ActiveController current = activeController;
                    if (current == null) {
                        reply.completeExceptionally(Refusals.notController());
                        return;
                    }
                    try {
                        reply.complete(
                                current.sessions()
                                        .heartbeat(
                                                brokerId,
                                                brokerEpoch,
                                                appliedIndex,
                                                wantsShutdown));
                    } catch (RejectedException error) {
                        reply.completeExceptionally(error);
                    }
                });
        return reply;
    }

    @Override
    public void reportCapacity(int brokerId, Optional<BrokerCapacity> capacity) {
        ports.loop().submit(() -> limits.report(brokerId, capacity));
    }

    @Override
    public void streamBroken(int brokerId, long brokerEpoch) {
        ports.loop()
                .submit(() -> {
                    ActiveController current = activeController;
                    if (current != null) {
                        current.sessions().streamBroken(brokerId, brokerEpoch);
                    }
                });
    }

    @Override
    public void left(int brokerId, long brokerEpoch) {
        ports.loop()
                .submit(() -> {
                    ActiveController current = activeController;
                    if (current != null) {
                        current.sessions().left(brokerId, brokerEpoch);
                    }
                });
    }

    /** Resigns if this controller is active. The event loop is left for its owner to close. */
    @Override
    public void close() {
        onNotLeader();
    }

    private void activate(long term, FormerLeader former) {
        if (activeController != null && activeController.writePath().term() >= term) {
            return;
        }
        resign();
        MetadataImage image = ports.committedImage().get();
        Invariant.check(
                image.cluster().id().isEmpty() || image.cluster().id().equals(clusterId),
                "the log is of cluster %s, not %s",
                image.cluster().id(),
                clusterId);
        ControllerWritePath writePath =
                new ControllerWritePath(term, ports, config, this::onOutcomeUnknown);
        PeriodicElections leaders =
                new PeriodicElections(writePath, ports, config, comparisonObserver);
        BrokerSessionTracker sessions =
                new BrokerSessionTracker(
                        writePath,
                        ports,
                        clusterId,
                        config.brokerSession(),
                        brokerDecisions,
                        reachability.map(reachabilityPorts ->
                                new ReachabilityKeeper(
                                        writePath,
                                        ports,
                                        reachabilityPorts,
                                        disks,
                                        config.brokerSession())),
                        leaders::checkSoon);
        StaticMinIsr minIsr = new StaticMinIsr(writePath, config.topicDefaults().minIsr());
        DemotionKeeper demotions =
                new DemotionKeeper(writePath, brokerDecisions, disks, ports.clock().nanoTime());
        activeController = new ActiveController(writePath, sessions, leaders, demotions, minIsr);
        LOG.info("Became active controller term={} index={}", term, image.index());
        sessions.begin(former, ports.clock().nanoTime());
        enqueueStartupOperations(writePath);
        minIsr.check();
        scheduleTick(writePath);
    }

    /**
     * Queues the first operations of a term: bootstrap the cluster if it is new, and finish the
     * leader elections that the previous controller left incomplete.
     */
    private void enqueueStartupOperations(ControllerWritePath writePath) {
        writePath.enqueue(
                PendingOperation.internal(
                        (image, turn) ->
                                ClusterDecisions.create(
                                        clusterId,
                                        config.coordinationShardCount(),
                                        config.automaticBalancing(),
                                        image,
                                        turn),
                        Outcome.ignored()));
        // These users are created before any broker registers, so that every node that is ready can
        // authenticate them.
        writePath.createFirstUsers();
        writePath.enqueue(
                PendingOperation.internal(
                        (image, turn) -> brokerDecisions.electMissingLeaders(image),
                        new Outcome<>(done -> active = !writePath.isOver(), error -> {})));
    }

    private void onOutcomeUnknown() {
        resign();
        scheduleRecheck();
    }

    /**
     * Reactivates the controller if this node still leads. A batch can be lost without a change of
     * leader, and {@link #onLeaderReady} is not called twice for one term. The lost batch may still
     * commit. A batch that was decided without it then has the wrong sequence number and is
     * ignored.
     */
    private void scheduleRecheck() {
        ports.loop()
                .schedule(
                        LEADERSHIP_RECHECK_DELAY,
                        () -> {
                            OptionalLong term = ports.readyTerm().get();
                            if (activeController == null && term.isPresent()) {
                                activate(term.getAsLong(), FormerLeader.NONE);
                            }
                        });
    }

    private void resign() {
        active = false;
        ActiveController previous = activeController;
        activeController = null;
        if (previous != null) {
            LOG.info("Resigned as active controller term={}", previous.writePath().term());
            previous.writePath().end();
        }
    }

    private void scheduleTick(ControllerWritePath writePath) {
        ports.loop()
                .schedule(
                        TICK_INTERVAL,
                        () -> {
                            ActiveController current = activeController;
                            if (current == null || current.writePath() != writePath) {
                                return;
                            }
                            long nowNanos = ports.clock().nanoTime();
                            current.sessions().tick(nowNanos);
                            current.leaders().tick(nowNanos);
                            current.demotions().tick(nowNanos);
                            current.minIsr().check();
                            writePath.tick(nowNanos);
                            scheduleTick(writePath);
                        });
    }
}
