package io.kq.metadata.image;

import static io.kq.metadata.image.Images.TOPIC;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.metadata.record.MetadataRecord;
import io.kq.metadata.record.MetadataRecord.PartitionChanged;
import io.kq.metadata.record.MetadataRecord.TierChanged;
import io.kq.metadata.record.MetadataRecord.TopicConfigChanged;
import io.kq.metadata.record.PartitionState;
import io.kq.metadata.record.TierFact;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.tier.TierPointer;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A record that the controller must not write is still applied if a log has it. */
class DecisionInvariantsTest {

    private final MetadataImage image =
            Images.with(
                    Images.withBrokers(1, 2),
                    Images.topic(TOPIC, "t", 1, 1, 2),
                    new TopicConfigChanged(TOPIC, "remote.storage.enable", Optional.of("true")),
                    pointer(1, 5, 10, 20));

    @Test
    void aNewLeaderNeedsANewEpoch() {
        List<Integer> both = List.of(1, 2);
        assertOnlyReplayed(
                new PartitionChanged(TOPIC, 0, new PartitionState(both, both, List.of(), 2, 0, 1)),
                "the leader changed within its epoch");
    }

    @ParameterizedTest
    @CsvSource({
        "2, 5, 10, 20, tier generation",
        "1, 4, 10, 20, manifest sequence",
        "1, 6, 9, 20, tier start",
        "1, 6, 10, 19, tier end"
    })
    void aTierOnlyMovesForward(long generation, long sequence, long start, long end, String rule) {
        assertOnlyReplayed(pointer(generation, sequence, start, end), rule);
    }

    private void assertOnlyReplayed(MetadataRecord record, String rule) {
        MetadataDelta replayed = Images.apply(image, record);

        assertThat(replayed.after()).isNotEqualTo(Images.apply(image).after());
        assertThatThrownBy(() -> DecisionInvariants.check(List.of(record), replayed))
                .hasMessageContaining(rule);
    }

    private static MetadataRecord pointer(long generation, long sequence, long start, long end) {
        return new TierChanged(
                new TierFact.Pointer(
                        new TopicIdPartition(TOPIC, 0),
                        new TierPointer(generation, sequence, "manifest", start, end, 0, 1)));
    }
}
