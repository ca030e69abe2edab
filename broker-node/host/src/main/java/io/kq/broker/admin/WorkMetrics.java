package io.kq.broker.admin;

import io.kq.runtime.work.WorkKind;
import io.kq.runtime.work.WorkMonitor;
import io.micrometer.core.instrument.Gauge;

/** The age of the oldest unfinished work of each kind. */
public record WorkMetrics(WorkMonitor work) implements FeatureMeters {

    @Override
    public Runnable register(Target target) {
        for (WorkKind kind : WorkKind.values()) {
            Gauge.builder("kq.work.oldest.age", () -> seconds(kind))
                    .baseUnit("seconds")
                    .description("Age of the oldest unfinished work of each kind; 0 if none")
                    .tag("work", kind.code())
                    .register(target.registry());
        }
        return () -> {};
    }

    private double seconds(WorkKind kind) {
        return work.oldest(kind).map(oldest -> oldest.age().toMillis() / 1000.0).orElse(0.0);
    }
}
