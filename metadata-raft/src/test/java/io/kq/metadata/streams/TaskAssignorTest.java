package io.kq.metadata.streams;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.metadata.streams.TaskAssignor.Member;
import io.kq.runtime.RandomSource;
import io.kq.runtime.Seeds;
import java.util.ArrayList;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A member's process is the first letter of its id. */
class TaskAssignorTest {
    private static final int SEEDS = 500;

    private final List<Task> tasks = new ArrayList<>();
    private final Set<Task> stateful = new TreeSet<>();
    private Map<String, Tasks> target = Map.of();

    private void addTasks(String subtopology, int count, boolean hasState) {
        List<Task> added =
                IntStream.range(0, count).mapToObj(i -> new Task(subtopology, i)).toList();
        tasks.addAll(added);
        if (hasState) {
            stateful.addAll(added);
        }
    }

    private Tasks of(String member) {
        return target.getOrDefault(member, Tasks.NONE);
    }

    private void assign(int standbys, Set<String> members) {
        target =
                TaskAssignor.assign(
                        members.stream()
                                .map(id -> new Member(id, id.substring(0, 1), of(id)))
                                .toList(),
                        tasks,
                        stateful,
                        standbys);
    }

    private Map<String, Set<Task>> byMember(Function<Tasks, Set<Task>> role) {
        Map<String, Set<Task>> result = new TreeMap<>();
        target.forEach((id, its) -> result.put(id, role.apply(its)));
        return result;
    }

    @Test
    void spreadsEachSubtopologyAndFewTasksOverProcesses() {
        addTasks("0", 2, true);
        assign(0, Set.of("a1", "a2"));
        assign(0, Set.of("a1", "a2", "b1", "b2"));
        assertThat(of("b1").active()).hasSize(1);

        addTasks("1", 4, false);
        assign(0, Set.of("c1", "d1"));
        assertThat(of("c1").active()).extracting(Task::subtopology).containsExactly("0", "1", "1");
    }

    @Test
    void standbysTakeOverTheTasksOfALostProcess() {
        addTasks("0", 6, true);
        assign(2, Set.of("a1", "b1", "c1"));
        assign(1, Set.of("a1", "b1", "c1"));
        Map<String, Tasks> before = target;
        Task lost = of("c1").active().iterator().next();
        String standby = of("a1").standby().contains(lost) ? "a1" : "b1";

        assign(1, Set.of("a1", "b1"));

        assertThat(of(standby).active()).contains(lost);
        assertThat(of("a1").active()).containsAll(before.getOrDefault("a1", Tasks.NONE).active());
    }

    @Test
    void everyTargetIsCompleteBalancedAndSticky() {
        for (int seed = 1; seed <= Seeds.count(SEEDS); seed++) {
            RandomSource random = RandomSource.seeded(seed);
            tasks.clear();
            stateful.clear();
            target = Map.of();
            for (int subtopology = random.nextInt(4); subtopology >= 0; subtopology--) {
                addTasks("s" + subtopology, 1 + random.nextInt(12), random.nextInt(2) == 0);
            }
            Set<String> members = new TreeSet<>(Set.of("a0"));
            for (int step = 0; step < 20; step++) {
                String id = (char) ('a' + random.nextInt(4)) + "" + (1 + random.nextInt(3));
                if (!members.remove(id)) {
                    members.add(id);
                }
                int standbys = random.nextInt(4);
                assign(standbys, members);
                check("seed " + seed, standbys);

                Map<String, Set<Task>> active = byMember(Tasks::active);
                assign(standbys, members);
                assertThat(byMember(Tasks::active)).as("seed " + seed).isEqualTo(active);
            }
        }
    }

    private void check(String run, int standbys) {
        assertThat(target.values().stream().flatMap(its -> its.active().stream()))
                .as(run)
                .containsExactlyInAnyOrderElementsOf(tasks);
        IntSummaryStatistics counts =
                target.values().stream().mapToInt(its -> its.active().size()).summaryStatistics();
        assertThat(counts.getMax() - counts.getMin()).as(run).isLessThanOrEqualTo(1);
        int processes = (int) target.keySet().stream().map(id -> id.charAt(0)).distinct().count();
        for (Task task : tasks) {
            assertThat(
                            target.keySet().stream()
                                    .filter(id -> of(id).open().contains(task))
                                    .map(id -> id.charAt(0)))
                    .as(run)
                    .doesNotHaveDuplicates()
                    .hasSize(stateful.contains(task) ? Math.min(1 + standbys, processes) : 1);
        }
    }
}
