package io.kq.metadata.balancer;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.kq.metadata.balance.BalancePlan;
import io.kq.metadata.balance.BalancePlanner;
import io.kq.metadata.balance.ClusterUsage;
import io.kq.metadata.balance.MoveSchedule;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.record.PartitionMove;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides when to plan, for one set of {@link PlanInputs}, and keeps the resulting schedule.
 *
 * <p>This is where the hysteresis is: a run starts only beyond the tolerance, but its first plan
 * evens the cluster out completely. Loop thread only.
 */
final class Planning {

    private static final Logger LOG = LoggerFactory.getLogger(Planning.class);

    static final Duration CHECK_INTERVAL = Duration.ofMinutes(1);
    private static final Duration RUN_CHECK_INTERVAL = Duration.ofSeconds(5);

    /** The sizes in an older plan are no longer trusted. */
    private static final Duration PLAN_AGE_MAX = Duration.ofMinutes(10);

    /** A check that found nothing to do, and need not be repeated on the same facts. */
    private record Checked(MetadataImage image, ClusterUsage usage) {}

    private final BalancerPorts ports;
    private final PlanInputs inputs;

    private MoveSchedule schedule = new MoveSchedule(BalancePlan.EMPTY);
    private Optional<String> hold;
    private @Nullable Checked checked;
    private long plannedNanos;
    private long nextCheckNanos;

    /** The run has had a complete plan; further ones must exceed the tolerance. */
    private boolean fullyPlanned;

    /** The last check found nothing to do, and nothing was held back. */
    private boolean done;

    Planning(BalancerPorts ports, PlanInputs inputs) {
        this.ports = ports;
        this.inputs = inputs;
        this.hold = inputs.roles().hold();
        this.nextCheckNanos = ports.clock().nanoTime();
    }

    PlanInputs inputs() {
        return inputs;
    }

    MoveSchedule schedule() {
        return schedule;
    }

    Optional<String> hold() {
        return hold;
    }

    boolean isDone() {
        return done;
    }

    boolean isCheckDue() {
        long now = ports.clock().nanoTime();
        if (!schedule.pending().isEmpty()) {
            return now - plannedNanos >= PLAN_AGE_MAX.toNanos();
        }
        return now - nextCheckNanos >= 0
                && (inputs.roles().hold().isEmpty() || !inputs.roles().lost().isEmpty());
    }

    /** All moves have ended: the next check decides whether the run has too. */
    void checkNow() {
        done = false;
        nextCheckNanos = ports.clock().nanoTime();
    }

    /** Planned moves did not start, so the plan did not leave the cluster even. */
    void movesDropped() {
        fullyPlanned = false;
    }

    /** Looks for moves, in steps of growing cost. */
    CompletableFuture<Void> check(boolean running) {
        if (!schedule.pending().isEmpty()) {
            schedule = new MoveSchedule(BalancePlan.EMPTY);
            movesDropped();
        }
        boolean complete = running && !fullyPlanned;
        done = false;
        nextCheckNanos =
                ports.clock().nanoTime()
                        + (running ? RUN_CHECK_INTERVAL : CHECK_INTERVAL).toNanos();
        return ports.survey(inputs.roles().eligible(), false)
                .thenCompose(totals -> assess(totals, complete));
    }

    private CompletableFuture<Void> assess(ClusterUsage totals, boolean complete) {
        MetadataImage image = ports.image().get();
        Checked last = checked;
        if (last != null
                && PlanInputs.haveSamePartitions(last.image(), image)
                && totals.resembles(last.usage())
                && (!complete || hold.isPresent())) {
            done = hold.isEmpty();
            return completedFuture(null);
        }
        BalancePlanner.Assessment found =
                BalancePlanner.assess(image, inputs.roles(), totals, inputs.config());
        hold = found.hold();
        if (found.needsRepair() || (hold.isEmpty() && (complete || found.mayExceedTolerance()))) {
            return ports.survey(inputs.roles().eligible(), true)
                    .thenAccept(sizes -> plan(sizes, new Checked(image, totals), complete));
        }
        nothingToDo(new Checked(image, totals));
        return completedFuture(null);
    }

    private void plan(ClusterUsage sizes, Checked assessed, boolean complete) {
        BalancePlan plan =
                BalancePlanner.plan(ports.image().get(), inputs.roles(), sizes, inputs.config());
        hold = plan.hold();
        if (plan.moves().isEmpty() || !(complete || plan.exceedsTolerance())) {
            nothingToDo(assessed);
            // A leader that was still opening its log has reported no size, and may by the next
            // check.
            checked = plan.unsized() ? null : checked;
            return;
        }
        LOG.info(
                "Planned balancing moves={} bytes={} truncated={}",
                plan.moves().size(),
                plan.moves().stream().mapToLong(PartitionMove::copiedBytes).sum(),
                plan.truncated());
        schedule = new MoveSchedule(plan);
        plannedNanos = ports.clock().nanoTime();
        nextCheckNanos = plannedNanos + RUN_CHECK_INTERVAL.toNanos();
        fullyPlanned = !plan.truncated() && hold.isEmpty();
        checked = null;
    }

    private void nothingToDo(Checked facts) {
        checked = facts;
        done = hold.isEmpty();
    }
}
