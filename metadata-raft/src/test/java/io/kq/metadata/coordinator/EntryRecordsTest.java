package io.kq.metadata.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.metadata.shard.CommittedOffset;
import io.kq.metadata.shard.ShardImage;
import io.kq.metadata.shard.ShardRecord;
import io.kq.metadata.shard.ShardRecord.GroupRemoved;
import io.kq.metadata.shard.ShardRecord.OffsetsCommitted;
import io.kq.metadata.shard.ShardRecord.OffsetsRemoved;
import io.kq.metadata.shard.ShardRecordSize;
import io.kq.protocol.TopicIdPartition;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class EntryRecordsTest {

    private static final TopicIdPartition P0 = new TopicIdPartition(new UUID(0, 1), 0);
    private static final TopicIdPartition P1 = new TopicIdPartition(new UUID(0, 1), 1);

    private final EntryRecords entry = new EntryRecords();

    private static CommittedOffset at(long offset, String metadata) {
        return new CommittedOffset(offset, -1, metadata, 0);
    }

    private static OffsetsCommitted commit(String group, TopicIdPartition partition, long offset) {
        return new OffsetsCommitted(group, Map.of(partition, at(offset, "")));
    }

    @Test
    void writesOnlyTheNewestCommitOfEachPartition() {
        for (int offset = 0; offset < 1_000; offset++) {
            entry.add(commit("g", P0, offset));
            entry.add(commit("g", P1, 2L * offset));
            entry.add(commit("h", P0, 3L * offset));
        }

        assertThat(entry.all())
                .containsExactly(
                        new OffsetsCommitted("g", Map.of(P0, at(999, ""), P1, at(1_998, ""))),
                        commit("h", P0, 2_997));
    }

    @Test
    void laterCommitDoesNotChangeRecordsAlreadyReturned() {
        entry.add(commit("g", P0, 1));
        List<ShardRecord> seen = List.copyOf(entry.all());

        entry.add(commit("g", P0, 2));

        assertThat(entry.all()).startsWith(seen.toArray(ShardRecord[]::new)).hasSize(2);
    }

    @Test
    void mergedRecordsHaveTheEffectOfTheOriginalSequence() {
        for (long seed = 0; seed < 2_000; seed++) {
            Random random = new Random(seed);
            EntryRecords some = new EntryRecords();
            List<ShardRecord> came = new ArrayList<>();
            for (int i = random.nextInt(30); i > 0; i--) {
                ShardRecord record = any(random);
                came.add(record);
                some.add(record);
                if (random.nextInt(8) == 0) {
                    some.all();
                }
            }

            assertThat(ShardImage.EMPTY.with(some.all()))
                    .as("seed %d", seed)
                    .isEqualTo(ShardImage.EMPTY.with(came));
            assertThat(some.bytes())
                    .as("seed %d", seed)
                    .isEqualTo(ShardRecordSize.bound(some.all()));
        }
    }

    private static ShardRecord any(Random random) {
        String group = random.nextBoolean() ? "g" : "h";
        TopicIdPartition partition = random.nextBoolean() ? P0 : P1;
        return switch (random.nextInt(8)) {
            case 0 -> new GroupRemoved(group);
            case 1 -> new OffsetsRemoved(group, Set.of(partition));
            default ->
                    new OffsetsCommitted(
                            group,
                            Map.of(
                                    partition,
                                    at(random.nextInt(100), "m".repeat(random.nextInt(5)))));
        };
    }
}
