package io.kq.broker.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.scrub.ScrubReport;
import io.kq.runtime.Bugs;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class IntegrityFindingsTest {

    private static final Optional<Bugs.Report> BUG =
            Optional.of(new Bugs.Report(1, "Failed secret", new NullPointerException("secret"), 0));

    @Test
    void aBugIsShownForAWhileAndAStoppedReplicaUntilItIsBack() {
        assertThat(IntegrityFindings.ofBugs(2, BUG, 0, Duration.ofMinutes(9).toNanos()))
                .singleElement()
                .asString()
                .contains("INTERNAL_ERROR", "NullPointerException")
                .doesNotContain("secret");
        assertThat(IntegrityFindings.ofBugs(2, BUG, 3, Duration.ofMinutes(11).toNanos()))
                .map(Finding::problem)
                .containsExactly(
                        "3 replicas are out of service on broker 2 after an internal error.");
    }

    @Test
    void repairedDamageIsNoFinding() {
        assertThat(IntegrityFindings.ofScrubber(2, new ScrubReport(Duration.ZERO, false, 9, 1, 0)))
                .isEmpty();
        assertThat(
                        IntegrityFindings.ofScrubber(
                                2, new ScrubReport(Duration.ofDays(40), true, 9, 1, 1)))
                .map(Finding::kind)
                .containsExactly(FindingKind.REPLICA_UNREPAIRED, FindingKind.SCRUB_OVERDUE);
    }
}
