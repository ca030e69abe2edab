package io.kq.system.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LivenessTest {
    private final Liveness liveness = new Liveness();
    private long second;
    private long commits;

    /** Writes always progress, and must not hide that commits do not. */
    private void pass(int seconds, boolean committing, boolean healthy) {
        for (int i = 0; i < seconds; i++) {
            second++;
            commits += committing ? 1 : 0;
            liveness.sample(
                    now(),
                    Map.of("writes to partition 0", second, "commits of partition 0", commits),
                    healthy ? reporting() : reporting("broker_down"));
        }
    }

    private List<Liveness.Health> reporting(String... problems) {
        return List.of(new Liveness.Health(now(), List.of(problems)));
    }

    private void work(int seconds) {
        pass(seconds, true, true);
    }

    private void stallSilently(int seconds) {
        pass(seconds, false, true);
    }

    private void stallVisibly(int seconds) {
        pass(seconds, false, false);
    }

    private Duration now() {
        return Duration.ofSeconds(second);
    }

    private Set<String> broken() {
        return liveness.verdict().broken().keySet();
    }

    @Test
    void acceptsALongOutageThatHealthReports() {
        work(5);
        liveness.faultBegan("two nodes down");
        stallVisibly(200);
        liveness.faultEnded(now());
        stallVisibly(10);
        work(200);

        assertThat(liveness.verdict().exitCode()).isZero();
    }

    @Test
    void findsHealthThatReturnsBeforeTheWorkload() {
        work(5);
        stallVisibly(40);
        stallSilently(1);
        work(5);

        assertThat(broken()).containsExactly("L2");
    }

    @Test
    void findsAWorkloadThatDoesNotRecover() {
        work(5);
        liveness.faultBegan("kill");
        stallVisibly(20);
        liveness.faultEnded(now());
        Duration ended = now();
        stallVisibly(89);
        assertThat(broken()).isEmpty();

        stallVisibly(1);
        assertThat(broken()).containsExactly("L1");
        assertThat(liveness.stuckSince(ended)).containsExactly("commits of partition 0");
    }

    @Test
    void findsAWorkloadThatStopsAfterItHadRecovered() {
        liveness.faultBegan("kill");
        liveness.faultEnded(now());
        work(5);
        stallVisibly(90);

        assertThat(broken()).containsExactly("L1");
    }

    @Test
    void findsASilentStallAlsoDuringAFaultAndIfItEnds() {
        work(5);
        liveness.faultBegan("resets");
        stallSilently(29);
        assertThat(broken()).isEmpty();

        stallSilently(1);
        work(5);
        assertThat(broken()).containsExactly("L2");
    }

    @Test
    void acceptsHealthThatReportsAStallWithinThirtySeconds() {
        work(5);
        stallSilently(29);
        stallVisibly(30);
        work(5);

        assertThat(broken()).isEmpty();
    }

    @Test
    void flappingHealthExcusesNothing() {
        work(5);
        for (int i = 0; i < 6; i++) {
            stallVisibly(3);
            stallSilently(2);
        }

        assertThat(broken()).containsExactly("L2");
    }

    @Test
    void aRestingWorkloadIsNotStuck() {
        work(5);
        second += 200;
        liveness.sample(now(), Map.of(), reporting());
        stallSilently(20);

        assertThat(broken()).isEmpty();
    }

    @Test
    void isInconclusiveIfHealthWasNeverSeen() {
        pass(60, true, false);

        assertThat(liveness.verdict().exitCode()).isEqualTo(3);
    }

    @ParameterizedTest
    @CsvSource({
        "clients_resuming, grpc commits of partition 0, false",
        "clients_resuming, grpc writes of producer 0, false",
        "under_replicated, grpc writes to partition 0, false",
        "shard_no_leader, grpc reads of partition 0, false",
        "shard_no_leader, transactions commits, true",
        "partition_offline, grpc metadata changes, false",
        "partition_offline, schemas registrations and validations, true",
        "queue_stalled, transactions copies, false",
        "queue_stalled, transactions accepts of archiving, true",
        "remote_storage_failing, transactions reads, false",
        "remote_storage_failing, tiers uploads of input-0, true",
        "broker_down, acls denials by 127.0.0.1:9092, true"
    })
    void aFindingExcusesOnlyWhatItCanStop(String finding, String counter, boolean excused) {
        for (; second < 40; second++) {
            liveness.sample(now(), Map.of(counter, 1L), reporting(finding));
        }

        assertThat(broken()).isEqualTo(excused ? Set.of() : Set.of("L2"));
    }

    @Test
    void anInconclusiveRunStillReportsViolations() {
        work(5);
        assertThat(liveness.verdict().inconclusive("favoured").exitCode()).isEqualTo(3);

        stallSilently(30);
        assertThat(liveness.verdict().inconclusive("favoured").exitCode()).isEqualTo(1);
    }

    @Test
    void aStalledGroupExcusesOnlyConsumers() {
        for (; second < 40; second++) {
            liveness.sample(
                    now(), Map.of("commits of partition 0", 1L), reporting("group_stalled"));
        }
        assertThat(broken()).isEmpty();

        for (; second < 80; second++) {
            liveness.sample(now(), Map.of("writes to partition 0", 1L), reporting("group_stalled"));
        }
        assertThat(broken()).containsExactly("L2");
    }
}
