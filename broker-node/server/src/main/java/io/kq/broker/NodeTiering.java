package io.kq.broker;

import io.kq.broker.admin.RemoteMetrics;
import io.kq.broker.config.NodeKeys;
import io.kq.broker.config.RemoteKeys;
import io.kq.broker.config.Settings;
import io.kq.broker.config.TieringKeys;
import io.kq.broker.config.TopicDefaultKeys;
import io.kq.broker.feature.NodeEnvironment;
import io.kq.broker.feature.NodeFeature;
import io.kq.broker.feature.StopSequence;
import io.kq.broker.feature.StopSequence.Stage;
import io.kq.broker.health.RemoteFindings;
import io.kq.broker.health.RemoteReport;
import io.kq.broker.partition.PartitionRegistry;
import io.kq.broker.request.admin.ImageWaits;
import io.kq.broker.rpc.GrpcServices;
import io.kq.broker.rpc.node.GrpcTierPeers;
import io.kq.broker.rpc.node.UploadService;
import io.kq.broker.tiering.RetentionReport;
import io.kq.broker.tiering.TierPeers;
import io.kq.broker.tiering.TieredStorage;
import io.kq.broker.tiering.Tiering;
import io.kq.broker.tiering.TieringConfig;
import io.kq.log.PartitionLog;
import io.kq.metadata.MetadataSource;
import io.kq.metadata.decision.TierConfigs;
import io.kq.protocol.config.TopicConfig;
import io.kq.runtime.work.WorkKind;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Wires up tiered storage.
 *
 * @param remote empty without {@code remote.storage.url}
 */
record NodeTiering(Optional<NodeRemoteStorage> remote, Tiering tiering) {

    /** It does nothing until it is started. */
    static NodeTiering create(NodeContext node, StopSequence stop) {
        Settings settings = node.config().settings();
        NodeEnvironment environment = node.environment();
        Optional<NodeRemoteStorage> remote =
                NodeRemoteStorage.open(node.config(), environment.clock());
        remote.ifPresent(opened -> stop.add(Stage.REST, "object store", opened));
        MetadataSource metadata = node.metadata();
        ImageWaits waits = new ImageWaits(metadata, node.timers());
        stop.add(Stage.PARTITIONS, "image waits of tiering", waits);
        TierPeers peers =
                new GrpcTierPeers(
                        node.controller(),
                        node.channels(),
                        waits,
                        node.work().track(WorkKind.TIER_COMMIT));
        RetentionReport retention =
                new RetentionReport(
                        node.nodeId(),
                        NodeRetention.of(node.config()).own(),
                        metadata,
                        peers,
                        node.timers());
        stop.add(Stage.LEAVE, "retention report", retention.start());
        Tiering tiering =
                new Tiering(
                        new Tiering.Host(
                                node.nodeId(),
                                metadata,
                                environment.clock(),
                                environment.random(),
                                environment.faults()),
                        remote.map(NodeRemoteStorage::store),
                        peers,
                        new TieringConfig(
                                settings.get(TieringKeys.UPLOAD_INTERVAL),
                                settings.get(NodeKeys.LOG_RETENTION_CHECK_INTERVAL),
                                settings.get(TieringKeys.DELETE_DELAY)),
                        settings.get(TieringKeys.UPLOAD_THREADS));
        stop.add(Stage.SERVICES, "tiering", tiering);
        node.work().register(WorkKind.TIER_COMMIT, tiering::oldestCommit);
        remote.ifPresent(opened -> opened.reads().onDamage(tiering::onDamage));
        return new NodeTiering(remote, tiering);
    }

    NodeFeature feature(
            MetadataSource metadata, NodeStorage storage, PartitionRegistry partitions) {
        if (remote.isEmpty()) {
            return NodeFeature.NONE;
        }
        TieredStorage tiered = state(partitions).orElseThrow();
        Supplier<RemoteReport> current =
                () -> RemoteReport.of(tiered, metadata.image(), storage.directories());
        NodeFeature feature =
                NodeFeature.serving(
                                new GrpcServices(
                                        List.of(), List.of(new UploadService(tiering, partitions))),
                                List.of())
                        .withMeters(RemoteMetrics.of(tiered))
                        .withHealth(report -> report.withRemote(current.get()));
        return remote.get().isReadOnly()
                ? feature.withHealth(report ->
                        report.withFindings(List.of(RemoteFindings.readOnly(report.nodeId()))))
                : feature;
    }

    /** Empty without {@code remote.storage.url}. */
    Optional<TieredStorage> state(PartitionRegistry partitions) {
        return remote.map(opened ->
                new TieredStorage(
                        opened.store(),
                        opened.reads(),
                        tiering::status,
                        tiering::storeProblem,
                        id -> partitions.logOf(id).map(PartitionLog::logStartOffset).orElse(-1L)));
    }

    /** What this node checks topic configs against while it is the controller. */
    static TierConfigs configs(Settings settings) {
        String policy =
                TopicDefaultKeys.values(settings)
                        .getOrDefault(TopicConfig.CLEANUP_POLICY, "delete");
        return new TierConfigs(
                settings.find(RemoteKeys.URL).isPresent(),
                policy,
                settings.find(TieringKeys.DELETED_TOPIC_RETENTION));
    }
}
