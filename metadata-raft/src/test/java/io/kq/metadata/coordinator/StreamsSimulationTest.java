package io.kq.metadata.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.metadata.group.ConsumerGroup;
import io.kq.metadata.heartbeat.MemberHeartbeat;
import io.kq.metadata.heartbeat.QueryEndpoints;
import io.kq.metadata.streams.SampleTopologies;
import io.kq.metadata.streams.Task;
import io.kq.runtime.RandomSource;
import io.kq.runtime.Seeds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Rule 24 and convergence, judged by what the clients run. They join, leave, apply assignments late
 * and lose responses, while topics grow, vanish and return, the number of standbys changes, and the
 * coordinator restarts from a snapshot.
 */
class StreamsSimulationTest {
    private static final int SEEDS = 300;
    private static final int STEPS = 600;
    private static final int STATEFUL_TASKS = 3;
    private static final List<String> THREADS = List.of("x1", "x2", "y1", "y2", "z1");

    private static LongStream seeds() {
        Long one = Long.getLong("kq.seed");
        return one != null
                ? LongStream.of(one)
                : LongStream.rangeClosed(1, Integer.getInteger("kq.seeds", Seeds.count(SEEDS)));
    }

    @Test
    void noTaskRunsTwiceAndTheGroupConverges() {
        seeds().forEach(seed -> {
            Run run = new Run(seed, false);
            assertThat(run.firstConflict()).as("seed " + seed).isEmpty();
            run.checkConvergence("seed " + seed);
        });
    }

    @Test
    void findsClientsThatReportARevocationBeforeItIsDone() {
        assertThat(
                        LongStream.rangeClosed(1, SEEDS)
                                .anyMatch(seed -> !new Run(seed, true).firstConflict().isEmpty()))
                .isTrue();
    }

    private static final class Run {
        private final StreamsShard streams = new StreamsShard();
        private final List<StreamThread> threads = new ArrayList<>();
        private final RandomSource random;

        Run(long seed, boolean reportsEarly) {
            random = RandomSource.seeded(seed);
            streams.standbys = random.nextInt(3);
            streams.initialDelayMillis = 100 * random.nextInt(2);
            streams.assignmentIntervalMillis = 100 * random.nextInt(2);
            streams.create("keyed", STATEFUL_TASKS);
            streams.create("counts", STATEFUL_TASKS);
            for (String id : THREADS) {
                StreamThread thread = new StreamThread(id, SampleTopologies.COUNT);
                thread.reportsEarly = reportsEarly;
                threads.add(thread);
            }
        }

        String firstConflict() {
            int steps = 1 + random.nextInt(STEPS);
            for (int step = 0; step < steps; step++) {
                step(threads.get(random.nextInt(threads.size())));
                Set<String> claims = new HashSet<>();
                for (StreamThread thread : threads) {
                    for (String claim : claims(thread)) {
                        if (!claims.add(claim)) {
                            return claim + " twice at step " + step;
                        }
                    }
                }
            }
            return "";
        }

        private static List<String> claims(StreamThread thread) {
            return Stream.concat(
                            thread.claimed().active().stream().map(task -> task + " is active"),
                            thread.claimed().open().stream()
                                    .map(task -> task + " is open in " + thread.process()))
                    .toList();
        }

        private void step(StreamThread thread) {
            int choice = random.nextInt(200);
            if (choice < 60) {
                streams.send(thread);
            } else if (choice < 95) {
                streams.shard.pass(Duration.ofMillis(20));
            } else if (choice < 143) {
                thread.receive(choice < 100);
            } else if (choice < 189) {
                thread.work();
            } else if (choice < 193) {
                thread.stop(MemberHeartbeat.LEAVE);
            } else if (choice < 195) {
                streams.failOver();
                threads.forEach(StreamThread::noticeFailover);
            } else if (choice < 196) {
                streams.standbys = random.nextInt(3);
            } else if (choice < 197) {
                streams.create("a", streams.partitionCount("a") + 1);
            } else if (choice < 198) {
                String name = List.of("b", "keyed", "counts").get(random.nextInt(3));
                if (streams.partitionCount(name) > 0) {
                    streams.shard.deletes(name);
                }
            } else {
                restoreTopics();
            }
        }

        private void restoreTopics() {
            List.of("b", "keyed", "counts").forEach(name -> streams.create(name, STATEFUL_TASKS));
        }

        void checkConvergence(String run) {
            restoreTopics();
            streams.settle(threads);

            int inputs = Math.max(streams.partitionCount("a"), streams.partitionCount("b"));
            assertThat(streams.group().state()).as(run).isEqualTo(ConsumerGroup.State.STABLE);
            assertThat(threads.stream().flatMap(thread -> thread.running.active().stream()))
                    .as(run)
                    .containsExactlyInAnyOrderElementsOf(
                            Stream.concat(
                                            IntStream.range(0, inputs)
                                                    .mapToObj(i -> new Task("0", i)),
                                            IntStream.range(0, STATEFUL_TASKS)
                                                    .mapToObj(i -> new Task("1", i)))
                                    .toList());
            assertThat(threads.stream().flatMap(thread -> thread.running.standby().stream()))
                    .as(run)
                    .hasSize(STATEFUL_TASKS * streams.standbys)
                    .allMatch(task -> task.subtopology().equals("1"));
            assertThat(
                            streams.group().members().values().stream()
                                    .mapToInt(one -> one.assigned().size())
                                    .sum())
                    .as(run)
                    .isEqualTo(streams.partitionCount("a") + 2 * STATEFUL_TASKS);
            for (StreamThread thread : threads) {
                assertThat(thread.endpoints).as(run).hasSize(3).allSatisfy(this::checkEndpoint);
            }
        }

        private void checkEndpoint(QueryEndpoints.Partitions known) {
            assertThat(known.active().getOrDefault("keyed", List.of()))
                    .containsExactlyInAnyOrderElementsOf(
                            threads.stream()
                                    .filter(thread ->
                                            thread.process().equals(known.endpoint().host()))
                                    .flatMap(thread -> thread.running.active().stream())
                                    .filter(task -> task.subtopology().equals("1"))
                                    .map(Task::partition)
                                    .toList());
        }
    }
}
