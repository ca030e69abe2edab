package io.kq.broker;

import io.kq.broker.admin.MirrorMetrics;
import io.kq.broker.config.MirrorKeys;
import io.kq.broker.config.Settings;
import io.kq.broker.health.MirrorFindings;
import io.kq.broker.partition.PartitionRegistry;
import io.kq.broker.rpc.GrpcServices;
import io.kq.broker.rpc.admin.MirrorsOffService;
import io.kq.metadata.MetadataSource;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;

/** Loads the {@link MirrorPlugin} if the node has {@code mirror.config.dir}. */
final class NodeMirrors {

    private NodeMirrors() {}

    static NodeFeature start(
            NodeServices node,
            PartitionRegistry partitions,
            NodeTiering tiering,
            NodeRequests requests,
            StopSequence stop) {
        Settings settings = node.config().settings();
        Optional<String> directory = settings.find(MirrorKeys.CONFIG_DIR);
        if (directory.isEmpty()) {
            return off(node, "has no mirror.config.dir");
        }
        Optional<MirrorPlugin> plugin =
                ServiceLoader.load(MirrorPlugin.class, NodeMirrors.class.getClassLoader())
                        .findFirst();
        if (plugin.isEmpty()) {
            return off(node, "lacks the module kq-mirror");
        }
        MirrorHost host =
                new MirrorHost(
                        node.config().nodeId(),
                        Path.of(directory.get()).toAbsolutePath(),
                        node.config().dataDirectories(),
                        settings.get(MirrorKeys.SYNC_INTERVAL),
                        tiering.remote().isPresent(),
                        node.knowledge().source(),
                        node.knowledge()::quorum,
                        partitions,
                        new MirrorHost.Requests(
                                requests.log(),
                                requests.admin(),
                                requests.groups(),
                                requests.security(),
                                requests.schemas()),
                        node.controller(),
                        node.channels(),
                        node.environment().memory(),
                        node.environment().clock());
        MirrorPlugin.Running running = plugin.get().start(host);
        stop.add(StopSequence.Stage.LEAVE, "mirrors", running.stop());
        return NodeFeature.serving(running.grpc(), List.of())
                .withMeters(new MirrorMetrics(running.samples()))
                .withHealth(report -> report.withFindings(running.findings().get()));
    }

    private static NodeFeature off(NodeServices node, String why) {
        String reason =
                "Node " + node.config().nodeId() + " cannot mirror, because it " + why + ".";
        MetadataSource metadata = node.knowledge().source();
        return NodeFeature.serving(
                        new GrpcServices(List.of(new MirrorsOffService(reason)), List.of()),
                        List.of())
                .withHealth(
                        report ->
                                report.withFindings(
                                        MirrorFindings.ofDisabledNode(metadata.image(), reason)));
    }
}
