package io.kq.broker.rpc.admin;

import io.kq.broker.health.Assessment;
import io.kq.broker.health.Finding;
import io.kq.v1.GetHealthResponse;
import io.kq.v1.HealthFinding;
import io.kq.v1.HealthSeverity;
import io.kq.v1.RaftGroupHealth;
import java.util.Locale;

/** The result of the health model as clients receive it. Pure. */
final class HealthReport {

    private HealthReport() {}

    static GetHealthResponse of(Assessment assessment) {
        Assessment.PartitionCounts partitions = assessment.partitions();
        GetHealthResponse.Builder report =
                GetHealthResponse.newBuilder()
                        .setHealthy(assessment.problems().isEmpty())
                        .setStale(assessment.stale())
                        .setPartitionCount(partitions.total())
                        .setOfflinePartitionCount(partitions.offline())
                        .setUnderReplicatedPartitionCount(partitions.underReplicated())
                        .setUnderMinIsrPartitionCount(partitions.underMinIsr());
        assessment.problems().forEach(finding -> report.addProblems(finding.problem()));
        assessment.findings().forEach(finding -> report.addFindings(toProto(finding)));
        assessment
                .raftGroups()
                .forEach(group ->
                        report.addRaftGroups(
                                RaftGroupHealth.newBuilder()
                                        .setShard(group.group())
                                        .setLeaderId(group.leaderId())
                                        .addAllVoterIds(group.voters())
                                        .addAllUpVoterIds(group.up())
                                        .addAllRequiredNodeIds(group.requiredNodes())));
        return report.build();
    }

    private static HealthFinding toProto(Finding finding) {
        return HealthFinding.newBuilder()
                .setCode(finding.kind().code())
                .setSeverity(
                        switch (finding.kind().severity()) {
                            case CRITICAL -> HealthSeverity.HEALTH_SEVERITY_CRITICAL;
                            case WARNING -> HealthSeverity.HEALTH_SEVERITY_WARNING;
                            case NOTE -> HealthSeverity.HEALTH_SEVERITY_NOTE;
                        })
                .setArea(finding.kind().area().name().toLowerCase(Locale.ROOT))
                .setProblem(finding.problem())
                .setImpact(finding.impact())
                .addAllNextSteps(finding.nextSteps())
                .build();
    }
}
