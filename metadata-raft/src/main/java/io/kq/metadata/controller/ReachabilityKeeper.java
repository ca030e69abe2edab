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
 * Finds nodes that can call but cannot be called, during one controller term. It runs the probes
 * that {@link Reachability} and {@link ControllerIsolation} decide by. A node that reports a
 * stalled disk counts as one of them. Loop thread only.
 */
final class ReachabilityKeeper {

    private static final Logger LOG = LoggerFactory.getLogger(ReachabilityKeeper.class);

    private static final Duration INTERVAL_MAX = Duration.ofSeconds(1);
    private static final int WITNESSES = 2;

    /** A longer session would keep a frozen leader in place for too long. */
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

    /** One process of another node. */
    private static final class Node {
        private final int id;
        private final long brokerEpoch;
        private final boolean hostsReplicas;
        private final Reachability state;
        private boolean probing;
        private boolean lastProbeFailed;

        /** How often it returned no result as a witness, as an older version does. */
        private int abstentions;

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

    /** Every unfenced node is in doubt until this controller has reached it. */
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
        if (!node.state.wasReached() && node.state.isInDoubt(nowNanos)) {
            // A starting node should not wait for the next round of probes.
            probe(node);
        }
    }

    /** A fenced node must not get leaderships that it would lose again a moment later. */
    boolean mayUnfence(int nodeId, long nowNanos) {
        if (disks.isStalled(nodeId)) {
            return false;
        }
        if (!reachabilityPorts.enabled().getAsBoolean()) {
            return true;
        }
        if (nodeId == reachabilityPorts.nodeId()) {
            return !isolation.isInDoubt(peers(), nowNanos);
        }
        Node node = nodes.get(nodeId);
        return node == null
                || (node.state.verdict().isEmpty()
                        && !(node.state.isInDoubt(nowNanos) && suspectsAreFew(nowNanos)));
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

    /** A leader that no follower can call would remove every successor before it is fenced. */
    boolean defersIsrProposalsOf(int nodeId) {
        if (!reachabilityPorts.enabled().getAsBoolean()) {
            return false;
        }
        long nowNanos = ports.clock().nanoTime();
        if (nodeId == reachabilityPorts.nodeId()) {
            return isolation.isInDoubt(peers(), nowNanos)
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
     * The multiplier of the session timeout. Heartbeats are as slow as votes, so sessions are
     * extended together with the election timeout.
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
            // Heartbeats arrive on threads that also write to that disk. The next controller would
            // commit the fencing, and so leave the partitions to the one node that is stuck.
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
                suspectsAreFew(nowNanos)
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

    /** If most brokers look unreachable, the fault is elsewhere, and nobody could take over. */
    private boolean suspectsAreFew(long nowNanos) {
        int brokers = writePath.image().isControllerOnly(reachabilityPorts.nodeId()) ? 0 : 1;
        int suspects = 0;
        for (Node node : nodes.values()) {
            if (node.hostsReplicas) {
                brokers++;
                suspects +=
                        node.state.isSuspect(nowNanos) || node.state.verdict().isPresent() ? 1 : 0;
            }
        }
        return 2 * suspects <= brokers;
    }

    private void probeAll(long nowNanos) {
        for (Node node : nodes.values()) {
            if (node.state.isHeard(nowNanos)) {
                if (node.lastProbeFailed || node.state.isOverdue(nowNanos)) {
                    witnessesOf(node, nowNanos)
                            .forEach(witness -> probeThroughWitness(witness, node, nowNanos));
                }
                probe(node);
            }
        }
        for (int id : isolation.silent(peers(), nowNanos)) {
            // On a new connection, and only the registered process counts: one that is starting
            // has no session either. A sick disk explains a peer's silence.
            Dials.await(
                    ports.probe().probe(writePath.image().broker(id).orElseThrow()),
                    ports.loop(),
                    answer ->
                            isolation.onProbed(
                                    id,
                                    answer == Answer.ANSWERED && !disks.isSick(id),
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
     * Chooses the nodes that probe a suspect. Brokers are preferred, because they are its
     * followers. The choice is stable, so that verdicts do not flap.
     */
    private List<Node> witnessesOf(Node suspect, long nowNanos) {
        return nodes.values().stream()
                .filter(node -> node.id != suspect.id && node.state.isHeard(nowNanos))
                .filter(node -> !node.lastProbeFailed && !node.state.isOverdue(nowNanos))
                .sorted(
                        Comparator.comparingInt((Node node) -> node.abstentions)
                                .thenComparing(node -> !node.hostsReplicas))
                .limit(WITNESSES)
                .toList();
    }

    private void probeThroughWitness(Node witness, Node suspect, long askedNanos) {
        continueOnLoop(
                reachabilityPorts.probe().reachesFrom(witness.id, suspect.id, probeTimeout),
                reached -> {
                    if (reached.isEmpty()) {
                        witness.abstentions++;
                    } else if (reached.get()) {
                        suspect.state.onReached(ports.clock().nanoTime());
                    } else {
                        suspect.state.onWitnessFailed(askedNanos);
                    }
                });
    }

    /** Runs {@code next} on the event loop, with an empty result if the call fails. */
    private <T> void continueOnLoop(CompletableFuture<T> call, Consumer<Optional<T>> next) {
        var unused =
                call.whenComplete(
                        (result, failure) ->
                                ports.loop()
                                        .submit(() -> next.accept(Optional.ofNullable(result))));
    }

    private List<Integer> otherVoters() {
        return writePath.image().voters().voters().stream()
                .map(Voter::nodeId)
                .filter(id -> id != reachabilityPorts.nodeId())
                .toList();
    }

    /** The controller's peers, as {@link ControllerIsolation} defines them. */
    private List<Integer> peers() {
        MetadataImage image = writePath.image();
        List<Integer> voters = otherVoters();
        return (voters.isEmpty() ? nodes.keySet().stream() : voters.stream())
                .filter(id -> image.broker(id).filter(broker -> !broker.fenced()).isPresent())
                .toList();
    }
}
