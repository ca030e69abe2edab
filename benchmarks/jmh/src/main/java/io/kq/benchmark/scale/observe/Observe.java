package io.kq.benchmark.scale.observe;

import java.time.Duration;

/** The program behind {@code benchmarks/scale/observe.sh}. */
public final class Observe {

    /** Only ends a step that hangs: a slow one is a result, not a failure. */
    private static final Duration STEP_TIME_MAX = Duration.ofMinutes(2);

    private Observe() {}

    /** Arguments: KQ_LAUNCHER CLIENT_ADDRESS ADMIN_HTTP_ADDRESS PARTITIONS TOPIC. */
    public static void main(String[] args) {
        Report report = new Report(Long.parseLong(args[3]), STEP_TIME_MAX);
        String address = args[1];
        String topic = args[4];
        report.attempt("clients", () -> new ClientCosts(report, address, topic).measure());
        new HttpCosts(report, args[2]).measure(topic);
        new CommandCosts(report, args[0], address).measure(topic);
        System.exit(report.hasFailures() ? 1 : 0);
    }
}
