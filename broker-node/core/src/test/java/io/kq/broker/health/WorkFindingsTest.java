package io.kq.broker.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.runtime.ManualClock;
import io.kq.runtime.work.PendingWork;
import io.kq.runtime.work.WorkAge;
import io.kq.runtime.work.WorkKind;
import io.kq.runtime.work.WorkMonitor;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class WorkFindingsTest {

    private final ManualClock clock = new ManualClock();
    private final WorkMonitor work = new WorkMonitor(clock);

    private List<Finding> findings() {
        return WorkFindings.addTo(new NodeReport(2, List.of(), Optional.empty()), work).findings();
    }

    @Test
    void workIsAProblemFromWhenItIsOverdueUntilItFinishes() {
        PendingWork proposals = work.track(WorkKind.ISR_PROPOSAL);
        proposals.begin("key");
        clock.advance(WorkAge.OVERDUE.minusMillis(1));
        assertThat(findings()).isEmpty();

        clock.advance(Duration.ofMillis(1));
        assertThat(findings())
                .allMatch(Finding::isProblem)
                .extracting(Finding::problem)
                .containsExactly("Node 2 has waited 15 s for an ISR change.");

        proposals.finish("key");
        assertThat(findings()).isEmpty();
    }

    @Test
    void namesTheOldestWorkOfAKind() {
        work.register(
                WorkKind.RAFT_COMMIT,
                () -> Optional.of(new WorkAge("metadata", Duration.ofSeconds(20))));
        work.register(
                WorkKind.RAFT_COMMIT,
                () -> Optional.of(new WorkAge("shard 3", Duration.ofSeconds(40))));

        assertThat(findings())
                .extracting(Finding::problem)
                .containsExactly("Node 2 has waited 40 s for a Raft commit (shard 3).");
    }
}
