package io.kq.broker.admin;

import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;

/** The lag of the mirror partitions that a node leads. */
public record MirrorMetrics(Supplier<List<Sample>> samples) implements FeatureMeters {

    /** One mirror's partitions on this node. */
    public record Sample(String mirror, long lagRecords, long lagMillis, long stoppedPartitions) {}

    @Override
    public Runnable register(Target target) {
        List<Runnable> gauges =
                List.of(
                        gauge(
                                target,
                                "kq.mirror.lag.records",
                                "Offsets that only the source has, as last seen, in the mirror's"
                                        + " partitions that this node leads",
                                Sample::lagRecords),
                        gauge(
                                target,
                                "kq.mirror.lag.seconds",
                                "Time since the slowest of those partitions last had all of the"
                                        + " source's records",
                                sample -> sample.lagMillis() / 1000.0),
                        gauge(
                                target,
                                "kq.mirror.stopped.partitions",
                                "Those of them that cannot continue the source's log",
                                Sample::stoppedPartitions));
        return () -> gauges.forEach(Runnable::run);
    }

    private Runnable gauge(
            Target target, String name, String description, ToDoubleFunction<Sample> value) {
        MultiGauge gauge =
                MultiGauge.builder(name).description(description).register(target.registry());
        return () -> {
            List<MultiGauge.Row<?>> rows = new ArrayList<>();
            for (Sample sample : samples.get()) {
                rows.add(
                        MultiGauge.Row.of(
                                Tags.of("mirror", sample.mirror()), value.applyAsDouble(sample)));
            }
            gauge.register(rows, true);
        };
    }
}
