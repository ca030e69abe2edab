package io.kq.metadata.decision;

import static io.kq.metadata.image.Images.TOPIC;
import static io.kq.metadata.record.FeatureLevel.METADATA;
import static io.kq.metadata.record.FeatureLevel.METADATA_0_3;
import static io.kq.metadata.record.FeatureLevel.METADATA_LATEST;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.kq.metadata.decision.MetadataOperation.UpgradeMetadata.Reader;
import io.kq.metadata.image.Images;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.PartitionImage;
import io.kq.metadata.placement.PartitionChange;
import io.kq.metadata.record.FeatureLevel;
import io.kq.metadata.record.MetadataRecord.FeatureLevelChanged;
import io.kq.metadata.record.MetadataRecord.NoOp;
import io.kq.metadata.record.MetadataRecord.PartitionChanged;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class ClusterDecisionsTest {

    private static final int FORMER = METADATA_LATEST - 1;

    /** Two nodes in a cluster that was founded by the former version. */
    private final MetadataImage image =
            Images.with(Images.withBrokers(0, 1), new FeatureLevelChanged(METADATA, FORMER));

    private Map<Integer, Reader> readers(int ofNode0, int ofNode1) {
        Map<Integer, Reader> readers = new TreeMap<>();
        readers.put(0, reader(0, ofNode0));
        readers.put(1, reader(1, ofNode1));
        return readers;
    }

    private Reader reader(int id, int versionMax) {
        return new Reader(image.broker(id).orElseThrow().incarnationId(), versionMax);
    }

    private ErrorCode refusal(Map<Integer, Reader> readers) {
        return catchThrowableOfType(
                        RejectedException.class, () -> ClusterDecisions.upgrade(readers, image))
                .code();
    }

    @Test
    void theMetadataIsUpgradedOnceAllNodesCanReadIt() {
        Decision<Integer> mixed = ClusterDecisions.upgrade(readers(METADATA_LATEST, FORMER), image);
        assertThat(mixed).isEqualTo(Decision.nothing(FORMER));
        Decision<Integer> all =
                ClusterDecisions.upgrade(readers(METADATA_LATEST, METADATA_LATEST), image);
        assertThat(all.reply()).isEqualTo(METADATA_LATEST);
        assertThat(all.records())
                .containsExactly(new FeatureLevelChanged(METADATA, METADATA_LATEST));
    }

    @Test
    void upgradeRecordIsReadableAtTheOldLevel() {
        Decision<Integer> upgrade =
                ClusterDecisions.upgrade(readers(METADATA_LATEST, METADATA_LATEST), image);
        assertThat(upgrade.records()).isNotEmpty();
        assertThatCode(() -> ClusterDecisions.requireReadable(upgrade.records(), image))
                .doesNotThrowAnyException();
    }

    @Test
    void metadataVersionNeverExceedsThisNodesLatestAndNeverFalls() {
        assertThat(ClusterDecisions.upgraded(readers(METADATA_LATEST + 1, 99), image))
                .isEqualTo(METADATA_LATEST);
        assertThat(ClusterDecisions.upgraded(readers(FORMER - 1, FORMER - 1), image))
                .isEqualTo(FORMER);
    }

    @Test
    void nodeThatReportsNoVersionBlocksTheUpgrade() {
        Map<Integer, Reader> silent = readers(METADATA_LATEST, METADATA_LATEST);
        silent.remove(1);
        assertThat(refusal(silent)).isEqualTo(ErrorCode.UPGRADE_BLOCKED);
        Map<Integer, Reader> replaced = readers(METADATA_LATEST, METADATA_LATEST);
        replaced.put(1, new Reader(new UUID(9, 9), METADATA_LATEST));
        assertThat(refusal(replaced)).isEqualTo(ErrorCode.UPGRADE_BLOCKED);
    }

    @Test
    void marksAreNotReliedOnBeforeTheLogsOfAnOlderVersionAreCompared() {
        PartitionImage crashed =
                new PartitionChange(
                                PartitionImage.of(
                                        Images.topic(TOPIC, "t", 1, 0, 1).partitions().get(0)))
                        .leaveUncleanly(1)
                        .leaveUncleanly(0)
                        .build();
        MetadataImage waiting =
                Images.with(
                        image,
                        new FeatureLevelChanged(METADATA, METADATA_0_3 - 1),
                        Images.topic(TOPIC, "t", 1, 0, 1),
                        new PartitionChanged(TOPIC, 0, crashed.toState()));
        Map<Integer, Reader> all = readers(METADATA_0_3, METADATA_0_3);

        RejectedException refusal =
                catchThrowableOfType(
                        RejectedException.class, () -> ClusterDecisions.upgrade(all, waiting));

        assertThat(refusal.code()).isEqualTo(ErrorCode.UPGRADE_BLOCKED);
        assertThat(refusal).hasMessageContaining("t-0 has no leader");
        assertThat(ClusterDecisions.upgraded(readers(METADATA_0_3, METADATA_0_3 - 1), waiting))
                .isEqualTo(METADATA_0_3 - 1);
        PartitionImage led = new PartitionChange(crashed).electByComparison(0, false, 2).build();
        MetadataImage compared =
                Images.with(waiting, new PartitionChanged(TOPIC, 0, led.toState()));
        assertThat(ClusterDecisions.upgraded(all, compared)).isEqualTo(METADATA_0_3);
    }

    @Test
    void recordsAboveTheMetadataVersionAreRejected() {
        NoOp record = new NoOp();
        MetadataImage older =
                Images.with(image, new FeatureLevelChanged(METADATA, record.readableFrom() - 1));
        assertThat(
                        catchThrowableOfType(
                                        RejectedException.class,
                                        () ->
                                                ClusterDecisions.requireReadable(
                                                        List.of(record), older))
                                .code())
                .isEqualTo(ErrorCode.UPGRADE_NEEDED);
        MetadataImage upgraded =
                Images.with(image, new FeatureLevelChanged(METADATA, record.readableFrom()));
        assertThatCode(() -> ClusterDecisions.requireReadable(List.of(record), upgraded))
                .doesNotThrowAnyException();
    }

    @Test
    void aMissingLevelIsReportedWithTheUpgradeCommand() {
        RejectedException error =
                catchThrowableOfType(
                        RejectedException.class, () -> FeatureLevel.require(3, 2, "SCRAM"));

        assertThat(error.code()).isEqualTo(ErrorCode.UPGRADE_NEEDED);
        assertThat(error)
                .hasMessageContainingAll(
                        "SCRAM needs metadata.version 3", "is at 2", "kq cluster upgrade");
        assertThatCode(() -> FeatureLevel.require(3, 3, "SCRAM")).doesNotThrowAnyException();
    }
}
