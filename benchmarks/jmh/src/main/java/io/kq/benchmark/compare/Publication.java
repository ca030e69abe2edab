package io.kq.benchmark.compare;

import io.kq.benchmark.compare.report.SuiteTable;
import io.kq.benchmark.compare.report.Validity;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A published table beside the usual comparison, and the defaults of its runs. {@code compare.sh
 * --long} runs all their suites.
 *
 * @param seconds of a round; shorter ones are not published
 */
record Publication(SuiteTable table, int seconds, int minutes) {

    static List<Publication> all() {
        SuiteTable jobs =
                new SuiteTable(
                        "jobs",
                        "Job queues",
                        Workloads.rows(Workloads.jobs()),
                        false,
                        Validity.SHORT_ROUNDS);
        return List.of(
                of(
                        "sustained",
                        "Sustained throughput",
                        300,
                        60,
                        SustainedSuites.throughput(),
                        SustainedSuites.singleNodeThroughput()),
                of("latency-curve", "Latency against the offered rate", 40, 90),
                of("volumes", "Limited volumes", 70, 45),
                of("sick-disks", "A hung or slow volume", 40, 55),
                of(
                        "scale-out",
                        "Scaling out",
                        60,
                        10,
                        SustainedSuites.scaleOut(3),
                        SustainedSuites.scaleOut(6),
                        SustainedSuites.scaleOut(9)),
                of(
                        "reads",
                        "Cached reads",
                        4,
                        15,
                        SustainedSuites.reads(true),
                        SustainedSuites.reads(false)),
                of("burst", "Memory in a burst", 4, 0),
                new Publication(jobs, 4, 20));
    }

    /** The one that has all rows of these workloads. */
    static Optional<Publication> containing(List<Workload> workloads) {
        return all().stream()
                .filter(one -> one.table().rows().containsAll(Workloads.rows(workloads)))
                .findFirst();
    }

    private static Publication of(String suite, String title, int seconds, int minutes) {
        return of(suite, title, seconds, minutes, Suite.named(suite, size -> size));
    }

    private static Publication of(
            String name, String title, int seconds, int minutes, Suite... suites) {
        List<Workload> workloads =
                Stream.of(suites).flatMap(suite -> suite.workloads().stream()).toList();
        SuiteTable table =
                new SuiteTable(
                        name,
                        title,
                        Workloads.rows(workloads),
                        suites[0].besideKafka(),
                        Validity.forRoundsOf(Duration.ofSeconds(seconds)));
        return new Publication(table, seconds, minutes);
    }
}
