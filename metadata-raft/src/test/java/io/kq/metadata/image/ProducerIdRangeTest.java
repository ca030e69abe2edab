package io.kq.metadata.image;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.metadata.record.FeatureLevel;
import io.kq.metadata.record.MetadataRecord;
import io.kq.metadata.record.MetadataRecord.BrokerConfigChanged;
import io.kq.metadata.record.MetadataRecord.ClusterCreated;
import io.kq.metadata.record.MetadataRecord.FeatureLevelChanged;
import io.kq.metadata.record.MetadataRecord.ProducerIdsAllocated;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ProducerIdRangeTest {
    private static final long CREATED = 1_800_000_000_000L;
    private static final long DECADE_MILLIS = 10 * 365 * 86_400_000L;

    private static MetadataImage cluster(String id, long nextProducerId) {
        List<MetadataRecord> records =
                List.of(
                        new ClusterCreated(id, CREATED, 1, 0),
                        new ProducerIdsAllocated(nextProducerId, 0, 0));
        return ImageRecords.restore(records, 1, 1);
    }

    @Test
    void clustersStartFarFromKafkaAndFromEachOther() {
        long[] starts =
                IntStream.range(0, 100)
                        .mapToLong(i -> ProducerIdRange.next(cluster("c" + i, 3_000), CREATED))
                        .sorted()
                        .toArray();

        assertThat(starts[0]).isGreaterThan(1L << 40);
        for (int i = 1; i < starts.length; i++) {
            assertThat(starts[i] - starts[i - 1]).isGreaterThan(1_000_000);
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {1_000, (1L << 40) + (1L << 46), CREATED * 1_000})
    void votersFromASnapshotRepeatNoBlock(long nextProducerId) {
        MetadataImage snapshot = cluster("c", nextProducerId);
        long forgotten = ProducerIdRange.next(snapshot, CREATED + 60_000);

        assertThat(ProducerIdRange.next(snapshot, CREATED + 61_000))
                .isGreaterThanOrEqualTo(forgotten + 1_000);
    }

    @Test
    void aClockThatGoesBackRepeatsNoBlock() {
        long next = ProducerIdRange.next(cluster("c", 1_000), CREATED + 60_000) + 1_000;

        assertThat(ProducerIdRange.next(cluster("c", next), CREATED - 1)).isEqualTo(next);
    }

    @Test
    void onlyAnIdThatItCannotHaveIssuedIsForeign() {
        long first = ProducerIdRange.next(cluster("c", 1_000), CREATED);
        MetadataImage upgraded = cluster("c", first + 1_000);
        MetadataImage restored = cluster("c", CREATED * 1_000 + 1_000);

        assertThat(ProducerIdRange.isForeign(7, upgraded)).isFalse();
        assertThat(ProducerIdRange.isForeign(first, upgraded)).isFalse();
        assertThat(ProducerIdRange.isForeign(first - 1, upgraded)).isTrue();
        assertThat(ProducerIdRange.isForeign(first + 1_000, upgraded)).isTrue();
        assertThat(ProducerIdRange.isForeign(first, restored)).isTrue();
        assertThat(ProducerIdRange.isForeign(CREATED * 1_000, restored)).isFalse();
    }

    /** Its own older producers have the same ids as those that move here from Kafka. */
    @Test
    void anUpgradedClusterTakesLowIdsForForeignOnlyAfterItsOptIn() {
        long first = ProducerIdRange.next(cluster("c", 1_000), CREATED);
        MetadataImage finalized = finalized(first + 1_000);
        MetadataImage strict = with(finalized, strict("true"));

        assertThat(ProducerIdRange.isForeign(7, finalized)).isFalse();
        assertThat(ProducerIdRange.isForeign(7, strict)).isTrue();
        assertThat(ProducerIdRange.isForeign(first, strict)).isFalse();
    }

    @Test
    void aNewClusterTakesLowIdsForForeign() {
        long first = ProducerIdRange.next(cluster("c", 1_000), CREATED);
        MetadataImage created =
                with(
                        finalized(first + 1_000),
                        new FeatureLevelChanged(FeatureLevel.DEFAULTS, FeatureLevel.METADATA_0_6));

        assertThat(ProducerIdRange.isForeign(7, created)).isTrue();
        assertThat(ProducerIdRange.isForeign(7, with(created, strict("false")))).isFalse();
    }

    private static MetadataRecord strict(String value) {
        return new BrokerConfigChanged(
                BrokerConfigChanged.ALL, "producer.retry.strict.enable", Optional.of(value));
    }

    private static MetadataImage with(MetadataImage image, MetadataRecord change) {
        return ImageTransition.applyStrictly(image, List.of(change)).after();
    }

    @Test
    void aFinalizedUpgradeIssuesNoMoreLowIds() {
        long first = ProducerIdRange.next(cluster("c", 1_000), CREATED);

        assertThat(ProducerIdRange.lowest(finalized(1_000))).isBetween(1L << 46, first);
    }

    private static MetadataImage finalized(long nextProducerId) {
        List<MetadataRecord> records =
                List.of(
                        new ClusterCreated("c", CREATED, 1, 0),
                        new FeatureLevelChanged(FeatureLevel.METADATA, FeatureLevel.METADATA_0_6),
                        new ProducerIdsAllocated(nextProducerId, 0, 0));
        return ImageRecords.restore(records, 1, 1);
    }

    @Test
    void anOldClusterIsNotTakenForARestoredOne() {
        long next = ProducerIdRange.next(cluster("c", 1_000), CREATED + 10 * DECADE_MILLIS);

        assertThat(ProducerIdRange.restoredStart(cluster("c", next))).isZero();
    }
}
