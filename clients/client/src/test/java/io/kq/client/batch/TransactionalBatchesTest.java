package io.kq.client.batch;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.record.CompressionCodec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The batches of a transactional producer, whose identity only its coordinator can change. */
class TransactionalBatchesTest {

    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final ProducerSettings SETTINGS =
            new ProducerSettings(
                    AckMode.ALL,
                    true,
                    Duration.ofMillis(10),
                    600,
                    1 << 20,
                    MINUTE,
                    MINUTE.multipliedBy(2),
                    Duration.ofSeconds(10),
                    CompressionCodec.NONE,
                    "tx");

    private static void begin(SimulatedProducer producer, int epoch) {
        var unused = producer.accumulator.useIdentity(new ProducerIdentity(7, (short) epoch));
        producer.loop.runDue();
    }

    private static List<String> send(SimulatedProducer producer, String prefix, int count) {
        List<String> values = IntStream.range(0, count).mapToObj(i -> prefix + "-" + i).toList();
        values.forEach(value -> producer.send(0, value));
        return values;
    }

    @Test
    void eachRecordIsWrittenOnceAndInOrderUnderFaults() {
        for (long seed = 0; seed < 40; seed++) {
            SimulatedProducer producer = new SimulatedProducer(seed, 1, SETTINGS);
            producer.cluster.setFaults(new SimulatedCluster.Faults(30, 60, 30, 30, 0));
            List<String> expected = new ArrayList<>();
            for (int epoch = 0; epoch < 5; epoch++) {
                begin(producer, epoch);
                expected.addAll(send(producer, "e" + epoch, 150));
                producer.finish(MINUTE);
            }

            assertThat(producer.all).as("seed %d", seed).allMatch(sent -> sent.failure == null);
            assertThat(producer.cluster.log(0).values()).as("seed %d", seed).isEqualTo(expected);
            assertThat(producer.cluster.producerIdsGiven()).isZero();
        }
    }

    @Test
    void aBatchThatIsTooLargeIsSplitWithinItsSequences() {
        SimulatedProducer producer = new SimulatedProducer(1, 1, SETTINGS);
        producer.cluster.setMessageBytesMax(200);
        begin(producer, 0);

        List<String> values = send(producer, "value", 200);
        producer.finish(MINUTE);

        assertThat(producer.all).allMatch(sent -> sent.failure == null);
        assertThat(producer.cluster.log(0).values()).isEqualTo(values);
    }

    @Test
    void discardedRecordsFailAtOnceAndTheNextEpochStartsClean() {
        SimulatedProducer producer = new SimulatedProducer(1, 1, SETTINGS);
        begin(producer, 0);
        producer.cluster.setDown(0, true);
        send(producer, "aborted", 100);
        producer.run(Duration.ofMillis(50));

        producer.accumulator.discard(new RejectedException(ErrorCode.INVALID_TXN_STATE, "aborted"));
        producer.loop.runDue();
        assertThat(producer.all).allMatch(sent -> sent.failure != null);

        producer.cluster.setDown(0, false);
        begin(producer, 1);
        List<String> values = send(producer, "next", 3);
        producer.finish(MINUTE);
        assertThat(producer.cluster.log(0).values()).isEqualTo(values);
    }

    @Test
    void aDelayedBatchOfAnAbortedTransactionDoesNotFollowTheNextTransaction() {
        SimulatedProducer producer = new SimulatedProducer(1, 1, SETTINGS);
        begin(producer, 0);
        producer.cluster.delayBatches(1000);
        SimulatedProducer.Sent givenUp = producer.send(0, "given up");
        producer.finish(MINUTE.multipliedBy(3));
        assertThat(givenUp.failure).returns(false, RejectedException::definite);
        producer.cluster.delayBatches(0);

        begin(producer, 1);
        List<String> values = send(producer, "next", 3);
        producer.finish(MINUTE);
        producer.cluster.deliverDelayed();

        assertThat(producer.cluster.log(0).values()).isEqualTo(values);
    }

    @Test
    void aFencedBatchFailsInsteadOfStartingAgainAtSequenceZero() {
        SimulatedProducer producer = new SimulatedProducer(1, 1, SETTINGS);
        begin(producer, 5);
        send(producer, "successor", 1);
        producer.finish(MINUTE);

        begin(producer, 4);
        SimulatedProducer.Sent zombie = producer.send(0, "zombie");
        producer.finish(MINUTE);

        assertThat(zombie.failure)
                .returns(ErrorCode.FENCED_PRODUCER_EPOCH, RejectedException::code);
    }
}
