package io.kq.mirror;

import io.kq.broker.admin.MirrorMetrics;
import io.kq.broker.config.MirrorKeys;
import io.kq.broker.feature.FeatureHost;
import io.kq.broker.feature.NodeFeature;
import io.kq.broker.feature.StopSequence;
import io.kq.broker.feature.registry.FeaturePlugin;
import io.kq.broker.request.schema.LazyRegistry;
import io.kq.mirror.control.MirrorControl;
import io.kq.mirror.fetch.Copies;
import io.kq.mirror.fetch.LocalBroker;
import io.kq.mirror.local.LocalController;
import io.kq.mirror.rpc.ClusterSchemas;
import io.kq.mirror.rpc.GrpcLeaders;
import io.kq.mirror.rpc.MirrorLeaderService;
import io.kq.mirror.rpc.MirrorService;
import io.kq.mirror.work.Cancellation;
import io.kq.mirror.work.Tasks;
import io.kq.mirror.work.Worker;
import java.util.List;

/** Wires up mirroring. */
public final class MirrorFeature implements FeaturePlugin {

    @Override
    public String name() {
        return "mirror";
    }

    @Override
    public NodeFeature start(FeatureHost host, LazyRegistry registry) {
        LocalBroker broker = broker(host);
        Copies copies = new Copies(broker);
        Tasks comparisons = new Tasks(host.clock());
        MirrorControl control =
                new MirrorControl(controller(host), registry, new GrpcLeaders(host.channels()));
        MirrorLeaderService leaders = new MirrorLeaderService(broker, copies, comparisons);
        ClusterSchemas schemas =
                new ClusterSchemas(host.clock(), host.metadata(), host.channels(), registry);
        Supervisor supervisor = new Supervisor(broker, copies, schemas, comparisons, control);
        Worker worker = Worker.start("supervisor", new Cancellation(), supervisor);
        host.stop().add(StopSequence.Stage.LEAVE, "mirror leader service", leaders);
        host.stop().add(StopSequence.Stage.LEAVE, "mirrors", worker);
        return NodeFeature.serving(
                        MirrorService.with(leaders, host.controller(), control), List.of())
                .withMeters(new MirrorMetrics(supervisor::samples))
                .withHealth(report -> report.withFindings(control.findings()));
    }

    private static LocalBroker broker(FeatureHost host) {
        return new LocalBroker(
                host.nodeId(),
                host.clock(),
                host.memory(),
                host.metadata(),
                host.partitions(),
                host.dataDirectories(),
                MirrorKeys.directory(host.settings().started()),
                host.requests());
    }

    private static LocalController controller(FeatureHost host) {
        return new LocalController(
                host.clock(),
                host.metadata(),
                host.quorum(),
                host.settings(),
                host.partitions()::topicSettings,
                host.tiering().isPresent(),
                host.requests());
    }
}
