package io.kq.cli.kubernetes;

import io.kq.client.admin.ClusterDescription.BrokerDescription;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * A planned change to the StatefulSets of a running cluster, and what speaks against it (ADR 112).
 *
 * @param live the StatefulSets as they are
 * @param replicas the planned size of each; one that is not listed is deleted
 * @param voters the ids in the planned {@code metadata.peers}
 * @param nodeTls whether the nodes are to use TLS among themselves
 */
record Change(
        List<StatefulSet> live,
        Map<String, Integer> replicas,
        SortedSet<Integer> voters,
        boolean nodeTls) {

    /**
     * A reason to refuse the change.
     *
     * @param commands those of {@code kq} that remove the reason
     */
    record Obstacle(String problem, List<String> commands) {}

    /** Nodes with and without TLS cannot communicate, so this change cannot be rolled. */
    boolean switchesNodeTls() {
        return live.stream()
                .anyMatch(set -> set.environment().containsKey("KQ_CONF_TLS_CERT") != nodeTls);
    }

    /**
     * The volumes of deleted StatefulSets that would get no pod. They may hold replicas or votes,
     * and there may be no cluster to ask. Those of controllers that have left a running cluster do
     * not count, because their removal was checked.
     */
    List<VolumeClaim> abandoned(List<VolumeClaim> claims) {
        return claims.stream()
                .filter(claim -> live.isEmpty() || replicas.containsKey(claim.statefulSet()))
                .filter(claim ->
                        live.stream().noneMatch(set -> set.name().equals(claim.statefulSet())))
                .filter(claim -> claim.ordinal() >= replicas.getOrDefault(claim.statefulSet(), 0))
                .toList();
    }

    /**
     * Any other change must be possible while the cluster is down, because it may be the repair.
     */
    boolean altersMembership() {
        return !leaving().isEmpty() || altersPeers();
    }

    List<Obstacle> obstacles(Membership membership) {
        List<Obstacle> obstacles = new ArrayList<>();
        voterObstacle(membership.voters()).ifPresent(obstacles::add);
        List<String> problems = new ArrayList<>();
        List<Integer> toEmpty = new ArrayList<>();
        SortedSet<Integer> leaving = leaving();
        for (BrokerDescription node : membership.cluster().brokers()) {
            if (!leaving.contains(node.id()) || membership.cluster().isControllerOnly(node.id())) {
                continue;
            }
            int count = node.replicaCount();
            if (count > 0) {
                problems.add(
                        "Node "
                                + node.id()
                                + " has "
                                + count
                                + " replica"
                                + (count > 1 ? "s." : "."));
                toEmpty.add(node.id());
            } else if (node.up() && !node.draining()) {
                problems.add("Node " + node.id() + " is empty, but can still be given replicas.");
                toEmpty.add(node.id());
            }
        }
        if (!toEmpty.isEmpty()) {
            obstacles.add(
                    new Obstacle(
                            String.join(" ", problems),
                            List.of("node decommission " + ids(toEmpty) + " --no-input")));
        }
        return obstacles;
    }

    /** With other initial voters than the cluster has, new nodes could bootstrap a second one. */
    private Optional<Obstacle> voterObstacle(SortedSet<Integer> actual) {
        SortedSet<Integer> wanted = new TreeSet<>(altersPeers() ? voters : actual);
        wanted.removeAll(leaving());
        if (wanted.equals(actual)) {
            return Optional.empty();
        }
        List<Integer> added = wanted.stream().filter(id -> !actual.contains(id)).toList();
        List<Integer> removed = actual.stream().filter(id -> !wanted.contains(id)).toList();
        List<String> commands = new ArrayList<>();
        // Alternating, so that the quorum never has more than one extra voter.
        for (int i = 0; i < Math.max(added.size(), removed.size()); i++) {
            if (i < added.size()) {
                commands.add("cluster add-voter " + added.get(i));
            }
            if (i < removed.size()) {
                commands.add("cluster remove-voter " + removed.get(i));
            }
        }
        String problem =
                "The voters are "
                        + ids(actual)
                        + ", but after the change they must be "
                        + ids(wanted)
                        + ".";
        boolean haveNoPods =
                added.stream()
                        .anyMatch(id ->
                                live.stream().noneMatch(set -> set.nodeIdsFrom(0).contains(id)));
        return Optional.of(
                new Obstacle(
                        haveNoPods
                                ? problem
                                        + " First add the new pods without changing the voters"
                                        + " (docs/deploy/kubernetes.md)."
                                : problem,
                        commands));
    }

    private SortedSet<Integer> leaving() {
        SortedSet<Integer> leaving = new TreeSet<>();
        live.forEach(set -> leaving.addAll(set.nodeIdsFrom(replicas.getOrDefault(set.name(), 0))));
        return leaving;
    }

    private boolean altersPeers() {
        return live.stream().anyMatch(set -> !peers(set).equals(voters));
    }

    private static SortedSet<Integer> peers(StatefulSet set) {
        String peers = set.environment().getOrDefault("KQ_CONF_METADATA_PEERS", "");
        return Arrays.stream(peers.split(",", -1))
                .filter(peer -> peer.matches("\\d{1,7}@.*"))
                .map(peer -> Integer.valueOf(peer.substring(0, peer.indexOf('@'))))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static String ids(Collection<Integer> ids) {
        return ids.stream().map(String::valueOf).collect(Collectors.joining(","));
    }
}
