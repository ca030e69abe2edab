package io.kq.metadata.streams;

import io.kq.protocol.SortedCopy;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Two kinds of exclusive claims on tasks. A standby has only the first kind, and an active task has
 * both. A change of role therefore adds or revokes one claim, and the member keeps the task's state
 * open. Immutable.
 *
 * @param open the tasks whose state it has open; exclusive within a process, whose threads share a
 *     state directory
 * @param active the tasks whose input it processes; exclusive within the group
 */
public record Tasks(Set<Task> open, Set<Task> active) {
    public static final Tasks NONE = new Tasks(Set.of(), Set.of());

    public Tasks {
        open = SortedCopy.setOf(open);
        active = SortedCopy.setOf(active);
    }

    /** The claims of a member that runs these tasks. */
    public static Tasks running(Collection<Task> active, Collection<Task> standby) {
        Set<Task> activeSet = new TreeSet<>(active);
        return new Tasks(union(activeSet, standby), activeSet);
    }

    public Set<Task> standby() {
        return select(open, task -> !active.contains(task));
    }

    public boolean isEmpty() {
        return open.isEmpty() && active.isEmpty();
    }

    public Tasks plus(Tasks other) {
        return new Tasks(union(open, other.open), union(active, other.active));
    }

    public Tasks minus(Tasks other) {
        return new Tasks(
                select(open, task -> !other.open.contains(task)),
                select(active, task -> !other.active.contains(task)));
    }

    /** The claims on the tasks that pass the test. */
    public Tasks filter(Predicate<Task> test) {
        return new Tasks(select(open, test), select(active, test));
    }

    /** The tasks' partitions by subtopology, as messages and records list them. */
    public static Map<String, List<Integer>> bySubtopology(Set<Task> tasks) {
        Map<String, List<Integer>> partitions = new TreeMap<>();
        for (Task task : tasks) {
            partitions
                    .computeIfAbsent(task.subtopology(), id -> new ArrayList<>())
                    .add(task.partition());
        }
        return partitions;
    }

    private static Set<Task> union(Set<Task> first, Collection<Task> second) {
        Set<Task> both = new TreeSet<>(first);
        both.addAll(second);
        return both;
    }

    private static Set<Task> select(Set<Task> tasks, Predicate<Task> test) {
        Set<Task> selected = new TreeSet<>(tasks);
        selected.removeIf(test.negate());
        return selected;
    }
}
