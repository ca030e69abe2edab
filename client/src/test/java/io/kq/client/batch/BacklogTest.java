package io.kq.client.batch;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A writer that is ahead of three nodes, each of which leads one partition. */
class BacklogTest {
    private static final int PARTITIONS = 3;
    private static final int BATCH_BYTES = 256 << 10;
    private static final String FULL_BATCH = "v".repeat(BATCH_BYTES / 2);

    private SimulatedProducer producer = producerOf(BATCH_BYTES);

    @Test
    void itsRunsStayWhole() {
        fill(PARTITIONS, 1);
        finish();

        fill(PARTITIONS, 80);
        producer.run(Duration.ofMillis(30));

        assertThat(producer.cluster.takeBatchesByMessage()).hasSizeGreaterThan(10).containsOnly(4);
        finish();
    }

    @Test
    void fewPartitionsUseAllOfTheirWindow() {
        fill(PARTITIONS, 1);
        finish();

        producer.send(2, "a trickle does not count");

        assertThat(sentWithoutAnswers(2)).containsExactlyInAnyOrder(5, 5, 1);
    }

    @Test
    void nodesThatAreFarAwayAreSentAllOfTheWindow() {
        producer.cluster.setDistance(Duration.ofMillis(5));
        fill(PARTITIONS, 1);
        finish();

        assertThat(sentWithoutAnswers(PARTITIONS)).containsExactly(5, 5, 5);
    }

    @Test
    void smallBatchesUseAllOfTheWindow() {
        producer = producerOf(16 << 10);
        fill(PARTITIONS, 1);
        finish();

        assertThat(sentWithoutAnswers(PARTITIONS)).containsExactly(5, 5, 5);
    }

    @Test
    void allIsWrittenOnceAndInOrderThoughStreamsBreakAndLeadersMove() {
        producer.cluster.setFaults(new SimulatedCluster.Faults(20, 20, 20, 20, 0));
        fill(PARTITIONS, 80);
        finish();

        for (int i = 0; i < producer.all.size(); i++) {
            assertThat(producer.all.get(i).offset).isEqualTo(i / PARTITIONS);
        }
    }

    private static SimulatedProducer producerOf(int batchBytes) {
        ProducerSettings usual = SimulatedProducer.SETTINGS;
        return new SimulatedProducer(
                1,
                PARTITIONS,
                new ProducerSettings(
                        usual.acks(),
                        usual.idempotent(),
                        usual.linger(),
                        batchBytes,
                        64 << 20,
                        usual.blockMax(),
                        usual.deliveryTimeout(),
                        usual.requestTimeout(),
                        usual.codec()));
    }

    private List<Integer> sentWithoutAnswers(int partitions) {
        producer.cluster.stall(Duration.ofSeconds(1));
        fill(partitions, 20);
        producer.run(Duration.ofMillis(100));
        return producer.cluster.takeBatchesByMessage();
    }

    private void fill(int partitions, int batchesEach) {
        for (int i = 0; i < partitions * batchesEach; i++) {
            producer.send(i % partitions, FULL_BATCH);
        }
    }

    private void finish() {
        producer.finish(Duration.ofSeconds(60));
        assertThat(producer.all).allMatch(sent -> sent.done && sent.failure == null);
        producer.cluster.takeBatchesByMessage();
    }
}
