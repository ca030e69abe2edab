package io.kq.benchmark.compare;

import io.kq.benchmark.compare.cluster.Endpoint;
import io.kq.benchmark.compare.report.Row;
import io.kq.benchmark.compare.report.Sample;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Clusters that the user runs, and what a mere client can measure on them. Pure.
 *
 * @param kafka empty if kq runs alone
 */
record ExistingClusters(Endpoint kq, Optional<Endpoint> kafka) {

    /** The other suites need nodes with their own settings or volumes. */
    static final Set<String> SUITES = Set.of("sustained", "latency-curve");

    /** The workloads that can run, without the rows that cannot be measured. */
    static List<Workload> possible(List<Workload> workloads) {
        return workloads.stream()
                .filter(workload -> obstacle(workload).isEmpty())
                .map(workload -> workload.withRows(row -> obstacle(row).isEmpty()))
                .toList();
    }

    /** A line for each workload or row that {@link #possible} drops. */
    static List<String> skipped(List<Workload> workloads) {
        List<String> lines = new ArrayList<>();
        for (Workload workload : workloads) {
            Optional<String> ofAllRows = obstacle(workload);
            if (ofAllRows.isPresent()) {
                lines.add(line(workload.name(), ofAllRows.get()));
                continue;
            }
            for (Row row : workload.rows()) {
                String name = workload.name() + ", figure " + row.figure();
                obstacle(row).ifPresent(need -> lines.add(line(name, need)));
            }
        }
        return lines;
    }

    private static String line(String subject, String need) {
        return "Skipped " + subject + ": it needs " + need + ".";
    }

    private static Optional<String> obstacle(Workload workload) {
        if (!workload.load().isOnlyAClient()) {
            return Optional.of("control of the brokers' processes, settings or listeners");
        }
        return workload.roundTrip().isZero()
                ? Optional.empty()
                : Optional.of("control of the network between the brokers");
    }

    private static Optional<String> obstacle(Row row) {
        return switch (row.figure()) {
            case Sample.CPU -> Optional.of("the brokers' CPU time");
            case Sample.OF_BARE_LOG -> Optional.of("to run on the brokers' machine");
            default -> Optional.empty();
        };
    }

    /** The properties are those of Kafka's client, and mean nothing to kq's. */
    boolean acceptsKqClient() {
        return kq.properties().isEmpty();
    }
}
