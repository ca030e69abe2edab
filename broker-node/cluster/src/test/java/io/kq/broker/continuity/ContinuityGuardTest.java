package io.kq.broker.continuity;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.birth.DirectoryIdentity;
import io.kq.broker.birth.DirectoryIdentity.Voter;
import io.kq.broker.config.HostPort.Peer;
import io.kq.broker.continuity.SimulatedVoter.Volume;
import io.kq.broker.continuity.core.Marks;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Three voters; each test is one story. */
class ContinuityGuardTest {

    private final SimulatedVoters world = new SimulatedVoters(3, 1);

    @BeforeEach
    void run() {
        world.startAll();
        world.runSeconds(3);
    }

    @Test
    void votersFindEachOtherAtTheConfiguredAddresses() {
        List<Voter> current = world.voter(0).identity.voters();
        List<Voter> outdated =
                current.stream()
                        .map(v -> v.at(v.raftAddress(), v.nodeAddress().withPort(2)))
                        .toList();
        world.kill(0, 1, 2);
        world.voters.forEach(voter -> voter.identity = voter.identity.withAddresses(outdated));
        configure(current);

        world.start(0, 1, 2);
        world.step();

        assertThat(world.voting()).containsExactly(0, 1, 2);
    }

    @Test
    void copyFromWhenItWasTheOnlyVoterAsksTheConfiguredPeers() {
        List<Voter> all = world.voter(0).identity.voters();
        world.kill(0, 1, 2);
        world.voters.forEach(voter -> voter.identity = voter.identity.in("cluster", all, 2));
        world.voter(0).identity = world.voter(0).identity.in("cluster", all.subList(0, 1), 0);
        world.voter(0).volume = new Volume(Marks.none(all.get(0).directoryId()), List.of());
        configure(all);

        world.start(0);
        world.runSeconds(1);
        world.start(1);
        world.runSeconds(30);
        assertThat(world.voting()).isEmpty();

        world.start(2);
        world.runSeconds(5);
        assertThat(world.voting()).containsExactly(0, 1, 2);
        assertThat(world.lostEntries).isFalse();
    }

    private void configure(List<Voter> voters) {
        world.configured = voters.stream().map(v -> new Peer(v.nodeId(), v.nodeAddress())).toList();
    }

    @Test
    void restartsWaitForNoTimer() {
        world.kill(0, 1, 2);
        world.start(0, 1, 2);
        world.step();
        assertThat(world.voting()).containsExactly(0, 1, 2);

        world.kill(0, 1);
        world.start(0);
        world.step();
        assertThat(world.voting()).containsExactly(0, 2);
    }

    @Test
    void voterThatWasDownForManyRestartsOfAnotherStarts() {
        world.kill(2);
        for (int i = 0; i < 100; i++) {
            world.kill(0);
            world.start(0);
            world.step();
        }

        world.start(2);
        world.step();

        assertThat(world.voting()).containsExactly(0, 1, 2);
    }

    @Test
    void rolledBackVoterWaitsForTheCompleteOneHoweverOftenItRestarts() {
        rollBackZeroWithOneBehind();

        world.start(1);
        for (int i = 0; i < 50; i++) {
            world.start(0);
            world.runSeconds(3);
            assertThat(world.voting()).isEmpty();
            world.kill(0);
        }
        world.start(0, 2);
        world.runSeconds(5);

        assertThat(world.voting()).containsExactly(0, 1, 2);
        assertThat(world.lostEntries).isFalse();
    }

    @Test
    void rolledBackVoterWaitsUntilAFollowerHasWhatItLost() {
        Volume copy = world.voter(0).volume;
        world.kill(0, 1, 2);
        world.start(0, 2);
        world.runSeconds(5);
        world.lagging = 1;
        world.start(1);
        world.runSeconds(3);
        world.kill(0);
        world.voter(0).volume = copy;

        world.start(0);
        world.runSeconds(30);
        assertThat(world.voting()).containsExactly(1, 2);

        world.lagging = -1;
        world.runSeconds(3);
        assertThat(world.voting()).containsExactly(0, 1, 2);
    }

    @Test
    void onlyWitnessRefusesToJoinVotersThatRanWithoutIt() {
        world.kill(1);
        Volume copy = world.voter(0).volume;
        world.runSeconds(1);
        world.kill(0);
        world.start(0);
        world.runSeconds(3);
        world.kill(0, 2);
        world.voter(0).volume = copy;
        world.start(0, 1);
        world.runSeconds(60);
        assertThat(world.lostEntries).isTrue();
        List<Integer> log = world.voter(2).volume.log();

        world.start(2);
        world.runSeconds(1);
        assertRefused(2);

        world.kill(0, 1);
        world.start(2, 1, 0);
        world.runSeconds(5);
        assertRefused(2);
        assertThat(world.voting()).containsExactly(0, 1);
        assertThat(world.voter(2).volume.log()).isEqualTo(log);
    }

    @Test
    void overrideStartsWithoutTheCompleteVoterWhichIsThenRefused() {
        rollBackZeroWithOneBehind();

        world.start(0, true);
        world.start(1);
        world.runSeconds(12);
        assertThat(world.voting()).containsExactly(0, 1);

        world.kill(0, 1);
        world.start(0, 1);
        world.runSeconds(3);
        assertThat(world.voting()).containsExactly(0, 1);

        world.start(2);
        world.runSeconds(1);
        assertRefused(2);
    }

    @Test
    void volumesFromDifferentInstantsStartFromTheNewestWithTheOverride() {
        List<Volume> copies = new ArrayList<>();
        for (SimulatedVoter voter : world.voters) {
            world.runSeconds(5);
            copies.add(voter.volume);
        }
        world.kill(0, 1, 2);
        for (int id = 0; id < 3; id++) {
            world.voter(id).volume = copies.get(id);
        }
        world.startAll();
        world.runSeconds(30);
        assertThat(world.voting()).isEmpty();

        world.kill(0, 1, 2);
        for (int id = 0; id < 3; id++) {
            world.start(id, true);
        }
        world.runSeconds(5);

        assertThat(world.voting()).containsExactly(0, 1, 2);
        Integer[] newest = copies.get(2).log().toArray(Integer[]::new);
        assertThat(world.voters).allSatisfy(v -> assertThat(v.volume.log()).startsWith(newest));
    }

    @Test
    void voterOfAnOlderVersionCountsAsIntact() {
        rollBackZeroWithOneBehind();
        world.voter(2).olderVersion = true;

        world.start(0, 1, 2);
        world.runSeconds(3);

        assertThat(world.voting()).containsExactly(0, 1, 2);
        assertThat(world.lostEntries).isFalse();
    }

    @Test
    void replacedDiskStartsANewHistoryAndTheOldOneIsNotHeldUp() {
        DirectoryIdentity oldIdentity = world.voter(0).identity;
        Volume oldVolume = world.voter(0).volume;
        world.runSeconds(3);
        world.kill(0, 1, 2);
        UUID name = new UUID(2, 0);
        List<Voter> next = new ArrayList<>(oldIdentity.voters());
        next.set(0, new Voter(0, name, next.get(0).raftAddress(), next.get(0).nodeAddress()));
        world.voter(0).identity = DirectoryIdentity.fresh(0, name);
        world.voter(0).volume = new Volume(Marks.none(name), List.of());
        world.voters.forEach(voter -> voter.identity = voter.identity.in("cluster", next, 1));

        world.start(0, 1, 2);
        world.step();
        assertThat(world.voting()).containsExactly(0, 1, 2);

        world.kill(0);
        world.voter(0).identity = oldIdentity;
        world.voter(0).volume = oldVolume;
        world.start(0);
        world.step();
        assertThat(world.voter(0).admitted).isCompleted();
    }

    private void rollBackZeroWithOneBehind() {
        Volume copy = world.voter(0).volume;
        world.runSeconds(3);
        world.kill(1);
        world.runSeconds(3);
        world.kill(0, 2);
        world.voter(0).volume = copy;
    }

    private void assertRefused(int id) {
        assertThat(world.voter(id).admitted)
                .failsWithin(Duration.ZERO)
                .withThrowableOfType(ExecutionException.class)
                .withMessageContaining("voters [0] ran from an older copy");
    }
}
