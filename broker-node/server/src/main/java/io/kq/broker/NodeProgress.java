package io.kq.broker;

import io.kq.broker.admin.WorkMetrics;
import io.kq.broker.census.PartitionCensus;
import io.kq.broker.feature.NodeFeature;
import io.kq.broker.health.ClientWatch;
import io.kq.broker.health.ReplicationWatch;
import io.kq.broker.health.WorkFindings;
import io.kq.broker.membership.BrokerLifecycle;
import io.kq.broker.partition.PartitionRegistry;
import io.kq.broker.rpc.EventLoops;
import io.kq.broker.rpc.GrpcServices;
import io.kq.broker.rpc.probe.ClusterProbe;
import io.kq.broker.rpc.probe.ProbeService;
import io.kq.broker.rpc.server.CallCounts;
import io.kq.metadata.MetadataQuorum;
import io.kq.runtime.Clock;
import io.kq.runtime.work.LoopDelays;
import io.kq.runtime.work.WorkKind;
import io.kq.runtime.work.WorkMonitor;
import java.util.List;

/** Wires up what shows whether the node makes progress. */
final class NodeProgress {

    private NodeProgress() {}

    static NodeFeature feature(
            NodeContext node,
            EventLoops sockets,
            PartitionRegistry partitions,
            BrokerLifecycle lifecycle) {
        WorkMonitor work = node.work();
        work.register(
                WorkKind.RAFT_COMMIT,
                () -> node.quorum().get().flatMap(MetadataQuorum::oldestCommit));
        work.register(WorkKind.CONTROLLER_SESSION, lifecycle::unstableFor);
        for (CallCounts port : node.server().calls().values()) {
            work.register(WorkKind.REQUEST, port::oldest);
        }
        LoopDelays loops = new LoopDelays(Clock.system());
        sockets.watchWith(loops);
        work.register(WorkKind.EVENT_LOOP, loops::longest);
        ReplicationWatch replication =
                new ReplicationWatch(
                        new PartitionCensus(node.nodeId(), node.metadata()::image),
                        partitions,
                        node.clock());
        replication.run(node.scans(), node.timers());
        work.register(WorkKind.REPLICATION, replication::oldest);
        ClusterProbe probe =
                new ClusterProbe(
                        node.nodeId(),
                        node.metadata(),
                        node.channels(),
                        node.environment().random()::nextUuid,
                        node.timers(),
                        node.clock());
        ClientWatch clients =
                new ClientWatch(node.nodeId(), node.quorum(), node.metadata(), node.clock());
        clients.run(node.scans(), node.timers());
        return NodeFeature.serving(
                        new GrpcServices(List.of(new ProbeService(probe)), List.of()), List.of())
                .withMeters(new WorkMetrics(work))
                .withHealth(clients::addTo)
                .withHealth(report -> WorkFindings.addTo(report, work));
    }
}
