package io.kq.log;

import static io.kq.log.Batches.NOW;
import static io.kq.log.Compactions.MEANS;
import static io.kq.log.Compactions.segments;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.log.compaction.CompactionPolicy;
import io.kq.log.segment.RollPolicy;
import io.kq.protocol.record.BatchBytes;
import io.kq.protocol.record.CompressionCodec;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code segment.ms} and {@code max.compaction.lag.ms} count by record timestamps. */
class SegmentAgeTest {

    private static final long DAY = Duration.ofDays(1).toMillis();
    private static final long WEEK = 7 * DAY;
    private static final long NO_LAG = Long.MAX_VALUE;

    /** Kafka rolls after more than a week: before the versions 8, 16 and 24. */
    private static final List<String> MONTH_COMPACTED =
            List.of("k=23", "k=24", "k=25", "k=26", "k=27", "k=28", "k=29", "k=30");

    @TempDir Path directory;

    private static LogConfig config(long ageMillis, boolean agesByTimestamp) {
        LogConfig usual = LogConfig.defaults();
        return new LogConfig(
                usual.segmentBytes(),
                Duration.ofMillis(ageMillis),
                usual.messageBytesMax(),
                usual.flush(),
                usual.timestampType(),
                /* compacted= */ true,
                usual.compression(),
                usual.timestampBounds(),
                usual.flushInterval(),
                usual.recordBytesMax(),
                usual.mirror(),
                agesByTimestamp);
    }

    private static BatchBytes batch(String record, long timestampMillis) {
        return BatchBytes.of(
                KeyedBatches.builder(timestampMillis, record).build(CompressionCodec.NONE));
    }

    private static List<BatchBytes> month() {
        List<BatchBytes> versions = new ArrayList<>();
        for (int day = 0; day <= 30; day++) {
            versions.add(batch("k=" + day, NOW - (30 - day) * DAY));
        }
        return versions;
    }

    private static Collection<String> cleaned(PartitionLog log, long lagMillis, long nowMillis) {
        CompactionPolicy policy =
                new CompactionPolicy(0.5, 0, lagMillis, DAY, 1 << 30, Math.min(WEEK, lagMillis));
        log.flush();
        log.compact(policy, MEANS, log.logEndOffset(), nowMillis);
        return KeyedBatches.records(log).values();
    }

    @Test
    void eachWeekOfTimestampsGetsASegment() {
        try (TestStore test = new TestStore(directory)) {
            PartitionLog log = test.open(config(WEEK, true));
            month().forEach(version -> log.append(version, 1, NOW));

            assertThat(segments(directory)).hasSize(4);
            assertThat(cleaned(log, NO_LAG, NOW)).containsExactlyElementsOf(MONTH_COMPACTED);
        }
    }

    @Test
    void batchesInOneRunRollLikeSingleAppends() {
        List<BatchBytes> stamped = month();
        for (int offset = 0; offset < stamped.size(); offset++) {
            stamped.set(
                    offset,
                    BatchBytes.of(
                            stamped.get(offset).toContiguous().putLong(0, offset).putInt(12, 1)));
        }
        try (TestStore test = new TestStore(directory)) {
            PartitionLog log = test.open(config(WEEK, true));
            log.appendAsFollower(stamped, NOW);

            assertThat(cleaned(log, NO_LAG, NOW)).containsExactlyElementsOf(MONTH_COMPACTED);
        }
    }

    @Test
    void upgradedClusterRollsByArrival() {
        try (TestStore test = new TestStore(directory)) {
            PartitionLog log = test.open(config(WEEK, false));
            month().forEach(version -> log.append(version, 1, NOW));

            assertThat(cleaned(log, NO_LAG, NOW)).hasSize(31);
            assertThat(cleaned(log, NO_LAG, NOW + WEEK)).containsExactly("k=30");
        }
    }

    @Test
    void firstTimestampCountsAfterARestart() {
        try (TestStore test = new TestStore(directory)) {
            PartitionLog log = test.open(config(DAY, true));
            log.append(batch("k=1", NOW - 9 * DAY), 1, NOW);
            log.append(batch("k=2", NOW - 8 * DAY), 1, NOW);
        }
        try (TestStore test = new TestStore(directory)) {
            PartitionLog log = test.open(config(DAY, true));
            log.append(batch("k=3", NOW), 1, NOW);

            assertThat(cleaned(log, DAY, NOW)).containsExactly("k=2", "k=3");
        }
    }

    @Test
    void onlyTheMaximumLagClosesAQuietSegment() {
        try (TestStore test = new TestStore(directory)) {
            PartitionLog log = test.open(config(WEEK, true));
            log.append(batch("d=1", NOW - 9 * DAY), 1, NOW);
            log.append(batch("d", NOW - 8 * DAY), 1, NOW);

            assertThat(cleaned(log, NO_LAG, NOW + 2 * WEEK)).containsExactly("d=1", "d");
            assertThat(cleaned(log, DAY, NOW)).containsExactly("d=1", "d");
            assertThat(cleaned(log, DAY, NOW + 15_000)).containsExactly("d");
        }
    }

    @Test
    void spreadTimestampsDoNotCostASegmentEach() {
        try (TestStore test = new TestStore(directory)) {
            PartitionLog log = test.open(config(1_000, true));
            for (int minutes = 300; minutes > 0; minutes--) {
                log.append(batch("k=v", NOW - minutes * 60_000L), 1, NOW);
            }

            assertThat(segments(directory)).hasSize(RollPolicy.MANY_SEGMENTS);
        }
    }
}
