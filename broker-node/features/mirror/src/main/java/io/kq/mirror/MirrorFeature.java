package io.kq.mirror;

import io.kq.broker.admin.MirrorMetrics;
import io.kq.broker.feature.FeatureHost;
import io.kq.broker.feature.NodeFeature;
import io.kq.broker.feature.StopSequence;
import io.kq.broker.feature.registry.FeaturePlugin;
import io.kq.broker.request.schema.LazyRegistry;
import io.kq.mirror.control.MirrorControl;
import io.kq.mirror.fetch.Copies;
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
        Copies copies = new Copies(host);
        Tasks comparisons = new Tasks(host.clock());
        MirrorControl control = new MirrorControl(host, registry, new GrpcLeaders(host.channels()));
        MirrorLeaderService leaders = new MirrorLeaderService(host, copies, comparisons);
        Supervisor supervisor =
                new Supervisor(
                        host, copies, new ClusterSchemas(host, registry), comparisons, control);
        Worker worker = Worker.start("supervisor", new Cancellation(), supervisor);
        host.stop().add(StopSequence.Stage.LEAVE, "mirror leader service", leaders);
        host.stop().add(StopSequence.Stage.LEAVE, "mirrors", worker);
        return NodeFeature.serving(
                        MirrorService.with(leaders, host.controller(), control), List.of())
                .withMeters(new MirrorMetrics(supervisor::samples))
                .withHealth(report -> report.withFindings(control.findings()));
    }
}
