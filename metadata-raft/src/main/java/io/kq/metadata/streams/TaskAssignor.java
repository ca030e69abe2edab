package io.kq.metadata.streams;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Computes a streams group's target (rule 23). The members' numbers of active tasks differ by at
 * most one, and within that a task stays where its state is: with its member, or else with a
 * standby or another thread of a process that had it. Pure; single use.
 */
public final class TaskAssignor {
    /** The name that descriptions show. */
    public static final String NAME = "sticky";

    /** A member, and its tasks in the previous target. */
    public record Member(String id, String processId, Tasks previous) {}

    private static final class Instance {
        private final List<Worker> threads = new ArrayList<>();
        private final Set<Task> open = new HashSet<>();

        /** How many more of its threads may get one task more than the quota. */
        private int extrasLeft;
    }

    private static final class Worker {
        private final Member member;
        private final Instance instance;

        /** Its position among the threads of its process. */
        private final int rank;

        private final List<Task> active = new ArrayList<>();
        private final List<Task> standby = new ArrayList<>();

        Worker(Member member, Instance instance) {
            this.member = member;
            this.instance = instance;
            this.rank = instance.threads.size();
        }

        int load() {
            return active.size() + standby.size();
        }
    }

    /**
     * Alternates between the processes. It goes by their ids, which survive restarts, so that an
     * application that starts again tends to find its state where it left it.
     */
    private static final Comparator<Worker> ORDER =
            Comparator.<Worker>comparingInt(worker -> worker.rank)
                    .thenComparing(worker -> worker.member.processId());

    private final Map<String, Instance> instances = new TreeMap<>();
    private final List<Worker> workers = new ArrayList<>();

    /** The workers that had each task in any role. */
    private final Map<Task, List<Worker>> previousHolders = new HashMap<>();

    private final Set<Task> unassigned;
    private final Set<Task> stateful;
    private final int quota;
    private int extrasLeft;

    private TaskAssignor(Collection<Member> members, Collection<Task> tasks, Set<Task> stateful) {
        for (Member member : members.stream().sorted(Comparator.comparing(Member::id)).toList()) {
            Instance instance = instances.computeIfAbsent(member.processId(), id -> new Instance());
            Worker worker = new Worker(member, instance);
            instance.threads.add(worker);
            workers.add(worker);
        }
        workers.sort(ORDER);
        for (Worker worker : workers) {
            for (Task task : worker.member.previous().open()) {
                previousHolders.computeIfAbsent(task, first -> new ArrayList<>()).add(worker);
            }
        }
        this.unassigned = new LinkedHashSet<>(tasks);
        this.stateful = stateful;
        this.quota = tasks.size() / workers.size();
        this.extrasLeft = tasks.size() % workers.size();
        for (Instance instance : instances.values()) {
            instance.extrasLeft = perWorker((long) extrasLeft * instance.threads.size());
        }
    }

    /**
     * Assigns all tasks.
     *
     * @param stateful those of the tasks that have a changelog
     * @param standbyReplicas how many standbys each of them gets, as far as there are processes
     * @return the tasks of each member
     */
    public static Map<String, Tasks> assign(
            Collection<Member> members,
            Collection<Task> tasks,
            Set<Task> stateful,
            int standbyReplicas) {
        if (members.isEmpty()) {
            return Map.of();
        }
        TaskAssignor assignor = new TaskAssignor(members, tasks, stateful);
        assignor.keepActiveTasks();
        assignor.placeWithState();
        assignor.placeRemaining();
        assignor.placeStandbys(Math.min(standbyReplicas, assignor.instances.size() - 1));

        Map<String, Tasks> target = new TreeMap<>();
        for (Worker worker : assignor.workers) {
            target.put(worker.member.id(), Tasks.running(worker.active, worker.standby));
        }
        return Collections.unmodifiableMap(target);
    }

    /** Rounds up. */
    private int perWorker(long count) {
        return (int) ((count + workers.size() - 1) / workers.size());
    }

    private boolean hasRoom(Worker worker) {
        return worker.active.size() < quota
                || (worker.active.size() == quota
                        && extrasLeft > 0
                        && worker.instance.extrasLeft > 0);
    }

    private void activate(Task task, Worker worker) {
        if (worker.active.size() == quota) {
            extrasLeft--;
            worker.instance.extrasLeft--;
        }
        worker.active.add(task);
        worker.instance.open.add(task);
        unassigned.remove(task);
    }

    private void keepActiveTasks() {
        for (Worker worker : workers) {
            for (Task task : interleaved(worker.member.previous().active())) {
                if (unassigned.contains(task) && hasRoom(worker)) {
                    activate(task, worker);
                }
            }
        }
    }

    /**
     * One task of each subtopology in turn, so that a member that must give up the last ones keeps
     * a part of each kind of work. Stateless tasks, which are cheap to move, come last in a turn.
     */
    private List<Task> interleaved(Set<Task> tasks) {
        Map<String, Integer> seen = new HashMap<>();
        Map<Task, Integer> turns = new HashMap<>();
        tasks.forEach(task -> turns.put(task, seen.merge(task.subtopology(), 1, Integer::sum)));
        return tasks.stream()
                .sorted(
                        Comparator.<Task>comparingInt(task -> turns.getOrDefault(task, 0))
                                .thenComparing(task -> !stateful.contains(task)))
                .toList();
    }

    /** A standby's own thread first, because only it has the state in memory. */
    private void placeWithState() {
        for (Task task : List.copyOf(unassigned)) {
            leastActive(holdersOf(task)).ifPresent(worker -> activate(task, worker));
        }
        for (Task task : List.copyOf(unassigned)) {
            List<Worker> neighbours =
                    holdersOf(task).stream()
                            .flatMap(holder -> holder.instance.threads.stream())
                            .toList();
            leastActive(neighbours).ifPresent(worker -> activate(task, worker));
        }
    }

    private List<Worker> holdersOf(Task task) {
        return previousHolders.getOrDefault(task, List.of());
    }

    private Optional<Worker> leastActive(List<Worker> candidates) {
        return candidates.stream().filter(this::hasRoom).min(byActiveCount());
    }

    private static Comparator<Worker> byActiveCount() {
        return Comparator.<Worker>comparingInt(worker -> worker.active.size()).thenComparing(ORDER);
    }

    /** A worker without room never gets any again, and all workers' room adds up to the tasks. */
    private void placeRemaining() {
        PriorityQueue<Worker> queue = new PriorityQueue<>(byActiveCount());
        queue.addAll(workers);
        for (Task task : List.copyOf(unassigned)) {
            Worker worker = queue.remove();
            while (!hasRoom(worker)) {
                worker = queue.remove();
            }
            activate(task, worker);
            queue.add(worker);
        }
    }

    private void placeStandbys(int replicas) {
        long activeCount = workers.stream().mapToLong(Worker::load).sum();
        int loadMax = perWorker(activeCount + (long) replicas * stateful.size());
        Map<Task, Integer> lacking = new TreeMap<>();
        for (Task task : new TreeSet<>(stateful)) {
            int count = 0;
            for (Worker holder : holdersOf(task)) {
                if (count < replicas && holder.load() < loadMax && mayStandBy(task, holder)) {
                    addStandby(task, holder);
                    count++;
                }
            }
            lacking.put(task, replicas - count);
        }

        TreeSet<Worker> byLoad =
                new TreeSet<>(Comparator.comparingInt(Worker::load).thenComparing(ORDER));
        byLoad.addAll(workers);
        lacking.forEach((task, count) -> {
            for (int i = 0; i < count; i++) {
                Worker worker = standbyFor(task, byLoad);
                byLoad.remove(worker);
                addStandby(task, worker);
                byLoad.add(worker);
            }
        });
    }

    /** The least loaded worker of another process; among equals, one that has the state. */
    private Worker standbyFor(Task task, Collection<Worker> byLoad) {
        Worker least =
                byLoad.stream()
                        .filter(worker -> mayStandBy(task, worker))
                        .findFirst()
                        .orElseThrow();
        return holdersOf(task).stream()
                .filter(holder -> mayStandBy(task, holder) && holder.load() == least.load())
                .findFirst()
                .orElse(least);
    }

    private static boolean mayStandBy(Task task, Worker worker) {
        return !worker.instance.open.contains(task);
    }

    private static void addStandby(Task task, Worker worker) {
        worker.standby.add(task);
        worker.instance.open.add(task);
    }
}
