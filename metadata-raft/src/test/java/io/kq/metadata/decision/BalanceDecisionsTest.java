package io.kq.metadata.decision;

import static io.kq.metadata.image.PartitionImage.NO_LEADER;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.metadata.image.Images;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.PartitionImage;
import io.kq.metadata.record.BalancerRun;
import io.kq.metadata.record.FeatureLevel;
import io.kq.metadata.record.MetadataRecord;
import io.kq.metadata.record.MetadataRecord.BalancerRunChanged;
import io.kq.metadata.record.MetadataRecord.FeatureLevelChanged;
import io.kq.metadata.record.MetadataRecord.TopicCreated;
import io.kq.metadata.record.PartitionMove;
import io.kq.metadata.record.PartitionState;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.balance.BalanceCommand;
import io.kq.protocol.balance.BalanceCommand.Action;
import io.kq.protocol.balance.MoveReason;
import io.kq.runtime.RandomSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Which moves are reverted. The partition is being reassigned from brokers 0 and 1 to 0 and 2. */
class BalanceDecisionsTest {

    private static final TopicIdPartition PARTITION = new TopicIdPartition(Images.TOPIC, 0);
    private static final List<Integer> ORIGINAL = List.of(0, 1);

    private static final List<BalanceOperation> REVERTS =
            List.of(
                    new BalanceOperation.Control(BalanceCommand.of(Action.CANCEL)),
                    new BalanceOperation.Advance(List.of(), List.of(PARTITION), Optional.empty()));

    private static PartitionState moving(
            int leader, List<Integer> isr, List<Integer> elr, List<Integer> unclean) {
        return new PartitionState(
                List.of(0, 2, 1), isr, elr, leader, 0, 0, List.of(2), List.of(1), unclean, 0, 0, 0);
    }

    private static List<PartitionImage> afterEachRevert(
            PartitionState state, List<Integer> movedFrom) {
        PartitionMove move =
                new PartitionMove(
                        PARTITION, movedFrom, List.of(0, 2), MoveReason.REPLICA_COUNT, "", 1);
        MetadataImage image =
                Images.with(
                        Images.withBrokers(0, 1, 2, 3),
                        new FeatureLevelChanged(FeatureLevel.METADATA, FeatureLevel.METADATA_SCALE),
                        new TopicCreated(
                                Images.TOPIC,
                                "t",
                                List.of(state),
                                Map.of("min.insync.replicas", "2"),
                                false,
                                1),
                        new BalancerRunChanged(new BalancerRun(true, 0, List.of(move), 0, 0)));
        Turn turn = new Turn(1, 1, RandomSource.seeded(1));
        return REVERTS.stream()
                .map(revert -> revert.decide(image, turn).records().toArray(MetadataRecord[]::new))
                .map(records -> Images.with(image, records).partition(PARTITION).orElseThrow())
                .toList();
    }

    @Test
    void aCopyThatHasNotCaughtUpIsDropped() {
        assertThat(afterEachRevert(moving(0, ORIGINAL, List.of(), List.of()), ORIGINAL))
                .extracting(PartitionImage::replicas)
                .containsOnly(ORIGINAL);
    }

    @Test
    void theOnlyReplicaThatHasAllCommittedRecordsStays() {
        assertThat(afterEachRevert(moving(NO_LEADER, List.of(1), List.of(2), List.of(1)), ORIGINAL))
                .extracting(PartitionImage::elr)
                .containsOnly(List.of(2));
    }

    @Test
    void aCopyThatSurvivorsAreComparedWithStays() {
        assertThat(
                        afterEachRevert(
                                moving(NO_LEADER, List.of(1), List.of(), List.of(1, 2)), ORIGINAL))
                .allMatch(PartitionImage::isReassigning);
    }

    @Test
    void anOperatorsReassignmentToTheSameTargetIsLeftAlone() {
        assertThat(afterEachRevert(moving(0, ORIGINAL, List.of(), List.of()), List.of(0, 3)))
                .extracting(PartitionImage::targetReplicas)
                .containsOnly(List.of(0, 2));
    }
}
