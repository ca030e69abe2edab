package io.kq.cli.cluster;

import io.kq.cli.doctor.check.ClusterState;
import io.kq.cli.doctor.check.Finding;
import io.kq.client.admin.ClusterDescription;
import io.kq.client.admin.HealthReport;

/**
 * The health report in one word and a reason.
 *
 * @param reason empty when healthy
 */
record ClusterHealth(ClusterState state, String reason) {

    static ClusterHealth of(ClusterDescription cluster, HealthReport report) {
        if (report.summary().healthy() || report.findings().isEmpty()) {
            return new ClusterHealth(ClusterState.HEALTHY, "");
        }
        HealthReport.Finding worst = report.findings().get(0);
        long down = cluster.replicaHosts().stream().filter(broker -> !broker.up()).count();
        return new ClusterHealth(
                ClusterState.of(Finding.of(worst)),
                worst.code().equals("broker_down") && down > 0
                        ? down + " of " + cluster.replicaHosts().size() + " brokers down"
                        : worst.problem().replaceFirst("(: .*|\\.)$", ""));
    }

    /** {@code DEGRADED (1 of 3 brokers down)}. */
    String text(boolean color) {
        return state.colored(state.name(), color) + (reason.isEmpty() ? "" : " (" + reason + ")");
    }
}
