package io.kq.broker.admin;

import io.kq.broker.health.Assessment;
import io.kq.broker.health.Finding;
import io.kq.broker.health.FindingKind;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/** The findings of the health model, applied to what this node knows without asking others. */
final class HealthMetrics {

    private final Supplier<Assessment> health;
    private final Map<FindingKind, AtomicInteger> affected = new EnumMap<>(FindingKind.class);

    HealthMetrics(MeterRegistry registry, Supplier<Assessment> health) {
        this.health = health;
        for (FindingKind kind : FindingKind.values()) {
            AtomicInteger count = new AtomicInteger();
            affected.put(kind, count);
            Gauge.builder("kq.health.findings", count::get)
                    .description(
                            "Nodes, shards, partitions or directories affected by each finding of"
                                    + " the health model, as this node sees it; 0 if none")
                    .tag("finding", kind.code())
                    .tag("level", kind.severity().name().toLowerCase(Locale.ROOT))
                    .register(registry);
        }
    }

    /** Evaluates the model once. Called before each scrape. */
    void refresh() {
        List<Finding> findings = health.get().findings();
        affected.forEach((kind, count) ->
                count.set(
                        findings.stream()
                                .filter(finding -> finding.kind() == kind)
                                .mapToInt(Finding::count)
                                .sum()));
    }
}
