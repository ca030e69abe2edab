package io.kq.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.census.Scans;
import io.kq.broker.membership.BrokerState;
import io.kq.broker.rpc.server.HealthNames;
import io.kq.runtime.ManualClock;
import io.kq.runtime.ManualEventLoop;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class NodeHealthTest {

    private final ManualClock clock = new ManualClock();
    private final ManualEventLoop timers = new ManualEventLoop(clock);
    private final Queue<Runnable> scans = new ArrayDeque<>();
    private final Map<String, Boolean> serving = new HashMap<>();
    private final NodeHealth health = new NodeHealth(serving::put);
    private Optional<String> blocker = Optional.of("opening logs");
    private int checkCount;

    @BeforeEach
    void awaitStartup() {
        health.awaitStartup(
                () -> {
                    checkCount++;
                    return blocker;
                },
                new Scans(scans::add),
                timers);
        runScans();
    }

    private void runScans() {
        while (!scans.isEmpty()) {
            scans.remove().run();
        }
    }

    private void fireTimers() {
        clock.advance(Duration.ofSeconds(1));
        timers.runDue();
    }

    @Test
    void neitherAMembershipChangeNorATimerRunsTheStartupCheckOnItsOwnThread() {
        health.onState(BrokerState.ACTIVE);
        fireTimers();
        assertThat(checkCount).isZero();

        runScans();
        assertThat(checkCount).isOne();
    }

    @Test
    void isUnreadyWhileADirectoryIsStalled() {
        blocker = Optional.empty();
        health.onState(BrokerState.ACTIVE);
        fireTimers();
        runScans();

        health.onStall(Optional.of("/data"));
        assertThat(health.notReady()).contains("directory /data has stalled");
        assertThat(serving).containsEntry(HealthNames.LOG, false);

        health.onStall(Optional.empty());
        assertThat(health.notReady()).isEmpty();
        assertThat(serving).containsEntry(HealthNames.LOG, true);
    }

    @Test
    void pollsUntilTheStartupCheckPasses() {
        health.onState(BrokerState.ACTIVE);
        fireTimers();
        runScans();
        assertThat(serving).containsEntry(HealthNames.LOG, false);

        blocker = Optional.empty();
        fireTimers();
        runScans();
        assertThat(serving).containsEntry(HealthNames.LOG, true);

        fireTimers();
        assertThat(scans).isEmpty();
    }
}
