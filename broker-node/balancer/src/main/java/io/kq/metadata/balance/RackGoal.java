package io.kq.metadata.balance;

import io.kq.protocol.balance.MoveReason;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;

/** Each partition's replicas are spread over the racks as evenly as the brokers allow. */
record RackGoal(ClusterModel model) implements Goal {

    @Override
    public boolean mayBeViolated() {
        return !model.crowded.isEmpty();
    }

    @Override
    public void plan(PlanDraft draft) {
        for (Assignment partition : model.crowded) {
            boolean improved = !draft.isFull();
            while (improved) {
                improved = spread(partition, draft);
            }
        }
    }

    /** Moves one replica out of the fullest rack, from the broker with the most replicas. */
    private boolean spread(Assignment partition, PlanDraft draft) {
        List<Integer> replicas = partition.replicas;
        int from =
                Collections.max(
                        replicas,
                        Comparator.<Integer>comparingInt(id -> model.racks.use(replicas, id))
                                .thenComparingInt(
                                        id -> model.host(id).map(host -> host.replicas).orElse(0)));
        int shared = model.racks.use(replicas, from);
        Predicate<Host> improves = host -> model.racks.use(replicas, host.id) <= shared - 2;
        if (!model.anyRackHasRoom(partition, improves)) {
            return false;
        }
        Host target = model.bestTarget(partition, from).filter(improves).orElse(null);
        if (target == null) {
            return false;
        }
        draft.move(
                partition,
                from,
                target,
                MoveReason.RACK,
                shared + " replicas are in the rack of broker " + from);
        draft.markExceedsTolerance();
        return true;
    }
}
