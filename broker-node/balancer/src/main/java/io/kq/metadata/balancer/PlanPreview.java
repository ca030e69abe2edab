package io.kq.metadata.balancer;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.kq.metadata.balance.BalancePlan;
import io.kq.metadata.balance.BalancePlanner;
import io.kq.metadata.balance.ClusterUsage;
import io.kq.metadata.image.MetadataImage;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The plan that a run would start with, for clients. It is cached, so that consoles that poll it
 * take at most a tenth of the balancer's time. Loop thread only.
 */
final class PlanPreview {

    /** Sizes change without a change of the image. */
    private static final Duration AGE_MAX = Duration.ofSeconds(10);

    private static final int PAUSE_FACTOR = 10;

    private record Cached(
            MetadataImage image,
            PlanInputs inputs,
            BalancePlan plan,
            long madeNanos,
            long costNanos) {}

    private final BalancerPorts ports;
    private @Nullable Cached cached;

    /** Clients that ask during a survey share its plan. */
    private CompletableFuture<BalancePlan> making = completedFuture(BalancePlan.EMPTY);

    PlanPreview(BalancerPorts ports) {
        this.ports = ports;
    }

    CompletableFuture<BalancePlan> of(MetadataImage image, PlanInputs inputs) {
        Cached last = cached;
        if (last != null && last.inputs().equals(inputs) && isFresh(last, image)) {
            return completedFuture(last.plan());
        }
        if (making.isDone()) {
            making =
                    ports.survey(inputs.roles().eligible(), true)
                            .thenApply(usage -> plan(image, inputs, usage));
        }
        return making;
    }

    private boolean isFresh(Cached last, MetadataImage image) {
        long age = ports.clock().nanoTime() - last.madeNanos();
        return age < PAUSE_FACTOR * last.costNanos()
                || (age < AGE_MAX.toNanos()
                        && !last.plan().unsized()
                        && PlanInputs.haveSamePartitions(last.image(), image));
    }

    private BalancePlan plan(MetadataImage image, PlanInputs inputs, ClusterUsage usage) {
        long began = ports.clock().nanoTime();
        BalancePlan plan =
                BalancePlanner.plan(image, inputs.roles().settled(), usage, inputs.config());
        long now = ports.clock().nanoTime();
        cached = new Cached(image, inputs, plan, now, now - began);
        return plan;
    }
}
