package io.kq.broker.admin;

import io.kq.metadata.MetadataSource;
import io.kq.metadata.record.BalancerPolicy;
import io.kq.metadata.record.BalancerRun;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.function.Supplier;

/** The balancer's replicated state, which is the same on every node. */
final class BalancerMetrics {

    private BalancerMetrics() {}

    static void register(MeterRegistry registry, MetadataSource metadata) {
        Supplier<BalancerPolicy> policy = () -> metadata.image().balancer().policy();
        Supplier<BalancerRun> run = () -> metadata.image().balancer().run();
        gauge(
                registry,
                "automatic",
                "1 if the cluster balances itself, else 0",
                () -> policy.get().automatic() ? 1 : 0);
        gauge(
                registry,
                "paused",
                "1 if an operator has paused the balancer, else 0",
                () -> policy.get().paused() ? 1 : 0);
        gauge(
                registry,
                "running",
                "1 during a balancing run, else 0",
                () -> run.get().active() ? 1 : 0);
        gauge(
                registry,
                "moves.in.progress",
                "Partitions that the balancer is moving",
                () -> run.get().moves().size());
        gauge(
                registry,
                "run.moves",
                "Moves completed in the present or last balancing run",
                () -> run.get().completedMoves());
        gauge(
                registry,
                "run.bytes",
                "Bytes that those moves copied, as estimated when they were planned",
                () -> run.get().completedBytes());
    }

    private static void gauge(
            MeterRegistry registry, String name, String description, Supplier<Number> value) {
        Gauge.builder("kq.balancer." + name, value).description(description).register(registry);
    }
}
