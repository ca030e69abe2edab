package io.kq.deploy;

import io.kq.broker.NodeConfig;
import io.kq.broker.config.HostPort;
import io.kq.broker.config.HostPort.Peer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntFunction;

/** What must hold for the pods of all StatefulSets to form one cluster with one quorum. */
final class QuorumRules {

    /** The rules also cover this many pods that a later scale-out adds. */
    private static final int ADDED_PODS = 2;

    /**
     * One StatefulSet.
     *
     * @param node the settings of the pod with an ordinal
     */
    record Pods(
            String name,
            String service,
            int replicas,
            int maxUnavailable,
            IntFunction<NodeConfig> node) {}

    private final List<String> broken = new ArrayList<>();

    private QuorumRules() {}

    /** What does not hold, a sentence each. */
    static List<String> broken(List<Pods> sets) {
        QuorumRules rules = new QuorumRules();
        List<Pods> voting =
                sets.stream().filter(set -> set.node().apply(0).quorum().isVoter()).toList();
        if (voting.size() != 1) {
            return List.of(voting.size() + " StatefulSets have voters");
        }
        Pods quorum = voting.get(0);
        List<Peer> voters = quorum.node().apply(0).quorum().peers();
        rules.votersArePods(quorum, voters);
        Set<Integer> ids = new HashSet<>();
        for (Pods set : sets) {
            boolean votes = set.name().equals(quorum.name());
            rules.podsJoin(set, voters, votes ? voters.size() : 0, ids);
            rules.require(
                    set.node().apply(0).controllerOnly() == (votes && sets.size() > 1),
                    set.name() + " has the wrong process.roles");
        }
        return rules.broken;
    }

    private void require(boolean holds, String otherwise) {
        if (!holds) {
            broken.add(otherwise);
        }
    }

    private void votersArePods(Pods set, List<Peer> voters) {
        require(
                voters.size() % 2 == 1 && voters.size() <= set.replicas(),
                voters.size() + " voters on " + set.replicas() + " pods");
        for (int ordinal = 0; ordinal < voters.size(); ordinal++) {
            NodeConfig node = set.node().apply(ordinal);
            String host = set.name() + "-" + ordinal + "." + set.service();
            Peer pod = new Peer(node.nodeId(), new HostPort(host, node.listeners().node().port()));
            require(voters.contains(pod), pod + " is not among the voters " + voters);
        }
        int mayBeDown = (voters.size() - 1) / 2;
        require(
                set.maxUnavailable() <= mayBeDown,
                "only " + mayBeDown + " of " + voters.size() + " voters may be down");
    }

    /** Each pod has its own id and knows the voters, and only the first {@code voting} vote. */
    private void podsJoin(Pods set, List<Peer> voters, int voting, Set<Integer> ids) {
        int firstId = set.node().apply(0).nodeId();
        for (int ordinal = 0; ordinal < set.replicas() + ADDED_PODS; ordinal++) {
            NodeConfig node = set.node().apply(ordinal);
            require(
                    node.nodeId() == firstId + ordinal
                            && ids.add(node.nodeId())
                            && node.quorum().peers().equals(voters)
                            && node.quorum().isVoter() == (ordinal < voting),
                    "pod %s-%d is node %d of %s"
                            .formatted(set.name(), ordinal, node.nodeId(), node.quorum()));
        }
    }
}
