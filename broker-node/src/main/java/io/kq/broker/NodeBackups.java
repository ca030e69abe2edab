package io.kq.broker;

import io.kq.broker.StopSequence.Stage;
import io.kq.broker.admin.RemoteMetrics;
import io.kq.broker.backup.BackupUploader;
import io.kq.broker.backup.ClusterExport;
import io.kq.broker.backup.HeartbeatWriter;
import io.kq.broker.backup.HighWatermarks;
import io.kq.broker.backup.OwnerHeartbeat;
import io.kq.broker.backup.StoredBackups;
import io.kq.broker.config.TieringKeys;
import io.kq.broker.rpc.group.GrpcLogStarts;
import io.kq.metadata.MetadataSource;
import io.kq.metadata.image.MetadataImage;
import io.kq.runtime.Clock;
import io.kq.runtime.Threads;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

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
        Supplier<Optional<MetadataImage>> controlled =
                () ->
                        Optional.of(metadata.image())
                                .filter(image -> metadata.controller().nodeId() == nodeId);
        HighWatermarks ends =
                new HighWatermarks(new GrpcLogStarts(nodeId, node.channels())::findEnds);
        BackupUploader uploader =
                new BackupUploader(
                        controlled,
                        new ClusterExport(
                                metadata::image,
                                requests.groups(),
                                requests.schemas(),
                                ends,
                                clock),
                        tiered.tiering()::ownsStore,
                        new StoredBackups(tiered.tiering().ownedStore()),
                        node.config().settings().get(TieringKeys.BACKUP_INTERVAL),
                        clock);
        HeartbeatWriter heartbeats =
                new HeartbeatWriter(
                        controlled, new OwnerHeartbeat(tiered.tiering().ownedStore()), clock);
        repeat("backup", uploader::step, node, stop);
        repeat("store-heartbeat", heartbeats::step, node, stop);
        return NodeFeature.NONE.withMeters(RemoteMetrics.ofBackups(uploader::age));
    }

    private interface Task {
        void step() throws InterruptedException;
    }

    private static void repeat(String name, Task task, NodeServices node, StopSequence stop) {
        ScheduledExecutorService thread = Threads.scheduler("kq-" + name);
        Runnable step =
                () -> {
                    try {
                        task.step();
                    } catch (InterruptedException stopping) {
                        Thread.currentThread().interrupt();
                    } catch (RuntimeException bug) {
                        if (!thread.isShutdown()) {
                            node.environment().faults().onFault(name, bug);
                        }
                    }
                };
        var unused =
                thread.scheduleWithFixedDelay(
                        step, TICK.toMillis(), TICK.toMillis(), TimeUnit.MILLISECONDS);
        stop.add(
                Stage.LEAVE,
                name,
                () -> {
                    thread.shutdownNow();
                    thread.awaitTermination(STOP_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
                });
    }
}
