package io.kq.broker.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.metadata.coordinator.GroupActivity;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class ClientFindingsTest {
    private static final GroupActivity WORKING = new GroupActivity(2, 0);
    private static final GroupActivity STALLED = new GroupActivity(2, 1);

    private final ClientFindings findings = new ClientFindings();
    private Duration now = Duration.ZERO;
    private boolean newCluster = true;

    private List<FindingKind> after(int seconds, boolean outage, GroupActivity groups) {
        for (int i = 0; i < seconds; i++) {
            now = now.plusSeconds(1);
            findings.sample(now, outage, groups);
        }
        return findings.of(now, 2, newCluster, () -> outage).stream().map(Finding::kind).toList();
    }

    @Test
    void aMemberThatAFailoverLeftBehindIsAWarningUntilItsGroupHasRebalanced() {
        findings.tookOver(now);
        assertThat(after(18, false, WORKING)).isEmpty();
        assertThat(after(27, false, STALLED)).containsExactly(FindingKind.GROUP_STALLED);
        assertThat(after(19, false, WORKING)).containsExactly(FindingKind.GROUP_STALLED);
        assertThat(after(1, false, WORKING)).isEmpty();
    }

    @Test
    void anApplicationCannotKeepTheClusterUnhealthy() {
        assertThat(after(30, false, STALLED)).containsExactly(FindingKind.GROUP_WAITING);

        findings.tookOver(now);
        assertThat(after(80, false, STALLED)).containsExactly(FindingKind.GROUP_WAITING);
    }

    @Test
    void anUpgradedClusterGetsOnlyTheNote() {
        newCluster = false;
        after(60, true, STALLED);

        assertThat(after(1, false, STALLED)).containsExactly(FindingKind.GROUP_WAITING);
    }

    @Test
    void onlyALongOutageDelaysHealth() {
        after(10, true, WORKING);
        assertThat(after(1, false, WORKING)).isEmpty();

        assertThat(after(30, true, WORKING)).isEmpty();
        assertThat(after(20, false, WORKING)).containsExactly(FindingKind.CLIENTS_RESUMING);
        assertThat(after(1, false, WORKING)).isEmpty();
    }

    @Test
    void shortOutagesAddUpUnlessClientsCanResumeBetweenThem() {
        after(10, true, WORKING);
        after(25, false, WORKING);
        after(10, true, WORKING);
        assertThat(after(3, false, WORKING)).isEmpty();

        after(6, true, WORKING);
        assertThat(after(1, false, WORKING)).containsExactly(FindingKind.CLIENTS_RESUMING);
    }

    @Test
    void anOutageIncludesTheTimeBeforeTheStart() {
        findings.restartedAfterOutage(Duration.ofMinutes(-5));

        assertThat(after(1, false, WORKING)).containsExactly(FindingKind.CLIENTS_RESUMING);
    }

    @Test
    void theWarningOutlastsMembersThatExpireOrMoveToAnotherCoordinator() {
        after(5, false, WORKING);
        after(30, true, GroupActivity.NONE);

        assertThat(after(20, false, GroupActivity.NONE))
                .containsExactly(FindingKind.CLIENTS_RESUMING);
        assertThat(after(1, false, GroupActivity.NONE)).isEmpty();
        after(30, true, GroupActivity.NONE);
        assertThat(after(1, false, GroupActivity.NONE)).as("a later outage").isEmpty();
    }

    @Test
    void theNodeThatKnowsOfARestartWarnsAlthoughAnotherCoordinates() {
        findings.restartedAfterOutage(Duration.ofSeconds(-10));
        after(13, true, GroupActivity.NONE);

        assertThat(after(6, false, GroupActivity.NONE))
                .containsExactly(FindingKind.CLIENTS_RESUMING);
    }

    @Test
    void anOutageThatBecomesLongAndEndsBetweenSamplesCounts() {
        after(15, true, WORKING);
        now = now.plusSeconds(1);

        assertThat(after(0, false, WORKING)).containsExactly(FindingKind.CLIENTS_RESUMING);
    }

    @Test
    void theReturnOfAHungBrokerDelaysHealthAlthoughItsFailoverWasFast() {
        findings.sampleBrokers(now, HungBrokersTest.oneBroker(1, false));
        after(4, true, WORKING);
        findings.sampleBrokers(now, HungBrokersTest.oneBroker(1, true));
        assertThat(after(30, false, GroupActivity.NONE)).as("the members expire").isEmpty();

        findings.sampleBrokers(now, HungBrokersTest.oneBroker(1, false));

        assertThat(after(0, false, WORKING)).containsExactly(FindingKind.CLIENTS_RESUMING);
        assertThat(after(19, false, GroupActivity.NONE))
                .containsExactly(FindingKind.CLIENTS_RESUMING);
        assertThat(after(1, false, WORKING)).isEmpty();
    }

    @Test
    void aClusterWithoutConsumersIsHealthyAtOnce() {
        after(60, true, GroupActivity.NONE);

        assertThat(after(1, false, GroupActivity.NONE)).isEmpty();
    }
}
