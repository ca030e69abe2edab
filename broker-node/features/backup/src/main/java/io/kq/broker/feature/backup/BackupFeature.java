package io.kq.broker.feature.backup;

import io.kq.broker.admin.RemoteMetrics;
import io.kq.broker.backup.BackupSwitch;
import io.kq.broker.backup.BackupUploader;
import io.kq.broker.backup.ClusterExport;
import io.kq.broker.backup.CutSource;
import io.kq.broker.backup.HeartbeatWriter;
import io.kq.broker.backup.OwnerHeartbeat;
import io.kq.broker.backup.PointCatalog;
import io.kq.broker.backup.PointWriter;
import io.kq.broker.backup.PurgeWriter;
import io.kq.broker.backup.RunningCluster;
import io.kq.broker.backup.StoredBackups;
import io.kq.broker.backup.StoredPoints;
import io.kq.broker.backup.StoredPurges;
import io.kq.broker.config.ConfigKey;
import io.kq.broker.config.Settings;
import io.kq.broker.config.TieringKeys;
import io.kq.broker.config.TopicDefaultKeys;
import io.kq.broker.feature.FeatureHost;
import io.kq.broker.feature.NodeFeature;
import io.kq.broker.feature.StopSequence.Stage;
import io.kq.broker.health.BackupFindings;
import io.kq.broker.health.NodeReport;
import io.kq.broker.request.admin.LeaderOffsets;
import io.kq.broker.request.schema.LazyRegistry;
import io.kq.broker.restore.TopicCopies;
import io.kq.broker.rpc.GrpcServices;
import io.kq.broker.rpc.backup.GrpcRecordKeys;
import io.kq.broker.rpc.backup.RestorePointService;
import io.kq.broker.rpc.backup.TopicCopyService;
import io.kq.broker.rpc.group.GrpcLogStarts;
import io.kq.broker.tiering.Tiering;
import io.kq.metadata.MetadataSource;
import io.kq.metadata.image.ImageTransition;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.record.MetadataRecord.BrokerConfigChanged;
import io.kq.protocol.config.TopicConfig;
import io.kq.runtime.Bugs;
import io.kq.runtime.Clock;
import io.kq.runtime.RandomSource;
import io.kq.runtime.Threads;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Wires up the uploads of metadata backups and restore points. */
public final class BackupFeature {

    private static final Duration TICK = Duration.ofMillis(250);
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(2);

    private static final int QUEUED_PURGES_MAX = 100;

    private BackupFeature() {}

    /** Uploads nothing on a node without a store. */
    public static NodeFeature start(FeatureHost host, LazyRegistry registry) {
        if (host.tiering().isEmpty()) {
            return pointService(host, Optional.empty());
        }
        Tiering tiering = host.tiering().get();
        MetadataSource metadata = host.metadata();
        Clock clock = host.clock();
        int nodeId = host.nodeId();
        Supplier<Optional<MetadataImage>> controlled =
                () ->
                        Optional.of(imageToBackUp(host))
                                .filter(image -> !image.cluster().id().isEmpty())
                                .filter(image -> metadata.controller().nodeId() == nodeId);
        LeaderOffsets ends =
                new LeaderOffsets(new GrpcLogStarts(nodeId, host.channels())::findEnds);
        BackupUploader uploader =
                new BackupUploader(
                        controlled,
                        new ClusterExport(
                                metadata::image, host.requests().groups(), registry, ends, clock),
                        tiering::ownsStore,
                        new StoredBackups(tiering.ownedStore()),
                        host.settings().started().get(TieringKeys.BACKUP_INTERVAL),
                        clock);
        HeartbeatWriter heartbeats =
                new HeartbeatWriter(controlled, new OwnerHeartbeat(tiering.ownedStore()), clock);
        repeat("backup", uploader::step, host);
        repeat("store-heartbeat", heartbeats::step, host);
        return points(host, tiering, registry)
                .withMeters(RemoteMetrics.ofBackups(uploader::age))
                .withHealth(
                        report -> report.withFindings(BackupFindings.setAside(uploader.setAside())))
                .withHealth(report ->
                        heartbeats.isLocked()
                                ? report.withFindings(List.of(BackupFindings.locked()))
                                : report);
    }

    private static NodeFeature points(FeatureHost host, Tiering tiering, LazyRegistry registry) {
        MetadataSource metadata = host.metadata();
        Settings settings = host.settings().started();
        Clock clock = host.clock();
        RandomSource random = host.environment().random();
        BooleanSupplier controlling = () -> metadata.controller().nodeId() == host.nodeId();
        Duration interval = settings.get(TieringKeys.BACKUP_INTERVAL);
        StoredPoints points = new StoredPoints(tiering.ownedStore());
        PointCatalog catalog =
                new PointCatalog(metadata::image, points, tiering::setPins, interval, clock);
        CutSource cluster = cutSource(host, registry, new StoredBackups(points.store()));
        PointWriter writer =
                new PointWriter(
                        controlling,
                        cluster,
                        points,
                        catalog::promiseOf,
                        new PointWriter.Options(
                                interval,
                                settings.get(TieringKeys.BACKUP_RETENTION),
                                TieringKeys.withoutConnectOffsets(settings)),
                        clock,
                        random);
        BackupSwitch enabling =
                new BackupSwitch(
                        settings,
                        metadata::image,
                        host.requests().admin().configs(),
                        clock,
                        random);
        Task task =
                () -> {
                    if (controlling.getAsBoolean()) {
                        enabling.step();
                    }
                    catalog.step(writer.step());
                };
        repeat("restore-points", task, host);
        Duration ageMax = TieringKeys.pointAgeMax(settings);
        ExecutorService purgeThread = Threads.refusing("kq-purge", 1, QUEUED_PURGES_MAX);
        host.stop().add(Stage.LEAVE, "purges", purgeThread::shutdownNow);
        PurgeWriter purges =
                new PurgeWriter(
                        cluster,
                        tiering::advanceStarts,
                        new StoredPurges(points.store()),
                        clock,
                        random);
        return pointService(
                        host,
                        Optional.of(new RestorePointService.Store(catalog, purges, purgeThread)))
                .withHealth(report ->
                        report.withFindings(
                                BackupFindings.incomplete(
                                        report.nodeId(),
                                        tiering.copyProblems(),
                                        writer.offlineCount())))
                .withMeters(RemoteMetrics.ofRestorePoints(catalog::age))
                .withHealth(report -> withDownloads(report, tiering.downloads()))
                .withHealth(report ->
                        controlling.getAsBoolean() && catalog.age().compareTo(ageMax) > 0
                                ? report.withFindings(
                                        List.of(
                                                BackupFindings.stale(
                                                        catalog.age(), writer.obstacle())))
                                : report);
    }

    /**
     * With this node's default cleanup policy as a setting of all brokers. A restored node whose
     * file lacks the line would otherwise expire the keys of compacted topics.
     */
    private static MetadataImage imageToBackUp(FeatureHost host) {
        MetadataImage image = host.image();
        ConfigKey<?> key = TopicDefaultKeys.of(TopicConfig.CLEANUP_POLICY).orElseThrow();
        String policy = host.settings().started().get(key).toString();
        if (!image.brokerConfigs().backsUp()
                || policy.equals(key.defaultText())
                || image.brokerConfigs().of(BrokerConfigChanged.ALL).containsKey(key.name())) {
            return image;
        }
        return ImageTransition.applyStrictly(
                        image,
                        List.of(
                                new BrokerConfigChanged(
                                        BrokerConfigChanged.ALL, key.name(), Optional.of(policy))))
                .after();
    }

    private static NodeReport withDownloads(NodeReport report, Tiering.Downloads downloads) {
        return downloads.count() == 0
                ? report
                : report.withFindings(
                        List.of(
                                BackupFindings.downloading(
                                        report.nodeId(), downloads.count(), downloads.error())));
    }

    private static CutSource cutSource(
            FeatureHost host, LazyRegistry registry, StoredBackups backups) {
        MetadataSource metadata = host.metadata();
        Clock clock = host.clock();
        GrpcLogStarts leaders = new GrpcLogStarts(host.nodeId(), host.channels());
        LeaderOffsets ends = new LeaderOffsets(leaders::findEnds);
        return new RunningCluster(
                () -> imageToBackUp(host),
                new ClusterExport(metadata::image, host.requests().groups(), registry, ends, clock),
                backups,
                host.requests().transactions().router(),
                new LeaderOffsets(leaders::find),
                ends,
                new GrpcRecordKeys(host.nodeId(), host.channels()),
                clock);
    }

    private static NodeFeature pointService(
            FeatureHost host, Optional<RestorePointService.Store> store) {
        TopicCopies copies =
                new TopicCopies(
                        host.tiering().map(Tiering::ownedStore),
                        host.clock(),
                        host.environment().random());
        host.stop().add(Stage.LEAVE, "topic copies", copies);
        return NodeFeature.serving(
                new GrpcServices(
                        List.of(
                                new TopicCopyService(
                                        host.controller(),
                                        host.requests().admin().deletedTopics(),
                                        copies),
                                new RestorePointService(host.metadata(), store)),
                        List.of()),
                List.of());
    }

    private interface Task {
        void step() throws InterruptedException;
    }

    private static void repeat(String name, Task task, FeatureHost host) {
        ScheduledExecutorService thread = Threads.scheduler("kq-" + name);
        Runnable step =
                () -> {
                    try {
                        task.step();
                    } catch (InterruptedException stopping) {
                        Thread.currentThread().interrupt();
                    } catch (RuntimeException bug) {
                        if (!thread.isShutdown()) {
                            Bugs.report("Failed to run a step of=" + name, bug);
                            host.environment().faults().onFault(name, bug);
                        }
                    }
                };
        var _ =
                thread.scheduleWithFixedDelay(
                        step, TICK.toMillis(), TICK.toMillis(), TimeUnit.MILLISECONDS);
        host.stop()
                .add(
                        Stage.LEAVE,
                        name,
                        () -> {
                            thread.shutdownNow();
                            thread.awaitTermination(STOP_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
                        });
    }
}
