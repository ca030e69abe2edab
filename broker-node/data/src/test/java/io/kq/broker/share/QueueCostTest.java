package io.kq.broker.share;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The round trips and the stored bytes that a backlog costs. */
class QueueCostTest {

    @Test
    void sixteenFastWorkersGetFullFetchesAfterSixRounds() {
        BusyQueue queue = new BusyQueue(0).withWorkers(16, 500);
        long before = queue.run(16 * 6, 0).acceptedCount();
        assertThat(queue.run(16 * 16, 0).acceptedCount() - before).isGreaterThan(16 * 10 * 500);
    }

    /** With key order, locks are stored too, and slow jobs seldom share a write. */
    @ParameterizedTest
    @CsvSource({
        "0, 32, 1, 10, 100",
        "0, 32, 1, 500, 300",
        "1000, 32, 500, 10, 500",
        "1000, 32, 1, 10, 500",
        "1000, 4, 1, 10, 1000",
        "1000, 32, 1, 500, 1000",
        "1000, 32, 1, 5000, 1000"
    })
    void theBytesStoredForEachAcceptedJobAreBounded(
            int keys, int workers, int pollRecords, int jobMillis, long bytesMax) {
        BusyQueue queue = new BusyQueue(keys).withWorkers(workers, pollRecords).run(200, jobMillis);
        assertThat(queue.storedBytes() / queue.acceptedCount()).isBetween(1L, bytesMax);
    }
}
