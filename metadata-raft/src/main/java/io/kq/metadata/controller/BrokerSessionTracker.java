package io.kq.metadata.controller;

import io.kq.metadata.controller.BrokerSessions.BrokerProbe.Answer;
import io.kq.metadata.controller.BrokerSessions.HeartbeatAnswer;
import io.kq.metadata.decision.BrokerDecisions;
import io.kq.metadata.decision.Decision;
import io.kq.metadata.decision.Registration;
import io.kq.metadata.decision.Turn;
import io.kq.metadata.image.BrokerImage;
import io.kq.metadata.image.MetadataImage;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.runtime.Backoff;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles broker registrations and heartbeats for one term, and fences and unfences brokers, like
 * Kafka's {@code BrokerHeartbeatManager}. Sessions are soft state, and only transitions become
 * records. Used only on the controller's event loop.
 *
 * <p>A broker is fenced when its session times out, or at once when its port refuses connections. A
 * broker that sends heartbeats but that other nodes cannot connect to is fenced too (see {@link
 * ReachabilityKeeper}). A pause of the controller must not count against the brokers, so a late
 * tick restarts every session timeout.
 */
final class BrokerSessionTracker {

    private static final Logger LOG = LoggerFactory.getLogger(BrokerSessionTracker.class);

    private static final Backoff REDIAL = Backoff.ofMillis(10, 60_000);

    private static final Duration STALL_RECHECK = Duration.ofMillis(100);

    private final ControllerWritePath writePath;
    private final ControllerPorts ports;
    private final String clusterId;
    private final long sessionNanos;
    private final BrokerDecisions decisions;
    private final Map<Integer, BrokerSession> sessions = new TreeMap<>();
    private final Runnable onTransition;
    private final Optional<ReachabilityKeeper> reachability;
    private long lastTickNanos;

    /** Delays the fencing of brokers that have not yet contacted this new controller. */
    private Takeover takeover = new Takeover(List.of(), FormerLeader.NONE.nodeId(), 0, 0);

    /**
     * Creates a tracker without sessions.
     *
     * @param onTransition runs after a broker is fenced or unfenced, or its leaderships are moved
     *     for a controlled shutdown
     */
    BrokerSessionTracker(
            ControllerWritePath writePath,
            ControllerPorts ports,
            String clusterId,
            Duration session,
            BrokerDecisions decisions,
            Optional<ReachabilityKeeper> reachability,
            Runnable onTransition) {
        this.writePath = writePath;
        this.ports = ports;
        this.clusterId = clusterId;
        this.sessionNanos = session.toNanos();
        this.decisions = decisions;
        this.onTransition = onTransition;
        this.reachability = reachability;
    }

    /**
     * Opens a session for every unfenced broker, since a new controller has had no heartbeats yet.
     * It also probes them, so that dead brokers are fenced without waiting for the timeout. The
     * previous quorum leader is known to have been silent for some time already, so that time is
     * deducted from its session, up to half of the timeout.
     */
    void begin(FormerLeader former, long nowNanos) {
        lastTickNanos = nowNanos;
        long silence = Math.min(former.silence().toNanos(), sessionNanos / 2);
        List<BrokerImage> unfenced =
                writePath.image().allBrokers().stream().filter(broker -> !broker.fenced()).toList();
        for (BrokerImage broker : unfenced) {
            long lastContactNanos = broker.id() == former.nodeId() ? nowNanos - silence : nowNanos;
            renewSession(broker.id(), broker.brokerEpoch(), lastContactNanos);
        }
        reachability.ifPresent(keeper -> keeper.begin(unfenced, nowNanos));
        takeover = new Takeover(unfenced, former.nodeId(), sessionNanos / 2, nowNanos);
        for (int i = 0; i < Takeover.CONCURRENT_DIALS_MAX; i++) {
            probeNextSilentBroker();
        }
    }

    private void probeNextSilentBroker() {
        if (!writePath.isOver()) {
            takeover.nextToDial()
                    .ifPresent(broker -> probeAndFence(broker, this::probeNextSilentBroker));
        }
    }

    void register(Registration registration, CompletableFuture<Long> reply) {
        if (!registration.clusterId().equals(clusterId)) {
            reply.completeExceptionally(
                    new RejectedException(
                            ErrorCode.CLUSTER_MISMATCH,
                            "this is cluster "
                                    + clusterId
                                    + ", broker "
                                    + registration.brokerId()
                                    + " belongs to "
                                    + registration.clusterId()));
            return;
        }
        reachability.ifPresent(keeper -> keeper.onContact(registration.brokerId()));
        BrokerImage registered = writePath.image().brokers().get(registration.brokerId());
        if (registered == null) {
            enqueueRegistration(registration, BrokerDecisions.NONE_GONE, reply);
        } else if (registered.incarnationId().equals(registration.incarnationId())) {
            reopenSession(registered, registration, reply);
        } else if (registered.fenced() && !sessions.containsKey(registered.id())) {
            enqueueRegistration(registration, registered.brokerEpoch(), reply);
        } else {
            registerInPlaceOf(registered, registration, reply);
        }
    }

    /**
     * Reopens the session of a registered incarnation, as every broker does after a controller
     * failover. This needs no record and bypasses the queue: the broker sends no heartbeat until it
     * has the response, so its session could expire behind a long queue.
     */
    private void reopenSession(
            BrokerImage registered, Registration registration, CompletableFuture<Long> reply) {
        if (writePath.isStalled()) {
            renewSessionIfOpen(registered.id(), registered.brokerEpoch());
            reply.completeExceptionally(Refusals.stalled());
        } else {
            onRegistered(registration, registered.brokerEpoch(), reply);
        }
    }

    /**
     * Registers a new incarnation of a broker id that may still be in use. It is rejected if the
     * old process is alive. Otherwise the old one is fenced first.
     */
    private void registerInPlaceOf(
            BrokerImage registered, Registration registration, CompletableFuture<Long> reply) {
        long sinceNanos = ports.clock().nanoTime();
        Dials.await(
                ports.probe().probe(registered),
                ports.loop(),
                answer -> {
                    BrokerSession session = sessions.get(registered.id());
                    boolean madeContact =
                            session != null
                                    && session.brokerEpoch() == registered.brokerEpoch()
                                    && session.hadContactSince(sinceNanos);
                    if (writePath.isOver()) {
                        reply.completeExceptionally(Refusals.notController());
                    } else if (answer == Answer.ANSWERED || madeContact) {
                        reply.completeExceptionally(inUse(registered));
                    } else {
                        fence(registered.id(), registered.brokerEpoch(), "replaced", () -> true);
                        enqueueRegistration(registration, registered.brokerEpoch(), reply);
                    }
                });
    }

    private static RejectedException inUse(BrokerImage registered) {
        String where =
                registered
                        .endpoint(BrokerImage.NODE_LISTENER)
                        .map(e -> " at " + e.host() + ":" + e.port())
                        .orElse("");
        return new RejectedException(
                ErrorCode.INVALID_ARGUMENT,
                "broker id "
                        + registered.id()
                        + " is in use by another process"
                        + where
                        + "; give this node another node.id, or stop that one");
    }

    private void enqueueRegistration(
            Registration registration, long replacedEpoch, CompletableFuture<Long> reply) {
        writePath.enqueue(
                PendingOperation.internal(
                        (image, turn) ->
                                decisions.register(registration, replacedEpoch, image, turn),
                        new Outcome<>(
                                brokerEpoch -> onRegistered(registration, brokerEpoch, reply),
                                reply::completeExceptionally)));
    }

    private void onRegistered(
            Registration registration, long brokerEpoch, CompletableFuture<Long> reply) {
        renewSession(registration.brokerId(), brokerEpoch, ports.clock().nanoTime());
        LOG.info(
                "Registered broker={} brokerEpoch={} incarnation={} clean={}",
                registration.brokerId(),
                brokerEpoch,
                registration.incarnationId(),
                writePath
                        .image()
                        .broker(registration.brokerId())
                        .filter(BrokerImage::cleanShutdown)
                        .isPresent());
        reply.complete(brokerEpoch);
    }

    /** Records a contact in the incarnation's session, which is created if necessary. */
    private BrokerSession renewSession(int brokerId, long brokerEpoch, long nowNanos) {
        BrokerSession session = sessions.get(brokerId);
        if (session == null || session.brokerEpoch() != brokerEpoch) {
            session = new BrokerSession(brokerId, brokerEpoch, writePath.image().index(), nowNanos);
            sessions.put(brokerId, session);
        }
        session.onContact(nowNanos);
        takeover.onContact(brokerId, nowNanos);
        return session;
    }

    /**
     * Counts a call that is rejected during a commit stall as a contact. Otherwise a stalled disk
     * under the Raft log would get all brokers fenced as soon as it recovers.
     */
    private void renewSessionIfOpen(int brokerId, long brokerEpoch) {
        BrokerSession session = sessions.get(brokerId);
        if (session != null && session.brokerEpoch() == brokerEpoch) {
            renewSession(brokerId, brokerEpoch, ports.clock().nanoTime());
        }
    }

    HeartbeatAnswer heartbeat(
            int brokerId, long brokerEpoch, long appliedIndex, boolean wantsShutdown) {
        reachability.ifPresent(keeper -> keeper.onContact(brokerId));
        if (writePath.isStalled()) {
            renewSessionIfOpen(brokerId, brokerEpoch);
            throw Refusals.stalled();
        }
        BrokerImage broker = writePath.image().brokers().get(brokerId);
        if (broker == null || broker.brokerEpoch() != brokerEpoch) {
            throw BrokerDecisions.fencedEpoch(brokerId, brokerEpoch);
        }
        long nowNanos = ports.clock().nanoTime();
        BrokerSession session = renewSession(brokerId, brokerEpoch, nowNanos);
        session.heartbeat(wantsShutdown, nowNanos);
        reachability.ifPresent(keeper -> keeper.onHeartbeat(broker, appliedIndex, nowNanos));
        if (broker.fenced()
                && session.mayBeUnfenced(appliedIndex)
                && reachability.map(keeper -> keeper.mayUnfence(brokerId, nowNanos)).orElse(true)) {
            unfence(session);
        }
        return new HeartbeatAnswer(
                writePath.term(),
                broker.fenced(),
                session.wantsShutdown() && mayShutDown(broker, session));
    }

    /**
     * Advances a controlled shutdown, and returns whether the broker may stop. Its leaderships move
     * first, so that its partitions stay available (replication rule 30). It keeps the leaderships
     * that no other replica can take until it stops. If a broker was demoted for a slow disk and
     * has to replace this one in an ISR, the shutdown also waits for that.
     */
    private boolean mayShutDown(BrokerImage broker, BrokerSession session) {
        if (broker.fenced()) {
            return true;
        }
        if (session.isInTransition()) {
            return false;
        }
        boolean handedOver =
                broker.shuttingDown() && decisions.hasHandedOver(broker.id(), writePath.image());
        if (!handedOver) {
            shutDown(session);
        }
        return handedOver && !decisions.awaitsDemoted(broker.id(), writePath.image());
    }

    boolean defersIsrProposalsOf(int brokerId) {
        return reachability.map(keeper -> keeper.defersIsrProposalsOf(brokerId)).orElse(false);
    }

    /** Fences a broker that has closed its session after a controlled shutdown. */
    void left(int brokerId, long brokerEpoch) {
        if (unfenced(brokerId, brokerEpoch).isPresent()) {
            fence(brokerId, brokerEpoch, "left", () -> true);
        }
    }

    void streamBroken(int brokerId, long brokerEpoch) {
        unfenced(brokerId, brokerEpoch).ifPresent(broker -> probeAndFence(broker, () -> {}));
    }

    void tick(long nowNanos) {
        long sinceLast = nowNanos - lastTickNanos;
        lastTickNanos = nowNanos;
        if (sinceLast >= sessionNanos / 2) {
            LOG.warn(
                    "Controller was paused for {} ms; resetting all broker session timeouts",
                    sinceLast / 1_000_000);
            sessions.values().forEach(session -> session.restartTimeout(nowNanos));
            return;
        }
        reachability.ifPresent(keeper -> fenceUnreachable(keeper, nowNanos));
        long timeoutNanos =
                sessionNanos * reachability.map(ReachabilityKeeper::sessionFactor).orElse(1);
        for (BrokerSession session : new ArrayList<>(sessions.values())) {
            if (!session.isExpired(nowNanos, timeoutNanos)
                    || takeover.excusesSilence(session.brokerId(), nowNanos)) {
                continue;
            }
            if (unfenced(session.brokerId(), session.brokerEpoch()).isEmpty()) {
                sessions.remove(session.brokerId());
            } else if (reachability.map(keeper -> keeper.mayFenceSilent(nowNanos)).orElse(true)) {
                fence(
                        session.brokerId(),
                        session.brokerEpoch(),
                        "silent",
                        () -> session.isExpired(ports.clock().nanoTime(), timeoutNanos));
            }
        }
    }

    private void fenceUnreachable(ReachabilityKeeper keeper, long nowNanos) {
        keeper.tick(nowNanos);
        for (DiskReport stalled : keeper.stalledDisks()) {
            if (unfenced(stalled.nodeId(), stalled.brokerEpoch()).isPresent()) {
                fence(stalled.nodeId(), stalled.brokerEpoch(), "stalled disk", () -> true);
            }
        }
        for (int brokerId : keeper.unreachable().keySet()) {
            // Fencing a broker with many partitions is slow, and the next in the queue may recover
            // meanwhile.
            BooleanSupplier causeHolds = () -> keeper.needsFencing(brokerId);
            writePath
                    .image()
                    .broker(brokerId)
                    .filter(broker -> !broker.fenced() && causeHolds.getAsBoolean())
                    .map(BrokerImage::brokerEpoch)
                    .ifPresent(epoch -> fence(brokerId, epoch, "unreachable", causeHolds));
        }
    }

    private void probeAndFence(BrokerImage broker, Runnable afterFirstDial) {
        probeAndFence(broker, ports.clock().nanoTime(), 0, afterFirstDial);
    }

    /**
     * Probes a broker, and fences it if its process is gone. A probe without a response is retried
     * until the broker makes contact or is fenced: a killed process closes its sockets one by one,
     * so it may still accept a connection after its stream has broken.
     */
    private void probeAndFence(
            BrokerImage broker, long sinceNanos, int earlierDials, Runnable afterDial) {
        BooleanSupplier stillSilent = () -> isSilentSince(broker, sinceNanos);
        Runnable redial =
                () -> {
                    if (!writePath.isOver()
                            && unfenced(broker.id(), broker.brokerEpoch()).isPresent()
                            && stillSilent.getAsBoolean()) {
                        probeAndFence(broker, sinceNanos, earlierDials + 1, () -> {});
                    }
                };
        CompletableFuture<Answer> dial = ports.probe().probe(broker);
        // Act on the result even if it arrives after the timeout, because every probe is slow when
        // the controller is short of CPU.
        var _ =
                dial.thenAccept(answer ->
                        ports.loop().submit(() -> fenceIfGone(broker, answer, stillSilent)));
        Dials.await(
                dial,
                ports.loop(),
                answer -> {
                    if (answer == Answer.SILENT) {
                        ports.loop().schedule(REDIAL.delay(earlierDials), redial);
                    }
                    afterDial.run();
                });
    }

    private void fenceIfGone(BrokerImage broker, Answer answer, BooleanSupplier stillSilent) {
        if (answer != Answer.REFUSED && answer != Answer.REPLACED) {
            return;
        }
        if (writePath.isStalled()) {
            // The queue rejects operations during a stall, so try again later.
            ports.loop().schedule(STALL_RECHECK, () -> fenceIfGone(broker, answer, stillSilent));
        } else {
            fence(broker.id(), broker.brokerEpoch(), "port " + answer, stillSilent);
        }
    }

    /** Returns the incarnation with this broker epoch, unless it was fenced or replaced. */
    private Optional<BrokerImage> unfenced(int brokerId, long brokerEpoch) {
        return Optional.ofNullable(writePath.image().brokers().get(brokerId))
                .filter(broker -> broker.brokerEpoch() == brokerEpoch && !broker.fenced());
    }

    private boolean isSilentSince(BrokerImage broker, long nanos) {
        BrokerSession session = sessions.get(broker.id());
        return session == null
                || session.brokerEpoch() != broker.brokerEpoch()
                || !session.hadContactSince(nanos);
    }

    private void fence(int brokerId, long brokerEpoch, String cause, BooleanSupplier causeHolds) {
        BrokerSession session = sessions.get(brokerId);
        if (session == null || session.brokerEpoch() != brokerEpoch) {
            session = new BrokerSession(brokerId, brokerEpoch, 0, 0);
        }
        if (!session.beginTransition()) {
            return;
        }
        transition(
                session,
                "Fenced broker={} brokerEpoch={} cause={}",
                cause,
                new Fencing(brokerId, brokerEpoch, causeHolds));
    }

    /**
     * Fences a broker if the cause still holds when the operation is decided. A fencing that has
     * begun always completes, even if it takes several batches.
     */
    private final class Fencing implements Decision.Decider<Boolean> {

        private final int brokerId;
        private final long brokerEpoch;
        private final BooleanSupplier causeHolds;
        private boolean begun;

        Fencing(int brokerId, long brokerEpoch, BooleanSupplier causeHolds) {
            this.brokerId = brokerId;
            this.brokerEpoch = brokerEpoch;
            this.causeHolds = causeHolds;
        }

        @Override
        public Decision<Boolean> decide(MetadataImage image, Turn turn) {
            begun |= causeHolds.getAsBoolean();
            return begun
                    ? decisions.fence(brokerId, brokerEpoch, image, turn)
                    : Decision.nothing(false);
        }
    }

    private void unfence(BrokerSession session) {
        if (session.beginTransition()) {
            transition(
                    session,
                    "Unfenced broker={} brokerEpoch={} cause={}",
                    "caught up",
                    (image, turn) ->
                            decisions.unfence(
                                    session.brokerId(), session.brokerEpoch(), image, turn));
        }
    }

    private void shutDown(BrokerSession session) {
        if (session.beginTransition()) {
            transition(
                    session,
                    "Moved leadership off broker={} brokerEpoch={} cause={}",
                    "controlled shutdown",
                    (image, turn) ->
                            decisions.shutDown(
                                    session.brokerId(), session.brokerEpoch(), image, turn));
        }
    }

    private void transition(
            BrokerSession session,
            String logMessage,
            String cause,
            Decision.Decider<Boolean> decider) {
        writePath.enqueue(
                PendingOperation.internal(
                        decider,
                        new Outcome<>(
                                done -> {
                                    session.endTransition();
                                    if (done) {
                                        LOG.info(
                                                logMessage,
                                                session.brokerId(),
                                                session.brokerEpoch(),
                                                cause);
                                        onTransition.run();
                                    }
                                },
                                error -> session.endTransition())));
    }
}
