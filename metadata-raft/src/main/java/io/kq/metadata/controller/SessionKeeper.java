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
 * Sessions of one tenure: who was heard when. Only transitions become records. Loop thread only.
 *
 * <p>A session ends by silence, or at once when the broker's port refuses. A broker that cannot be
 * called is fenced although its session lasts ({@link ReachabilityKeeper}). A pause of this process
 * is no silence of the brokers: a tick that comes late gives every session its time again.
 */
final class SessionKeeper {

    private static final Logger LOG = LoggerFactory.getLogger(SessionKeeper.class);

    private static final Backoff REDIAL = Backoff.ofMillis(10, 60_000);

    private static final Duration STALL_RECHECK = Duration.ofMillis(100);

    private final ControllerTenure tenure;
    private final ControllerPorts ports;
    private final String clusterId;
    private final long sessionNanos;
    private final BrokerDecisions decisions;
    private final Map<Integer, BrokerSession> sessions = new TreeMap<>();
    private final Runnable onTransition;
    private final Optional<ReachabilityKeeper> reachability;
    private long lastTickNanos;
    private Takeover takeover = new Takeover(List.of(), FormerLeader.NONE.nodeId(), 0, 0);

    /**
     * @param onTransition told when a broker was fenced, unfenced, or handed over
     */
    SessionKeeper(
            ControllerTenure tenure,
            ControllerPorts ports,
            String clusterId,
            Duration session,
            BrokerDecisions decisions,
            Optional<ReachabilityKeeper> reachability,
            Runnable onTransition) {
        this.tenure = tenure;
        this.ports = ports;
        this.clusterId = clusterId;
        this.sessionNanos = session.toNanos();
        this.decisions = decisions;
        this.onTransition = onTransition;
        this.reachability = reachability;
    }

    /**
     * A new controller has heard nobody yet: gives every unfenced broker a full session, and dials
     * them, so that the dead ones do not get it. Of the former leader's session a part is over
     * already, half of it at most.
     */
    void begin(FormerLeader former, long nowNanos) {
        lastTickNanos = nowNanos;
        long silence = Math.min(former.silence().toNanos(), sessionNanos / 2);
        List<BrokerImage> unfenced =
                tenure.image().allBrokers().stream().filter(broker -> !broker.fenced()).toList();
        for (BrokerImage broker : unfenced) {
            long heard = broker.id() == former.nodeId() ? nowNanos - silence : nowNanos;
            open(broker.id(), broker.brokerEpoch(), heard);
        }
        reachability.ifPresent(keeper -> keeper.begin(unfenced, nowNanos));
        takeover = new Takeover(unfenced, former.nodeId(), sessionNanos / 2, nowNanos);
        for (int i = 0; i < Takeover.CONCURRENT_DIALS_MAX; i++) {
            dialNextAwaited();
        }
    }

    private void dialNextAwaited() {
        if (!tenure.isOver()) {
            takeover.nextToDial().ifPresent(broker -> probeAndFence(broker, this::dialNextAwaited));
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
        BrokerImage known = tenure.image().brokers().get(registration.brokerId());
        if (known == null) {
            admit(registration, BrokerDecisions.NONE_GONE, reply);
        } else if (known.incarnationId().equals(registration.incarnationId())) {
            resume(known, registration, reply);
        } else if (known.fenced() && !sessions.containsKey(known.id())) {
            admit(registration, known.brokerEpoch(), reply);
        } else {
            registerInPlaceOf(known, registration, reply);
        }
    }

    /**
     * A registered incarnation opens a new session, as all do after a controller failover. There is
     * nothing to decide, and it sends no heartbeat until it has the response: behind a long queue
     * of operations its session would expire.
     */
    private void resume(
            BrokerImage known, Registration registration, CompletableFuture<Long> reply) {
        if (tenure.isStalled()) {
            heardIfOpen(known.id(), known.brokerEpoch());
            reply.completeExceptionally(Refusals.stalled());
        } else {
            admitted(registration, known.brokerEpoch(), reply);
        }
    }

    /** Two processes of one id: the second one is turned away while the first is alive. */
    private void registerInPlaceOf(
            BrokerImage known, Registration registration, CompletableFuture<Long> reply) {
        long sinceNanos = ports.clock().nanoTime();
        Dials.await(
                ports.probe().probe(known),
                ports.loop(),
                answer -> {
                    BrokerSession session = sessions.get(known.id());
                    boolean heard =
                            session != null
                                    && session.brokerEpoch() == known.brokerEpoch()
                                    && session.heardSince(sinceNanos);
                    if (tenure.isOver()) {
                        reply.completeExceptionally(Refusals.notController());
                    } else if (answer == Answer.ANSWERED || heard) {
                        reply.completeExceptionally(inUse(known));
                    } else {
                        fence(known.id(), known.brokerEpoch(), "replaced", () -> true);
                        admit(registration, known.brokerEpoch(), reply);
                    }
                });
    }

    private static RejectedException inUse(BrokerImage known) {
        String where =
                known.endpoint(BrokerImage.NODE_LISTENER)
                        .map(e -> " at " + e.host() + ":" + e.port())
                        .orElse("");
        return new RejectedException(
                ErrorCode.INVALID_ARGUMENT,
                "broker id "
                        + known.id()
                        + " is in use by another process"
                        + where
                        + "; give this node another node.id, or stop that one");
    }

    private void admit(Registration registration, long goneEpoch, CompletableFuture<Long> reply) {
        tenure.enqueue(
                PendingOperation.internal(
                        (image, turn) -> decisions.register(registration, goneEpoch, image, turn),
                        new Outcome<>(
                                brokerEpoch -> admitted(registration, brokerEpoch, reply),
                                reply::completeExceptionally)));
    }

    private void admitted(
            Registration registration, long brokerEpoch, CompletableFuture<Long> reply) {
        open(registration.brokerId(), brokerEpoch, ports.clock().nanoTime());
        LOG.info(
                "Registered broker={} brokerEpoch={} incarnation={} clean={}",
                registration.brokerId(),
                brokerEpoch,
                registration.incarnationId(),
                tenure.image()
                        .broker(registration.brokerId())
                        .filter(BrokerImage::cleanShutdown)
                        .isPresent());
        reply.complete(brokerEpoch);
    }

    /** The incarnation's session, which begins now if it is not there yet. */
    private BrokerSession open(int brokerId, long brokerEpoch, long nowNanos) {
        BrokerSession session = sessions.get(brokerId);
        if (session == null || session.brokerEpoch() != brokerEpoch) {
            session = new BrokerSession(brokerId, brokerEpoch, tenure.image().index(), nowNanos);
            sessions.put(brokerId, session);
        }
        session.heard(nowNanos);
        takeover.heard(brokerId, nowNanos);
        return session;
    }

    /**
     * Who is turned away while a commit is late is not silent. Else a disk that stalls under the
     * Raft log would have all brokers fenced as soon as it goes on.
     */
    private void heardIfOpen(int brokerId, long brokerEpoch) {
        BrokerSession session = sessions.get(brokerId);
        if (session != null && session.brokerEpoch() == brokerEpoch) {
            open(brokerId, brokerEpoch, ports.clock().nanoTime());
        }
    }

    HeartbeatAnswer heartbeat(
            int brokerId, long brokerEpoch, long appliedIndex, boolean wantsShutdown) {
        reachability.ifPresent(keeper -> keeper.onContact(brokerId));
        if (tenure.isStalled()) {
            heardIfOpen(brokerId, brokerEpoch);
            throw Refusals.stalled();
        }
        BrokerImage broker = tenure.image().brokers().get(brokerId);
        if (broker == null || broker.brokerEpoch() != brokerEpoch) {
            throw BrokerDecisions.fencedEpoch(brokerId, brokerEpoch);
        }
        long nowNanos = ports.clock().nanoTime();
        BrokerSession session = open(brokerId, brokerEpoch, nowNanos);
        session.heartbeat(wantsShutdown, nowNanos);
        reachability.ifPresent(keeper -> keeper.onHeartbeat(broker, appliedIndex, nowNanos));
        if (broker.fenced()
                && session.mayBeUnfenced(appliedIndex)
                && reachability.map(keeper -> keeper.mayUnfence(brokerId, nowNanos)).orElse(true)) {
            unfence(session);
        }
        return new HeartbeatAnswer(
                tenure.term(),
                broker.fenced(),
                session.wantsShutdown() && mayShutDown(broker, session));
    }

    /**
     * A broker that wants to stop hands over first (rule 30). What it is the last to have it leads
     * until it goes. It also waits for a demoted broker to take its place in the ISRs.
     */
    private boolean mayShutDown(BrokerImage broker, BrokerSession session) {
        if (broker.fenced()) {
            return true;
        }
        if (session.isInTransition()) {
            return false;
        }
        boolean handedOver =
                broker.shuttingDown() && decisions.hasHandedOver(broker.id(), tenure.image());
        if (!handedOver) {
            shutDown(session);
        }
        return handedOver && !decisions.awaitsDemoted(broker.id(), tenure.image());
    }

    boolean defersIsrProposalsOf(int brokerId) {
        return reachability.map(keeper -> keeper.defersIsrProposalsOf(brokerId)).orElse(false);
    }

    /** The broker ended its session after it was let go. */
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
            // With many partitions a fencing takes a while, and those behind it may recover.
            BooleanSupplier stillTrue = () -> keeper.needsFencing(brokerId);
            tenure.image()
                    .broker(brokerId)
                    .filter(broker -> !broker.fenced() && stillTrue.getAsBoolean())
                    .map(BrokerImage::brokerEpoch)
                    .ifPresent(epoch -> fence(brokerId, epoch, "unreachable", stillTrue));
        }
    }

    private void probeAndFence(BrokerImage broker, Runnable afterFirstDial) {
        probeAndFence(broker, ports.clock().nanoTime(), 0, afterFirstDial);
    }

    /**
     * Silence is asked about again while the session lasts: a killed process loses its sockets one
     * by one, and may still take a connection when its stream has broken.
     */
    private void probeAndFence(
            BrokerImage broker, long sinceNanos, int earlierDials, Runnable afterDial) {
        BooleanSupplier unheard = () -> notHeardSince(broker, sinceNanos);
        Runnable redial =
                () -> {
                    if (!tenure.isOver()
                            && unfenced(broker.id(), broker.brokerEpoch()).isPresent()
                            && unheard.getAsBoolean()) {
                        probeAndFence(broker, sinceNanos, earlierDials + 1, () -> {});
                    }
                };
        CompletableFuture<Answer> dial = ports.probe().probe(broker);
        // However late: on a starved controller every dial is slow.
        var unused =
                dial.thenAccept(
                        answer -> ports.loop().submit(() -> fenceIfGone(broker, answer, unheard)));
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

    private void fenceIfGone(BrokerImage broker, Answer answer, BooleanSupplier unheard) {
        if (answer != Answer.REFUSED && answer != Answer.REPLACED) {
            return;
        }
        if (tenure.isStalled()) {
            // The queue would reject it now.
            ports.loop().schedule(STALL_RECHECK, () -> fenceIfGone(broker, answer, unheard));
        } else {
            fence(broker.id(), broker.brokerEpoch(), "port " + answer, unheard);
        }
    }

    /** That incarnation, unless it was fenced or replaced. */
    private Optional<BrokerImage> unfenced(int brokerId, long brokerEpoch) {
        return Optional.ofNullable(tenure.image().brokers().get(brokerId))
                .filter(broker -> broker.brokerEpoch() == brokerEpoch && !broker.fenced());
    }

    private boolean notHeardSince(BrokerImage broker, long nanos) {
        BrokerSession session = sessions.get(broker.id());
        return session == null
                || session.brokerEpoch() != broker.brokerEpoch()
                || !session.heardSince(nanos);
    }

    private void fence(int brokerId, long brokerEpoch, String cause, BooleanSupplier stillTrue) {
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
                new Fencing(brokerId, brokerEpoch, stillTrue));
    }

    /**
     * Looks again whether it is still called for when its turn comes; once begun, it goes through.
     */
    private final class Fencing implements Decision.Decider<Boolean> {

        private final int brokerId;
        private final long brokerEpoch;
        private final BooleanSupplier stillTrue;
        private boolean begun;

        Fencing(int brokerId, long brokerEpoch, BooleanSupplier stillTrue) {
            this.brokerId = brokerId;
            this.brokerEpoch = brokerEpoch;
            this.stillTrue = stillTrue;
        }

        @Override
        public Decision<Boolean> decide(MetadataImage image, Turn turn) {
            begun |= stillTrue.getAsBoolean();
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
            BrokerSession session, String fact, String cause, Decision.Decider<Boolean> decider) {
        tenure.enqueue(
                PendingOperation.internal(
                        decider,
                        new Outcome<>(
                                done -> {
                                    session.endTransition();
                                    if (done) {
                                        LOG.info(
                                                fact,
                                                session.brokerId(),
                                                session.brokerEpoch(),
                                                cause);
                                        onTransition.run();
                                    }
                                },
                                refusal -> session.endTransition())));
    }
}
