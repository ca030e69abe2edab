package io.kq.client.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.kq.client.admin.ClusterDescription.Health;
import io.kq.client.admin.HealthReport.Finding;
import io.kq.client.admin.HealthReport.Severity;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HealthReportTest {

    private static HealthReport ofOlderNode(String... problems) {
        return HealthReport.of(new Health(problems.length == 0, List.of(problems), 0, 0, 0, 0));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    No active controller is known: nothing can be changed.|no_controller|CRITICAL
                    Broker 1 is down.|broker_down|WARNING
                    Broker 1 does not answer.|broker_unresponsive|WARNING
                    Metadata voter 1 is down.|voter_down|WARNING
                    The metadata has one voter only: kq cluster add-voter.|single_voter|WARNING
                    Data directory /b of broker 7 is full: it takes no writes.|directory_full|CRITICAL
                    Data directory /b of broker 7 failed: it takes no writes.|directory_failed|CRITICAL
                    Data directory /b of broker 7 is offline.|directory_failed|CRITICAL
                    1 partition in data directory /b of broker 7 with damaged data: not served there.|replica_damaged|WARNING
                    1 partition without a leader that answers: not readable, not writable.|partition_offline|CRITICAL
                    2 partitions under min.insync.replicas: writes are refused.|under_min_isr|CRITICAL
                    2 partitions with fewer in-sync replicas than replicas.|under_replicated|WARNING
                    Something else.|other|WARNING
                    """)
    void everyProblemOfAnOlderNodeBecomesAFinding(String problem, String code, Severity severity) {
        HealthReport report = ofOlderNode(problem);

        assertThat(report.findings())
                .extracting(Finding::problem, Finding::code, Finding::severity)
                .containsExactly(tuple(problem, code, severity));
        assertThat(report.stale()).isEqualTo(code.equals("no_controller"));
    }

    @Test
    void anOlderNodeIsNoFault() {
        assertThat(ofOlderNode().findings()).isEmpty();
    }
}
