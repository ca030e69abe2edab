package io.kq.metadata.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.metadata.group.MemberInfo.Timeouts;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class GroupActivityTest {
    private static final GroupActivity WORKING = new GroupActivity(1, 0);
    private static final GroupActivity STALLED = new GroupActivity(1, 1);

    private final SimulatedShard shard = new SimulatedShard();

    private GroupActivity activity() {
        CompletableFuture<GroupActivity> activity = shard.coordinator.activity();
        shard.loop.runDue();
        return ClassicClient.done(activity);
    }

    private ClassicClient stableMember(int sessionMillis) {
        ClassicClient client = new ClassicClient(shard, "a");
        client.timeouts = new Timeouts(sessionMillis, 300_000);
        ClassicClient.stabilize(client);
        return client;
    }

    @Test
    void aSilentMemberStallsItsGroupUntilItsSessionExpires() {
        stableMember(45_000);
        shard.pass(Duration.ofSeconds(17));
        assertThat(activity()).isEqualTo(WORKING);
        shard.pass(Duration.ofSeconds(2));
        assertThat(activity()).isEqualTo(STALLED);
        shard.pass(Duration.ofSeconds(27));
        assertThat(activity()).isEqualTo(GroupActivity.NONE);
    }

    @Test
    void threeHeartbeatsPerSessionAreNotSilence() {
        stableMember(300_000);
        shard.pass(Duration.ofSeconds(101));

        assertThat(activity()).isEqualTo(WORKING);
    }

    @Test
    void aLiveMemberThatDoesNotRejoinStallsItsGroup() {
        ClassicClient slow = stableMember(45_000);
        new ClassicClient(shard, "b").join();
        slow.heartbeatFor(Duration.ofSeconds(16));
        assertThat(activity()).isEqualTo(STALLED);

        slow.join();
        assertThat(activity()).isEqualTo(WORKING);
    }

    @Test
    void aLiveMemberThatDoesNotReleaseStallsItsGroup() {
        SimulatedMember slow = SimulatedMember.join(shard, "m1");
        SimulatedMember waiting = SimulatedMember.join(shard, "m2");
        for (int second = 0; second < 16; second++) {
            slow.beats();
            waiting.beats();
            shard.pass(Duration.ofSeconds(1));
        }
        assertThat(activity()).isEqualTo(STALLED);

        slow.releases();
        assertThat(activity()).isEqualTo(WORKING);
    }

    @Test
    void aRebalanceKeepsItsAgeAcrossFailovers() {
        stableMember(45_000);
        new ClassicClient(shard, "b").join();
        shard.pass(Duration.ofSeconds(8));
        shard.failOver();
        assertThat(activity()).isEqualTo(WORKING);

        shard.pass(Duration.ofSeconds(8));
        shard.failOver();
        assertThat(activity()).isEqualTo(STALLED);
    }
}
