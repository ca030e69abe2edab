package io.kq.metadata.decision;

import static io.kq.metadata.decision.Reports.knows;
import static io.kq.metadata.decision.Reports.log;
import static io.kq.metadata.decision.Reports.marked;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.metadata.decision.LogComparison.Elect;
import io.kq.metadata.decision.LogSurvey.Answer;
import io.kq.metadata.image.Images;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.PartitionImage;
import io.kq.metadata.record.FeatureLevel;
import io.kq.metadata.record.MetadataRecord.FeatureLevelChanged;
import io.kq.protocol.history.HistoryMark;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Broker 1 has lost its records before offset 60, and wins an unclean election. */
class LostSegmentsElectionTest {

    private static final PartitionImage OFFLINE =
            new PartitionImage(List.of(0, 1), List.of(0), List.of(), -1, 5, 9);
    private static final Answer INTACT = marked(log(0, 0, 100, knows(90)), HistoryMark.NONE);
    private static final Answer SHORT = log(1, 60, 100, knows(90));

    private static MetadataImage cluster(int level) {
        return Images.with(
                Images.withBrokers(0, 1), new FeatureLevelChanged(FeatureLevel.METADATA, level));
    }

    private static PartitionImage afterFirstElection(int level) {
        return ElectionDecisions.ledUncleanly(
                OFFLINE, marked(SHORT, HistoryMark.NONE.withInferredStart()), cluster(level));
    }

    @Test
    void theLossIsRecordedOnlyIfAllNodesCanReadThat() {
        assertThat(afterFirstElection(FeatureLevel.METADATA_0_3).lostBeforeOffset()).isZero();
        assertThat(afterFirstElection(FeatureLevel.METADATA_0_4).lostBeforeOffset()).isEqualTo(60);
    }

    @Test
    void theWinnerOfTheNextUncleanElectionKeepsTheLostRecordsAfterACrash() {
        MetadataImage image = cluster(FeatureLevel.METADATA_0_4);
        PartitionImage first = afterFirstElection(FeatureLevel.METADATA_0_4);
        Answer confirmed = marked(SHORT, HistoryMark.reaching(first.leaderEpoch()));
        PartitionImage second = ElectionDecisions.ledUncleanly(first, INTACT, image);
        PartitionImage crashed =
                new PartitionImage(
                        second.replicas(),
                        List.of(0),
                        List.of(),
                        -1,
                        second.leaderEpoch() + 1,
                        20,
                        List.of(),
                        List.of(),
                        List.of(0),
                        second.uncleanElectionEpoch(),
                        0,
                        second.lostBeforeOffset());

        assertThat(new LogComparison(crashed, List.of(INTACT, confirmed), image).verdict())
                .isEqualTo(new Elect(INTACT, true));
    }
}
