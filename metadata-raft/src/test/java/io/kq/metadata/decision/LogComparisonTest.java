package io.kq.metadata.decision;

import static io.kq.metadata.decision.Reports.epoch;
import static io.kq.metadata.decision.Reports.knows;
import static io.kq.metadata.decision.Reports.log;
import static io.kq.metadata.decision.Reports.marked;
import static io.kq.metadata.decision.Reports.withoutEpochs;
import static io.kq.metadata.image.Images.TOPIC;
import static io.kq.metadata.image.Images.with;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.metadata.decision.LogComparison.DeleteFirst;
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
import io.kq.metadata.image.PartitionImage;
import io.kq.metadata.record.FeatureLevel;
import io.kq.metadata.record.MetadataRecord.BrokerFenced;
import io.kq.metadata.record.MetadataRecord.FeatureLevelChanged;
import io.kq.metadata.record.MetadataRecord.TopicCreated;
import io.kq.metadata.record.PartitionState;
import io.kq.protocol.history.HistoryMark;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Broker 0 was the last in-sync replica and restarted uncleanly. Reports are those of version 0.2.0
 * unless they are {@link Reports#marked}.
 */
class LogComparisonTest {

    private static final long FENCED_AT = 77;
    private static final HistoryMark NONE = HistoryMark.NONE;

    /** The epoch of the unclean election, in the tests that have one. */
    private static final int UNCLEAN = 11;

    private MetadataImage image = image(List.of(0, 1, 2), 0);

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

    @Test
    void aTrimmedLogOfOlderEpochsDoesNotHoldNewerRecords() {
        afterUncleanElection();
        Answer current = log(0, 0, 12, knows(12, 11), epoch(0, 0), epoch(11, 9));
        Answer old = log(1, 13, 29, knows(29, 2), epoch(2, 13));

        assertThat(verdict(current, old)).isEqualTo(new Elect(current, false));
    }

    @Test
    void aDeletionFromBeforeAnUncleanElectionDoesNotReplaceTheWinnersLog() {
        afterUncleanElection();
        Answer winner = log(0, 0, 9, knows(9, 0), epoch(0, 0));

        assertThat(verdict(winner, log(1, 13, 29, knows(29, 2), epoch(2, 13))))
                .isEqualTo(new Elect(winner, false));
        assertThat(verdict(winner, log(1, 29, 29, knows(29, 2))))
                .isEqualTo(new Elect(winner, false));
    }

    @Test
    void aDeletionSinceAnUncleanElectionOutlivesACopyFromBeforeIt() {
        afterUncleanElection();
        Answer empty = log(1, 29, 29, knows(29, 11));

        assertThat(verdict(log(0, 0, 9, knows(9, 0), epoch(0, 0)), empty))
                .isEqualTo(new Elect(empty, false));
    }

    @Test
    void aMemberRestoredFromBeforeAnUncleanElectionLosesToRecordsWrittenSince() {
        afterUncleanElection();
        Answer current = log(1, 0, 12, Knowledge.NONE, epoch(0, 0), epoch(11, 9));

        assertThat(verdict(log(0, 0, 29, knows(29, 2), epoch(0, 0), epoch(2, 9)), current))
                .isEqualTo(new Elect(current, false));
        // The member may instead have deleted everything, and then offsets are used again.
        assertThat(verdict(log(0, 29, 29, knows(29, 2)), current))
                .isEqualTo(new Elect(current, true));
    }

    @Test
    void aTrimmedLogFromBeforeAnUncleanElectionReplacesALostDiskUncleanly() {
        afterUncleanElection();
        Answer old = log(1, 13, 29, knows(29, 2), epoch(2, 13));

        assertThat(verdict(log(0, 0, 0, Knowledge.NONE), old)).isEqualTo(new Elect(old, true));
    }

    /** Without a mark, a restored member reports the same. */
    @Test
    void aWinnerThatCrashedBeforeSavingAnythingKeepsItsDivergingLog() {
        afterUncleanElection();
        Answer winner = log(0, 0, 10, knows(3, 1), epoch(0, 0), epoch(1, 4));

        assertThat(verdict(winner, log(1, 0, 20, knows(3, 0), epoch(0, 0))))
                .isEqualTo(new Elect(winner, false));
    }

    @Test
    void aReportWithoutEpochsIsComparedByItsLastEpoch() {
        afterUncleanElection();
        Answer member = withoutEpochs(0, 0, 12, 11);
        Answer longer = withoutEpochs(1, 0, 29, 11);

        assertThat(verdict(member, withoutEpochs(1, 13, 29, 2)))
                .isEqualTo(new Elect(member, false));
        assertThat(verdict(member, longer)).isEqualTo(new Elect(longer, false));
    }

    @Test
    void theLongestLogFirstDeletesWhatAnotherHasDeleted() {
        Answer trimmed = marked(log(0, 6, 7, knows(7)), NONE);
        Answer longer = marked(log(1, 0, 8, knows(8)), NONE);
        Answer behind = marked(log(2, 0, 1, knows(1)), NONE);
        assertThat(verdict(trimmed, longer, behind)).isEqualTo(new DeleteFirst(longer, 6));

        Answer done = marked(log(1, 6, 8, knows(8)), NONE);
        assertThat(verdict(trimmed, done, behind)).isEqualTo(new Elect(done, false));
    }

    @Test
    void aLongerLogThatCannotDeleteWinsOnlyForRecordsKnownToBeCommitted() {
        Answer trimmed = log(0, 6, 7, knows(7));
        Answer behind = log(2, 0, 1, knows(1));
        Answer committed = log(1, 0, 8, knows(8));

        assertThat(verdict(trimmed, log(1, 0, 8, knows(7)), behind))
                .isEqualTo(new Elect(trimmed, false));
        assertThat(verdict(trimmed, committed, behind)).isEqualTo(new Elect(committed, false));
    }

    @Test
    void aLogThatExtendsTheMembersDoesNotWinWithoutWhatAThirdKnowsToBeCommitted() {
        Answer member = log(0, 0, 10, knows(10, 1), epoch(1, 0));
        Answer deposed = log(1, 0, 30, knows(10, 2), epoch(1, 0), epoch(2, 10));
        Answer witness = log(2, 0, 20, knows(20, 3), epoch(1, 0));

        assertThat(verdict(member, deposed, witness)).isEqualTo(new Elect(witness, false));
    }

    @Test
    void logsWithDifferentCommittedRecordsLeaveTheChoiceToTheOperator() {
        Answer later = marked(log(0, 0, 30, knows(10, 2), epoch(1, 0), epoch(2, 10)), NONE);
        Answer restored = marked(log(1, 0, 20, knows(20, 1), epoch(1, 0)), NONE);

        assertThat(verdict(later, restored, marked(log(2, 0, 0, Knowledge.NONE), NONE)))
                .isEqualTo(new Undecidable());
    }

    /** Rule 46: without its mark, the member has committed nothing since epoch 2, or is a copy. */
    @Test
    void aMembersMarkShowsThatItLedAfterRecordsOfALaterEpochWereWritten() {
        Answer member = log(0, 0, 20, knows(10, 1), epoch(1, 0));
        Answer other = marked(log(1, 0, 30, knows(10, 2), epoch(1, 0), epoch(2, 10)), NONE);
        Answer blank = marked(log(2, 0, 0, Knowledge.NONE), NONE);
        Answer led = marked(member, HistoryMark.reaching(3));

        assertThat(verdict(led, other, blank)).isEqualTo(new Elect(led, false));
        assertThat(verdict(marked(member, NONE), other, blank)).isEqualTo(new Elect(other, false));
    }

    @Test
    void aLaterEpochProvesNothingOnceTheMemberIsKnownToHaveGoneBack() {
        Answer restored = marked(log(0, 0, 5, knows(5, 1), epoch(1, 0)), NONE);
        Answer earlier = marked(log(1, 0, 20, knows(10, 1), epoch(1, 0)), NONE);
        Answer later = marked(log(2, 0, 30, knows(10, 2), epoch(1, 0), epoch(2, 10)), NONE);
        Answer last = marked(later, HistoryMark.reaching(4));

        assertThat(verdict(restored, earlier, later)).isEqualTo(new Undecidable());
        assertThat(verdict(restored, earlier, last)).isEqualTo(new Elect(last, false));
    }

    @Test
    void aMemberComesFirstWhileTheMarkMayBeMissingFromAnOlderBroker() {
        Answer member = marked(log(0, 0, 20, knows(10, 1), epoch(1, 0)), NONE);
        Answer other = marked(log(1, 0, 30, knows(10, 2), epoch(1, 0), epoch(2, 10)), NONE);

        assertThat(verdict(member, other, log(2, 0, 20, knows(10, 1), epoch(1, 0))))
                .isEqualTo(new Elect(member, false));
    }

    @Test
    void theMarkedWinnerOfAnUncleanElectionOutranksEveryEarlierLog() {
        afterUncleanElection();
        Answer winner = marked(log(0, 0, 9, knows(3, 0), epoch(0, 0)), HistoryMark.reaching(11));

        assertThat(verdict(winner, marked(log(1, 5, 29, knows(29, 0), epoch(0, 5)), NONE)))
                .isEqualTo(new Elect(winner, false));
    }

    @Test
    void aMemberRestoredFromBeforeAnUncleanElectionLosesToAMarkedFollower() {
        afterUncleanElection();
        Answer restored = marked(log(0, 0, 10, knows(3, 1), epoch(0, 0), epoch(1, 4)), NONE);
        Answer follower =
                marked(log(1, 0, 20, knows(3, 0), epoch(0, 0)), HistoryMark.following(11));

        assertThat(verdict(restored, follower)).isEqualTo(new Elect(follower, false));
    }

    @Test
    void anEarlierLogMayCompleteAFollowerThatWasCatchingUp() {
        afterUncleanElection();
        Answer restored = marked(log(0, 0, 20, knows(3, 0), epoch(0, 0)), NONE);
        Answer follower = marked(log(1, 0, 5, knows(3, 0), epoch(0, 0)), HistoryMark.following(11));

        assertThat(verdict(restored, follower)).isEqualTo(new Elect(restored, false));
    }

    @Test
    void withoutACurrentLogOnlyOneThatHasAllTheOthersLeads() {
        afterUncleanElection();
        Answer longer = marked(log(1, 0, 20, knows(3, 0), epoch(0, 0)), NONE);
        Answer prefix = marked(log(0, 0, 10, knows(3, 0), epoch(0, 0)), NONE);
        Answer diverging = marked(log(0, 0, 10, knows(3, 1), epoch(0, 0), epoch(1, 4)), NONE);

        assertThat(verdict(prefix, longer)).isEqualTo(new Elect(longer, true));
        assertThat(verdict(diverging, longer)).isEqualTo(new Undecidable());
    }

    /** The member won the unclean election, and crashed before it saved its mark. */
    @Test
    void withoutACurrentLogTheWinnerFirstDeletesTheVeryRecordsThatAnotherHasDeleted() {
        afterUncleanElection();
        Answer winner = marked(log(0, 0, 13, knows(5, 0), epoch(0, 0)), NONE);
        Answer trimmed = log(1, 9, 12, knows(12, 0), epoch(0, 9));
        Answer ofALaterLeader = marked(trimmed, HistoryMark.reaching(3));

        assertThat(verdict(winner, ofALaterLeader)).isEqualTo(new DeleteFirst(winner, 9));
        assertThat(verdict(winner, marked(trimmed, NONE))).isEqualTo(new DeleteFirst(winner, 9));
        assertThat(verdict(winner, emptiedAt(1, 9, 0))).isEqualTo(new DeleteFirst(winner, 9));

        Answer done = marked(log(0, 9, 13, knows(9, 0), epoch(0, 9)), NONE);
        assertThat(verdict(done, ofALaterLeader)).isEqualTo(new Elect(done, true));
    }

    @Test
    void withoutACurrentLogADeletionOfOtherRecordsAtTheSameOffsetsIsNotAdopted() {
        afterUncleanElection();
        Answer member = marked(log(0, 0, 13, knows(5, 0), epoch(0, 0)), NONE);

        assertThat(verdict(member, emptiedAt(1, 9, 3))).isEqualTo(new Undecidable());
        assertThat(verdict(member, marked(emptiedAt(1, 9, -1), HistoryMark.following(3))))
                .as("records of unknown epochs")
                .isEqualTo(new Undecidable());
    }

    /** Replica 1 had an uncommitted record at offset 3 when the leader deleted up to 4. */
    @Test
    void epochsOfRecordsThatBothLogsHaveDeletedDoNotConflict() {
        Answer behind = marked(log(2, 0, 0, knows(0)), NONE);
        Answer emptyMember = emptiedAt(0, 4, 1);
        Answer member = marked(log(0, 4, 8, knows(4), epoch(1, 4)), NONE);

        assertThat(verdict(emptyMember, emptiedAt(1, 4, 0), behind))
                .isEqualTo(new Elect(emptyMember, false));
        assertThat(verdict(member, emptiedAt(1, 4, 2), behind)).isEqualTo(new Elect(member, false));
    }

    /** Rule 47: the leader of epoch 4 committed offsets 10 to 19 of epoch 1, and went back. */
    @Test
    void aLaterEpochProvesNothingIfEveryLogIsFromBeforeALateCommit() {
        image = image(List.of(0, 1, 2), 0, 4);
        Answer restored = marked(log(0, 0, 20, knows(10, 1), epoch(1, 0)), NONE);
        Answer other = marked(log(1, 0, 30, knows(10, 2), epoch(1, 0), epoch(2, 10)), NONE);
        Answer blank = marked(log(2, 0, 0, Knowledge.NONE), NONE);
        assertThat(verdict(restored, other, blank)).isEqualTo(new Undecidable());

        Answer follower = marked(restored, HistoryMark.following(4));
        assertThat(verdict(follower, other, blank)).isEqualTo(new Elect(follower, false));

        // The late leader had neither, so neither was committed after epoch 2.
        Answer lateLeader =
                marked(log(2, 0, 10, knows(5, 1), epoch(1, 0)), HistoryMark.reaching(4));
        assertThat(verdict(restored, other, lateLeader)).isEqualTo(new Elect(other, false));
    }

    /** Broker 1 was cut off as the leader of epoch 0, and broker 2 has lost its disk. */
    @ParameterizedTest
    @CsvSource({
        "true, 3, 0, true",
        "true, 3, 1, true",
        "true, 3, 2, false",
        "false, 3, 0, false",
        "true, 1000003, 0, false"
    })
    void aLostDiskBlocksTheElectionOnlyIfALateCommitIsPossible(
            boolean alwaysRecorded, int leaderEpoch, int lateCommitEpoch, boolean elects) {
        List<Integer> none = List.of();
        PartitionState state =
                new PartitionState(
                        List.of(0, 1, 2),
                        List.of(2),
                        none,
                        -1,
                        leaderEpoch,
                        7,
                        none,
                        none,
                        List.of(2, 0),
                        0,
                        lateCommitEpoch,
                        0);
        image =
                with(
                        Images.withBrokers(0, 1, 2),
                        new FeatureLevelChanged(FeatureLevel.METADATA, FeatureLevel.METADATA_0_3),
                        new TopicCreated(TOPIC, "t", List.of(state), Map.of(), false, 1));
        if (alwaysRecorded) {
            image =
                    with(
                            image,
                            new FeatureLevelChanged(
                                    FeatureLevel.DEFAULTS, FeatureLevel.METADATA_0_3));
        }
        Answer member = marked(log(0, 0, 9, knows(6, 1), epoch(0, 0), epoch(1, 6)), NONE);
        Answer cutOff = marked(log(1, 0, 9, knows(6, 0), epoch(0, 0)), NONE);
        Answer blank = marked(log(2, 0, 0, Knowledge.NONE), NONE);

        assertThat(verdict(member, cutOff, blank))
                .isEqualTo(elects ? new Elect(member, false) : new Undecidable());
    }

    /**
     * Broker 0 may have copied offsets 6 to 8 from a replica that committed them late and is gone.
     * A restore forgets both the metadata's record of that and the saved high watermarks.
     */
    @Test
    void aLaterEpochFromBeforeAClusterRestoreProvesNothing() {
        List<Integer> both = List.of(0, 1);
        List<Integer> none = List.of();
        PartitionState restored =
                new PartitionState(
                        both, List.of(0), none, -1, 1_000_000, 2, none, none, both, 0, 0, 0);
        image =
                with(
                        Images.withBrokers(0, 1),
                        new FeatureLevelChanged(FeatureLevel.METADATA, FeatureLevel.METADATA_0_3),
                        new TopicCreated(TOPIC, "t", List.of(restored), Map.of(), false, 1));
        Answer copy = marked(log(0, 0, 9, Knowledge.NONE, epoch(0, 0)), NONE);
        Answer later = marked(log(1, 0, 9, Knowledge.NONE, epoch(0, 0), epoch(1, 6)), NONE);
        Answer prefix = marked(log(0, 0, 6, Knowledge.NONE, epoch(0, 0)), NONE);
        Answer ledSince = marked(copy, HistoryMark.reaching(1_000_000));

        assertThat(verdict(copy, later)).isEqualTo(new Undecidable());
        assertThat(verdict(prefix, later)).isEqualTo(new Elect(later, false));
        assertThat(verdict(ledSince, later)).isEqualTo(new Elect(ledSince, false));
    }

    /** The operator's way out of a conflict must not undo a late commit that a mark shows. */
    @Test
    void anUncleanElectionPrefersAConflictingLogWithALaterMark() {
        PartitionImage partition =
                image(List.of(0, 1), 0).topic("t").orElseThrow().partitions().getFirst();
        Answer unmarked = marked(log(0, 0, 9, Knowledge.NONE, epoch(0, 0)), NONE);
        Answer late = marked(unmarked, HistoryMark.reaching(2));
        Answer prefix = marked(log(0, 0, 6, Knowledge.NONE, epoch(0, 0)), HistoryMark.reaching(2));
        Answer other = marked(log(1, 0, 9, Knowledge.NONE, epoch(0, 0), epoch(1, 6)), NONE);

        assertThat(ElectionDecisions.largest(List.of(late, other), partition)).contains(late);
        assertThat(ElectionDecisions.largest(List.of(unmarked, other), partition)).contains(other);
        assertThat(ElectionDecisions.largest(List.of(prefix, other), partition)).contains(other);
    }

    /** A follower saves only the accepted epoch, and may be all that is left of a late commit. */
    @ParameterizedTest
    @CsvSource({"3, 1", "1, 0"})
    void anUncleanElectionCountsAFollowersMarkLikeALeaders(int followed, int winner) {
        PartitionImage partition =
                image(List.of(0, 1), 0).topic("t").orElseThrow().partitions().getFirst();
        Answer older = log(0, 0, 9, Knowledge.NONE, epoch(0, 0));
        Answer follower =
                marked(
                        log(1, 0, 9, Knowledge.NONE, epoch(0, 0), epoch(1, 6)),
                        HistoryMark.following(followed));

        for (HistoryMark mark : List.of(HistoryMark.reaching(2), HistoryMark.following(2))) {
            assertThat(ElectionDecisions.largest(List.of(marked(older, mark), follower), partition))
                    .map(Answer::brokerId)
                    .contains(winner);
        }
    }

    /** Broker 0 became the only replica in epoch 2. Below level 7 the metadata has no record. */
    @ParameterizedTest
    @CsvSource({"2", "0"})
    void aFormerSingleReplicaBeatsARemovedOneWithItsMark(int lateCommitEpoch) {
        image = image(List.of(0, 1), 0, lateCommitEpoch);
        Answer single = marked(log(0, 0, 9, Knowledge.NONE, epoch(0, 0)), HistoryMark.reaching(2));
        Answer removed = marked(log(1, 0, 9, knows(6, 1), epoch(0, 0), epoch(1, 6)), NONE);

        assertThat(verdict(single, removed)).isEqualTo(new Elect(single, false));
    }

    @Test
    void aLateCommitMayHaveKeptWhatTheUncleanElectionDiscarded() {
        image = image(List.of(0, 1), UNCLEAN, UNCLEAN + 3);
        Answer winner = marked(log(0, 0, 9, knows(3, 0), epoch(0, 0)), HistoryMark.reaching(11));
        Answer longer = marked(log(1, 0, 29, knows(3, 0), epoch(0, 0)), NONE);

        assertThat(verdict(winner, longer)).isEqualTo(new Elect(longer, false));
    }

    /** Version 0.2.0 may have led with these logs, and then saved no mark. */
    @Test
    void aMemberComesFirstUntilTheClusterIsUpgraded() {
        image =
                with(
                        image,
                        new FeatureLevelChanged(
                                FeatureLevel.METADATA, FeatureLevel.METADATA_SCALE));
        Answer member = marked(log(0, 0, 20, knows(10, 1), epoch(1, 0)), NONE);
        Answer other = marked(log(1, 0, 30, knows(10, 2), epoch(1, 0), epoch(2, 10)), NONE);

        assertThat(verdict(member, other, marked(log(2, 0, 0, Knowledge.NONE), NONE)))
                .isEqualTo(new Elect(member, false));
    }

    @Test
    void lostSegmentsAreNoDeletion() {
        Answer intact = marked(log(0, 0, 100, knows(90)), NONE);
        Answer behind = marked(log(2, 0, 10, knows(10)), NONE);

        assertThat(verdict(intact, inferred(60, 90), behind)).isEqualTo(new Elect(intact, false));
        assertThat(verdict(intact, inferred(60, 100), behind)).isEqualTo(new Elect(intact, false));
        assertThat(verdict(intact, inferred(60, 110), behind)).isEqualTo(new Undecidable());
    }

    @Test
    void anotherLogsDeletionConfirmsAnInferredStart() {
        Answer trimmed = marked(log(0, 60, 100, knows(90)), NONE);
        Answer behind = marked(log(2, 0, 10, knows(10)), NONE);
        Answer longest = inferred(60, 110);

        assertThat(verdict(trimmed, longest, behind)).isEqualTo(new Elect(longest, false));
    }

    @Test
    void waitsForAnAbsentReplicaThatMayHaveTheSegmentsThatItsWitnessLost() {
        fence(2);
        Knowledge sawOutage = new Knowledge(90, 3, List.of(new Outage(2, FENCED_AT)));
        Answer witness = marked(log(0, 60, 100, sawOutage), NONE.withInferredStart());
        Answer trimmed = marked(log(1, 60, 90, knows(90)), NONE);

        assertThat(verdict(witness, inferred(40, 100))).isEqualTo(new Wait(List.of(2)));
        assertThat(verdict(witness, trimmed)).isEqualTo(new Elect(witness, false));
    }

    @Test
    void anUncleanElectionPrefersTheLogThatHasLostNoSegments() {
        Answer intact = marked(log(2, 0, 100, knows(90)), NONE);
        PartitionImage partition = image.topic("t").orElseThrow().partitions().get(0);

        assertThat(ElectionDecisions.largest(List.of(inferred(60, 100), intact), partition))
                .contains(intact);
    }

    private static Answer inferred(long start, long end) {
        return marked(log(1, start, end, knows(90)), NONE.withInferredStart());
    }

    private static Answer emptiedAt(int broker, long offset, int lastEpoch) {
        return new Answer(
                broker,
                100 + broker,
                new ReplicaReport(
                        true,
                        offset,
                        offset,
                        lastEpoch,
                        List.of(),
                        knows(offset),
                        Optional.of(NONE)));
    }

    private void afterUncleanElection() {
        image = image(List.of(0, 1), UNCLEAN);
    }

    private static MetadataImage image(List<Integer> replicas, int uncleanElectionEpoch) {
        return image(replicas, uncleanElectionEpoch, 0);
    }

    private static MetadataImage image(
            List<Integer> replicas, int uncleanElectionEpoch, int lateCommitEpoch) {
        PartitionState state =
                new PartitionState(
                        replicas,
                        List.of(0),
                        List.of(),
                        -1,
                        uncleanElectionEpoch + 5,
                        20,
                        List.of(),
                        List.of(),
                        List.of(0),
                        uncleanElectionEpoch,
                        lateCommitEpoch,
                        0);
        return with(
                Images.withBrokers(0, 1, 2),
                new FeatureLevelChanged(FeatureLevel.METADATA, FeatureLevel.METADATA_0_3),
                new TopicCreated(TOPIC, "t", List.of(state), Map.of(), false, 1));
    }

    private void fence(int broker) {
        image = with(image, new BrokerFenced(broker, 100 + broker, FENCED_AT));
    }

    private Verdict verdict(Answer... answers) {
        return new LogComparison(
                        image.topic("t").orElseThrow().partitions().get(0), List.of(answers), image)
                .verdict();
    }
}
