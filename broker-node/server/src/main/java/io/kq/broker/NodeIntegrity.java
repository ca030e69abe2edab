package io.kq.broker;

import io.kq.broker.admin.IntegrityMetrics;
import io.kq.broker.config.KernelKeys;
import io.kq.broker.config.ScrubKeys;
import io.kq.broker.config.Settings;
import io.kq.broker.feature.NodeFeature;
import io.kq.broker.feature.StopSequence;
import io.kq.broker.health.Finding;
import io.kq.broker.health.IntegrityFindings;
import io.kq.broker.partition.PartitionRegistry;
import io.kq.broker.partition.ReplicaCondition;
import io.kq.broker.scrub.ScrubSettings;
import io.kq.broker.scrub.ScrubbedReplicas;
import io.kq.broker.scrub.Scrubber;
import io.kq.log.LogStore;
import io.kq.runtime.Bugs;
import io.kq.runtime.Clock;
import io.kq.runtime.EventLoop;
import java.util.List;
import java.util.function.Supplier;

/** Starts the scrubber, and shows its results and the node's bugs in metrics and health. */
final class NodeIntegrity {

    private NodeIntegrity() {}

    static NodeFeature start(
            NodeContext node, LogStore store, PartitionRegistry partitions, StopSequence stop) {
        int nodeId = node.nodeId();
        EventLoop loop = EventLoop.start("kq-scrubber", node.environment().faults());
        stop.add(StopSequence.Stage.LEAVE, "scrubber", loop);
        Scrubber scrubber =
                new Scrubber(
                        new ScrubbedReplicas(
                                nodeId,
                                store::partitions,
                                partitions::logOf,
                                node.metadata()::image),
                        settings(node.settings().now()),
                        node.config().dataDirectory(),
                        loop,
                        node.clock());
        node.settings().follow(now -> scrubber.configure(settings(now)));

        Bugs.Watch bugs = new Bugs.Watch();
        Supplier<List<Finding>> ofBugs =
                () ->
                        IntegrityFindings.ofBugs(
                                nodeId,
                                bugs.latest(),
                                stoppedCount(store, partitions),
                                Clock.system().nanoTime());
        Supplier<List<Finding>> ofScrubber =
                () -> IntegrityFindings.ofScrubber(nodeId, scrubber.report());
        return NodeFeature.NONE
                .withMeters(new IntegrityMetrics(bugs::count, scrubber::report))
                .withHealth(report ->
                        report.withFindings(ofBugs.get())
                                .withFindings(ofScrubber.get())
                                .withFindings(IntegrityFindings.ofStrays(nodeId, store.strays())));
    }

    private static ScrubSettings settings(Settings now) {
        return new ScrubSettings(
                now.get(ScrubKeys.INTERVAL),
                now.get(ScrubKeys.RATE),
                now.get(KernelKeys.LOG_DIRECT_READS));
    }

    private static int stoppedCount(LogStore store, PartitionRegistry partitions) {
        return (int)
                store.partitions().stream()
                        .filter(id -> partitions.conditionOf(id) == ReplicaCondition.STOPPED)
                        .count();
    }
}
