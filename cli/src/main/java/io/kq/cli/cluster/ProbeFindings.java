package io.kq.cli.cluster;

import io.kq.client.admin.ClusterDescription.Health;
import io.kq.client.admin.HealthReport;
import io.kq.client.admin.HealthReport.Finding;
import io.kq.client.admin.HealthReport.Severity;
import io.kq.client.admin.ProbeStep;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Shows the failed steps of a probe as findings, so that the verdict, JSON and exit code agree. */
final class ProbeFindings {

    private ProbeFindings() {}

    static HealthReport addTo(HealthReport report, List<ProbeStep> steps) {
        Stream<Finding> failures =
                steps.stream()
                        .flatMap(step -> step.error().map(error -> finding(step, error)).stream());
        List<Finding> findings =
                Stream.concat(report.findings().stream(), failures)
                        .sorted(Comparator.comparing(Finding::severity))
                        .toList();
        List<String> problems =
                findings.stream()
                        .filter(finding -> finding.severity() != Severity.NOTE)
                        .map(Finding::problem)
                        .toList();
        Health before = report.summary();
        Health after =
                new Health(
                        problems.isEmpty(),
                        problems,
                        before.partitionCount(),
                        before.offlineCount(),
                        before.underReplicatedCount(),
                        before.underMinIsrCount());
        return new HealthReport(after, findings, report.raftGroups(), report.stale());
    }

    /** Such as {@code Probe: 14 of 14 steps passed.} */
    static String summary(List<ProbeStep> steps) {
        long passed = steps.stream().filter(step -> step.error().isEmpty()).count();
        return "Probe: " + passed + " of " + steps.size() + " steps passed.";
    }

    private static Finding finding(ProbeStep step, String error) {
        String broker = step.brokerId() < 0 ? "" : " on broker " + step.brokerId();
        String shard = step.shard() < 0 ? "" : " in shard " + step.shard();
        return new Finding(
                "probe_failed",
                Severity.CRITICAL,
                step.shard() < 0 ? "nodes" : "shards",
                "The probe's " + step.name() + " step failed" + broker + shard + ": " + error,
                "Clients that do the same are likely to fail too.",
                List.of("kq doctor"));
    }
}
