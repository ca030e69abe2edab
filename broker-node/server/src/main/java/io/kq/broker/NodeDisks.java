package io.kq.broker;

import io.kq.broker.config.DiskKeys;
import io.kq.broker.config.Settings;
import io.kq.broker.disk.DiskLatency;
import io.kq.broker.disk.DiskRules;
import io.kq.broker.disk.DiskWatch;
import io.kq.broker.disk.SyncHistory;
import io.kq.broker.disk.SyncProbe;
import io.kq.broker.feature.NodeFeature;
import io.kq.broker.feature.StopSequence;
import io.kq.broker.feature.StopSequence.Stage;
import io.kq.broker.health.DiskFindings;
import io.kq.broker.health.NodeReport;
import io.kq.broker.membership.BrokerLifecycle;
import io.kq.broker.rpc.GrpcServices;
import io.kq.broker.rpc.node.DiskService;
import io.kq.log.disk.DirectoryReport;
import io.kq.metadata.MetadataQuorum;
import io.kq.metadata.controller.DiskReport;
import io.kq.metadata.controller.DiskReport.Condition;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.record.ChangedDefault;
import io.kq.protocol.rpc.netty.ConnectionCutoff;
import io.kq.runtime.EventLoop;
import io.kq.runtime.Threads;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Connects the {@link DiskWatch} to the node's clients, readiness, voter and health report. */
final class NodeDisks implements DiskWatch.Host {
    private static final Logger LOG = LoggerFactory.getLogger(NodeDisks.class);

    private final NodeContext node;
    private final BrokerLifecycle lifecycle;
    private final NodeHealth readiness;
    private final ConnectionCutoff clients;

    /** The log may be on the stalled disk. */
    private final ExecutorService logging = Threads.single("kq-disk-log");

    private Condition condition = Condition.HEALTHY;

    private NodeDisks(
            NodeContext node,
            BrokerLifecycle lifecycle,
            NodeHealth readiness,
            ConnectionCutoff clients) {
        this.node = node;
        this.lifecycle = lifecycle;
        this.readiness = readiness;
        this.clients = clients;
    }

    static NodeFeature start(
            NodeContext node,
            NodeBootstrap bootstrap,
            BrokerLifecycle lifecycle,
            NodeHealth readiness,
            NodeStorage storage,
            StopSequence stop) {
        NodeDisks disks =
                new NodeDisks(node, lifecycle, readiness, bootstrap.sockets().clientCutoff());
        EventLoop loop = EventLoop.start("kq-disk-watch", node.environment().faults());
        stop.add(Stage.SERVICES, "disk watch", loop);
        stop.add(Stage.REST, "disk log", disks.logging::shutdown);
        List<SyncHistory> histories = new ArrayList<>();
        Set<Path> directories = new LinkedHashSet<>(node.config().dataDirectories());
        directories.add(node.config().metadataDirectory());
        for (Path directory : directories) {
            if (!bootstrap.directories().offline().containsKey(directory)) {
                SyncProbe probe = new SyncProbe(directory, disks::isAlone, node.clock());
                stop.add(Stage.SERVICES, "disk probe", probe);
                histories.add(probe.history());
            }
        }
        DiskWatch watch = new DiskWatch(node.nodeId(), histories, disks, loop, node.clock());
        watch.start();
        DiskService service = new DiskService(disks::tellVoter, watch::latency);
        return NodeFeature.serving(new GrpcServices(List.of(), List.of(service)), List.of())
                .withHealth(report -> disks.addFindings(report, watch, storage));
    }

    private boolean isAlone() {
        return image().brokers().size() <= 1;
    }

    private void tellVoter(DiskReport report) {
        node.quorum().get().ifPresent(voter -> voter.reportDisk(report));
    }

    private NodeReport addFindings(NodeReport report, DiskWatch watch, NodeStorage storage) {
        List<DiskReport> reports =
                node.quorum().get().map(MetadataQuorum::diskReports).orElse(List.of());
        // The scripts of an older cluster do not expect the warning until it opts in.
        boolean warnsOfSlow =
                rules().demotesSlow()
                        || image().cluster().hasDefault(ChangedDefault.SLOW_DISK_FINDING);
        Map<String, Duration> slow = warnsOfSlow ? watch.slowLatencies() : Map.of();
        List<DirectoryReport> directories = warnsOfSlow ? storage.directories() : List.of();
        return report.withFindings(DiskFindings.ofReports(reports, image()))
                .withFindings(DiskFindings.ofSlow(node.nodeId(), slow))
                .withFindings(DiskFindings.ofOverdueSyncs(node.nodeId(), directories))
                .withFindings(DiskFindings.ofBlocked(node.nodeId(), watch.blocked()));
    }

    @Override
    public MetadataImage image() {
        return node.metadata().image();
    }

    @Override
    public DiskRules rules() {
        Settings now = node.settings().now();
        return new DiskRules(
                now.get(DiskKeys.STALL_FENCING),
                now.get(DiskKeys.STALL_TIMEOUT),
                now.get(DiskKeys.SLOW_DEMOTION));
    }

    @Override
    public long brokerEpoch() {
        return lifecycle.brokerEpoch();
    }

    @Override
    public CompletableFuture<DiskLatency> exchange(
            int nodeId, DiskReport report, Duration timeout) {
        return DiskService.call(node.channels(), nodeId, report, timeout);
    }

    @Override
    public void onReport(DiskReport report) {
        tellVoter(report);
        if (report.condition() == condition) {
            return;
        }
        condition = report.condition();
        if (condition == Condition.STALLED) {
            clients.cut();
            readiness.onStall(Optional.of(report.directory()));
        } else {
            clients.restore();
            readiness.onStall(Optional.empty());
        }
        logging.execute(() -> log(report));
    }

    @Override
    public void disconnectClients() {
        clients.cut();
        clients.restore();
    }

    private static void log(DiskReport report) {
        switch (report.condition()) {
            case STALLED ->
                    LOG.warn("Disk has stalled, stepping aside directory={}", report.directory());
            case SLOW ->
                    LOG.warn(
                            "Disk is much slower than the peers' directory={}", report.directory());
            case HEALTHY -> LOG.info("No longer standing aside for a disk");
        }
    }
}
