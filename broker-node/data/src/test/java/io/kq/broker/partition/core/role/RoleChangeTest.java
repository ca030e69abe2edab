package io.kq.broker.partition.core.role;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.partition.core.follower.LogEnds;
import io.kq.broker.partition.core.memory.CheckpointEntry;
import io.kq.broker.partition.core.role.RoleChange.Activity;
import io.kq.metadata.image.PartitionImage;
import io.kq.metadata.placement.PartitionChange;
import io.kq.metadata.record.FeatureLevel;
import io.kq.protocol.history.HistoryMark;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The replica on node 1 has offsets 0 to 99, the last of epoch 5. */
class RoleChangeTest {

    private static final Activity IDLE = new Activity(-1, false, false);
    private static final LogEnds LOG = new LogEnds(0, 100, 100, 5);
    private static final ReplicaState NEW = ReplicaState.of(CheckpointEntry.NONE);

    private static PartitionImage partition(int leader, int epoch, int uncleanEpoch, int member) {
        List<Integer> none = List.of();
        return new PartitionImage(
                List.of(1, 2),
                List.of(member),
                none,
                leader,
                epoch,
                20,
                none,
                none,
                none,
                uncleanEpoch,
                0,
                0);
    }

    private static RoleChange elected(
            int epoch, int uncleanEpoch, ReplicaState state, LogEnds log) {
        return RoleChange.next(
                1,
                partition(1, epoch, uncleanEpoch, 1),
                IDLE,
                state,
                log,
                FeatureLevel.METADATA_SCALE);
    }

    @Test
    void triesToMarkItsLogWithTheHistoryBeforeItLeads() {
        ReplicaState committed = NEW.leading(7, 100);

        assertThat(elected(8, 8, committed, LOG)).isEqualTo(RoleChange.SAVE_HISTORY_MARK);
        assertThat(elected(8, 8, committed.triedMark(8), LOG)).isEqualTo(RoleChange.LEAD);
        assertThat(elected(8, 8, committed, LOG.marked(HistoryMark.reaching(8))))
                .isEqualTo(RoleChange.LEAD);
    }

    @Test
    void anOrdinaryFailoverWritesNothing() {
        assertThat(elected(8, 0, NEW.leading(7, 90), LOG)).isEqualTo(RoleChange.LEAD);
        assertThat(elected(8, 0, NEW.leading(5, 100), LOG)).isEqualTo(RoleChange.LEAD);
    }

    @Test
    void triesOnceToMarkUncommittedRecordsAfterAMissedEpoch() {
        ReplicaState state = NEW.leading(6, 90);

        assertThat(elected(8, 0, state, LOG)).isEqualTo(RoleChange.SAVE_HISTORY_MARK);
        assertThat(elected(8, 0, state.triedMark(8), LOG)).isEqualTo(RoleChange.LEAD);
    }

    @Test
    void waitsForALateCommitToBeRecordedOnceTheClusterIsUpgraded() {
        ReplicaState marked = NEW.leading(6, 90).triedMark(8);
        PartitionImage elected = partition(1, 8, 0, 1);

        assertThat(upgraded(elected, marked)).isEqualTo(RoleChange.ANNOUNCE_LATE_COMMIT);
        assertThat(upgraded(new PartitionChange(elected).commitsLate().build(), marked))
                .isEqualTo(RoleChange.LEAD);
        assertThat(upgraded(partition(1, 8, 8, 1), marked)).isEqualTo(RoleChange.LEAD);
        assertThat(upgraded(elected, NEW.leading(7, 90))).isEqualTo(RoleChange.LEAD);
    }

    /** Nothing tells it whether the partition once had other replicas. */
    @Test
    void aSingleReplicaMarksAndAnnouncesOldRecordsUnlessItKnowsThemToBeCommitted() {
        PartitionImage single = new PartitionImage(List.of(1), List.of(1), List.of(), 1, 8, 20);

        assertThat(upgraded(single, NEW)).isEqualTo(RoleChange.SAVE_HISTORY_MARK);
        assertThat(upgraded(single, NEW.triedMark(8))).isEqualTo(RoleChange.ANNOUNCE_LATE_COMMIT);
        assertThat(upgraded(single, NEW.leading(6, 100))).isEqualTo(RoleChange.LEAD);
    }

    /** The replicas that saved the first marks may have been moved away. */
    @Test
    void aLaterLeaderMarksItsLogIfItDoesNotShowTheLastLateCommit() {
        PartitionImage late = new PartitionChange(partition(2, 7, 0, 1)).commitsLate().build();
        PartitionImage elected = new PartitionChange(late).electByComparison(1, false, 1).build();
        ReplicaState committed = NEW.leading(7, 100);
        LogEnds marked = LOG.marked(HistoryMark.reaching(7));

        assertThat(upgraded(elected, committed)).isEqualTo(RoleChange.SAVE_HISTORY_MARK);
        assertThat(upgraded(elected, committed.triedMark(8))).isEqualTo(RoleChange.LEAD);
        assertThat(RoleChange.next(1, elected, IDLE, committed, marked, FeatureLevel.METADATA_0_3))
                .isEqualTo(RoleChange.LEAD);
    }

    private static RoleChange upgraded(PartitionImage partition, ReplicaState state) {
        return RoleChange.next(1, partition, IDLE, state, LOG, FeatureLevel.METADATA_0_3);
    }

    @Test
    void confirmsAnInferredLogStartBeforeItLeads() {
        LogEnds inferred = LOG.marked(HistoryMark.NONE.withInferredStart());

        assertThat(elected(8, 0, NEW.leading(7, 100), inferred))
                .isEqualTo(RoleChange.SAVE_HISTORY_MARK);
    }

    @Test
    void aFailedReplicaIsFetchedAgainOnlyIfAnotherLeadsWithoutIt() {
        assertThat(FailedRole.of(1, partition(2, 8, 0, 2))).isEqualTo(FailedRole.FETCH_AGAIN);
        assertThat(FailedRole.of(1, partition(-1, 8, 0, 2))).isEqualTo(FailedRole.KEEP);
        assertThat(FailedRole.of(1, partition(1, 8, 0, 1))).isEqualTo(FailedRole.HAND_OVER);
        assertThat(
                        FailedRole.of(
                                1,
                                new PartitionImage(
                                        List.of(1, 2), List.of(2), List.of(1), 2, 8, 20)))
                .isEqualTo(FailedRole.REPORT_FAILURE);
    }
}
