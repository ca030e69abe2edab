package io.kq.metadata.controller;

import io.kq.metadata.controller.BrokerSessions.BrokerProbe.Answer;
import io.kq.metadata.image.BrokerImage;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.record.VoterSet.Voter;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds nodes whose heartbeats reach the controller but which other nodes cannot connect to, so
 * that the controller can fence them. It lives for one controller term, and is used only on the
 * controller's event loop.
 *
 * <p>This class sends the probes and collects their results. It probes each node directly and, if
 * that fails, asks other nodes (<i>witnesses</i>) to try too. {@link Reachability} then decides for
 * each node whether it is unreachable, and {@link ControllerIsolation} decides whether the
 * controller itself is. A node that reports a stalled disk is kept fenced in the same way.
 */
final class ReachabilityKeeper {

    private static final Logger LOG = LoggerFactory.getLogger(ReachabilityKeeper.class);

    private static final Duration INTERVAL_MAX = Duration.ofSeconds(1);
    private static final int WITNESSES = 2;

    /**
     * The limit on {@link #sessionFactor}. A longer session timeout would leave a frozen broker as
     * the leader of its partitions for too long.
     */
    private static final int SESSION_FACTOR_MAX = 4;

    private final ControllerWritePath writePath;
    private final ControllerPorts ports;
    private final ReachabilityPorts reachabilityPorts;
    private final DiskReports disks;
    private final long sessionNanos;
    private final long intervalNanos;
    private final Duration probeTimeout;
    private final ControllerIsolation isolation;
    private final Map<Integer, Node> nodes = new TreeMap<>();

    private long probedNanos;
    private Map<Integer, Unreachable> unreachable = Map.of();

    /** The probe state of one other node, for one broker epoch. */
    private static final class Node {
        private final int id;
        private final long brokerEpoch;
        private final boolean hostsReplicas;
        private final Reachability state;
        private boolean probing;
        private boolean lastProbeFailed;

        /**
         * How often this node returned no result when asked to be a witness, as older versions do.
         */
        private int emptyWitnessResults;

        Node(BrokerImage broker, Reachability state) {
            this.id = broker.id();
            this.brokerEpoch = broker.brokerEpoch();
            this.hostsReplicas = !broker.controllerOnly();
            this.state = state;
        }
    }

    ReachabilityKeeper(
            ControllerWritePath writePath,
            ControllerPorts ports,
            ReachabilityPorts reachabilityPorts,
            DiskReports disks,
            Duration session) {
        this.writePath = writePath;
        this.ports = ports;
        this.reachabilityPorts = reachabilityPorts;
        this.disks = disks;
        this.sessionNanos = session.toNanos();
        this.intervalNanos = Math.min(INTERVAL_MAX.toNanos(), sessionNanos / 4);
        this.probeTimeout = session.dividedBy(2);
        this.probedNanos = ports.clock().nanoTime();
        this.isolation = new ControllerIsolation(sessionNanos, probedNanos);
    }

    /**
     * Starts tracking the unfenced nodes at the beginning of the term. Their reachability counts as
     * unknown until they respond to a probe.
     */
    void begin(List<BrokerImage> unfenced, long nowNanos) {
        unfenced.stream()
                .filter(broker -> broker.id() != reachabilityPorts.nodeId())
                .forEach(broker -> track(broker, nowNanos));
        reachabilityPorts.publish().accept(unreachable);
    }

    private Node track(BrokerImage broker, long nowNanos) {
        Node node = nodes.get(broker.id());
        if (node == null || node.brokerEpoch != broker.brokerEpoch()) {
            node = new Node(broker, new Reachability(sessionNanos, nowNanos));
            nodes.put(broker.id(), node);
        }
        return node;
    }

    /** Records a call from a node, even one that the controller rejects. */
    void onContact(int nodeId) {
        if (nodeId != reachabilityPorts.nodeId() && writePath.image().broker(nodeId).isPresent()) {
            isolation.onContact(nodeId, ports.clock().nanoTime());
        }
    }

    void onHeartbeat(BrokerImage broker, long appliedIndex, long nowNanos) {
        if (broker.id() == reachabilityPorts.nodeId()
                || !reachabilityPorts.enabled().getAsBoolean()) {
            return;
        }
        Node node = track(broker, nowNanos);
        node.state.onHeartbeat(appliedIndex, writePath.image().index(), broker.fenced(), nowNanos);
        if (!node.state.wasReached() && node.state.isReachabilityUnknown(nowNanos)) {
            // A starting node should not wait for the next round of probes.
            probe(node);
        }
    }

    /**
     * Whether a fenced node may be unfenced. It may not while its disk is stalled, or while it is
     * or may be unreachable, because it would get leaderships and lose them again a moment later.
     */
    boolean mayUnfence(int nodeId, long nowNanos) {
        if (disks.isStalled(nodeId)) {
            return false;
        }
        if (!reachabilityPorts.enabled().getAsBoolean()) {
            return true;
        }
        if (nodeId == reachabilityPorts.nodeId()) {
            return !isolation.mayBeUnreachable(peers(), nowNanos);
        }
        Node node = nodes.get(nodeId);
        return node == null
                || (node.state.verdict().isEmpty()
                        && !(node.state.isReachabilityUnknown(nowNanos)
                                && atMostHalfLookUnreachable(nowNanos)));
    }

    List<DiskReport> stalledDisks() {
        return disks.current().stream()
                .filter(report -> report.condition() == DiskReport.Condition.STALLED)
                .toList();
    }

    /** The unreachable nodes by id. They stay fenced until they are no longer listed. */
    Map<Integer, Unreachable> unreachable() {
        return unreachable;
    }

    /**
     * Whether the controller must reject this leader's ISR changes for now, because the leader may
     * be unreachable. Its followers cannot fetch then, so it would remove them all from the ISR,
     * and no replica could take over once it is fenced.
     */
    boolean defersIsrProposalsOf(int nodeId) {
        if (!reachabilityPorts.enabled().getAsBoolean()) {
            return false;
        }
        long nowNanos = ports.clock().nanoTime();
        if (nodeId == reachabilityPorts.nodeId()) {
            return isolation.mayBeUnreachable(peers(), nowNanos)
                    || (!otherVoters().isEmpty() && isolation.mayResignSoon(peers(), nowNanos));
        }
        Node node = nodes.get(nodeId);
        return node != null && node.state.mayBeFencedSoon(nowNanos);
    }

    boolean needsFencing(int nodeId) {
        Node node = nodes.get(nodeId);
        return node != null && node.state.needsFencing(ports.clock().nanoTime());
    }

    /**
     * Returns the multiplier of the session timeout, which is normally 1. Delays that slow Raft
     * elections also slow broker heartbeats, so the session timeout grows with the election
     * timeout.
     */
    int sessionFactor() {
        return Math.min(SESSION_FACTOR_MAX, reachabilityPorts.electionBackoff().getAsInt());
    }

    /**
     * Whether a node whose session has expired may be fenced. If the controller itself seems to be
     * unreachable, this may transfer the quorum's leadership instead.
     */
    boolean mayFenceSilent(long nowNanos) {
        if (disks.isBlocked(reachabilityPorts.nodeId())) {
            // This node's own disk is blocked. The threads that receive heartbeats also write to
            // that disk, so the other node may only seem silent. If the fencing were proposed, the
            // next controller would commit it, and so move the partitions to the one node that is
            // stuck.
            return false;
        }
        if (!reachabilityPorts.enabled().getAsBoolean()) {
            return true;
        }
        List<Integer> peers = peers();
        boolean mayResign = !otherVoters().isEmpty() && sessionFactor() == 1;
        ControllerIsolation.Response response = isolation.onExpiry(peers, mayResign, nowNanos);
        if (response == ControllerIsolation.Response.RESIGN) {
            Set<Integer> successors = isolation.responding(peers);
            LOG.warn(
                    "Other voters respond but send no heartbeats, so they may be unable to reach"
                            + " this node's node.listener; transferring leadership voters={}",
                    successors);
            reachabilityPorts.resign().accept(successors);
        }
        return response == ControllerIsolation.Response.FENCE;
    }

    void tick(long nowNanos) {
        if (!reachabilityPorts.enabled().getAsBoolean()) {
            nodes.clear();
            publish(Map.of());
            return;
        }
        nodes.values().removeIf(node -> isGone(node, nowNanos));
        if (nowNanos - probedNanos >= intervalNanos) {
            probedNanos = nowNanos;
            probeAll(nowNanos);
        }
        boolean mayFence =
                atMostHalfLookUnreachable(nowNanos)
                        && sessionFactor() == 1
                        && !disks.isBlocked(reachabilityPorts.nodeId());
        nodes.values().forEach(node -> node.state.judge(mayFence, nowNanos));
        publish(verdicts());
    }

    private void publish(Map<Integer, Unreachable> next) {
        if (!next.equals(unreachable)) {
            next.forEach(this::logIfNew);
            unreachable = next;
            reachabilityPorts.publish().accept(next);
        }
    }

    private void logIfNew(int nodeId, Unreachable cause) {
        if (!unreachable.containsKey(nodeId)) {
            LOG.warn(
                    "Node sends heartbeats but cannot be reached; keeping it fenced node={}"
                            + " cause={}",
                    nodeId,
                    cause);
        }
    }

    private boolean isGone(Node node, long nowNanos) {
        return writePath
                .image()
                .broker(node.id)
                .filter(broker -> broker.brokerEpoch() == node.brokerEpoch)
                .filter(broker -> !broker.fenced() || !node.state.isSilentForASession(nowNanos))
                .isEmpty();
    }

    private Map<Integer, Unreachable> verdicts() {
        Map<Integer, Unreachable> verdicts = new TreeMap<>();
        for (Node node : nodes.values()) {
            node.state.verdict().ifPresent(cause -> verdicts.put(node.id, cause));
        }
        return Map.copyOf(verdicts);
    }

    /**
     * Whether at most half of the brokers look unreachable. If more do, the fault is probably the
     * network's or the controller's, and fencing them would leave no broker to take over.
     */
    private boolean atMostHalfLookUnreachable(long nowNanos) {
        int brokers = writePath.image().isControllerOnly(reachabilityPorts.nodeId()) ? 0 : 1;
        int failing = 0;
        for (Node node : nodes.values()) {
            if (node.hostsReplicas) {
                brokers++;
                failing +=
                        node.state.isSuspect(nowNanos) || node.state.verdict().isPresent() ? 1 : 0;
            }
        }
        return 2 * failing <= brokers;
    }

    private void probeAll(long nowNanos) {
        for (Node node : nodes.values()) {
            if (node.state.hasRecentHeartbeat(nowNanos)) {
                if (node.lastProbeFailed || node.state.isProbeOverdue(nowNanos)) {
                    witnessesOf(node, nowNanos)
                            .forEach(witness -> probeThroughWitness(witness, node, nowNanos));
                }
                probe(node);
            }
        }
        for (int id : isolation.silent(peers(), nowNanos)) {
            // Probe each peer that sends no heartbeats, on a new connection. A response suggests
            // that the peer cannot reach the controller. It does not count if it comes from a newly
            // started process, which has no session yet, or if the peer's disk is slow or stalled,
            // which explains the missing heartbeats.
            Dials.await(
                    ports.probe().probe(writePath.image().broker(id).orElseThrow()),
                    ports.loop(),
                    answer ->
                            isolation.onProbed(
                                    id,
                                    answer == Answer.ANSWERED && !disks.hasDiskProblem(id),
                                    ports.clock().nanoTime()));
        }
    }

    private void probe(Node node) {
        if (node.probing) {
            return;
        }
        node.probing = true;
        continueOnLoop(
                reachabilityPorts.probe().reaches(node.id, probeTimeout),
                reached -> {
                    node.probing = false;
                    node.lastProbeFailed = !reached.orElse(false);
                    if (!node.lastProbeFailed) {
                        node.state.onReached(ports.clock().nanoTime());
                    }
                });
    }

    /**
     * Chooses the witnesses that probe a node which the controller cannot reach. Brokers are
     * preferred to controller-only nodes, because they are the ones that must fetch from it. The
     * choice is stable, so that the result does not flap.
     */
    private List<Node> witnessesOf(Node target, long nowNanos) {
        return nodes.values().stream()
                .filter(node -> node.id != target.id && node.state.hasRecentHeartbeat(nowNanos))
                .filter(node -> !node.lastProbeFailed && !node.state.isProbeOverdue(nowNanos))
                .sorted(
                        Comparator.comparingInt((Node node) -> node.emptyWitnessResults)
                                .thenComparing(node -> !node.hostsReplicas))
                .limit(WITNESSES)
                .toList();
    }

    private void probeThroughWitness(Node witness, Node target, long askedNanos) {
        continueOnLoop(
                reachabilityPorts.probe().reachesFrom(witness.id, target.id, probeTimeout),
                reached -> {
                    if (reached.isEmpty()) {
                        witness.emptyWitnessResults++;
                    } else if (reached.get()) {
                        target.state.onReached(ports.clock().nanoTime());
                    } else {
                        target.state.onWitnessFailed(askedNanos);
                    }
                });
    }

    /** Runs {@code next} on the event loop, with an empty result if the call fails. */
    private <T> void continueOnLoop(CompletableFuture<T> call, Consumer<Optional<T>> next) {
        var _ =
                call.whenComplete((result, failure) ->
                        ports.loop().submit(() -> next.accept(Optional.ofNullable(result))));
    }

    private List<Integer> otherVoters() {
        return writePath.image().voters().voters().stream()
                .map(Voter::nodeId)
                .filter(id -> id != reachabilityPorts.nodeId())
                .toList();
    }

    /**
     * Returns the nodes whose heartbeats show that the controller is reachable: the other unfenced
     * voters or, if it is the only voter, the unfenced brokers.
     */
    private List<Integer> peers() {
        MetadataImage image = writePath.image();
        List<Integer> voters = otherVoters();
        return (voters.isEmpty() ? nodes.keySet().stream() : voters.stream())
                .filter(id -> image.broker(id).filter(broker -> !broker.fenced()).isPresent())
                .toList();
    }
}
