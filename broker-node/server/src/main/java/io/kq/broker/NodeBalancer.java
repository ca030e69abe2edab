package io.kq.broker;

import static java.util.concurrent.CompletableFuture.failedFuture;

import io.kq.broker.admin.HostedPartitions;
import io.kq.broker.config.BalancerKeys;
import io.kq.broker.config.BoundKeys;
import io.kq.broker.config.NodeKeys;
import io.kq.broker.feature.StopSequence;
import io.kq.broker.feature.StopSequence.Stage;
import io.kq.broker.partition.PartitionRegistry;
import io.kq.broker.replication.CatchUpThrottle;
import io.kq.broker.request.admin.AdminOperations;
import io.kq.broker.request.admin.BalanceAdmin;
import io.kq.broker.rpc.admin.BalanceService;
import io.kq.broker.rpc.node.GrpcUsageProbe;
import io.kq.broker.rpc.node.UsageService;
import io.kq.log.disk.DirectoryReport;
import io.kq.metadata.MetadataQuorum;
import io.kq.metadata.MetadataSource;
import io.kq.metadata.balancer.Balancer;
import io.kq.metadata.balancer.BalancerPorts;
import io.kq.metadata.image.MetadataImage;
import io.kq.protocol.TopicIdPartition;
import io.kq.runtime.Bugs;
import io.kq.runtime.EventLoop;
import io.kq.runtime.Threads;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;

/** Composes a node's part in balancing: the balancer itself, disk reports and the throttle. */
final class NodeBalancer {

    /** The balancer has one survey and one preview in flight, unless they time out. */
    private static final int LAG_REQUESTS_MAX = 4;

    private NodeBalancer() {}

    /** Runs the balancer whenever this node is the active controller. */
    static Balancer start(
            NodeContext node,
            NodeStorage storage,
            PartitionRegistry partitions,
            StopSequence stop) {
        int nodeId = node.nodeId();
        MetadataSource metadata = node.metadata();
        ExecutorService lookups = Threads.refusing("kq-copy-lag", 1, LAG_REQUESTS_MAX);
        stop.add(Stage.REST, "copy lag lookups", lookups::shutdown);
        CopyLags lags =
                new CopyLags(HostedPartitions.of(partitions)::lags, partitions::logOf, lookups);
        node.server()
                .serveNodesEarly(
                        new UsageService(
                                storage,
                                () -> leaderBytes(nodeId, metadata.image(), storage, partitions),
                                () -> lags.of(metadata.image()),
                                BoundKeys.capacity(node.config().settings()).replicasMax()));

        // Its thread starts with its first task, so only on a node that becomes the controller.
        EventLoop loop = EventLoop.start("kq-balancer", node.environment().faults());
        stop.add(Stage.LOOPS, "balancer loop", loop);
        Balancer balancer = new Balancer(ports(node, loop));
        stop.add(
                Stage.LEAVE,
                "balancer's subscription",
                metadata.subscribeController(controller -> {
                    if (controller.nodeId() == nodeId) {
                        balancer.activate();
                    } else {
                        balancer.deactivate();
                    }
                }));
        stop.add(Stage.LEAVE, "balancer", balancer::deactivate);
        return balancer;
    }

    static BalanceService service(Balancer balancer, AdminOperations admin) {
        return new BalanceService(new BalanceAdmin(admin.changes(), balancer), admin.changes());
    }

    private static BalancerPorts ports(NodeContext node, EventLoop loop) {

        return new BalancerPorts(
                loop,
                node.clock(),
                () ->
                        node.quorum()
                                .get()
                                .map(MetadataQuorum::image)
                                .orElseGet(node.metadata()::image),
                () -> BalancerKeys.config(node.settings().now()),
                new GrpcUsageProbe(node.channels()),
                step ->
                        node.quorum()
                                .get()
                                .map(voter -> voter.submit(Optional.empty(), step))
                                .orElseGet(() ->
                                        failedFuture(node.controller().router().notController())),
                // A cluster works without its balancer, so a bug in it does not stop the node.
                bug -> Bugs.report("Failed to run a balancing step", bug));
    }

    /** The throttle of replicas that catch up from this node. */
    static CatchUpThrottle catchUpThrottle(
            NodeContext node, PartitionRegistry partitions, StopSequence stop) {
        CatchUpThrottle throttle = new CatchUpThrottle(partitions.timers(), node.clock());
        node.settings()
                .follow(now ->
                        throttle.configure(
                                now.get(NodeKeys.REPLICATION_CATCHUP_RATE),
                                now.get(BalancerKeys.RATE)));
        stop.add(
                Stage.LEAVE,
                "catch-up throttle",
                node.metadata().subscribe(delta -> throttle.onImage(delta.after())));
        return throttle;
    }

    private static Map<TopicIdPartition, Long> leaderBytes(
            int nodeId, MetadataImage image, NodeStorage storage, PartitionRegistry partitions) {
        Map<TopicIdPartition, Long> sizes = new HashMap<>();
        for (DirectoryReport directory : storage.directories()) {
            for (TopicIdPartition id : storage.store().partitionsIn(directory.directory())) {
                if (image.partition(id)
                        .filter(partition -> partition.leader() == nodeId)
                        .isPresent()) {
                    partitions.logOf(id).ifPresent(log -> sizes.put(id, log.sizeBytes()));
                }
            }
        }
        return sizes;
    }
}
