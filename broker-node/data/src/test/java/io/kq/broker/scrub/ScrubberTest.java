package io.kq.broker.scrub;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.doubles.Batches;
import io.kq.broker.doubles.HandMadeMetadata;
import io.kq.log.LogConfig;
import io.kq.log.LogStore;
import io.kq.log.LogStoreConfig;
import io.kq.log.PartitionLog;
import io.kq.log.layout.SegmentName;
import io.kq.log.layout.StoreLayout;
import io.kq.protocol.TopicIdPartition;
import io.kq.runtime.Bugs;
import io.kq.runtime.Clock;
import io.kq.runtime.ManualClock;
import io.kq.runtime.ManualEventLoop;
import io.kq.runtime.NoBugs;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Broker 1 has four replicas of one megabyte each, and checks one megabyte in 100 s. */
class ScrubberTest {

    private static final int LOG_BYTES = 1_000_000;
    private static final List<Integer> ALL = List.of(1, 2, 3);
    private static final ScrubSettings SETTINGS =
            new ScrubSettings(Duration.ofHours(5), LOG_BYTES / 100, true);

    @TempDir Path directory;

    private final Bugs.Watch bugs = new Bugs.Watch();
    private final ManualClock clock = new ManualClock();
    private final HandMadeMetadata metadata = new HandMadeMetadata();
    private final List<PartitionLog> logs = new ArrayList<>();
    private LogStore store;
    private ManualEventLoop loop;
    private Scrubber scrubber;
    private int unreadablePartition = -1;

    @BeforeEach
    void fill() {
        store = LogStore.open(directory, LogStoreConfig.defaults(), Clock.system(), Bugs::report);
        UUID topic = metadata.topic("t", Map.of(), 1, 1, 1, 1);
        for (int i = 0; i < 4; i++) {
            metadata.lead("t", i, 1, ALL, ALL);
            PartitionLog log =
                    store.open(new TopicIdPartition(topic, i), "t", LogConfig.defaults());
            log.append(Batches.opaque(1, LOG_BYTES), 0, Clock.system().epochMillis());
            log.flush();
            logs.add(log);
        }
        restart();
    }

    @AfterEach
    void close() {
        store.close();
        NoBugs.since(bugs);
    }

    private void restart() {
        loop = new ManualEventLoop(clock);
        ScrubbedReplicas replicas =
                new ScrubbedReplicas(1, store::partitions, this::open, metadata::image);
        scrubber = new Scrubber(replicas, SETTINGS, directory, loop, clock);
    }

    private ScrubReport afterMinutes(int minutes) {
        for (int second = 0; second < minutes * 60; second++) {
            loop.runDue();
            clock.advance(Duration.ofSeconds(1));
        }
        return scrubber.report();
    }

    private Optional<PartitionLog> open(TopicIdPartition id) {
        if (id.partition() == unreadablePartition) {
            throw new UncheckedIOException(new IOException("Permission denied"));
        }
        return Optional.of(logs.get(id.partition()));
    }

    private void damage(int partition) throws IOException {
        Path file =
                new StoreLayout(directory)
                        .directoryOf(logs.get(partition).partition())
                        .resolve(SegmentName.appended(0).fileName());
        byte[] bytes = Files.readAllBytes(file);
        bytes[LOG_BYTES / 2] ^= 1;
        Files.write(file, bytes);
    }

    @Test
    void keepsToItsRateAndInterval() {
        assertThat(afterMinutes(9).bytesRead()).isZero();
        assertThat(afterMinutes(4).bytesRead() / LOG_BYTES).isEqualTo(2);
        assertThat(afterMinutes(5).passAge()).isLessThan(Duration.ofMinutes(2));
        assertThat(afterMinutes(290).bytesRead() / LOG_BYTES).isEqualTo(4);
        assertThat(afterMinutes(30).bytesRead() / LOG_BYTES).isEqualTo(8);
    }

    @Test
    void continuesItsPassAndKeepsItsAgeAfterARestart() {
        afterMinutes(14);
        restart();
        assertThat(afterMinutes(60).bytesRead() / LOG_BYTES).isEqualTo(2);

        restart();
        assertThat(afterMinutes(60).bytesRead()).isZero();
        assertThat(scrubber.report().passAge())
                .isBetween(Duration.ofMinutes(100), Duration.ofMinutes(110));
    }

    @Test
    void startsOverIfItsProgressIsDamaged() throws IOException {
        afterMinutes(30);
        Files.writeString(directory.resolve("scrub-progress"), "garbage");
        restart();
        assertThat(afterMinutes(30).bytesRead() / LOG_BYTES).isEqualTo(4);
    }

    @Test
    void quarantinesAReplicaOnlyOnceItsPartitionCanSpareIt() throws IOException {
        damage(1);
        damage(2);
        metadata.isr("t", 1, List.of(1, 2));

        assertThat(afterMinutes(60).damagedCount()).isEqualTo(2);
        assertThat(logs).map(PartitionLog::isWritable).containsExactly(true, true, false, true);
        restart();
        assertThat(afterMinutes(30).unrepairedCount()).isOne();

        metadata.isr("t", 1, ALL);
        assertThat(afterMinutes(30).unrepairedCount()).isZero();
        assertThat(logs.get(1).damage()).isPresent();
    }

    @Test
    void forgetsTheDamageOfAnOnlyCopyOnceItsRecordsAreDeleted() throws IOException {
        damage(0);
        metadata.lead("t", 0, 1, List.of(1));
        assertThat(afterMinutes(30).unrepairedCount()).isOne();

        logs.get(0).deleteRecords(1);
        assertThat(afterMinutes(30).unrepairedCount()).isZero();
        assertThat(logs.get(0).isWritable()).isTrue();
    }

    @Test
    void isOverdueOnlyWhileItIsSwitchedOn() {
        scrubber.configure(new ScrubSettings(SETTINGS.interval(), 0, true));
        afterMinutes(1);
        clock.advance(Duration.ofDays(30));
        assertThat(afterMinutes(30).bytesRead()).isZero();
        assertThat(scrubber.report().overdue()).isFalse();

        scrubber.configure(SETTINGS);
        assertThat(afterMinutes(1).overdue()).isTrue();
        assertThat(afterMinutes(10).overdue()).isFalse();
    }

    @Test
    void keepsOneOfTwoCopiesAlthoughWritesCouldDoWithoutIt() {
        UUID pair = metadata.topic("pair", Map.of("min.insync.replicas", "1"), 1);
        metadata.lead("pair", 0, 1, List.of(1, 2), List.of(1, 2));
        ScrubbedReplicas replicas =
                new ScrubbedReplicas(1, Set::of, id -> Optional.empty(), metadata::image);

        assertThat(replicas.isExpendable(new TopicIdPartition(pair, 0))).isFalse();
    }

    @Test
    void reportsAReplicaThatItCannotOpenAndKeepsCheckingTheOthers() throws IOException {
        unreadablePartition = 1;
        afterMinutes(15);
        restart();
        assertThat(afterMinutes(60).unrepairedCount()).isOne();

        damage(3);
        assertThat(afterMinutes(360).damagedCount()).isOne();

        unreadablePartition = -1;
        assertThat(afterMinutes(30).unrepairedCount()).isZero();
        assertThat(logs.get(1).isWritable()).isTrue();
    }
}
