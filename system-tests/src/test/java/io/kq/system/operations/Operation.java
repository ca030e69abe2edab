package io.kq.system.operations;

import java.util.EnumSet;
import java.util.Set;

/**
 * A fault or a routine operation. On a cluster, it begins with healthy nodes, shows that it took
 * effect, and ends with all nodes started.
 *
 * @param needs the features that it brings into a schedule
 * @param excludes those with which it cannot have its effect
 */
record Operation(
        String name, String description, Set<Feature> needs, Set<Feature> excludes, Action action) {
    /** Carries it out. */
    sealed interface Action {}

    /** Sets up a single node, injects the fault and checks the result. */
    @FunctionalInterface
    non-sealed interface OneNodeAction extends Action {
        void perform(OneNode node) throws Exception;
    }

    /** Acts on three nodes under load, whose histories are checked afterwards. */
    @FunctionalInterface
    non-sealed interface ClusterAction extends Action {
        void perform(ScheduleRun run, Roles roles) throws Exception;
    }

    static Operation of(String name, String description, ClusterAction action) {
        return new Operation(name, description, Set.of(), Set.of(), action);
    }

    static Operation onOneNode(String name, String description, OneNodeAction action) {
        Set<Feature> ofClusters = EnumSet.complementOf(EnumSet.of(Feature.LOOP_DISKS));
        return new Operation("one-node-" + name, description, Set.of(), ofClusters, action);
    }

    boolean isOnOneNode() {
        return action instanceof OneNodeAction;
    }

    void perform(OneNode node) throws Exception {
        ((OneNodeAction) action).perform(node);
    }

    void perform(ScheduleRun run, Roles roles) throws Exception {
        ((ClusterAction) action).perform(run, roles);
    }

    Operation needing(Feature... features) {
        return new Operation(name, description, Set.of(features), excludes, action);
    }

    Operation excluding(Feature... features) {
        return new Operation(name, description, needs, Set.of(features), action);
    }

    /** The same with the active controller as its victim. */
    Operation onController() {
        return new Operation(
                name + "-controller",
                name + " of the active controller",
                needs,
                excludes,
                (ClusterAction)
                        (run, roles) -> perform(run, roles.withVictim(run.load().controller())));
    }

    /** The same with a victim that is not the active controller. */
    Operation sparingController() {
        return new Operation(
                name,
                description,
                needs,
                excludes,
                (ClusterAction)
                        (run, roles) -> perform(run, roles.sparing(run.load().controller())));
    }

    boolean needsRoot() {
        return needs.stream().anyMatch(Feature::needsRoot);
    }

    @Override
    public String toString() {
        return name;
    }
}
