package io.kq.broker.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.metadata.image.ImageTransition;
import io.kq.metadata.image.MetadataDelta;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.PartitionRef;
import io.kq.metadata.record.MetadataRecord;
import io.kq.metadata.record.MetadataRecord.PartitionChanged;
import io.kq.metadata.record.MetadataRecord.PartitionsAdded;
import io.kq.metadata.record.MetadataRecord.TopicConfigChanged;
import io.kq.metadata.record.MetadataRecord.TopicCreated;
import io.kq.metadata.record.MetadataRecord.TopicDeleted;
import io.kq.metadata.record.PartitionState;
import io.kq.protocol.TopicIdPartition;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class ReplicaChangesTest {

    private static final int NODE = 1;
    private static final UUID TOPIC = new UUID(1, 1);

    /** The node has partitions 0 and 2. */
    private final MetadataImage image =
            ImageTransition.applyStrictly(MetadataImage.EMPTY, List.of(topic(TOPIC))).after();

    private static TopicCreated topic(UUID id) {
        List<PartitionState> partitions = List.of(state(0, 1, 2), state(0, 2, 3), state(0, 3, 1));
        return new TopicCreated(id, "t", partitions, Map.of(), false, 0);
    }

    private static PartitionState state(int epoch, Integer... replicas) {
        List<Integer> all = List.of(replicas);
        return new PartitionState(all, all, List.of(), all.get(0), epoch, epoch);
    }

    private ReplicaChanges after(MetadataRecord... records) {
        return new ReplicaChanges(ImageTransition.applyStrictly(image, List.of(records)), NODE);
    }

    private List<Integer> changedBy(MetadataRecord... records) {
        return after(records).changed().stream().map(PartitionRef::index).toList();
    }

    @Test
    void changeOfAPartitionAffectsOnlyItsOwnReplicas() {
        assertThat(changedBy(new PartitionChanged(TOPIC, 0, state(1, 2, 1)))).containsExactly(0);
        assertThat(changedBy(new PartitionChanged(TOPIC, 1, state(1, 3, 2)))).isEmpty();
    }

    @Test
    void replicasThatComeOrGoAreChanged() {
        assertThat(
                        changedBy(
                                new PartitionChanged(TOPIC, 0, state(1, 2, 3)),
                                new PartitionChanged(TOPIC, 1, state(1, 2, 1)),
                                new PartitionsAdded(
                                        TOPIC, 3, List.of(state(0, 2, 3), state(0, 1, 3)))))
                .containsExactly(0, 1, 4);
    }

    @Test
    void configAffectsAllOfTheNodesReplicas() {
        assertThat(changedBy(new TopicConfigChanged(TOPIC, "retention.ms", Optional.of("1"))))
                .containsExactly(0, 2);
    }

    @Test
    void recreatedTopicWithEqualPartitionsReplacesThem() {
        UUID next = new UUID(1, 2);
        ReplicaChanges changes = after(new TopicDeleted(TOPIC), topic(next));
        assertThat(changes.deleted())
                .containsExactly(new TopicIdPartition(TOPIC, 0), new TopicIdPartition(TOPIC, 2));
        assertThat(changes.changed().stream().map(PartitionRef::id))
                .containsExactly(new TopicIdPartition(next, 0), new TopicIdPartition(next, 2));
    }

    @Test
    void brokerAffectsOnlyThePartitionsThatItHas() {
        for (MetadataDelta delta :
                List.of(
                        new MetadataDelta(image, image, Set.of(), Set.of(), Set.of(2), Set.of()),
                        new MetadataDelta(image, image, Set.of(), Set.of(), Set.of(), Set.of(2)))) {
            ReplicaChanges changes = new ReplicaChanges(delta, NODE);
            assertThat(changes.changesBrokers()).isTrue();
            assertThat(changes.changesBrokerOf(new TopicIdPartition(TOPIC, 0))).isTrue();
            assertThat(changes.changesBrokerOf(new TopicIdPartition(TOPIC, 2))).isFalse();
        }
    }
}
