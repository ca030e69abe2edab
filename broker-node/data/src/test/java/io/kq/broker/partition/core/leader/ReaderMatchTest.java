package io.kq.broker.partition.core.leader;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Rule 39 of docs/internals/replication.md. */
class ReaderMatchTest {

    private static final OptionalLong HERE = OptionalLong.empty();

    /** Where each leader epoch begins. */
    private final NavigableMap<Integer, Long> epochs = new TreeMap<>();

    private long logStart;
    private long logEnd;

    private void log(long start, long end) {
        logStart = start;
        logEnd = end;
    }

    /** As {@code PartitionLog.endOffsetForEpoch} tells the end. */
    private OptionalLong findDivergence(long offset, int lastEpoch) {
        var later = epochs.higherEntry(lastEpoch);
        long end = Math.max(later == null ? logEnd : later.getValue(), logStart);
        return ReaderMatch.findDivergence(offset, end, logStart);
    }

    @Test
    void logWithAllConsumedRecordsDoesNotDiverge() {
        epochs.put(1, 0L);
        epochs.put(4, 50L);
        log(0, 100);
        assertThat(findDivergence(0, 1)).isEqualTo(HERE);
        assertThat(findDivergence(50, 1)).isEqualTo(HERE);
        assertThat(findDivergence(100, 4)).isEqualTo(HERE);
        assertThat(findDivergence(30, 4)).as("read again, knowing of more").isEqualTo(HERE);
        assertThat(findDivergence(50, 3))
                .as("an epoch in which nothing was written")
                .isEqualTo(HERE);
    }

    /** All replicas came back empty, and much was written since. */
    @Test
    void newLogDivergesAtItsStart() {
        epochs.put(1_000_001, 0L);
        log(0, 500);
        assertThat(findDivergence(100, 1)).hasValue(0);
        log(20, 500);
        assertThat(findDivergence(100, 1)).as("retention was there already").hasValue(20);
        epochs.clear();
        log(0, 0);
        assertThat(findDivergence(100, 1)).as("nothing was written yet").hasValue(0);
    }

    @Test
    void truncatedLogDivergesAtTheTruncation() {
        epochs.put(1, 0L);
        log(0, 80);
        assertThat(findDivergence(100, 1)).hasValue(80);
        epochs.put(2, 80L);
        log(0, 300);
        assertThat(findDivergence(100, 1)).hasValue(80);
        assertThat(findDivergence(80, 1)).isEqualTo(HERE);
    }

    /** What is deleted is no loss: there the offset alone decides. */
    @Test
    void nothingIsComparedBeforeTheLogsStart() {
        epochs.put(7, 200L);
        log(200, 300);
        assertThat(findDivergence(100, 1)).isEqualTo(HERE);
        assertThat(findDivergence(200, 1)).isEqualTo(HERE);
        assertThat(findDivergence(250, 7)).isEqualTo(HERE);
    }
}
