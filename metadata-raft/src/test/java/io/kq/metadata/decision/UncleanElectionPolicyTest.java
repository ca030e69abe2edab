package io.kq.metadata.decision;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.metadata.decision.LogSurvey.Answer;
import io.kq.metadata.decision.ReplicaReport.Knowledge;
import io.kq.metadata.image.Images;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.record.FeatureLevel;
import io.kq.metadata.record.MetadataRecord.FeatureLevelChanged;
import io.kq.metadata.record.MetadataRecord.PartitionChanged;
import io.kq.metadata.record.MetadataRecord.TopicConfigChanged;
import io.kq.metadata.record.PartitionState;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.TopicPartition;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What changes between a survey and its decision, and what takes precedence over the election. */
class UncleanElectionPolicyTest {

    private static final int PARTITION_EPOCH = 1;

    private final UncleanElectionPolicy policy = new UncleanElectionPolicy(true);

    /** All three replicas are up, and the partition has no leader. Broker 1 is the ISR. */
    private static MetadataImage image(int level, List<Integer> elr, List<Integer> unclean) {
        PartitionState state =
                new PartitionState(
                        List.of(1, 2, 3),
                        List.of(1),
                        elr,
                        -1,
                        1,
                        PARTITION_EPOCH,
                        List.of(),
                        List.of(),
                        unclean,
                        0,
                        0,
                        0);
        return Images.with(
                Images.withBrokers(1, 2, 3),
                new FeatureLevelChanged(FeatureLevel.METADATA, level),
                Images.topic(Images.TOPIC, "t", 1, 1, 2, 3),
                new PartitionChanged(Images.TOPIC, 0, state));
    }

    private static MetadataImage afterACrashOfTheIsr(int level) {
        return image(level, List.of(), List.of(1));
    }

    /** Reports of the brokers from 1 on, with these log end offsets. Negative: unreadable. */
    private static List<LogSurvey> survey(MetadataImage image, int partitionEpoch, long... ends) {
        Answer[] reports = new Answer[ends.length];
        for (int i = 0; i < ends.length; i++) {
            ReplicaReport log =
                    ends[i] < 0
                            ? ReplicaReport.unreadable(Knowledge.NONE)
                            : new ReplicaReport(true, 0, ends[i], 0, List.of(), Knowledge.NONE);
            reports[i] = new Answer(i + 1, image.broker(i + 1).orElseThrow().brokerEpoch(), log);
        }
        return List.of(
                new LogSurvey(
                        new TopicIdPartition(Images.TOPIC, 0),
                        partitionEpoch,
                        Arrays.asList(reports)));
    }

    private Decision<List<ElectionResult>> elect(MetadataImage image, long... ends) {
        return policy.elect(survey(image, PARTITION_EPOCH, ends), image);
    }

    @Test
    void electsTheLargestReadableLogAndSaysWhatIsLost() {
        Decision<List<ElectionResult>> decision = elect(afterACrashOfTheIsr(3), -1, 5, 9);

        assertThat(decision.records()).hasSize(1);
        assertThat(decision.reply())
                .containsExactly(
                        new ElectionResult(
                                new TopicPartition("t", 0),
                                true,
                                3,
                                9,
                                List.of(1),
                                Optional.empty()));
    }

    @Test
    void electsNobodyBelowLevelThree() {
        assertThat(elect(afterACrashOfTheIsr(2), -1, 5, 9).records()).isEmpty();
    }

    @Test
    void electsNoUnreadableLog() {
        assertThat(elect(afterACrashOfTheIsr(3), -1, -1, -1).records()).isEmpty();
    }

    @Test
    void yieldsToACleanCandidate() {
        assertThat(elect(image(3, List.of(), List.of()), -1, 5, 9).records()).isEmpty();
        assertThat(elect(image(3, List.of(2), List.of(1)), -1, 5, 9).records()).isEmpty();
    }

    @Test
    void yieldsToTheComparisonOfLogs() {
        assertThat(elect(afterACrashOfTheIsr(3), 9, 5, 5).records()).isEmpty();
    }

    @Test
    void ignoresASurveyOfAnEarlierPartitionEpoch() {
        MetadataImage image = afterACrashOfTheIsr(3);

        assertThat(policy.elect(survey(image, PARTITION_EPOCH - 1, -1, 5, 9), image).records())
                .isEmpty();
    }

    /** Broker 3 may still delete its log, if the metadata that it lacks removes its replica. */
    @Test
    void neitherItNorAComparisonDecidesWhileABrokerReportsInAnEarlierLeaderEpoch() {
        MetadataImage image = afterACrashOfTheIsr(3);

        assertThat(compared(image, 0)).isEqualTo(new LogComparison.Wait(List.of(3)));
        assertThat(policy.elect(surveyIn(image, 0), image).records()).isEmpty();
        assertThat(compared(image, 1)).isInstanceOf(LogComparison.Elect.class);
    }

    private static LogComparison.Verdict compared(MetadataImage image, int leaderEpoch) {
        return ElectionDecisions.electByComparison(surveyIn(image, leaderEpoch), image)
                .reply()
                .get(0)
                .verdict();
    }

    /** Broker 3 has the largest log, and reports it in this leader epoch. */
    private static List<LogSurvey> surveyIn(MetadataImage image, int leaderEpoch) {
        LogSurvey all = survey(image, PARTITION_EPOCH, 5, 5, 9).get(0);
        List<Answer> answers = all.answers();
        Answer last = answers.get(2);
        Answer dated = new Answer(3, last.brokerEpoch(), last.log().madeIn(leaderEpoch));
        return List.of(
                new LogSurvey(
                        all.partition(),
                        PARTITION_EPOCH,
                        List.of(answers.get(0), answers.get(1), dated)));
    }

    @Test
    void ignoresATopicThatHasDisabledItSinceTheSurvey() {
        MetadataImage image =
                Images.with(
                        afterACrashOfTheIsr(3),
                        new TopicConfigChanged(
                                Images.TOPIC,
                                "unclean.leader.election.enable",
                                Optional.of("false")));

        assertThat(elect(image, -1, 5, 9).records()).isEmpty();
    }
}
