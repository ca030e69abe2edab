package io.kq.cli.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.cli.kubernetes.Change.Obstacle;
import io.kq.client.admin.ClusterDescription;
import io.kq.client.admin.ClusterDescription.BrokerDescription;
import io.kq.client.admin.ClusterDescription.NodeState;
import io.kq.client.admin.ClusterDescription.Quorum;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class ChangeTest {

    private static final Set<Integer> BROKERS = Set.of(0, 1, 2);
    private static final Set<Integer> CONTROLLERS = Set.of(1000, 1001, 1002);

    private static final StatefulSet FIVE_BROKERS = set("kq", 5, 0);
    private static final StatefulSet THREE_CONTROLLERS = set("kq-controller", 3, 1000);

    private static StatefulSet set(String name, int replicas, int firstId) {
        Map<String, String> environment =
                Map.of(
                        "KQ_CONF_METADATA_PEERS",
                        "0@a:9094,1@b:9094,2@c:9094",
                        "KQ_CONF_NODE_ID_OFFSET",
                        Integer.toString(firstId));
        return new StatefulSet(name, "", "OnDelete", true, "", replicas, replicas, environment);
    }

    private static Change change(
            Map<String, Integer> replicas, Set<Integer> voters, StatefulSet... live) {
        return new Change(List.of(live), replicas, new TreeSet<>(voters), false);
    }

    private static BrokerDescription node(int id, NodeState state, int replicas) {
        boolean up = state != NodeState.DOWN;
        return new BrokerDescription(
                id, "", "", up, state == NodeState.DRAINING, 0, "", 0, replicas, 0, 0, List.of());
    }

    private static Membership cluster(Set<Integer> voters, BrokerDescription... nodes) {
        Quorum quorum = new Quorum(0, 1, 1, List.of());
        return new Membership(
                new ClusterDescription(
                        "", 0, 1, List.of(nodes), quorum, 0, List.copyOf(CONTROLLERS)),
                new TreeSet<>(voters));
    }

    @Test
    void installScaleOutAndOtherChangesDoNotNeedTheCluster() {
        assertThat(change(Map.of("kq", 3), BROKERS).altersMembership()).isFalse();
        assertThat(change(Map.of("kq", 5), BROKERS, FIVE_BROKERS).altersMembership()).isFalse();
        assertThat(
                        change(Map.of("kq", 6, "kq-controller", 3), BROKERS, FIVE_BROKERS)
                                .altersMembership())
                .isFalse();
    }

    @Test
    void scaleDownRenameAndOtherVotersNeedTheCluster() {
        assertThat(change(Map.of("kq", 4), BROKERS, FIVE_BROKERS).altersMembership()).isTrue();
        assertThat(change(Map.of("other", 5), BROKERS, FIVE_BROKERS).altersMembership()).isTrue();
        assertThat(change(Map.of("kq", 5), Set.of(0), FIVE_BROKERS).altersMembership()).isTrue();
    }

    @Test
    void leavingNodesMustHaveNoVoteAndNoReplicaAndBeDrained() {
        Membership cluster =
                cluster(
                        Set.of(0, 1, 2, 4),
                        node(2, NodeState.UP, 9),
                        node(3, NodeState.DOWN, 7),
                        node(4, NodeState.UP, 0));

        assertThat(change(Map.of("kq", 3), BROKERS, FIVE_BROKERS).obstacles(cluster))
                .containsExactly(
                        new Obstacle(
                                "The voters are 0,1,2,4, but after the change they must be 0,1,2.",
                                List.of("cluster remove-voter 4")),
                        new Obstacle(
                                "Node 3 has 7 replicas. Node 4 is empty, but can still be given"
                                        + " replicas.",
                                List.of("node decommission 3,4 --no-input")));
    }

    @Test
    void decommissionedUnregisteredAndControllerOnlyNodesMayLeave() {
        Membership cluster =
                cluster(BROKERS, node(3, NodeState.DRAINING, 0), node(1000, NodeState.UP, 0));

        assertThat(
                        change(Map.of("kq", 3), BROKERS, FIVE_BROKERS, THREE_CONTROLLERS)
                                .obstacles(cluster))
                .isEmpty();
    }

    @Test
    void votesMoveBeforeTheListOfInitialVotersDoes() {
        Map<String, Integer> both = Map.of("kq", 5, "kq-controller", 3);
        Change toControllers = change(both, CONTROLLERS, FIVE_BROKERS, THREE_CONTROLLERS);

        assertThat(change(both, CONTROLLERS, FIVE_BROKERS).obstacles(cluster(BROKERS)))
                .singleElement()
                .satisfies(one -> assertThat(one.problem()).contains("First add the new pods"));
        assertThat(toControllers.obstacles(cluster(Set.of(1, 2, 1000))).get(0).commands())
                .containsExactly(
                        "cluster add-voter 1001",
                        "cluster remove-voter 1",
                        "cluster add-voter 1002",
                        "cluster remove-voter 2");
        assertThat(toControllers.obstacles(cluster(CONTROLLERS))).isEmpty();
    }

    @Test
    void everyVolumeOfADeletedStatefulSetNeedsAPod() {
        VolumeClaim broker = new VolumeClaim("kq", 4);
        VolumeClaim controller = new VolumeClaim("kq-controller", 0);
        List<VolumeClaim> claims = List.of(new VolumeClaim("kq", 2), broker, controller);

        assertThat(change(Map.of("kq", 4), BROKERS).abandoned(claims))
                .containsExactly(broker, controller);
        assertThat(change(Map.of("other", 5), BROKERS).abandoned(claims)).isEqualTo(claims);
        assertThat(change(Map.of("kq", 5, "kq-controller", 1), BROKERS).abandoned(claims))
                .isEmpty();
        assertThat(
                        change(Map.of("kq", 3, "kq-controller", 3), BROKERS, THREE_CONTROLLERS)
                                .abandoned(claims))
                .containsExactly(broker);
    }

    @Test
    void volumesLeftByACheckedScaleDownBlockNoUpgrade() {
        List<VolumeClaim> claims =
                List.of(new VolumeClaim("kq", 5), new VolumeClaim("kq-controller", 0));

        assertThat(change(Map.of("kq", 5), BROKERS, FIVE_BROKERS).abandoned(claims)).isEmpty();
    }

    @Test
    void tlsBetweenNodesCanBeChosenOnlyWhileNoStatefulSetExists() {
        TreeSet<Integer> voters = new TreeSet<>(BROKERS);

        assertThat(new Change(List.of(FIVE_BROKERS), Map.of(), voters, true).switchesNodeTls())
                .isTrue();
        assertThat(new Change(List.of(FIVE_BROKERS), Map.of(), voters, false).switchesNodeTls())
                .isFalse();
        assertThat(new Change(List.of(), Map.of(), voters, true).switchesNodeTls()).isFalse();
    }
}
