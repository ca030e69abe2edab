package io.kq.system.operator;

import io.kq.runtime.RandomSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** The ordered pairs of actions that have occurred, and plans that add to them. */
final class Coverage {
    private static final List<Action> ACTIONS = List.of(Action.values());

    private record Pair(Action first, Action second) {}

    private final Set<Pair> covered = new HashSet<>();

    /** Counts each two consecutive actions. */
    void add(List<Action> actions) {
        for (int i = 1; i < actions.size(); i++) {
            covered.add(new Pair(actions.get(i - 1), actions.get(i)));
        }
    }

    boolean isComplete() {
        return covered.size() == ACTIONS.size() * ACTIONS.size();
    }

    /**
     * Each step prefers a new pair, and then the action that the plan has used least. So a first
     * plan with as many steps as there are actions has them all.
     */
    List<Action> plan(RandomSource random, int steps) {
        Coverage planned = new Coverage();
        planned.covered.addAll(covered);
        List<Action> plan = new ArrayList<>();
        while (plan.size() < steps && !(planned.isComplete() && !isComplete())) {
            Comparator<Action> preference =
                    Comparator.comparing((Action next) -> !planned.continuesAnew(plan, next))
                            .thenComparing(next -> planned.missingAfter(next) == 0)
                            .thenComparingInt(next -> Collections.frequency(plan, next))
                            .thenComparingLong(next -> -planned.missingAfter(next));
            Action best = Collections.min(ACTIONS, preference);
            List<Action> equals =
                    ACTIONS.stream().filter(next -> preference.compare(next, best) == 0).toList();
            plan.add(equals.get(random.nextInt(equals.size())));
            planned.add(plan);
        }
        return plan;
    }

    private boolean continuesAnew(List<Action> plan, Action next) {
        return !plan.isEmpty() && !covered.contains(new Pair(plan.get(plan.size() - 1), next));
    }

    private long missingAfter(Action first) {
        return ACTIONS.stream().filter(next -> !covered.contains(new Pair(first, next))).count();
    }

    /** A row for each first action, and a column in the same order for each second one. */
    @Override
    public String toString() {
        StringBuilder table = new StringBuilder();
        for (Action first : ACTIONS) {
            table.append(String.format(Locale.ROOT, "%-16s", first));
            ACTIONS.forEach(second ->
                    table.append(covered.contains(new Pair(first, second)) ? " x" : " ."));
            table.append('\n');
        }
        return table + "" + covered.size() + " of " + ACTIONS.size() * ACTIONS.size() + " pairs";
    }
}
