package io.kq.broker.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.protocol.TopicPartition;
import java.util.List;
import org.junit.jupiter.api.Test;

class RemoteFindingsTest {

    private final SampleCluster cluster = new SampleCluster();

    @Test
    void anOutageNamesItsCauseAndHowLongTheDiskLasts() {
        cluster.remote(1, new RemoteReport("the bucket b does not exist", "", 3 * 3600, List.of()));

        Finding finding = cluster.finding(FindingKind.REMOTE_STORAGE_FAILING);
        assertThat(finding.problem())
                .isEqualTo("Remote storage fails on node 1: the bucket b does not exist.");
        assertThat(finding.impact()).endsWith("it lasts about 3 hours.");
    }

    @Test
    void anotherOwnerBlocksTheStore() {
        cluster.remote(1, new RemoteReport("", "It belongs to cluster x.", -1, List.of()));

        assertThat(cluster.finding(FindingKind.REMOTE_STORAGE_BLOCKED).problem())
                .endsWith(": It belongs to cluster x.");
    }

    @Test
    void damageThatTwoNodesFoundCountsOnce() {
        var damage = new RemoteReport.Damage(new TopicPartition("orders", 0), "k does not exist");
        RemoteReport report = new RemoteReport("", "", -1, List.of(damage));
        cluster.remote(1, report).remote(2, report);

        Finding finding = cluster.finding(FindingKind.REMOTE_OBJECT_DAMAGED);
        assertThat(finding.problem())
                .isEqualTo("1 part is missing or damaged in remote storage: orders-0.");
        assertThat(finding.impact()).endsWith("k does not exist.");
    }
}
