package io.kq.metadata.classic;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.metadata.classic.JoinRequest.Settings;
import io.kq.metadata.classic.SimulatedClient.Profile;
import io.kq.metadata.group.ClassicGroup;
import io.kq.metadata.group.MemberInfo.Timeouts;
import io.kq.runtime.Mutant;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Live members whose rebalance timeout is shorter than their heartbeat interval (rule 5). */
class ShortRebalanceTimeoutTest {

    private static final int SEEDS = Integer.getInteger("kq.classic.seeds", 50);
    private static final int SESSION_MILLIS = 45_000;
    private static final int HEARTBEAT_MILLIS = 3_000;
    private static final Settings SETTINGS = new Settings(Duration.ofMillis(10), 100);

    @ParameterizedTest(name = "{0} members, rebalance timeout {1} ms")
    @CsvSource({"2, 1000, 20", "5, 1000, 20", "2, 100, 40", "5, 100, 40", "3, 3000, 20"})
    void theGroupSettles(int members, int rebalanceMillis, int seconds) {
        assertThat(unsettled(members, rebalanceMillis, seconds)).as("seeds").isEmpty();
    }

    @Test
    @Tag("heavy")
    void withoutTheBackoffTwoMembersKeepRemovingEachOther() throws Exception {
        assertThat(Mutant.call(ClassicBug.NO_JOIN_BACKOFF.edit(), () -> unsettled(2, 1_000, 60)))
                .hasSizeGreaterThan(SEEDS / 4);
    }

    private static long[] unsettled(int members, int rebalanceMillis, int seconds) {
        Profile profile =
                new Profile(new Timeouts(SESSION_MILLIS, rebalanceMillis), HEARTBEAT_MILLIS, 0);
        return LongStream.rangeClosed(1, SEEDS)
                .filter(seed -> !settles(seed, profile, members, seconds))
                .toArray();
    }

    /** The members start at random times; the network and the log have no faults. */
    private static boolean settles(long seed, Profile profile, int members, int seconds) {
        SimulatedWorld world = new SimulatedWorld(seed);
        world.faulty = false;
        ClassicHistory history = new ClassicHistory();
        SimulatedCoordinators coordinators = new SimulatedCoordinators(world, history, false);
        List<SimulatedClient> clients = new ArrayList<>();
        for (int i = 0; i < members; i++) {
            SimulatedClient client =
                    new SimulatedClient(world, coordinators, history, SETTINGS, "", profile);
            clients.add(client);
            world.within(HEARTBEAT_MILLIS, client::join);
        }
        boolean settled =
                world.runUntil(
                        Duration.ofSeconds(seconds),
                        () -> {
                            ClassicGroup group =
                                    coordinators
                                            .image()
                                            .groupOrEmpty(ClassicHistory.GROUP)
                                            .group()
                                            .asClassic();
                            return group.state() == ClassicGroup.State.STABLE
                                    && clients.stream().allMatch(one -> one.isSettledIn(group));
                        });
        assertThat(history.violations()).as("seed " + seed).isEmpty();
        return settled;
    }
}
