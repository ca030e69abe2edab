package io.kq.broker.partition.core.follower;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.kq.broker.partition.core.follower.FollowerEffect.Acknowledge;
import io.kq.broker.partition.core.follower.FollowerEffect.DeleteBefore;
import io.kq.broker.partition.core.follower.FollowerEffect.Restart;
import io.kq.broker.partition.core.follower.FollowerEffect.SaveMark;
import io.kq.broker.partition.core.follower.FollowerEffect.Subscribe;
import io.kq.broker.partition.core.follower.FollowerEffect.Take;
import io.kq.broker.partition.core.follower.FollowerEffect.Unsubscribe;
import io.kq.broker.partition.core.follower.FollowerInput.Appended;
import io.kq.broker.partition.core.follower.FollowerInput.Diverged;
import io.kq.broker.partition.core.follower.FollowerInput.LeaderChanged;
import io.kq.broker.partition.core.follower.FollowerInput.LogChanged;
import io.kq.broker.partition.core.follower.FollowerInput.LogStartRequired;
import io.kq.broker.partition.core.follower.FollowerInput.Pushed;
import io.kq.protocol.history.History;
import io.kq.protocol.history.HistoryMark;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A follower with offsets 20 to 99 of epoch 5, after an unclean election in epoch 8. */
class FollowerHistoryTest {

    private static final int LEADER = 2;
    private static final int EPOCH = 9;
    private static final LogEnds LOG = new LogEnds(20, 100, 100, 5);

    private final FollowerCore core = new FollowerCore(1_000);
    private FollowerState state = FollowerState.of(LOG, false, 0, 90, 5);

    private List<FollowerEffect> step(FollowerInput input) {
        FollowerCore.Step step = core.step(state, input, 0);
        state = step.next();
        return step.effects();
    }

    private void follow(int leader) {
        step(new LeaderChanged(new FollowedLeader(leader, EPOCH, new History(8))));
    }

    @Test
    void neitherAppendsNorAcknowledgesBeforeItHasSavedTheHistory() {
        follow(LEADER);

        assertThat(step(new Pushed(1, EPOCH, 100, 100, 0)))
                .containsExactly(new Unsubscribe(LEADER, 1), new SaveMark(EPOCH));
        assertThat(step(new LogChanged(LOG.marked(HistoryMark.following(EPOCH)))))
                .containsExactly(new Subscribe(LEADER, 2, EPOCH, 100, 5));
        assertThat(step(new Pushed(2, EPOCH, 100, 100, 0)))
                .containsExactly(new Acknowledge(LEADER, 2, EPOCH, 100, 20, false), new Take());
    }

    @Test
    void marksUncommittedRecordsFromBeforeThePreviousEpochBeforeItAcknowledgesThem() {
        step(new LeaderChanged(new FollowedLeader(LEADER, EPOCH, History.FIRST)));
        FollowerState subscribing = state;

        assertThat(step(new Pushed(1, EPOCH, 100, 99, 0)))
                .containsExactly(new Unsubscribe(LEADER, 1), new SaveMark(EPOCH));

        state = subscribing;
        assertThat(step(new Pushed(1, EPOCH, 100, 110, 0))).contains(new Take());
        assertThat(step(new Appended(110, 5))).hasOnlyElementsOfType(Acknowledge.class);
        assertThat(step(new Appended(120, 5)))
                .containsExactly(new Unsubscribe(LEADER, 1), new SaveMark(EPOCH));
    }

    @Test
    void recordsThatTheLeaderCouldNotCompareDoNotJoinItsHistory() {
        follow(LEADER);

        assertThat(step(new Pushed(1, EPOCH, 100, 120, 100)))
                .containsExactly(new Unsubscribe(LEADER, 1), new Restart(100, EPOCH));
    }

    @Test
    void uncommittedRecordsThatTheLeaderCouldNotCompareLeaveNoEpochBehind() {
        FollowedLeader leader = new FollowedLeader(LEADER, EPOCH, History.FIRST);
        step(new LeaderChanged(leader));
        assertThat(step(new Pushed(1, EPOCH, 100, 120, 100)))
                .containsExactly(new Unsubscribe(LEADER, 1), new Restart(100, EPOCH));

        state = FollowerState.of(LOG, false, 0, 100, 5);
        step(new LeaderChanged(leader));
        assertThat(step(new Pushed(1, EPOCH, 100, 120, 100)))
                .as("known to be committed")
                .contains(new Take());
    }

    @Test
    void anInferredStartIsConfirmedByTheLeadersOrTheLogIsFetchedAgain() {
        state =
                FollowerState.of(
                        LOG.marked(HistoryMark.following(8).withInferredStart()), false, 0, 100, 8);
        follow(LEADER);
        FollowerState subscribing = state;

        assertThat(step(new Pushed(1, EPOCH, 100, 100, 19)))
                .containsExactly(new Unsubscribe(LEADER, 1), new Restart(19, EPOCH));
        state = subscribing;
        assertThat(step(new Pushed(1, EPOCH, 100, 100, 20)))
                .containsExactly(new Unsubscribe(LEADER, 1), new SaveMark(EPOCH));
    }

    @Test
    void fetchesTheRecordsThatTheLeaderOfAnEarlierHistoryHadLost() {
        FollowerState idle = state;
        step(new LeaderChanged(new FollowedLeader(LEADER, EPOCH, new History(8, 20))));
        assertThat(step(new Pushed(1, EPOCH, 100, 100, 0)))
                .containsExactly(new Unsubscribe(LEADER, 1), new Restart(0, EPOCH));

        state = idle;
        step(new LeaderChanged(new FollowedLeader(LEADER, EPOCH, new History(8, 19))));
        assertThat(step(new Pushed(1, EPOCH, 100, 100, 0)))
                .as("deleted on purpose since")
                .containsExactly(new Unsubscribe(LEADER, 1), new SaveMark(EPOCH));
    }

    @Test
    void aDivergenceBeforeItsLogStartDoesNotBecomeALogStart() {
        follow(LEADER);

        assertThat(step(new Diverged(1, EPOCH, 3, 9, -1, 20)))
                .containsExactly(new Restart(0, EPOCH));
    }

    @Test
    void adoptsALogStartOnlyInTheLeaderlessEpochThatWasCompared() {
        follow(FollowedLeader.NOBODY);

        assertThat(step(new LogStartRequired(EPOCH - 1, 95))).isEmpty();
        assertThat(step(new LogStartRequired(EPOCH, 101))).isEmpty();
        assertThat(step(new LogStartRequired(EPOCH, 95))).containsExactly(new DeleteBefore(95));
        assertThat(step(new LogChanged(new LogEnds(95, 100, 100, 5)))).isEmpty();
        assertThat(state.highWatermark()).isEqualTo(95);
    }

    @Test
    void adoptsNoLogStartWhileItHasALeader() {
        follow(LEADER);

        assertThat(step(new LogStartRequired(EPOCH, 95))).isEmpty();
    }

    @Test
    void aHighWatermarkOutsideTheLogIsABug() {
        state = FollowerState.of(LOG, false, 0, 101, 5);

        assertThatIllegalStateException()
                .isThrownBy(() -> follow(LEADER))
                .withMessageContaining("outside its log");
    }
}
