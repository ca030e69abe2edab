package io.kq.broker.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.partition.core.share.Deferred;
import io.kq.broker.partition.core.share.ShareTotals;
import io.kq.broker.share.ShareBacklog;
import io.kq.broker.share.ShareReport;
import io.kq.protocol.TopicPartition;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class QueueProblemTest {

    private static ShareReport share(String group, long archiving, Optional<String> problem) {
        ShareBacklog backlog =
                new ShareBacklog(0, 9, 0, 9, 0, 0, archiving, ShareTotals.ZERO, 0, Deferred.NONE);
        return new ShareReport(
                group,
                new TopicPartition("jobs", 0),
                backlog,
                ShareTotals.ZERO,
                problem,
                Optional.empty());
    }

    private static NodeReport report(int nodeId, ShareReport... shares) {
        return new NodeReport(
                nodeId,
                List.of(),
                Optional.empty(),
                Map.of(),
                QueueProblem.of(List.of(shares), List.of(), Map.of()));
    }

    @Test
    void aGroupHasOneFindingForAllItsFailingPartitions() {
        Optional<String> missing = Optional.of("No such topic.");
        List<NodeReport> reports =
                List.of(
                        report(0, share("mail", 1, missing), share("mail", 2, missing)),
                        report(
                                1,
                                share("mail", 4, missing),
                                share("billing", 5, Optional.empty())));
        assertThat(QueueProblem.findings(reports))
                .extracting(Finding::problem)
                .containsExactly(
                        "The dead letters of share group 'mail' cannot be written (7 waiting): No"
                                + " such topic.");
    }
}
