package io.kq.broker.offsets;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.metadata.shard.CommittedOffset;
import io.kq.metadata.shard.ShardBatch;
import io.kq.metadata.shard.ShardImage;
import io.kq.metadata.shard.ShardRecord;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.record.RecordReader;
import io.kq.runtime.ManualClock;
import io.kq.runtime.ManualEventLoop;
import io.kq.runtime.RandomSource;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/**
 * Commits, deletions and recreated topics, while coordinators change, calls fail and the log loses
 * its tail. In the end the compacted log must equal the shard.
 */
class ShardExportSimulationTest {

    @Test
    void theLogConvergesToTheShard() {
        long first = Long.getLong("kq.seed", 1);
        for (long seed = first; seed < first + 60; seed++) {
            Simulation simulation = new Simulation(RandomSource.seeded(seed), true);
            for (int i = 0; i < 400; i++) {
                simulation.step();
            }
            simulation.settle();
            assertThat(simulation.compacted())
                    .as("-Dkq.seed=%d", seed)
                    .isEqualTo(simulation.expected());
        }
    }

    @Test
    void eachCommitIsWrittenOnceAlsoAcrossAChangeOfCoordinator() {
        Simulation simulation = new Simulation(RandomSource.seeded(1), false);
        simulation.settle();
        for (int i = 0; i < 20; i++) {
            simulation.commit("g");
        }
        simulation.settle();
        simulation.failOver();
        simulation.settle();

        assertThat(simulation.endOffset()).isEqualTo(20);
    }

    private static final class Simulation implements OffsetsLog {

        private final RandomSource random;
        private final ManualClock clock = new ManualClock();
        private final ManualEventLoop loop = new ManualEventLoop(clock);
        private final List<byte[]> batches = new ArrayList<>();
        private final Map<UUID, String> topics = new HashMap<>();
        private ShardImage image = ShardImage.EMPTY;
        private ShardExport export = newExport();
        private boolean faulty;
        private long serial;

        Simulation(RandomSource random, boolean faulty) {
            this.random = random;
            this.faulty = faulty;
            topics.put(new UUID(0, ++serial), "a");
            topics.put(new UUID(0, ++serial), "b");
        }

        private ShardExport newExport() {
            return new ShardExport(
                    0,
                    () -> image,
                    new ShardExport.Environment(
                            0, this, id -> Optional.ofNullable(topics.get(id)), loop, clock));
        }

        void failOver() {
            export.close();
            export = newExport();
        }

        void step() {
            String group = "g" + random.nextInt(4);
            switch (random.nextInt(20)) {
                case 0 -> apply(new ShardRecord.GroupRemoved(group));
                case 1 -> apply(new ShardRecord.OffsetsRemoved(group, Set.of(partition())));
                case 2 ->
                        topics.put(
                                new UUID(0, ++serial),
                                requireNonNull(topics.remove(partition().topicId())));
                case 3 -> sweep(group);
                case 4 -> failOver();
                case 5 -> loseTail();
                case 6 -> {
                    for (int i = 0; i < 80; i++) {
                        commit("g" + random.nextInt(4));
                    }
                }
                case 7, 8, 9, 10, 11 -> pass(Duration.ofMillis(random.nextInt(3_000)));
                default -> commit(group);
            }
        }

        private void loseTail() {
            if (!batches.isEmpty() && random.nextInt(4) == 0) {
                batches.remove(batches.size() - 1);
            }
        }

        /** As the coordinator does some time after a topic was deleted. */
        private void sweep(String group) {
            image.groupOrEmpty(group).offsets().keySet().stream()
                    .filter(one -> !topics.containsKey(one.topicId()))
                    .sorted()
                    .toList()
                    .forEach(one -> apply(new ShardRecord.OffsetsRemoved(group, Set.of(one))));
        }

        private TopicIdPartition partition() {
            return new TopicIdPartition(
                    topics.keySet().stream().sorted().toList().get(random.nextInt(2)),
                    random.nextInt(2));
        }

        void commit(String group) {
            apply(
                    new ShardRecord.OffsetsCommitted(
                            group,
                            Map.of(partition(), new CommittedOffset(++serial, 0, "", serial))));
        }

        private void apply(ShardRecord record) {
            ShardBatch batch = new ShardBatch(1, image.lastBatchSequence() + 1, 0, List.of(record));
            image = image.after(batch, image.index() + 1, 1);
            if (!fails()) {
                export.onApplied(batch);
            }
        }

        private boolean fails() {
            return faulty && random.nextInt(10) == 0;
        }

        private void pass(Duration time) {
            clock.advance(time);
            export.tick();
            loop.runDue();
        }

        void settle() {
            faulty = false;
            List.copyOf(image.groups().keySet()).forEach(this::sweep);
            for (int i = 0; i < 30; i++) {
                pass(Duration.ofSeconds(1));
            }
        }

        long endOffset() {
            return batches.stream().mapToLong(batch -> reader(batch).header().recordCount()).sum();
        }

        private static RecordReader reader(byte[] batch) {
            return RecordReader.open(ByteBuffer.wrap(batch), Integer.MAX_VALUE);
        }

        @Override
        public CompletableFuture<Page> read(int partition, long offset) {
            ByteBuffer all =
                    ByteBuffer.allocate(batches.stream().mapToInt(batch -> batch.length).sum());
            batches.forEach(all::put);
            return fails()
                    ? failure(ErrorCode.UNREACHABLE)
                    : CompletableFuture.completedFuture(new Page(all.flip(), endOffset(), true));
        }

        @Override
        public CompletableFuture<Long> append(
                int partition, int coordinatorId, long endOffset, byte[] batch) {
            if (fails()) {
                return failure(ErrorCode.NOT_LEADER);
            }
            if (endOffset != endOffset()) {
                return failure(ErrorCode.FAILED_PRECONDITION);
            }
            if (batch.length > 0) {
                batches.add(batch);
            }
            return fails()
                    ? failure(ErrorCode.DEADLINE_EXCEEDED)
                    : CompletableFuture.completedFuture(endOffset());
        }

        private static <T> CompletableFuture<T> failure(ErrorCode code) {
            return CompletableFuture.failedFuture(new RejectedException(code, "simulated"));
        }

        Map<String, String> compacted() {
            Map<String, String> live = new HashMap<>();
            for (byte[] batch : batches) {
                for (RecordReader reader = reader(batch); reader.advance(); ) {
                    byte[] value = reader.value();
                    live.compute(
                            text(requireNonNull(reader.key())),
                            (key, old) -> value == null ? null : text(value));
                }
            }
            return live;
        }

        Map<String, String> expected() {
            Map<String, String> live = new HashMap<>();
            image.groups()
                    .forEach((id, group) ->
                            group.offsets()
                                    .forEach((partition, offset) ->
                                            live.put(
                                                    text(
                                                            OffsetsFormat.offsetKey(
                                                                    id,
                                                                    requireNonNull(
                                                                            topics.get(
                                                                                    partition
                                                                                            .topicId())),
                                                                    partition.partition())),
                                                    text(OffsetsFormat.offsetValue(offset)))));
            return live;
        }

        private static String text(byte[] bytes) {
            return new String(bytes, ISO_8859_1);
        }
    }
}
