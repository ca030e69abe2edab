package io.kq.metadata.balance;

/** One property that the planner establishes. A goal never undoes one that comes before it. */
interface Goal {

    /**
     * Whether the model may violate the goal by more than the tolerance. Needs no partition sizes.
     */
    boolean mayBeViolated();

    /** Adds the moves that meet the goal, as far as the rules allow. */
    void plan(PlanDraft draft);
}
