package io.kq.broker;

import io.kq.broker.config.MirrorKeys;
import io.kq.broker.feature.FeatureHost;
import io.kq.broker.feature.NodeFeature;
import io.kq.broker.feature.backup.BackupFeature;
import io.kq.broker.feature.console.ConsoleFeature;
import io.kq.broker.feature.registry.FeaturePlugin;
import io.kq.broker.feature.registry.RegistryFeature;
import io.kq.broker.health.MirrorFindings;
import io.kq.broker.request.schema.LazyRegistry;
import io.kq.broker.rpc.GrpcServices;
import io.kq.broker.rpc.admin.MirrorsOffService;
import java.util.List;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.TreeSet;

/** The parts that a node can run without. Each is a module of {@code broker-node/features}. */
enum Feature {
    REGISTRY,
    MIRROR,
    BACKUP,
    CONSOLE;

    /** Starts the given features in the order above, and returns their sum. */
    static NodeFeature start(Set<Feature> features, FeatureHost host) {
        RegistryFeature schemas = new RegistryFeature(host);
        LazyRegistry registry =
                features.contains(REGISTRY) ? schemas.registry() : LazyRegistry.absent();
        NodeFeature sum = NodeFeature.NONE;
        for (Feature feature : new TreeSet<>(features)) {
            NodeFeature started =
                    switch (feature) {
                        case REGISTRY -> schemas.start();
                        case MIRROR -> mirror(host, registry);
                        case BACKUP -> BackupFeature.start(host, registry);
                        case CONSOLE -> ConsoleFeature.start(host);
                    };
            sum = sum.plus(started);
        }
        return sum;
    }

    /** Loads Kafka's client only on a node that is configured to mirror. */
    private static NodeFeature mirror(FeatureHost host, LazyRegistry registry) {
        if (host.settings().started().find(MirrorKeys.CONFIG_DIR).isEmpty()) {
            return mirrorOff(host, "has no mirror.config.dir");
        }
        for (FeaturePlugin plugin :
                ServiceLoader.load(FeaturePlugin.class, Feature.class.getClassLoader())) {
            if (plugin.name().equals("mirror")) {
                return plugin.start(host, registry);
            }
        }
        return mirrorOff(host, "lacks the module kq-mirror");
    }

    private static NodeFeature mirrorOff(FeatureHost host, String why) {
        String reason = "Node " + host.nodeId() + " cannot mirror, because it " + why + ".";
        GrpcServices grpc = new GrpcServices(List.of(new MirrorsOffService(reason)), List.of());
        return NodeFeature.serving(grpc, List.of())
                .withHealth(report ->
                        report.withFindings(MirrorFindings.ofDisabledNode(host.image(), reason)));
    }
}
