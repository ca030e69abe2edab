package io.kq.metadata.decision;

import static io.kq.metadata.image.Images.TOPIC;
import static io.kq.metadata.image.Images.with;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.metadata.decision.LogComparison.Elect;
import io.kq.metadata.decision.LogComparison.Undecidable;
import io.kq.metadata.decision.LogComparison.Verdict;
import io.kq.metadata.decision.LogComparison.Wait;
import io.kq.metadata.decision.LogSurvey.Answer;
import io.kq.metadata.decision.ReplicaReport.EpochStart;
import io.kq.metadata.decision.ReplicaReport.Knowledge;
import io.kq.metadata.decision.ReplicaReport.Outage;
import io.kq.metadata.image.Images;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.record.MetadataRecord.BrokerFenced;
import io.kq.metadata.record.MetadataRecord.TopicCreated;
import io.kq.metadata.record.PartitionState;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Broker 0 was the last in-sync replica and restarted uncleanly. */
class LogComparisonTest {

    private static final long FENCED_AT = 77;

    private MetadataImage image =
            with(
                    Images.withBrokers(0, 1, 2),
                    new TopicCreated(
                            TOPIC,
                            "t",
                            List.of(
                                    new PartitionState(
                                            List.of(0, 1, 2),
                                            List.of(0),
                                            List.of(),
                                            -1,
                                            5,
                                            9,
                                            List.of(),
                                            List.of(),
                                            List.of(0),
                                            0)),
                            Map.of(),
                            false,
                            1));

    @Test
    void replicaOutsideTheIsrLeadsIfTheLastMemberWentBack() {
        Answer complete = log(1, 0, 1000, knows(1000));

        assertThat(verdict(log(0, 0, 100, knows(100)), complete, log(2, 0, 900, knows(900))))
                .isEqualTo(new Elect(complete, false));
    }

    @Test
    void waitsForAReplicaThatMayHaveMore() {
        fence(2);

        assertThat(verdict(log(0, 0, 100, knows(100)), log(1, 0, 100, knows(100))))
                .isEqualTo(new Wait(List.of(2)));
    }

    @Test
    void doesNotWaitForAReplicaThatHasBeenDownSinceBefore() {
        fence(2);
        Answer witness = log(0, 0, 100, new Knowledge(100, 3, List.of(new Outage(2, FENCED_AT))));

        assertThat(verdict(witness, log(1, 0, 50, knows(50)))).isEqualTo(new Elect(witness, false));
    }

    @Test
    void anEarlierOutageSaysNothingAboutThisOne() {
        fence(2);
        Answer oldCopy =
                log(0, 0, 100, new Knowledge(100, 3, List.of(new Outage(2, FENCED_AT - 1))));

        assertThat(verdict(oldCopy, log(1, 0, 50, knows(50)))).isEqualTo(new Wait(List.of(2)));
    }

    @Test
    void uncommittedRecordsOfALaterEpochDoNotWin() {
        Answer member = log(0, 0, 100, knows(80));
        Answer deposed =
                new Answer(
                        1,
                        101,
                        new ReplicaReport(
                                true,
                                0,
                                120,
                                4,
                                List.of(new EpochStart(3, 0), new EpochStart(4, 80)),
                                knows(80)));

        assertThat(verdict(member, deposed, log(2, 0, 10, knows(10))))
                .isEqualTo(new Elect(member, false));
    }

    @Test
    void aDeletionOutlivesACopyFromBeforeIt() {
        Answer trimmed = log(1, 60, 100, knows(100));

        assertThat(verdict(log(0, 0, 100, knows(100)), trimmed, log(2, 0, 10, knows(10))))
                .isEqualTo(new Elect(trimmed, false));
    }

    @Test
    void aDeletionOfEverythingOutlivesACopyFromBeforeIt() {
        Answer empty =
                new Answer(1, 101, new ReplicaReport(true, 100, 100, -1, List.of(), knows(100)));

        assertThat(verdict(log(0, 0, 100, knows(100)), empty, log(2, 0, 10, knows(10))))
                .isEqualTo(new Elect(empty, false));
    }

    @Test
    void lossOnEveryReplicaIsReported() {
        Answer longest = log(0, 0, 100, knows(150));

        assertThat(verdict(longest, log(1, 0, 90, knows(90)), log(2, 0, 10, knows(10))))
                .isEqualTo(new Elect(longest, true));
    }

    @Test
    void aDamagedLogThatHadMoreLeavesTheChoiceToTheOperator() {
        Answer damaged = new Answer(1, 101, ReplicaReport.unreadable(knows(1000)));

        assertThat(verdict(log(0, 0, 100, knows(100)), damaged, log(2, 0, 10, knows(10))))
                .isEqualTo(new Undecidable());
    }

    private void fence(int broker) {
        image = with(image, new BrokerFenced(broker, 100 + broker, FENCED_AT));
    }

    private Verdict verdict(Answer... answers) {
        return new LogComparison(
                        image.topic("t").orElseThrow().partitions().get(0), List.of(answers), image)
                .verdict();
    }

    private static Knowledge knows(long highWatermark) {
        return new Knowledge(highWatermark, 3, List.of());
    }

    private static Answer log(int broker, long start, long end, Knowledge knowledge) {
        return new Answer(
                broker,
                100 + broker,
                new ReplicaReport(
                        true, start, end, 3, List.of(new EpochStart(3, start)), knowledge));
    }
}
