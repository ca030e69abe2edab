package io.kq.broker.partition.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.metadata.image.PartitionImage;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The checker is not misled by what the controller records. Ten records are committed. */
class PartitionTruthTest implements PartitionTruth.Disks {

    private final ReplicaLog[] logs = {log(10), log(10)};
    private final PartitionTruth truth = new PartitionTruth(0, this, committed());

    private static ReplicaLog log(int end) {
        ReplicaLog log = new ReplicaLog();
        for (int offset = 0; offset < end; offset++) {
            log.append(0, offset);
        }
        log.activeIn(0);
        return log;
    }

    private static CommittedLog committed() {
        CommittedLog committed = new CommittedLog();
        committed.extend(log(10), 10);
        return committed;
    }

    private static PartitionImage led(int leader, int epoch, int uncleanEpoch) {
        List<Integer> none = List.of();
        return new PartitionImage(
                List.of(0, 1),
                List.of(leader),
                none,
                leader,
                epoch,
                epoch,
                none,
                none,
                none,
                uncleanEpoch,
                0,
                0);
    }

    private void electByComparison(PartitionImage image) {
        truth.electedByComparison(image);
        truth.decided(image);
    }

    @Test
    void whatAnUncleanElectionKeptIsProtectedBeforeItsWinnerLeads() {
        logs[0] = log(6);
        truth.decided(led(0, 1, 1));
        logs[0] = log(3);

        assertThatThrownBy(() -> electByComparison(led(0, 3, 3)))
                .hasMessageContainingAll("R17", "without record 3");
    }

    @Test
    void aComparisonIsNotRecordedAsUncleanWithoutALoss() {
        assertThatThrownBy(() -> electByComparison(led(0, 1, 1)))
                .hasMessageContainingAll("R17", "nothing was lost");
    }

    @Test
    void aPartitionMayStayOfflineOnlyIfItsLogsConflictAndNoneShowsTheElection() {
        PartitionImage image = led(0, 4, 3);
        truth.decided(image);
        assertThatThrownBy(() -> truth.checkMayBeUndecidable(image))
                .as("equal logs")
                .hasMessageContaining("no comparison decides");

        logs[0].append(1, 10);
        logs[1].append(2, 11);
        truth.checkMayBeUndecidable(image);

        logs[1].append(3, 12);
        assertThatThrownBy(() -> truth.checkMayBeUndecidable(image))
                .as("a record of the election's epoch")
                .hasMessageContaining("no comparison decides");
    }

    @Test
    void aRestoredRecordBeforeTheLogStartOfALossyWinnerMayBeAcknowledged() {
        CommittedLog committed = committed();
        ReplicaLog winner = log(6);
        winner.inferStart(4);
        committed.keepOnly(winner, Long.MAX_VALUE);
        ReplicaLog restored = log(10);

        assertThat(committed.confirms(restored, 6, 3, 3)).isTrue();
        assertThat(committed.confirms(restored, 6, 3, 4)).as("another value").isFalse();
        assertThat(committed.confirms(restored, 3, 3, 3)).as("at the high watermark").isFalse();
        assertThat(committed.confirms(winner, 6, 3, 3)).as("not in the leader's log").isFalse();
        assertThat(committed.confirms(restored, 10, 6, 6)).as("lost in the election").isFalse();
    }

    @Override
    public ReplicaLog log(int node, int partition) {
        return logs[node];
    }

    @Override
    public boolean isWhole(int node) {
        return true;
    }

    @Override
    public long brokerEpoch(int node) {
        return 1;
    }
}
