package io.kq.broker.health;

import io.kq.broker.capacity.Stores;
import io.kq.broker.census.PartitionCensus;
import io.kq.broker.census.TopicPartitionImage;
import io.kq.broker.partition.ReplicaCondition;
import io.kq.log.disk.DirectoryReport;
import io.kq.metadata.MetadataQuorum;
import io.kq.metadata.MetadataSource;
import io.kq.metadata.balancer.StalledMove;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.TopicPartition;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Gathers what this node knows about itself. Any thread; waits for no disk and no other node.
 *
 * @param quorum empty while this node is not a voter
 * @param outOfTouch whether no controller has answered this node for a session timeout
 * @param replicas the condition of a replica that is assigned to this node
 * @param brokenCodecs the result of {@link CodecProbe}
 * @param passwordListeners those of this node that accept nothing but passwords
 * @param features each adds what one feature knows to the report
 */
public record LocalHealth(
        int nodeId,
        MetadataSource metadata,
        Supplier<Optional<MetadataQuorum>> quorum,
        BooleanSupplier outOfTouch,
        Supplier<List<DirectoryReport>> directories,
        Function<TopicIdPartition, ReplicaCondition> replicas,
        Map<String, String> brokenCodecs,
        PartitionCensus census,
        Stores stores,
        Supplier<List<StalledMove>> stalledMoves,
        List<String> passwordListeners,
        List<UnaryOperator<NodeReport>> features) {

    /** Bounds the size of a report. */
    private static final int HALTED_MAX = 10_000;

    public NodeReport report() {
        NodeReport report = withoutFeatures();
        for (UnaryOperator<NodeReport> feature : features) {
            report = feature.apply(report);
        }
        return report;
    }

    private NodeReport withoutFeatures() {
        int opening = 0;
        List<TopicPartition> halted = new ArrayList<>();
        for (TopicPartitionImage partition : census.take().hosted().toList()) {
            ReplicaCondition condition = replicas.apply(partition.id());
            opening += condition == ReplicaCondition.OPENING ? 1 : 0;
            if (condition == ReplicaCondition.HALTED && halted.size() < HALTED_MAX) {
                halted.add(partition.name());
            }
        }
        int controllerId = outOfTouch.getAsBoolean() ? -1 : metadata.controller().nodeId();
        return new NodeReport(
                nodeId,
                directories.get().stream().map(LocalHealth::directory).toList(),
                Optional.of(
                        new NodeReport.Details(
                                controllerId,
                                quorum.get().map(LocalHealth::raftGroups).orElse(List.of()),
                                brokenCodecs,
                                opening,
                                halted,
                                stalledMoves.get(),
                                quorum.get()
                                        .map(MetadataQuorum::unreachableNodes)
                                        .orElse(Map.of()))),
                stores.read());
    }

    /** The health model applied to this node's report alone. */
    public Assessment assess() {
        return HealthModel.assess(
                new HealthFacts(
                        nodeId,
                        census.take(),
                        Map.of(nodeId, report()),
                        Set.of(),
                        any -> true,
                        passwordListeners));
    }

    /** Why this node should not become ready; empty if it may. */
    public Optional<String> readinessBlocker() {
        return HealthModel.readinessBlocker(report()).map(Finding::problem);
    }

    private static NodeReport.Directory directory(DirectoryReport report) {
        return new NodeReport.Directory(
                report.directory().toString(),
                report.health(),
                report.problem(),
                report.quarantinedCount(),
                !report.indexOpen());
    }

    private static List<RaftView> raftGroups(MetadataQuorum voter) {
        List<RaftView> views = new ArrayList<>();
        if (voter.isAlive()) {
            views.add(view(RaftView.METADATA, voter.status()));
        }
        voter.coordination()
                .shardStatuses()
                .forEach((shard, status) -> views.add(view(shard, status)));
        return views;
    }

    private static RaftView view(int group, MetadataQuorum.Status status) {
        return new RaftView(
                group,
                status.leaderId(),
                status.term(),
                status.voters().stream()
                        .map(one ->
                                new RaftView.Member(
                                        one.nodeId(),
                                        one.voter().directoryId(),
                                        one.up(),
                                        one.lag()))
                        .toList());
    }
}
