package io.kq.client.batch;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.client.batch.SimulatedProducer.Sent;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A request that reaches the leader after its producer has reported it as failed. */
class GivenUpWritesTest {

    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final ProducerSettings SETTINGS =
            SimulatedProducer.withDeliveryTimeout(Duration.ofSeconds(2));

    private SimulatedProducer producer = new SimulatedProducer(1, 1, SETTINGS);

    private Sent write(String value) {
        Sent sent = producer.send(0, value);
        producer.finish(MINUTE);
        return sent;
    }

    private void giveUp(String value) {
        producer.cluster.delayBatches(1000);
        assertThat(write(value).failure)
                .returns(ErrorCode.DEADLINE_EXCEEDED, RejectedException::code)
                .returns(false, RejectedException::definite);
        producer.cluster.delayBatches(0);
    }

    private List<String> logAfterDelayedRequests() {
        assertThat(producer.cluster.delayedCount()).isPositive();
        producer.cluster.deliverDelayed();
        return producer.cluster.log(0).values();
    }

    @Test
    void isRejectedOnceALaterRecordIsWritten() {
        write("first");
        giveUp("given up");
        write("later");

        assertThat(logAfterDelayedRequests()).containsExactly("first", "later");
        assertThat(producer.cluster.producerIdsGiven()).isOne();
    }

    @Test
    void isRejectedAlsoIfItWasTheFirstOfItsProducer() {
        giveUp("given up");
        giveUp("also given up");
        write("later");

        assertThat(logAfterDelayedRequests()).containsExactly("later");
    }

    @Test
    void isStoredInItsPlaceIfItArrivesFirst() {
        giveUp("given up");
        producer.cluster.deliverDelayed();
        write("later");

        assertThat(producer.cluster.log(0).values()).containsExactly("given up", "later");
    }

    @Test
    void isRejectedAfterItsTopicWasInvisibleForAWhile() {
        write("first");
        producer.cluster.delayBatches(1000);
        Sent abandoned = producer.send(0, "given up");
        producer.run(Duration.ofMillis(100));
        producer.cluster.delayBatches(0);
        producer.cluster.deleteTopic();
        producer.run(Duration.ofMillis(100));
        assertThat(abandoned.failure).returns(false, RejectedException::definite);
        producer.cluster.showTopicAgain();
        var unused = producer.accumulator.partitionCount(SimulatedCluster.TOPIC, MINUTE);
        producer.run(Duration.ofMillis(100));

        assertThat(write("later").offset).isOne();
        assertThat(logAfterDelayedRequests()).containsExactly("first", "later");
    }

    @Test
    void isFencedBeforeThePartitionChangesItsProducerId() {
        producer = new SimulatedProducer(1, 1, SETTINGS, Short.MAX_VALUE - 1);
        giveUp("given up");
        write("in the last epoch");
        giveUp("given up under the next id");
        write("later");

        assertThat(logAfterDelayedRequests()).containsExactly("in the last epoch", "later");
        assertThat(producer.cluster.producerIdsGiven()).isEqualTo(2);
    }

    @Test
    void laterRecordsFailIfNoEpochIsLeftToFenceIt() {
        producer = new SimulatedProducer(1, 1, SETTINGS, Short.MAX_VALUE);
        giveUp("given up");

        assertThat(write("later").failure)
                .hasMessageContaining("Create a new producer")
                .returns(true, RejectedException::definite);
        assertThat(logAfterDelayedRequests()).containsExactly("given up");
    }
}
