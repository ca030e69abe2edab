package io.kq.system.operations.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.client.KqAdmin;
import io.kq.client.admin.HealthReport;
import io.kq.system.check.Liveness;
import io.kq.system.check.Verdict;
import io.kq.system.driver.ClientProfile;
import io.kq.system.driver.Progress;
import io.kq.system.harness.Companion;
import io.kq.system.history.Event.Mark;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;

/** Samples the workloads' counters and each node's health, for {@link Liveness}. */
public final class ProgressWatch implements Companion {
    private static final Duration INTERVAL = Duration.ofMillis(500);
    private static final Duration HEALTH_INTERVAL = Duration.ofSeconds(2);
    private static final Duration HEALTH_TIMEOUT = Duration.ofSeconds(5);

    private final List<KqAdmin> nodes;
    private final Map<String, Supplier<Map<String, Long>>> workloads = new ConcurrentHashMap<>();

    private final List<Runnable> polls = new CopyOnWriteArrayList<>();
    private final Map<KqAdmin, List<String>> lastProblems = new ConcurrentHashMap<>();
    private final Repeater repeater = new Repeater();
    private final long beganNanos = System.nanoTime();

    /** Guarded by this. */
    private final Liveness liveness = new Liveness();

    /** See {@link Liveness#sample}. Guarded by this. */
    private final List<Liveness.Health> responses = new ArrayList<>();

    public ProgressWatch(List<String> addresses, ClientProfile profile) {
        nodes =
                addresses.stream()
                        .map(node ->
                                KqAdmin.open(
                                        profile.client(List.of(node), "health", HEALTH_TIMEOUT)))
                        .toList();
    }

    /** From now on these counters must rise. */
    public void watch(String workload, Supplier<Map<String, Long>> counters) {
        workloads.put(workload, counters);
    }

    /**
     * For counters that are polled: a recovery must not be judged by their values from before it.
     */
    public void pollOnRecovery(Runnable poll) {
        polls.add(poll);
    }

    @Override
    public void start() {
        nodes.forEach(node -> repeater.every(HEALTH_INTERVAL, "health", () -> askHealth(node)));
        repeater.every(INTERVAL, "progress", this::sample);
    }

    private void askHealth(KqAdmin node) {
        Duration asked = now();
        node.healthReport()
                .thenApply(Optional::of)
                .exceptionally(error -> Optional.empty())
                .join()
                .ifPresent(report -> {
                    List<String> problems = problems(report);
                    if (!problems.equals(lastProblems.put(node, problems)) && problems.isEmpty()) {
                        polls.forEach(Runnable::run);
                    }
                    onHealth(asked, problems);
                });
    }

    private static List<String> problems(HealthReport report) {
        return report.findings().stream()
                .filter(one -> one.severity() != HealthReport.Severity.NOTE)
                .map(HealthReport.Finding::code)
                .toList();
    }

    private synchronized void onHealth(Duration asked, List<String> problems) {
        responses.add(new Liveness.Health(asked, problems));
        // Into clients.log, where it shows what health reported during a stall.
        System.err.println(Instant.now() + " health " + problems);
    }

    private synchronized void sample() {
        liveness.sample(now(), counters(), responses);
        responses.clear();
    }

    /** Clients that do not run are not stuck, so their stalls count from the end of the pause. */
    public synchronized void whileClientsArePaused(Runnable pause) {
        pause.run();
        liveness.sample(now(), Map.of(), List.of());
    }

    private Duration now() {
        return Duration.ofNanos(System.nanoTime() - beganNanos);
    }

    /** Those of all watched workloads. */
    @Override
    public Map<String, Long> counters() {
        Map<String, Long> all = new HashMap<>();
        workloads.forEach((workload, counters) ->
                counters.get().forEach((name, value) -> all.put(workload + " " + name, value)));
        return all;
    }

    @Override
    public synchronized void mark(Mark mark, int node, String text) {
        if (mark == Mark.FAULT) {
            liveness.faultBegan(text);
        } else if (mark == Mark.HEALED) {
            liveness.faultEnded(now());
        }
    }

    public void awaitFirstProgress() {
        Progress.await(
                Liveness.RECOVERY_MAX,
                () -> counters().values().stream().allMatch(count -> count > 0));
        assertThat(counters()).allSatisfy((name, count) -> assertThat(count).as(name).isPositive());
    }

    /** Waits until every counter has risen. */
    @Override
    public void awaitRecovery() {
        sample();
        Duration began = now();
        Progress.await(Liveness.RECOVERY_MAX.plus(INTERVAL), () -> stuckSince(began).isEmpty());
        sample();
        assertThat(stuckSince(began)).as("workloads without progress").isEmpty();
    }

    private synchronized List<String> stuckSince(Duration time) {
        return liveness.stuckSince(time);
    }

    @Override
    public void finish() {
        repeater.finish();
    }

    @Override
    public synchronized Map<String, Verdict> check() {
        return Map.of("progress", liveness.verdict());
    }

    @Override
    public void close() {
        repeater.close();
        nodes.forEach(KqAdmin::close);
    }
}
