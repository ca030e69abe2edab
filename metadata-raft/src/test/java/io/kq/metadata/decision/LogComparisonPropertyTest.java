package io.kq.metadata.decision;

import static io.kq.metadata.decision.PartitionHistory.REPLICAS;
import static io.kq.metadata.decision.PartitionHistory.commonPrefix;
import static io.kq.metadata.image.Images.TOPIC;
import static io.kq.metadata.image.Images.with;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.metadata.decision.LogComparison.Elect;
import io.kq.metadata.decision.LogComparison.Verdict;
import io.kq.metadata.decision.LogSurvey.Answer;
import io.kq.metadata.decision.PartitionHistory.Log;
import io.kq.metadata.decision.ReplicaReport.Knowledge;
import io.kq.metadata.image.Images;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.record.MetadataRecord.TopicCreated;
import io.kq.metadata.record.PartitionState;
import io.kq.runtime.Seeds;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;

/** Checks the comparison, which sees only reports, against full histories (R17). */
class LogComparisonPropertyTest {

    private static final int SEEDS = Seeds.count(10_000);
    private static final MetadataImage BROKERS = Images.withBrokers(0, 1, 2);

    @Test
    void crashesLoseNoCommittedRecord() {
        for (long seed = 1; seed <= SEEDS; seed++) {
            PartitionHistory history = new PartitionHistory(seed);

            Elect elect = elect(seed, history, id -> history.log(id).report());

            assertKeeps(seed, history, elect, history.committed().size());
            if (!elect.losesRecords()) {
                assertThat(elect.leader().log().startOffset())
                        .as("seed %d: skips no offset unnoticed", seed)
                        .isLessThanOrEqualTo(history.committed().size());
            }
        }
    }

    @Test
    void restoredDisksLoseNoRecordThatAReplicaRemembersAsCommitted() {
        for (long seed = 1; seed <= SEEDS; seed++) {
            PartitionHistory history = new PartitionHistory(seed);
            history.isr().forEach(history::restore);

            Elect elect = elect(seed, history, id -> history.log(id).report());

            for (int id : REPLICAS) {
                Knowledge saved = history.log(id).saved();
                if (saved.watermarkEpoch() >= history.uncleanElectionEpoch()
                        && !looksLikeADeletion(history, elect.leader(), saved.highWatermark())) {
                    assertKeeps(seed, history, elect, saved.highWatermark());
                }
            }
        }
    }

    /** Version 0.1.0 reports only the offsets and the last epoch of a log. */
    @Test
    void aMixedClusterElectsALogThatReachesTheCommittedOffset() {
        for (long seed = 1; seed <= SEEDS; seed++) {
            PartitionHistory history = new PartitionHistory(seed);
            long oldNodes = 1 + seed % 7;

            Elect elect =
                    elect(
                            seed,
                            history,
                            id -> {
                                ReplicaReport report = history.log(id).report();
                                return ((oldNodes >> id) & 1) == 0 ? report : withoutEpochs(report);
                            });

            if (history.committed().size() > history.deletedTo()) {
                assertThat(elect.leader().log().endOffset())
                        .as("seed %d", seed)
                        .isGreaterThanOrEqualTo(history.committed().size());
            }
        }
    }

    /**
     * The documented limit: until a record is written after an unclean election, a member restored
     * from before it looks like one that deleted these offsets and crashed before its checkpoint.
     */
    private static boolean looksLikeADeletion(PartitionHistory history, Answer leader, long end) {
        int election = history.uncleanElectionEpoch();
        return history.isr().contains(leader.brokerId())
                && leader.log().knowledge().watermarkEpoch() < election
                && leader.log().startOffset() >= end
                && REPLICAS.stream()
                        .allMatch(id -> history.log(id).report().lastEpoch() < election);
    }

    private static void assertKeeps(long seed, PartitionHistory history, Elect elect, long end) {
        if (end > history.deletedTo()) {
            Log leader = history.log(elect.leader().brokerId());
            assertThat((long) commonPrefix(leader.epochs(), history.committed()))
                    .as("seed %d: committed records on %s", seed, elect)
                    .isGreaterThanOrEqualTo(end);
        }
    }

    private static Elect elect(
            long seed, PartitionHistory history, IntFunction<ReplicaReport> reports) {
        PartitionState state =
                new PartitionState(
                        REPLICAS,
                        history.isr().subList(0, 1),
                        List.of(),
                        -1,
                        history.leaderEpoch() + 1,
                        100,
                        List.of(),
                        List.of(),
                        history.isr(),
                        history.uncleanElectionEpoch());
        MetadataImage image =
                with(BROKERS, new TopicCreated(TOPIC, "t", List.of(state), Map.of(), false, 1));
        List<Answer> answers =
                REPLICAS.stream().map(id -> new Answer(id, 100 + id, reports.apply(id))).toList();
        Verdict verdict =
                new LogComparison(
                                image.topic("t").orElseThrow().partitions().get(0), answers, image)
                        .verdict();
        assertThat(verdict).as("seed %d: %s", seed, answers).isInstanceOf(Elect.class);
        return (Elect) verdict;
    }

    private static ReplicaReport withoutEpochs(ReplicaReport report) {
        return new ReplicaReport(
                true,
                report.startOffset(),
                report.endOffset(),
                report.lastEpoch(),
                List.of(),
                new Knowledge(0, 0, List.of()));
    }
}
