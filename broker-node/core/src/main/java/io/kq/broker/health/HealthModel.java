package io.kq.broker.health;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Decides what is wrong with a cluster. Every health report of kq comes from here. Pure. */
public final class HealthModel {

    private HealthModel() {}

    public static Assessment assess(HealthFacts facts) {
        RaftGroupHealth quorum = RaftGroupHealth.ofMetadata(facts);
        List<RaftGroupHealth> shards =
                IntStream.range(0, facts.image().cluster().coordinationShardCount())
                        .mapToObj(shard -> RaftGroupHealth.ofShard(facts, quorum, shard))
                        .flatMap(Optional::stream)
                        .toList();
        PartitionFindings partitions = new PartitionFindings(facts);

        List<Finding> findings = new ArrayList<>(QuorumFindings.of(facts, quorum));
        findings.addAll(ShardFindings.of(quorum, shards));
        findings.addAll(NodeFindings.ofMembership(facts));
        facts.reports().values().forEach(report -> findings.addAll(NodeFindings.of(report)));
        facts.reports().values().forEach(report -> findings.addAll(report.findings()));
        findings.addAll(partitions.findings());
        findings.addAll(MoveFindings.of(facts));
        ZoneFindings.of(facts.image().replicaHosts()).ifPresent(findings::add);
        findings.addAll(InternalTopicFindings.of(facts.image()));
        findings.addAll(RemoteFindings.of(facts));
        BackupFindings.unprotected(facts).ifPresent(findings::add);
        RetentionFindings.of(facts.image()).ifPresent(findings::add);
        findings.addAll(QueueProblem.findings(facts));
        findings.addAll(StoreFindings.of(facts.reports().values()));

        UserFindings.of(facts.nodeId(), facts.passwordListeners(), facts.image())
                .ifPresent(findings::add);
        return new Assessment(
                FindingLimit.apply(findings),
                Stream.concat(Stream.of(quorum), shards.stream()).toList(),
                partitions.counts(),
                quorum.leaderId() < 0 || facts.controllerId() < 0);
    }

    /**
     * What keeps a starting node from being ready. Only its own state counts: an orchestrator that
     * took every node out of service while a quorum is away would make the outage worse.
     */
    public static Optional<Finding> readinessBlocker(NodeReport own) {
        return NodeFindings.of(own).stream()
                .filter(finding -> finding.kind().blocksReadiness())
                .min(Comparator.comparing(Finding::kind));
    }
}
