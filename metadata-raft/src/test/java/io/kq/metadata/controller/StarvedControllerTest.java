package io.kq.metadata.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.metadata.controller.BrokerSessions.BrokerProbe.Answer;
import io.kq.runtime.RandomSource;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A controller that gets little processor time must still fence a dead broker. */
class StarvedControllerTest {

    private final SimulatedQuorum quorum =
            new SimulatedQuorum(2, ControllerConfig.DEFAULT, RandomSource.seeded(3), 3);
    private long epoch;

    @BeforeEach
    void begin() {
        quorum.elect(0, false);
        quorum.settle();
        epoch = new SimulatedBrokers(quorum).up(1);
    }

    private void breakStream() {
        quorum.active().controller.streamBroken(1, epoch);
        quorum.runLoops();
    }

    private void pause() {
        quorum.clock.advance(Duration.ofSeconds(2));
        quorum.runLoops();
    }

    private boolean isFenced() {
        quorum.settle();
        return !quorum.active().image.isUp(1);
    }

    @Test
    void controllerPausesDoNotCountAsHeartbeats() {
        breakStream();
        pause();
        pause();
        quorum.probes.put(1, Answer.REFUSED);
        for (int i = 0; i < 40; i++) {
            pause();
            quorum.settle();
        }

        assertThat(isFenced()).isTrue();
    }

    @Test
    void connectionRefusedAfterTheProbeTimeoutFencesTheBroker() {
        CompletableFuture<Answer> dial = new CompletableFuture<>();
        quorum.slowProbes.put(1, dial);
        breakStream();
        quorum.advance(Duration.ofMillis(1_500));

        dial.complete(Answer.REFUSED);

        assertThat(isFenced()).isTrue();
    }

    @Test
    void refusalDuringASlowCommitIsNotForgotten() {
        var slow = quorum.active().controller.register(SimulatedBrokers.registration(4, 1));
        quorum.runLoops();
        pause();
        quorum.probes.put(1, Answer.REFUSED);
        breakStream();
        assertThat(slow).isNotDone();

        quorum.settle();
        quorum.advance(Duration.ofMillis(200));

        assertThat(isFenced()).isTrue();
    }
}
