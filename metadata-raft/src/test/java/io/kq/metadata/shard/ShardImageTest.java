package io.kq.metadata.shard;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.metadata.group.ConsumerGroup;
import io.kq.metadata.group.GroupChange;
import io.kq.metadata.group.SampleMembers;
import io.kq.metadata.group.TopicIndex;
import io.kq.metadata.group.TopicIndex.Topic;
import io.kq.metadata.shard.ShardRecord.GroupRemoved;
import io.kq.metadata.shard.ShardRecord.OffsetsCommitted;
import io.kq.metadata.shard.ShardRecord.OffsetsRemoved;
import io.kq.protocol.TopicIdPartition;
import io.kq.runtime.RandomSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class ShardImageTest {

    private static final UUID A = new UUID(0, 1);
    private static final TopicIdPartition A0 = new TopicIdPartition(A, 0);
    private static final TopicIdPartition A1 = new TopicIdPartition(A, 1);

    private ShardImage image = ShardImage.EMPTY;

    private void apply(ShardRecord... records) {
        image = image.with(List.of(records));
    }

    private static CommittedOffset at(long offset) {
        return new CommittedOffset(offset, 1, "m", 100);
    }

    @Test
    void keepsCommittedOffsetsUntilTheyAreRemoved() {
        apply(new OffsetsCommitted("g", Map.of(A0, at(5), A1, at(7))));
        apply(new OffsetsCommitted("g", Map.of(A0, at(6))));
        assertThat(image.group("g").orElseThrow().offsets())
                .isEqualTo(Map.of(A0, at(6), A1, at(7)));
        apply(new OffsetsRemoved("g", Set.of(A0)));
        assertThat(image.group("g").orElseThrow().offsets()).isEqualTo(Map.of(A1, at(7)));
        apply(new GroupRemoved("g"));
        assertThat(image).isEqualTo(ShardImage.EMPTY);
    }

    @Test
    void tracksTheMemoryOfItsOffsets() {
        long empty = new CommittedOffset(5, 1, "", 100).heldBytes();
        apply(new OffsetsCommitted("g", Map.of(A0, new CommittedOffset(5, 1, "", 100))));
        assertThat(image.offsetBytes()).isEqualTo(empty);
        apply(new OffsetsCommitted("g", Map.of(A0, at(6), A1, at(7))));
        apply(new OffsetsCommitted("h", Map.of(A0, at(6))));
        assertThat(image.offsetBytes()).isEqualTo(3 * at(0).heldBytes()).isGreaterThan(3 * empty);
        assertThat(ShardImage.restored(1, 1, 1, image.records()).offsetBytes())
                .isEqualTo(image.offsetBytes());
        apply(new OffsetsRemoved("g", Set.of(A0)), new OffsetsRemoved("g", Set.of(A0)));
        assertThat(image.offsetBytes()).isEqualTo(2 * at(0).heldBytes());
        apply(
                new OffsetsCommitted("g", Map.of(A0, at(8))),
                new GroupRemoved("g"),
                new OffsetsCommitted("g", Map.of(A1, at(1))));
        apply(new GroupRemoved("h"));
        assertThat(image.offsetBytes()).isEqualTo(at(0).heldBytes());
    }

    /** Rule 17. */
    @Test
    void ignoresABatchFromAnotherTermOrOutOfSequence() {
        List<ShardRecord> records = List.of(new OffsetsCommitted("g", Map.of(A0, at(5))));
        ShardImage other = image.after(new ShardBatch(3, 1, 0, records), 7, 4);
        assertThat(other)
                .isEqualTo(
                        new ShardImage(
                                7,
                                4,
                                0,
                                image.groups(),
                                0,
                                image.groupBytes(),
                                TransactionTable.EMPTY));
        ShardImage taken = image.after(new ShardBatch(4, 1, 0, records), 8, 4);
        assertThat(taken.groups()).containsOnlyKeys("g");
        ShardImage again =
                taken.after(new ShardBatch(4, 1, 0, List.of(new GroupRemoved("g"))), 9, 4);
        assertThat(again)
                .isEqualTo(
                        new ShardImage(
                                9,
                                4,
                                1,
                                taken.groups(),
                                taken.offsetBytes(),
                                taken.groupBytes(),
                                TransactionTable.EMPTY));
    }

    /** So what is replayed is what was decided, and a snapshot is the log in short. */
    @Test
    void recordsReproduceTheDecidedGroup() {
        for (long seed = 1; seed <= 50; seed++) {
            RandomSource random = RandomSource.seeded(seed);
            image = ShardImage.EMPTY;
            for (int step = 0; step < 30; step++) {
                String id = "g" + random.nextInt(3);
                ConsumerGroup before =
                        image.group(id)
                                .map(GroupImage::consumerGroup)
                                .orElseGet(() -> ConsumerGroup.empty(id));
                ConsumerGroup after = changed(before, random);
                image = image.with(GroupRecords.between(before, after, 0));
                if (!after.equals(ConsumerGroup.empty(id))) {
                    assertThat(image.group(id).orElseThrow().group())
                            .as("seed %d step %d", seed, step)
                            .isEqualTo(after);
                }
                apply(new OffsetsCommitted(id, Map.of(A0, at(random.nextInt(100)))));
            }
            assertThat(ShardImage.EMPTY.with(image.records())).isEqualTo(image);
        }
    }

    private static ConsumerGroup changed(ConsumerGroup group, RandomSource random) {
        GroupChange change = new GroupChange(group);
        String member = "m" + random.nextInt(4);
        switch (random.nextInt(4)) {
            case 0 -> change.leave(member, "left");
            case 1 ->
                    group.member(member)
                            .ifPresent(known -> change.released(member, known.version()));
            default ->
                    change.join(
                            member,
                            SampleMembers.of(
                                    random.nextInt(4) == 0 ? "i" + member : "",
                                    Set.of("a", "b" + random.nextInt(2))));
        }
        return change.done(
                TopicIndex.of(
                        Map.of(
                                "a", new Topic(A, 1 + random.nextInt(6)),
                                "b0", new Topic(new UUID(0, 2), 3))));
    }
}
