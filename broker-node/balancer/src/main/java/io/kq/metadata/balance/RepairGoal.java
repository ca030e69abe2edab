package io.kq.metadata.balance;

import io.kq.protocol.balance.MoveReason;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/** No replica is on a lost broker. */
record RepairGoal(ClusterModel model) implements Goal {

    @Override
    public boolean mayBeViolated() {
        return !model.degraded.isEmpty();
    }

    @Override
    public void plan(PlanDraft draft) {
        model.degraded.sort(Comparator.comparingInt(partition -> partition.current().isr().size()));
        int stranded = 0;
        for (Assignment partition : model.degraded) {
            if (!draft.isFull() && !repair(partition, draft)) {
                stranded++;
            }
        }
        if (stranded > 0) {
            draft.note(
                    stranded
                            + " partition(s) keep a replica on a lost broker: no other broker can"
                            + " take it, or another of their replicas is out of sync.");
        }
    }

    /** Replaces all lost replicas or none: a reassignment waits for every replica that stays. */
    private boolean repair(Assignment partition, PlanDraft draft) {
        if (!model.anyRackHasRoom(partition, any -> true)) {
            return false;
        }
        Set<Integer> lostBrokers = model.roles.lost();
        List<Integer> lost = partition.replicas.stream().filter(lostBrokers::contains).toList();
        boolean othersInSync =
                partition.replicas.stream()
                        .allMatch(id -> lost.contains(id) || !partition.current().misses(id));
        long takers =
                model.hosts.stream()
                        .filter(host -> host.accepts(partition))
                        .limit(lost.size())
                        .count();
        if (!othersInSync || takers < lost.size()) {
            return false;
        }
        for (int id : lost) {
            Host target = model.bestTarget(partition, id).orElseThrow();
            draft.move(
                    partition,
                    id,
                    target,
                    MoveReason.BROKER_LOST,
                    "broker " + id + " is down past the timeout");
        }
        draft.markExceedsTolerance();
        return true;
    }
}
