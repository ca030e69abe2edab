package io.kq.metadata.balance;

import io.kq.protocol.balance.MoveReason;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The brokers' logs take about the same fraction of their disks. It exchanges large replicas for
 * small ones, so the replica counts stay even. Log sizes vary with retention and compaction, so it
 * starts at twice the tolerance and then continues down to the tolerance.
 */
final class DiskUseGoal implements Goal {

    /** Less than this is not worth copying, whatever fraction of the logs it is. */
    private static final long SURPLUS_BYTES_MIN = 64L << 20;

    /**
     * Each attempt scans both brokers' replicas, and the emptiest brokers are the best partners.
     */
    private static final int PARTNERS_MAX = 16;

    private final ClusterModel model;
    private final List<Host> hosts;
    private final double toleratedGap;

    DiskUseGoal(ClusterModel model) {
        this.model = model;
        this.hosts = model.hosts.stream().filter(host -> host.capacityBytes > 0).toList();
        this.toleratedGap =
                hosts.stream().mapToDouble(Host::utilization).average().orElse(0)
                        * model.config.tolerancePercent()
                        / 100;
    }

    @Override
    public boolean mayBeViolated() {
        Comparator<Host> byUse = Comparator.comparingDouble(Host::utilization);
        return !hosts.isEmpty()
                && differ(Collections.max(hosts, byUse), Collections.min(hosts, byUse), 2);
    }

    @Override
    public void plan(PlanDraft draft) {
        Comparator<Host> byUse = Comparator.comparingDouble(Host::utilization);
        // Only a large difference that can be reduced starts the work. One that racks or pinned
        // partitions enforce must not keep all other brokers at the tighter bound for ever.
        if (mayBeViolated()
                && draft.even(byUse, (source, ascending) -> shed(source, ascending, 2, draft))) {
            draft.markExceedsTolerance();
            draft.even(byUse, (source, ascending) -> shed(source, ascending, 1, draft));
        }
    }

    private boolean differ(Host fuller, Host emptier, int factor) {
        return fuller.utilization() - emptier.utilization() > factor * toleratedGap
                && fuller.surplusOver(emptier) > factor * SURPLUS_BYTES_MIN;
    }

    private boolean shed(Host source, List<Host> ascending, int factor, PlanDraft draft) {
        int attempts = 0;
        for (Host target : ascending) {
            if (attempts < PARTNERS_MAX && target.hasRoomFor(0) && differ(source, target, factor)) {
                attempts++;
                if (exchange(source, target, draft)) {
                    return true;
                }
            }
        }
        return false;
    }

    private boolean exchange(Host source, Host target, PlanDraft draft) {
        // Up to twice the surplus would be an improvement; near that it would only swap their
        // roles.
        double netBytesMax = 1.5 * source.surplusOver(target);
        boolean oneWay = source.replicas > target.replicas;
        Assignment small = oneWay ? null : smallest(target, source);
        if (!oneWay && small == null) {
            return false;
        }
        long smallBytes = small == null ? 0 : small.bytes;
        Assignment large = largest(source, target, smallBytes + netBytesMax);
        // At least a third of the copied bytes must count towards the balance.
        if (large == null || large.bytes == 0 || large.bytes < 2 * smallBytes) {
            return false;
        }
        String explanation =
                String.format(
                        Locale.ROOT,
                        "logs take %.2f%% of the disks of broker %d, %.2f%% of broker %d",
                        100 * source.utilization(),
                        source.id,
                        100 * target.utilization(),
                        target.id);
        draft.move(large, source.id, target, MoveReason.DISK_USE, explanation);
        if (small != null) {
            draft.move(small, target.id, source, MoveReason.DISK_USE, explanation);
        }
        return true;
    }

    private @Nullable Assignment smallest(Host from, Host to) {
        Assignment best = null;
        for (Assignment partition : from.movable) {
            if ((best == null || partition.bytes < best.bytes)
                    && model.canMove(partition, from, to)) {
                best = partition;
            }
        }
        return best;
    }

    private @Nullable Assignment largest(Host from, Host to, double bytesMax) {
        Assignment best = null;
        for (Assignment partition : from.movable) {
            if (partition.bytes <= bytesMax
                    && (best == null || partition.bytes > best.bytes)
                    && model.canMove(partition, from, to)) {
                best = partition;
            }
        }
        return best;
    }
}
