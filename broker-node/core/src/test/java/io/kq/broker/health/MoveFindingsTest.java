package io.kq.broker.health;

import static io.kq.broker.health.FindingKind.MOVE_STALLED;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.health.NodeReport.Details;
import io.kq.metadata.balancer.StalledMove;
import io.kq.protocol.TopicPartition;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MoveFindingsTest {

    private final SampleCluster cluster = new SampleCluster();

    private void controllerReports(StalledMove... moves) {
        cluster.details(
                0,
                own ->
                        new Details(
                                0,
                                own.raftGroups(),
                                Map.of(),
                                0,
                                List.of(),
                                List.of(moves),
                                Map.of()));
    }

    private static StalledMove move(String topic, int revertCount) {
        return new StalledMove(new TopicPartition(topic, 0), List.of(2), revertCount);
    }

    @Test
    void revertedMovesNameTheirPartitionsAndTheSettings() {
        controllerReports(move("orders", 3), move("payments", 1));

        Finding finding = cluster.finding(MOVE_STALLED);
        assertThat(finding.problem())
                .isEqualTo(
                        "2 balancing moves were reverted up to 3 times after balancer.move.timeout"
                                + " without progress: orders-0, payments-0.");
        assertThat(finding.nextSteps().get(0)).endsWith("network of node 2");
        assertThat(finding.nextSteps().get(1)).contains("--add-config balancer.rate=");
        assertThat(cluster.localTo(0).findings()).containsExactly(finding);
    }

    @Test
    void aMoveThatCannotBeRevertedNamesWhatItWaitsFor() {
        controllerReports(move("orders", 0));

        Finding finding = cluster.down(2).finding(MOVE_STALLED);
        assertThat(finding.problem()).endsWith("cannot be reverted: orders-0.");
        assertThat(finding.nextSteps().get(0)).isEqualTo("start node 2");
        assertThat(finding.nextSteps().get(1)).contains("balancer.max.moves");
    }

    @Test
    void hiddenTopicsAreOnlyCounted() {
        controllerReports(move("orders", 1), move("secret", 1));
        cluster.visible(topic -> topic.equals("orders"));

        assertThat(cluster.finding(MOVE_STALLED).problem()).endsWith(": orders-0 and 1 more.");
    }
}
