package io.kq.metadata.balance;

import java.util.Comparator;

/** The brokers are the preferred leaders of equally many partitions. It only reorders replicas. */
record LeaderCountGoal(ClusterModel model) implements Goal {

    @Override
    public boolean mayBeViolated() {
        return model.exceedsTolerance(host -> host.leaders);
    }

    @Override
    public void plan(PlanDraft draft) {
        double tolerated = model.toleratedGap(host -> host.leaders);
        draft.even(
                Comparator.comparingInt(host -> host.leaders),
                (source, ascending) -> shed(source, ascending.get(0).leaders, tolerated, draft));
    }

    private boolean shed(Host source, int fewest, double tolerated, PlanDraft draft) {
        Assignment chosen = null;
        Host target = source;
        for (Assignment partition : source.movable) {
            if (source.leaders - fewest < 2 || target.leaders == fewest) {
                break;
            }
            if (partition.replicas.get(0) != source.id) {
                continue;
            }
            for (int id : partition.replicas) {
                Host follower = model.host(id).orElse(source);
                if (follower.leaders < target.leaders) {
                    chosen = partition;
                    target = follower;
                }
            }
        }
        int gap = source.leaders - target.leaders;
        if (chosen == null || gap < 2) {
            return false;
        }
        if (gap > tolerated) {
            draft.markExceedsTolerance();
        }
        draft.lead(
                chosen,
                source,
                target,
                "broker "
                        + source.id
                        + " leads "
                        + source.leaders
                        + " partitions, broker "
                        + target.id
                        + " leads "
                        + target.leaders);
        return true;
    }
}
