package io.kq.client.rpc;

import io.kq.client.admin.HealthReport;
import io.kq.client.admin.ProbeStep;
import io.kq.v1.GetHealthResponse;
import io.kq.v1.HealthFinding;
import io.kq.v1.ProbeClusterResponse;
import io.kq.v1.RaftGroupHealth;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Maps the responses of {@code GetHealth} and {@code ProbeCluster}. */
final class HealthMapping {

    private HealthMapping() {}

    static HealthReport report(GetHealthResponse response) {
        // A node that knows findings always reports the metadata quorum.
        if (response.getRaftGroupsCount() == 0) {
            return HealthReport.of(AdminMapping.health(response));
        }
        return new HealthReport(
                AdminMapping.health(response),
                response.getFindingsList().stream().map(HealthMapping::finding).toList(),
                response.getRaftGroupsList().stream().map(HealthMapping::group).toList(),
                response.getStale());
    }

    private static HealthReport.Finding finding(HealthFinding finding) {
        return new HealthReport.Finding(
                finding.getCode(),
                switch (finding.getSeverity()) {
                    case HEALTH_SEVERITY_CRITICAL -> HealthReport.Severity.CRITICAL;
                    case HEALTH_SEVERITY_NOTE -> HealthReport.Severity.NOTE;
                    case HEALTH_SEVERITY_WARNING, HEALTH_SEVERITY_UNSPECIFIED, UNRECOGNIZED ->
                            HealthReport.Severity.WARNING;
                },
                finding.getArea(),
                finding.getProblem(),
                finding.getImpact(),
                finding.getNextStepsList());
    }

    private static HealthReport.RaftGroup group(RaftGroupHealth group) {
        return new HealthReport.RaftGroup(
                group.getShard(),
                group.getLeaderId(),
                group.getVoterIdsList(),
                group.getUpVoterIdsList(),
                group.getRequiredNodeIdsList());
    }

    static List<ProbeStep> steps(ProbeClusterResponse response) {
        return response.getStepsList().stream()
                .map(step ->
                        new ProbeStep(
                                step.getName(),
                                step.getBrokerId(),
                                step.getShard(),
                                Duration.ofMillis(step.getDurationMs()),
                                Optional.of(step.getError()).filter(text -> !text.isEmpty())))
                .toList();
    }
}
