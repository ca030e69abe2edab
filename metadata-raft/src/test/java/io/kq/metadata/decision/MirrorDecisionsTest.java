package io.kq.metadata.decision;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.metadata.decision.MetadataOperation.AddPartitions;
import io.kq.metadata.decision.MetadataOperation.CreateTopic;
import io.kq.metadata.image.ImageTransition;
import io.kq.metadata.image.Images;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.MirrorsImage;
import io.kq.metadata.image.PartitionImage;
import io.kq.metadata.image.TopicImage;
import io.kq.metadata.record.FeatureLevel;
import io.kq.metadata.record.MetadataRecord;
import io.kq.protocol.mirror.MirrorLink;
import io.kq.protocol.mirror.MirrorSelection;
import io.kq.protocol.mirror.MirroredTopic.State;
import io.kq.runtime.RandomSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class MirrorDecisionsTest {

    private static final MirrorLink LINK =
            new MirrorLink("old", "source", 1, MirrorSelection.ALL, MirrorLink.State.ACTIVE, 0);

    private final TopicDecisions topics =
            new TopicDecisions(
                    new TopicDefaults(1, 1), new PartitionLimits(BrokerCapacity.UNLIMITED));
    private final Turn turn = new Turn(5_000, 7, RandomSource.seeded(1));
    private MetadataImage image = Images.withBrokers(1);

    @BeforeEach
    void createCopy() {
        setLevel(8);
        apply(new MirrorOperation.PutLink(LINK));
        create(Optional.empty());
    }

    private void setLevel(int level) {
        image =
                Images.with(
                        image,
                        new MetadataRecord.FeatureLevelChanged(FeatureLevel.METADATA, level));
    }

    private void apply(MirrorOperation operation) {
        image =
                ImageTransition.applyStrictly(
                                image,
                                new MirrorDecisions(topics)
                                        .decide(operation, image, turn)
                                        .records())
                        .after();
    }

    private void create(Optional<UUID> replaced) {
        apply(
                new MirrorOperation.CreateCopy(
                        new MirrorOperation.Source("old", "", 5),
                        new CreateTopic("orders", 1, 0, List.of(), Map.of(), false, false),
                        replaced,
                        false));
    }

    private TopicImage orders() {
        return image.topic("orders").orElseThrow();
    }

    private void move(State state, Long... offsets) {
        apply(
                new MirrorOperation.Move(
                        List.of(orders().mirror().orElseThrow().in(state, List.of(offsets)))));
    }

    @Test
    void onlyTheMirrorAddsPartitionsAndAllStartAboveTheSourcesEpoch() {
        assertThatThrownBy(() ->
                        topics.addPartitions(
                                new AddPartitions("orders", 2, List.of(), false), image))
                .hasMessageContaining("read-only");
        apply(new MirrorOperation.Grow(orders().id(), 2));
        assertThat(orders().partitions())
                .extracting(PartitionImage::leaderEpoch)
                .containsExactly(1_000_005, 1_000_005);
    }

    @Test
    void aTopicIsSealedBeforeItIsWritableAndNoLateCommandUndoesThat() {
        assertThatThrownBy(() -> move(State.PROMOTED, 9L)).hasMessageContaining("cannot become");
        move(State.PROMOTING);
        assertThatThrownBy(() ->
                        apply(new MirrorOperation.PutLink(LINK.next(MirrorLink.State.PROMOTED))))
                .hasMessageContaining("still part");
        move(State.PROMOTED, 9L);
        move(State.PROMOTED, 9L);
        assertThatThrownBy(() -> move(State.MIRRORING)).hasMessageContaining("cannot become");
        assertThatThrownBy(() -> create(Optional.of(orders().id())))
                .hasMessageContaining("no longer a read-only copy");
        assertThatThrownBy(() -> apply(new MirrorOperation.PutLink(LINK)))
                .hasMessageContaining("another command");
    }

    @Test
    void theCutoverOffsetOutlivesTheMirror() {
        move(State.FAILING_OVER);
        move(State.FAILED_OVER, 9L);
        apply(new MirrorOperation.Move(List.of(orders().mirror().orElseThrow().withoutMirror())));
        apply(new MirrorOperation.PutLink(LINK.next(MirrorLink.State.DELETED)));
        assertThat(image.mirrors()).isEqualTo(MirrorsImage.EMPTY);
        assertThat(orders().mirror().orElseThrow().endOfSourceEpoch(0, 5, 100)).hasValue(9);
        assertThat(orders().mirror().orElseThrow().endOfSourceEpoch(1, 0, 100))
                .as("a partition that was added later")
                .isEmpty();
    }

    @Test
    void needsLevelEight() {
        setLevel(7);
        assertThatThrownBy(() -> move(State.PROMOTING)).hasMessageContaining("metadata.version 8");
    }

    @Test
    void producerIdsLeaveTheSourcesRangeWithTheFirstMirror() {
        long first = image.nextProducerId();
        apply(
                new MirrorOperation.PutLink(
                        new MirrorLink(
                                "other",
                                "source",
                                2,
                                MirrorSelection.ALL,
                                MirrorLink.State.ACTIVE,
                                0)));

        assertThat(first).isBetween(1L << 40, 1L << 48).isEqualTo(image.nextProducerId());
    }
}
