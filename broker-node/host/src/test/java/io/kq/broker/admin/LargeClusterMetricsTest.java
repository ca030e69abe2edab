package io.kq.broker.admin;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LargeClusterMetricsTest {

    private static List<String> series(String text) {
        return text.lines().filter(line -> line.startsWith("kq_")).toList();
    }

    @Test
    void partitionsOfOtherNodesAddNoSeriesAndOfflineOnesAreCounted() {
        SampleNode node = new SampleNode(SampleNode.ID, 2);
        NodeMetrics metrics = new NodeMetrics(node.sources(), 10);
        int before = series(metrics.text()).size();

        IntStream.range(0, 100)
                .forEach(i -> node.metadata.topic("other-" + i, Map.of(), new int[1_000]));
        node.metadata.lead("other-5", 5, -1, List.of(0), List.of(0));

        assertThat(series(metrics.text()))
                .hasSize(before)
                .contains("kq_replication_offline_partitions 1.0", "kq_replication_leaders 1.0");
    }
}
