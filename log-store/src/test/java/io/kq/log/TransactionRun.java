package io.kq.log;

import static io.kq.log.Batches.NOW;
import static io.kq.log.TransactionBatches.LEADER_EPOCH;
import static io.kq.log.TransactionModel.NO_PRODUCER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.log.TransactionModel.Entry;
import io.kq.log.TransactionModel.Kind;
import io.kq.log.TransactionModel.Next;
import io.kq.log.compaction.CompactionPolicy;
import io.kq.log.compaction.CompactionResources;
import io.kq.log.layout.OffsetFileName;
import io.kq.log.layout.StoreLayout;
import io.kq.log.retention.RetentionPolicy;
import io.kq.protocol.RejectedException;
import io.kq.protocol.record.BatchBytes;
import io.kq.runtime.RandomSource;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/**
 * One seeded history of a log on disk, compared with a {@link TransactionModel} after each step.
 */
final class TransactionRun implements AutoCloseable {
    private static final int PRODUCERS = 4;
    private static final LogConfig CONFIG =
            new LogConfig(
                    700,
                    Duration.ofDays(7),
                    100_000,
                    LogConfig.Flush.OS,
                    LogConfig.TimestampType.CREATE_TIME,
                    false);

    private final Path root;
    private final RandomSource random;
    private final boolean compacts;
    private final TransactionModel model = new TransactionModel();

    private int directoryCount;
    private Path directory;
    private TestStore store;
    private PartitionLog log;
    private long highWatermark;
    private long nowMillis = NOW;

    TransactionRun(Path root, long seed) {
        this.root = root;
        this.random = RandomSource.seeded(seed);
        this.compacts = seed % 2 == 0;
        this.directory = root.resolve("0");
        this.store = new TestStore(directory);
        this.log = store.open(CONFIG);
    }

    /** Takes a step, and checks the log. */
    void step() throws IOException {
        int choice = random.nextInt(200);
        long producer = random.nextInt(PRODUCERS);
        if (choice < 70) {
            write(producer);
        } else if (choice < 80) {
            write(NO_PRODUCER);
        } else if (choice < 125) {
            end(producer);
        } else if (choice < 135) {
            deliverLate(producer);
        } else if (choice < 165) {
            highWatermark = offsetBetween(highWatermark, model.end());
        } else if (choice < 175) {
            store.runBackground();
        } else if (choice < 186) {
            compact();
        } else {
            disturb(choice - 186);
        }
        check();
    }

    private void disturb(int choice) throws IOException {
        switch (choice) {
            case 0, 1, 2, 3, 4 -> truncate();
            case 5, 6 -> log.deleteRecords(offsetBetween(log.logStartOffset(), highWatermark));
            case 7 -> log.retain(new RetentionPolicy(-1, 2000), highWatermark, nowMillis);
            case 8, 9 -> restart(false, false);
            case 10, 11 -> restart(true, false);
            case 12 -> restart(random.nextInt(2) == 0, true);
            default -> moveToNewReplica();
        }
    }

    private long offsetBetween(long low, long high) {
        return model.batchStart(low + random.nextInt((int) (high - low) + 1));
    }

    private void write(long producer) {
        Next next = model.next(producer);
        String[] records = new String[1 + random.nextInt(3)];
        for (int i = 0; i < records.length; i++) {
            records[i] = "k" + random.nextInt(5) + "=" + random.nextInt(1_000_000);
            model.add(
                    new Entry(
                            Kind.RECORD,
                            producer,
                            next.epoch(),
                            next.sequence() + i,
                            records[i],
                            i == 0));
        }
        if (producer == NO_PRODUCER) {
            log.append(KeyedBatches.of(records), LEADER_EPOCH, NOW);
        } else {
            TransactionBatches.write(
                    log,
                    next.number(),
                    TransactionBatches.batch(producer, next.epoch(), next.sequence(), records));
        }
    }

    /** Even producers get a new epoch with each marker; odd ones keep theirs. */
    private void end(long producer) {
        Next next = model.next(producer);
        int epoch = next.epoch() + (producer % 2 == 0 ? 1 : 0);
        boolean commit = random.nextInt(2) == 0;
        TransactionBatches.end(log, producer, epoch, next.number(), commit);
        model.add(
                new Entry(
                        commit ? Kind.COMMIT : Kind.ABORT,
                        producer,
                        epoch,
                        next.number(),
                        "",
                        true));
    }

    /** Neither a copy of a marker nor a batch that its marker has overtaken changes the log. */
    private void deliverLate(long producer) {
        Entry marker = model.lastMarker(producer).orElse(null);
        if (marker == null) {
            return;
        }
        assertThat(
                        TransactionBatches.end(
                                        log, producer, marker.epoch(), marker.counter(), false)
                                .duplicate())
                .isTrue();
        if (!model.openAt(model.end()).containsKey(producer)) {
            Next next = model.next(producer);
            BatchBytes late =
                    TransactionBatches.batch(producer, next.epoch(), next.sequence(), "k0=late");
            assertThatThrownBy(() -> TransactionBatches.write(log, marker.counter(), late))
                    .isInstanceOf(RejectedException.class);
        }
    }

    private void truncate() {
        long offset = offsetBetween(highWatermark, model.end());
        log.truncateTo(offset);
        model.truncate(offset);
    }

    private void compact() {
        if (compacts) {
            nowMillis += 10;
            log.flush();
            CompactionPolicy policy =
                    new CompactionPolicy(
                            0,
                            0,
                            Long.MAX_VALUE,
                            10L * random.nextInt(2),
                            700L * (1 + random.nextInt(3)));
            long keyMapBytes = random.nextInt(3) == 0 ? 200 : 1 << 16;
            log.compact(
                    policy,
                    new CompactionResources(keyMapBytes, bytes -> {}),
                    highWatermark,
                    nowMillis);
        }
    }

    private void restart(boolean crash, boolean losesSnapshots) throws IOException {
        if (crash) {
            Path copy = nextDirectory();
            TestStore.copy(directory, copy);
            directory = copy;
        }
        store.close();
        if (losesSnapshots) {
            deleteSnapshots();
        }
        store = new TestStore(directory);
        log = store.open(CONFIG);
    }

    /** The one at the first segment is the only record of what was deleted before it. */
    private void deleteSnapshots() throws IOException {
        long start = log.logStartOffset();
        for (Path file :
                StoreLayout.entries(new StoreLayout(directory).directoryOf(TestStore.PARTITION))) {
            OptionalLong offset = OffsetFileName.PRODUCERS.parse(StoreLayout.nameOf(file));
            if (offset.isPresent() && offset.getAsLong() > start && random.nextInt(4) > 0) {
                Files.delete(file);
            }
        }
    }

    /** A reassignment: an empty replica copies the log, and becomes the leader. */
    private void moveToNewReplica() {
        directory = nextDirectory();
        TestStore target = new TestStore(directory);
        PartitionLog replica = target.open(CONFIG);
        if (log.logStartOffset() > 0) {
            replica.beginAt(log.logStartOffset());
        }
        for (ByteBuffer batch : KeyedBatches.all(log)) {
            replica.appendAsFollower(List.of(BatchBytes.of(batch)), NOW);
        }
        model.knownFrom(log.logStartOffset());
        store.close();
        store = target;
        log = replica;
    }

    private Path nextDirectory() {
        return root.resolve(Integer.toString(++directoryCount));
    }

    private void check() {
        assertThat(store.faults).isEmpty();
        assertThat(log.logEndOffset()).isEqualTo(model.end());
        assertThat(log.transactions().openTransactions()).isEqualTo(model.openAt(model.end()));
        long stable = log.transactions().lastStableOffset(highWatermark);
        assertThat(stable)
                .as("last stable offset")
                .isEqualTo(model.lastStableOffset(highWatermark));
        long start = log.logStartOffset();
        if (stable <= start) {
            return;
        }
        long from = random.nextInt(2) == 0 ? start : start + random.nextInt((int) (stable - start));
        Map<Long, String> read =
                TransactionBatches.consume(
                        log, from, stable, 1 + random.nextInt(900), random.nextInt(2) == 0);
        Map<Long, String> committed = model.committed(from, stable);
        if (compacts) {
            assertThat(committed.entrySet()).as("no aborted record").containsAll(read.entrySet());
            assertThat(lastByKey(read))
                    .as("the last committed record of each key")
                    .isEqualTo(lastByKey(committed));
        } else {
            assertThat(read).isEqualTo(committed);
        }
    }

    private static Map<String, Long> lastByKey(Map<Long, String> records) {
        Map<String, Long> last = new HashMap<>();
        records.forEach((offset, text) -> last.put(text.substring(0, text.indexOf('=')), offset));
        return last;
    }

    @Override
    public void close() {
        store.close();
    }
}
