package io.kq.metadata.streams;

import static java.util.Objects.requireNonNull;

import io.kq.runtime.Invariant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * Moves the members' tasks towards their targets, as far as is safe now (rule 24). Pure; single
 * use.
 *
 * <p>Invariant: a task is active on at most one member, and open on at most one thread of a
 * process, including the claims that are being revoked.
 */
public final class TaskHandOver {
    private final Set<Task> active = new HashSet<>();
    private final Map<String, Set<Task>> openByProcess = new HashMap<>();

    private TaskHandOver() {}

    /**
     * The members' next tasks.
     *
     * @param members by member id
     * @param processOf the process id of a member
     */
    public static Map<String, MemberTasks> proceed(
            Map<String, MemberTasks> members, UnaryOperator<String> processOf) {
        TaskHandOver handOver = new TaskHandOver();
        Map<String, MemberTasks> next = new TreeMap<>(members);
        next.replaceAll((id, tasks) -> revoking(tasks));
        next.forEach((id, tasks) -> handOver.claim(tasks.owned(), processOf.apply(id)));
        next.replaceAll((id, tasks) -> handOver.granting(tasks, processOf.apply(id)));
        return next;
    }

    /** A revocation in progress completes, even if the target has returned the task. */
    private static MemberTasks revoking(MemberTasks tasks) {
        if (tasks.isSettled()) {
            return tasks;
        }
        Tasks lost = tasks.assigned().minus(tasks.target());
        return new MemberTasks(
                tasks.assigned().minus(lost), tasks.revoking().plus(lost), tasks.target());
    }

    /** A task comes with all its missing claims or not at all. */
    private MemberTasks granting(MemberTasks tasks, String processId) {
        if (!tasks.revoking().isEmpty() || tasks.isSettled()) {
            return tasks;
        }
        Set<Task> open = requireNonNull(openByProcess.get(processId));
        Tasks wanted = tasks.target().minus(tasks.assigned());
        Tasks granted =
                wanted.filter(task ->
                        !(wanted.open().contains(task) && open.contains(task))
                                && !(wanted.active().contains(task) && active.contains(task)));
        claim(granted, processId);
        return new MemberTasks(tasks.assigned().plus(granted), Tasks.NONE, tasks.target());
    }

    private void claim(Tasks tasks, String processId) {
        Set<Task> open = openByProcess.computeIfAbsent(processId, id -> new HashSet<>());
        for (Task task : tasks.open()) {
            Invariant.check(open.add(task), "process %s would have %s twice", processId, task);
        }
        for (Task task : tasks.active()) {
            Invariant.check(active.add(task), "two members would run %s", task);
        }
    }
}
