package io.kq.broker;

import io.kq.broker.StopSequence.Stage;
import io.kq.broker.admin.RemoteMetrics;
import io.kq.broker.backup.BackupUploader;
import io.kq.broker.backup.ClusterExport;
import io.kq.broker.backup.StoredBackups;
import io.kq.broker.config.TieringKeys;
import io.kq.metadata.MetadataSource;
import io.kq.runtime.Clock;
import io.kq.runtime.Threads;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Wires up the uploads of metadata backups. */
final class NodeBackups {

    private static final Duration TICK = Duration.ofMillis(250);
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(2);

    private NodeBackups() {}

    /** Does nothing on a node without a store. */
    static NodeFeature start(
            NodeServices node, NodeTiering tiered, NodeRequests requests, StopSequence stop) {
        if (tiered.remote().isEmpty()) {
            return NodeFeature.NONE;
        }
        MetadataSource metadata = node.knowledge().source();
        Clock clock = node.environment().clock();
        int nodeId = node.config().nodeId();
        BackupUploader uploader =
                new BackupUploader(
                        () ->
                                Optional.of(metadata.image())
                                        .filter(image -> !image.cluster().id().isEmpty())
                                        .filter(image -> metadata.controller().nodeId() == nodeId),
                        new ClusterExport(
                                metadata::image, requests.groups(), requests.schemas(), clock),
                        tiered.tiering()::ownsStore,
                        new StoredBackups(tiered.tiering().ownedStore()),
                        node.config().settings().get(TieringKeys.BACKUP_INTERVAL),
                        clock);
        ScheduledExecutorService thread = Threads.scheduler("kq-backup");
        Runnable step =
                () -> {
                    try {
                        uploader.step();
                    } catch (InterruptedException stopping) {
                        Thread.currentThread().interrupt();
                    } catch (RuntimeException bug) {
                        if (!thread.isShutdown()) {
                            node.environment().faults().onFault("backup", bug);
                        }
                    }
                };
        var unused =
                thread.scheduleWithFixedDelay(
                        step, TICK.toMillis(), TICK.toMillis(), TimeUnit.MILLISECONDS);
        stop.add(
                Stage.LEAVE,
                "backups",
                () -> {
                    thread.shutdownNow();
                    thread.awaitTermination(STOP_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
                });
        return NodeFeature.NONE.withMeters(RemoteMetrics.ofBackups(uploader::age));
    }
}
