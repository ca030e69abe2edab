package io.kq.client.batch;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Each record here fills a batch. */
class WholeRunsTest {
    private static final String VALUE = "v".repeat(400);

    private final SimulatedProducer producer =
            new SimulatedProducer(1, 1, SimulatedProducer.SETTINGS);

    @Test
    void theFirstBatchGoesAtOnceAndTheRestOfItsRunTogether() {
        hasWritten(20);

        assertThat(messagesOf(1)).containsExactly(1);
        assertThat(messagesOf(2)).isEmpty();
        assertThat(messagesOf(1)).containsExactly(3);
    }

    @Test
    void aRunGoesAsItIsOnceNoMoreRecordsCome() {
        hasWritten(20);
        assertThat(messagesOf(2)).containsExactly(1);

        producer.run(Duration.ofMillis(4)); // it is not too old yet

        assertThat(producer.cluster.takeBatchesByMessage()).containsExactly(1);
    }

    @Test
    void lateAnswersDoNotMakeARunWaitLonger() {
        hasWritten(20);
        assertThat(messagesOf(1)).containsExactly(1);
        producer.run(Duration.ofMillis(40));
        assertThat(messagesOf(1)).isEmpty();

        producer.run(Duration.ofMillis(4));

        assertThat(producer.cluster.takeBatchesByMessage()).containsExactly(1);
    }

    @Test
    void aRunGoesWhenARecordHasNoRoomInItsLastBatch() {
        hasWritten(20);
        assertThat(messagesOf(3)).containsExactly(1);
        producer.send(0, "v".repeat(150));

        assertThat(messagesOf(1)).containsExactly(3);
    }

    @Test
    void aTrickleOfRecordsDoesNotKeepARunWaiting() {
        hasWritten(20);
        assertThat(messagesOf(2)).containsExactly(1);

        for (int millis = 0; millis < 9; millis++) {
            producer.send(0, "v");
            producer.run(Duration.ofMillis(1));
        }

        assertThat(producer.cluster.takeBatchesByMessage()).containsExactly(1);
    }

    @Test
    void aFlushWaitsForNoRun() {
        hasWritten(20);
        assertThat(messagesOf(3)).containsExactly(1);

        var unused = producer.accumulator.flush();
        producer.loop.runDue();

        assertThat(producer.cluster.takeBatchesByMessage()).containsExactly(2);
    }

    @Test
    void largeRecordsOfASlowWriterWaitForNothing() {
        hasWritten(1);

        assertThat(messagesOf(3)).containsExactly(1, 1, 1);
    }

    /** So many small records in each linger, all acknowledged; from then on no answer comes. */
    private void hasWritten(int records) {
        for (int linger = 0; linger < 25; linger++) {
            for (int i = 0; i < records; i++) {
                producer.send(0, "v");
            }
            producer.run(SimulatedProducer.SETTINGS.lingerMax());
        }
        producer.finish(Duration.ofSeconds(1));
        producer.cluster.stall(Duration.ofSeconds(1));
        producer.cluster.takeBatchesByMessage();
    }

    /** No time passes. */
    private List<Integer> messagesOf(int records) {
        for (int i = 0; i < records; i++) {
            producer.send(0, VALUE);
            producer.loop.runDue();
        }
        return producer.cluster.takeBatchesByMessage();
    }
}
