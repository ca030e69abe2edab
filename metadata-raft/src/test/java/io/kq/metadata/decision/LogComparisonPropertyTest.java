package io.kq.metadata.decision;

import static io.kq.metadata.decision.PartitionHistory.REPLICAS;
import static io.kq.metadata.decision.PartitionHistory.commonPrefix;
import static io.kq.metadata.image.Images.TOPIC;
import static io.kq.metadata.image.Images.with;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.metadata.decision.LogComparison.DeleteFirst;
import io.kq.metadata.decision.LogComparison.Elect;
import io.kq.metadata.decision.LogComparison.Verdict;
import io.kq.metadata.decision.LogSurvey.Answer;
import io.kq.metadata.decision.PartitionHistory.Log;
import io.kq.metadata.decision.ReplicaReport.Knowledge;
import io.kq.metadata.image.Images;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.record.FeatureLevel;
import io.kq.metadata.record.MetadataRecord.FeatureLevelChanged;
import io.kq.metadata.record.MetadataRecord.TopicCreated;
import io.kq.metadata.record.PartitionState;
import io.kq.runtime.Seeds;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the comparison, which sees only reports, against full histories (R17). */
class LogComparisonPropertyTest {

    private static final int SEEDS = Seeds.count(10_000);
    private static final MetadataImage BROKERS =
            with(
                    Images.withBrokers(0, 1, 2),
                    new FeatureLevelChanged(FeatureLevel.METADATA, FeatureLevel.METADATA_0_3));

    private MetadataImage cluster = BROKERS;

    @Test
    void crashesLoseNoCommittedRecordAndUndoNoDeletion() {
        for (long seed = 1; seed <= SEEDS; seed++) {
            PartitionHistory history = new PartitionHistory(seed);
            int deleted = history.deletedTo();

            Elect elect = elect(seed, history, id -> history.log(id).report());

            assertKeeps(seed, history, elect, history.committed().size());
            assertThat(elect.losesRecords()).as("seed %d: %s", seed, elect).isFalse();
            assertThat(elect.leader().log().startOffset())
                    .as("seed %d", seed)
                    .isBetween((long) deleted, (long) history.committed().size());
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {FeatureLevel.METADATA_SCALE, FeatureLevel.METADATA_0_3})
    void restoredDisksLoseNoCommittedRecordThatAReplicaStillHas(int bootstrapLevel) {
        cluster = with(BROKERS, new FeatureLevelChanged(FeatureLevel.DEFAULTS, bootstrapLevel));
        int elections = 0;
        for (long seed = 1; seed <= SEEDS; seed++) {
            PartitionHistory history = new PartitionHistory(seed);
            history.isr().forEach(history::restore);
            List<Integer> kept = REPLICAS.stream().map(history::committedOn).toList();

            if (verdict(history, id -> history.log(id).report()) instanceof Elect elect) {
                elections++;
                for (int id : REPLICAS) {
                    if (kept.get(id) > history.log(id).start()) {
                        assertKeeps(seed, history, elect, kept.get(id));
                    }
                }
            }
        }
        assertThat(elections).isGreaterThan(SEEDS * 3 / 4);
    }

    /** Version 0.2.0 saves no mark. */
    @Test
    void crashesOfAMixedClusterLoseNoCommittedRecord() {
        for (long seed = 1; seed <= SEEDS; seed++) {
            PartitionHistory history = new PartitionHistory(seed);
            long oldNodes = 1 + seed % 7;

            Elect elect =
                    elect(
                            seed,
                            history,
                            id -> {
                                ReplicaReport report = history.log(id).report();
                                return ((oldNodes >> id) & 1) == 0 ? report : withoutMark(report);
                            });

            assertKeeps(seed, history, elect, history.committed().size());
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

    private static void assertKeeps(long seed, PartitionHistory history, Elect elect, long end) {
        if (end > 0 && !history.wasDeleted((int) end - 1)) {
            Log leader = history.log(elect.leader().brokerId());
            assertThat((long) commonPrefix(leader.epochs(), history.committed()))
                    .as(
                            "seed %d: %s of %s",
                            seed, elect, REPLICAS.stream().map(history::log).toList())
                    .isGreaterThanOrEqualTo(end);
        }
    }

    private Elect elect(long seed, PartitionHistory history, IntFunction<ReplicaReport> reports) {
        Verdict verdict = verdict(history, reports);
        assertThat(verdict)
                .as("seed %d: %s", seed, REPLICAS.stream().map(reports::apply).toList())
                .isInstanceOf(Elect.class);
        return (Elect) verdict;
    }

    /** After the deletion that the first verdict may ask for. */
    private Verdict verdict(PartitionHistory history, IntFunction<ReplicaReport> reports) {
        if (compare(history, reports) instanceof DeleteFirst first) {
            history.deleteBefore(first.leader().brokerId(), (int) first.startOffset());
        }
        return compare(history, reports);
    }

    private Verdict compare(PartitionHistory history, IntFunction<ReplicaReport> reports) {
        // A cluster with an older broker has not been upgraded, and records none.
        boolean upgraded = REPLICAS.stream().allMatch(id -> reports.apply(id).mark().isPresent());
        int lateCommitEpoch = upgraded ? history.lateCommitEpoch() : 0;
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
                        history.uncleanElectionEpoch(),
                        lateCommitEpoch,
                        0);
        MetadataImage image =
                with(cluster, new TopicCreated(TOPIC, "t", List.of(state), Map.of(), false, 1));
        List<Answer> answers =
                REPLICAS.stream().map(id -> new Answer(id, 100 + id, reports.apply(id))).toList();
        return new LogComparison(image.topic("t").orElseThrow().partitions().get(0), answers, image)
                .verdict();
    }

    private static ReplicaReport withoutMark(ReplicaReport report) {
        return new ReplicaReport(
                true,
                report.startOffset(),
                report.endOffset(),
                report.lastEpoch(),
                report.epochs(),
                report.knowledge());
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
