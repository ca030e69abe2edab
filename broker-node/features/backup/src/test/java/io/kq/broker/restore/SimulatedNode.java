package io.kq.broker.restore;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.compaction.CompactedPartition;
import io.kq.broker.doubles.KeptMemories;
import io.kq.broker.doubles.NoOtherNodes;
import io.kq.broker.partition.PartitionDependencies;
import io.kq.broker.partition.PartitionLeader;
import io.kq.broker.partition.PartitionRegistry;
import io.kq.broker.partition.TopicSettings;
import io.kq.broker.partition.Turn;
import io.kq.broker.partition.ack.AckListener;
import io.kq.broker.partition.ack.Acks;
import io.kq.broker.partition.ack.PendingAppend;
import io.kq.broker.tiering.Tiering;
import io.kq.broker.tiering.TieringConfig;
import io.kq.log.CrashVolume;
import io.kq.log.LogStore;
import io.kq.log.LogStoreConfig;
import io.kq.log.LogTiering;
import io.kq.log.PartitionLog;
import io.kq.log.compaction.CompactionResources;
import io.kq.log.compaction.KeyOffsets;
import io.kq.log.disk.DiskReserve;
import io.kq.log.disk.DiskTuning;
import io.kq.log.producer.AppendOrigin;
import io.kq.log.remote.MemoryObjectStore;
import io.kq.log.slice.LogSlice;
import io.kq.metadata.image.MetadataImage;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.record.BatchBytes;
import io.kq.protocol.record.BatchRecord;
import io.kq.protocol.record.RecordReader;
import io.kq.runtime.FaultHandler;
import io.kq.runtime.ManualClock;
import io.kq.runtime.ManualEventLoop;
import io.kq.runtime.RandomSource;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * One node's real logs, retention, compaction and tiers at their default intervals, on the test's
 * thread. Each topic has one partition.
 */
final class SimulatedNode implements AutoCloseable {
    private static final Duration INTERVAL = Duration.ofMinutes(5);
    private static final LogStoreConfig STORE =
            new LogStoreConfig(
                    16 << 10,
                    64,
                    Duration.ofDays(3),
                    1 << 20,
                    Duration.ofDays(1),
                    Duration.ofDays(3),
                    1 << 20,
                    DiskReserve.STANDARD,
                    new DiskTuning(false, false));

    final ManualClock clock;
    final RandomSource random;
    final MemoryObjectStore bucket;
    final ManualEventLoop loop;
    final SimulatedMetadata metadata;
    final Tiering tiering;
    final PartitionRegistry registry;

    /** The log store's background work is costly, so it runs only after rolls and long jumps. */
    private final ManualEventLoop housekeeping;

    private final LogStore store;
    private final List<Throwable> faults = new ArrayList<>();

    SimulatedNode(
            MetadataImage first,
            MemoryObjectStore bucket,
            Path home,
            ManualClock clock,
            RandomSource random) {
        this.clock = clock;
        this.random = random;
        this.bucket = bucket;
        this.loop = new ManualEventLoop(clock);
        this.housekeeping = new ManualEventLoop(clock);
        this.metadata = new SimulatedMetadata(first, loop, clock, random);
        JumpingThreads threads = new JumpingThreads(loop);
        FaultHandler fatal = (where, thrown) -> faults.add(thrown);
        this.store =
                new CrashVolume(home, random, true)
                        .open(STORE, clock, fatal, new JumpingThreads(housekeeping));
        this.tiering =
                new Tiering(
                        new Tiering.Host(0, metadata, clock, random, fatal, threads),
                        Optional.of(bucket),
                        metadata,
                        new TieringConfig(INTERVAL, INTERVAL, INTERVAL, 2 << 10, 2),
                        1);
        PartitionDependencies outside =
                new PartitionDependencies(
                        new NoOtherNodes(),
                        metadata,
                        NoOtherNodes.outside().core(),
                        new KeptMemories(),
                        new InlineDownloads(tiering, loop),
                        threads);
        this.registry =
                new PartitionRegistry(
                        store, metadata, 0, clock, fatal, TopicSettings.BUILT_IN, outside);
        registry.registered(1);
        registry.retainEvery(INTERVAL);
        tiering.start(registry);
    }

    /** Lets the clock jump, and runs what is due then. */
    void run(Duration time) {
        loop.runDue();
        clock.advance(time);
        if (time.toHours() > 0) {
            housekeeping.runDue();
        }
        loop.runDue();
        if (!faults.isEmpty()) {
            throw new AssertionError("the node halts", faults.get(0));
        }
    }

    <T> T await(CompletableFuture<T> call) {
        run(Duration.ZERO);
        for (int i = 0; i < 20 && !call.isDone(); i++) {
            run(Duration.ofSeconds(1));
        }
        assertThat(call.isDone()).as("a call completes").isTrue();
        return call.join();
    }

    /** One round of the log cleaner. */
    void compact() {
        for (CompactedPartition bounded : registry.compacted()) {
            bounded.log()
                    .compact(
                            bounded.policy(),
                            new CompactionResources(512 * KeyOffsets.SLOT_BYTES, bytes -> {}),
                            bounded.committedEnd(),
                            clock.epochMillis());
        }
    }

    PartitionLeader leader(String topic) {
        return registry.leaderOf(metadata.id(topic));
    }

    Optional<PartitionLeader> findLeader(TopicIdPartition id) {
        try {
            return Optional.of(registry.leaderOf(id));
        } catch (RejectedException unavailable) {
            return Optional.empty();
        }
    }

    void append(String topic, BatchBytes batch, AppendOrigin origin) {
        Response response = new Response(new CompletableFuture<>());
        LogTiering log = leader(topic).log().tiering();
        int segmentCount = Math.max(1, log.segments().size());
        Turn turn = new Turn(clock);
        turn.begin();
        try {
            leader(topic)
                    .append(
                            List.of(
                                    new PendingAppend(
                                            batch,
                                            Acks.ALL,
                                            INTERVAL.toNanos(),
                                            response,
                                            true,
                                            origin)),
                            turn);
        } finally {
            turn.end();
        }
        await(response.done());
        if (log.segments().size() > segmentCount) {
            housekeeping.runDue();
        }
    }

    /** The records on the node's disk. */
    List<BatchRecord> read(String topic) throws IOException {
        PartitionLog log = leader(topic).log();
        List<BatchRecord> records = new ArrayList<>();
        for (long offset = log.logStartOffset(); offset < log.logEndOffset(); ) {
            try (LogSlice slice = log.read(offset, log.logEndOffset(), 1 << 20)) {
                ByteBuffer bytes = ByteBuffer.allocate(slice.sizeBytes());
                slice.read(0, bytes);
                records.addAll(decode(bytes.clear()));
                offset = slice.nextOffset();
            }
        }
        records.removeIf(record -> record.offset() < log.logStartOffset());
        return records;
    }

    static List<BatchRecord> decode(ByteBuffer batches) {
        return BatchBytes.split(batches).stream()
                .flatMap(batch -> RecordReader.readAll(batch.toContiguous(), 1 << 20).stream())
                .toList();
    }

    @Override
    public void close() {
        loop.close();
        store.close();
    }

    private record Response(CompletableFuture<Void> done) implements AckListener {
        @Override
        public void onAcknowledged(PartitionLog.AppendOutcome outcome, long logStartOffset) {
            done.complete(null);
        }

        @Override
        public void onAbandoned(RejectedException reason) {
            done.completeExceptionally(reason);
        }

        @Override
        public void onTurnEnd() {}
    }
}
