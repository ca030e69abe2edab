package io.kq.metadata.balance;

import io.kq.protocol.balance.MoveReason;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** A broker whose disks are nearly full gives up replicas until it is back at the limit. */
record DiskLimitGoal(ClusterModel model) implements Goal {

    @Override
    public boolean mayBeViolated() {
        return model.hosts.stream().anyMatch(host -> host.excessBytes > 0);
    }

    @Override
    public void plan(PlanDraft draft) {
        for (Host host : model.hosts) {
            if (host.excessBytes > 0) {
                relieve(host, draft);
            }
        }
    }

    /** The largest first, which disturbs the replica counts least. */
    private void relieve(Host source, PlanDraft draft) {
        long roomMax = model.hosts.stream().mapToLong(host -> host.roomBytes).max().orElse(0);
        List<Assignment> largestFirst =
                source.movable.stream()
                        .filter(partition -> partition.bytes > 0 && partition.bytes <= roomMax)
                        .sorted(Comparator.comparingLong(partition -> -partition.bytes))
                        .toList();
        for (Assignment partition : largestFirst) {
            if (source.excessBytes <= 0 || draft.isFull()) {
                return;
            }
            if (!model.anyRackHasRoom(
                    partition,
                    host -> model.racks.allows(partition.replicas, source.id, host.id))) {
                continue;
            }
            Optional<Host> target =
                    model.bestTarget(partition, source.id)
                            .filter(host -> model.canMove(partition, source, host));
            if (target.isPresent()) {
                draft.move(
                        partition,
                        source.id,
                        target.get(),
                        MoveReason.DISK_FULL,
                        "the disks of broker " + source.id + " are nearly full");
                draft.markExceedsTolerance();
            }
        }
    }
}
