package io.kq.client.batch;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.client.batch.SimulatedProducer.Sent;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class WaitingProducerTest {
    private final SimulatedProducer producer =
            new SimulatedProducer(1, 1, SimulatedProducer.SETTINGS);

    @Test
    void aProducerWhoseClusterIsGoneRarelyWakesAndFindsItAgain() {
        setAllDown(true);
        Sent sent = producer.send(0, "a");
        assertThat(wakesPerSecondAfterAWhile()).isLessThan(30);
        assertThat(sent.done).isFalse();

        setAllDown(false);
        producer.run(Duration.ofMillis(1500));
        assertThat(sent.offset).isZero();
    }

    @Test
    void aProducerThatGetsNoAnswerRarelyWakes() {
        producer.cluster.setFaults(new SimulatedCluster.Faults(0, 0, 1000, 0, 0));
        Sent sent = producer.send(0, "a");
        assertThat(wakesPerSecondAfterAWhile()).isLessThan(30);
        assertThat(sent.done).isFalse();
    }

    private void setAllDown(boolean down) {
        IntStream.range(0, 3).forEach(node -> producer.cluster.setDown(node, down));
    }

    private long wakesPerSecondAfterAWhile() {
        producer.run(Duration.ofSeconds(3));
        long before = producer.loop.firedTimers();
        producer.run(Duration.ofSeconds(4));
        return (producer.loop.firedTimers() - before) / 4;
    }
}
