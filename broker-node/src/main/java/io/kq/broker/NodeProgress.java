package io.kq.broker;

import io.kq.broker.admin.WorkMetrics;
import io.kq.broker.health.WorkFindings;
import io.kq.metadata.MetadataQuorum;
import io.kq.runtime.work.WorkKind;
import io.kq.runtime.work.WorkMonitor;

/** Wires up what shows whether the node makes progress. */
final class NodeProgress {

private NodeProgress() {}

static NodeFeature feature(NodeServices node) {
WorkMonitor work = node.born().work();
work.register(WorkKind.RAFT_COMMIT, () -> node.knowledge().quorum().flatMap(MetadataQuorum::oldestCommit));
return NodeFeature.NONE.withMeters(new WorkMetrics(work)).withHealth(report -> WorkFindings.addTo(report, work));
}
}
