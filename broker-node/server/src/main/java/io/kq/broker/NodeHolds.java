package io.kq.broker;

import io.kq.broker.admin.HoldMetrics;
import io.kq.broker.feature.NodeFeature;
import io.kq.broker.health.HoldFindings;
import io.kq.broker.partition.LogHolds;

/** Shows the holds on retention and compaction in metrics and health. */
final class NodeHolds {

    private NodeHolds() {}

    static NodeFeature feature(NodeContext node, NodeStorage storage, LogHolds holds) {
        return NodeFeature.NONE
                .withMeters(new HoldMetrics(holds::status))
                .withHealth(report ->
                        report.withFindings(
                                HoldFindings.of(
                                        node.nodeId(),
                                        holds.status(),
                                        node.metadata().image(),
                                        storage.directories())));
    }
}
