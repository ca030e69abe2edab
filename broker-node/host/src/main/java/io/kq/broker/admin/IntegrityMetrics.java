package io.kq.broker.admin;

import io.kq.broker.request.group.RemoteCoordinator.Target;
import io.kq.broker.scrub.ScrubReport;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** The bugs that a node has reported, and its scrubber's work. */
public record IntegrityMetrics(LongSupplier bugCount, Supplier<ScrubReport> scrubber)
        implements FeatureMeters {

    @Override
    public Runnable register(Target target) {
        MeterRegistry registry = target.registry();
        // Counters refer to their source weakly. The gauge keeps it alive.
        Gauge.builder("kq.log.scrub.pass.age.seconds", () -> scrubber.get().passAge().toSeconds())
                .description(
                        "Time since the scrubber last finished checking all replicas of this node,"
                                + " or else since it first started")
                .register(registry);
        FunctionCounter.builder(
                        "kq.log.scrub.read.bytes", scrubber, source -> source.get().bytesRead())
                .description("Bytes that the scrubber has read")
                .register(registry);
        FunctionCounter.builder(
                        "kq.log.scrub.damaged.replicas",
                        scrubber,
                        source -> source.get().damagedCount())
                .description("Replicas in which the scrubber has found damage")
                .register(registry);
        FunctionCounter.builder("kq.internal.errors", bugCount, LongSupplier::getAsLong)
                .description("Bugs that this node has met; each is logged with KQ_BUG")
                .register(registry);
        return () -> {};
    }
}
