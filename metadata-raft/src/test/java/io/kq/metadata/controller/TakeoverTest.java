package io.kq.metadata.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.metadata.controller.BrokerSessions.BrokerProbe.Answer;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A controller failover with more brokers than can reconnect at once. */
class TakeoverTest {

    private static final int BROKERS = 40;
    private static final int FORMER_CONTROLLER = 1;

    private final SimulatedQuorum quorum = new SimulatedQuorum(2, ControllerConfig.DEFAULT);
    private final SimulatedBrokers brokers = new SimulatedBrokers(quorum);

    @BeforeEach
    void registerBrokers() {
        quorum.elect(FORMER_CONTROLLER, false);
        quorum.settle();
        for (int id = 0; id < BROKERS; id++) {
            brokers.up(id);
            quorum.probes.put(id, Answer.ANSWERED);
        }
    }

    private List<Integer> fenced() {
        return IntStream.range(0, BROKERS).filter(id -> !brokers.image().isUp(id)).boxed().toList();
    }

    /** Time passes while the first {@code count} brokers send heartbeats. */
    private void passWithHeartbeats(int count, Duration time) {
        IntStream.range(0, count).forEach(id -> brokers.heartbeat(id, false));
        quorum.advance(time);
    }

    @Test
    void silentBrokerIsFencedOnlyAfterTheOthersHaveStoppedArriving() {
        quorum.elect(0, false);
        quorum.settle();
        int silent = BROKERS - 1;
        for (int arrived = 1; arrived <= silent; arrived++) {
            passWithHeartbeats(arrived, Duration.ofMillis(200));
            assertThat(fenced()).isEmpty();
        }
        passWithHeartbeats(silent, Duration.ofMillis(1_200));
        assertThat(fenced()).isEmpty();
        passWithHeartbeats(silent, Duration.ofMillis(200));
        assertThat(fenced()).containsExactly(silent);
    }

    @Test
    void brokerThatHasArrivedGetsNoGracePeriod() {
        quorum.elect(0, false);
        quorum.settle();
        brokers.heartbeat(BROKERS - 1, false);
        for (int arrived = 1; arrived <= 16; arrived++) {
            passWithHeartbeats(arrived, Duration.ofMillis(200));
        }
        assertThat(fenced()).containsExactly(BROKERS - 1);
    }

    @Test
    void deadBrokerIsFoundBehindTheFirstDials() {
        quorum.probes.put(BROKERS - 1, Answer.REFUSED);
        quorum.elect(0, false);
        quorum.settle();
        assertThat(quorum.probed).hasSize(BROKERS).startsWith(FORMER_CONTROLLER);
        assertThat(fenced()).containsExactly(BROKERS - 1);
    }

    @Test
    void brokersThatArriveBeforeTheirDialAreNotDialled() {
        quorum.elect(0, false);
        for (int id = 0; id < BROKERS; id++) {
            var _ = brokers.controller().register(SimulatedBrokers.registration(id, 1));
        }
        quorum.settle();
        assertThat(quorum.probed).hasSize(Takeover.CONCURRENT_DIALS_MAX);
    }
}
