package io.kq.client.admin;

import static io.kq.client.admin.HealthReport.Severity.CRITICAL;
import static io.kq.client.admin.HealthReport.Severity.WARNING;

import io.kq.client.admin.HealthReport.Finding;
import io.kq.client.admin.HealthReport.Severity;
import java.util.List;

/**
 * Turns the problem sentences of nodes that send no findings into findings, so that callers need
 * only one form during a rolling upgrade. The patterns cover every sentence of such a node.
 */
final class OlderProblems {

    private record Rule(String pattern, String code, Severity severity, String area) {}

    private static final List<Rule> RULES =
            List.of(
                    new Rule("No active controller .*", "no_controller", CRITICAL, "quorum"),
                    new Rule("Broker .* is down.", "broker_down", WARNING, "nodes"),
                    new Rule("Broker .* does not answer.", "broker_unresponsive", WARNING, "nodes"),
                    new Rule("Metadata voter .*", "voter_down", WARNING, "quorum"),
                    new Rule("The metadata has one voter .*", "single_voter", WARNING, "quorum"),
                    new Rule("Data directory .* is full: .*", "directory_full", CRITICAL, "disks"),
                    new Rule("Data directory .*", "directory_failed", CRITICAL, "disks"),
                    new Rule(".* with damaged data: .*", "replica_damaged", WARNING, "disks"),
                    new Rule(".* without a leader .*", "partition_offline", CRITICAL, "partitions"),
                    new Rule(".* under min.insync.*", "under_min_isr", CRITICAL, "partitions"),
                    new Rule(
                            ".* with fewer in-sync .*", "under_replicated", WARNING, "partitions"));

    private static final Rule OTHER = new Rule(".*", "other", WARNING, "nodes");

    private OlderProblems() {}

    static Finding classify(String problem) {
        Rule rule =
                RULES.stream()
                        .filter(one -> problem.matches(one.pattern()))
                        .findFirst()
                        .orElse(OTHER);
        return new Finding(
                rule.code(),
                rule.severity(),
                rule.area(),
                problem,
                "The answering node runs an older version and gives no details.",
                List.of("kq cluster status"));
    }
}
