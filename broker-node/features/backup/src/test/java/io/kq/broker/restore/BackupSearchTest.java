package io.kq.broker.restore;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.backup.StoredBackups;
import io.kq.broker.tiering.StoredTier;
import io.kq.log.remote.format.TierEntry;
import io.kq.log.remote.format.TierKeys;
import io.kq.log.retention.RetentionPolicy;
import io.kq.metadata.restore.MetadataBackup;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.backup.ClusterBackup;
import io.kq.protocol.backup.ClusterBackup.Tiers;
import io.kq.protocol.backup.ClusterBackup.Topic;
import io.kq.protocol.record.RecordBatchHeader;
import io.kq.protocol.tier.TierPointer;
import io.kq.runtime.RandomSource;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What a restore makes of a backed-up partition of three objects with ten records each. */
class BackupSearchTest {

    private final PointWorld world = new PointWorld(RandomSource.seeded(1), PointWorld.Bug.NONE);
    private final ModelLog log = world.orders;
    private final StoredTier stored = new StoredTier(world.store, log.keys);

    @BeforeEach
    void upload() throws IOException {
        for (int object = 0; object < 3; object++) {
            LongStream.range(0, 10).forEach(number -> log.append(ModelLog.NO_PRODUCER, number));
            log.upload(world.store, 10);
        }
    }

    private TierSearch search() {
        ClusterBackup backup = MetadataBackup.of(world.image(), 5);
        Topic topic =
                backup.topics().stream()
                        .filter(one -> one.name().equals(log.topic))
                        .findAny()
                        .orElseThrow();
        return new TierSearch(world.store, log.keys, topic, log.pointer, backup);
    }

    private RecoveredTier restoreTo(long offset) throws IOException {
        RecoveredTier tier =
                search().runTo(offset, BucketSurvey.Purpose.LIST, RetentionPolicy.keepAll(), 0);
        tier.writeReplacement(world.store);
        return tier;
    }

    private String objectKey(int index) throws IOException {
        return log.keys.of(stored.manifest(log.pointer).entries().get(index));
    }

    @Test
    void aLostObjectBecomesAHoleAndCostsNoOther() throws IOException {
        world.store.remove(objectKey(1));

        RecoveredTier tier = restoreTo(25);

        assertThat(tier.damage().orElseThrow()).contains("offsets 10 to 19");
        assertThat(stored.manifest(tier.pointer()).entries())
                .extracting(TierEntry::isHole)
                .containsExactly(false, true, false);
        assertThat(tier.pointer().endOffset()).isEqualTo(25);
    }

    @Test
    void damageBeforeTheCutIsReportedAndDamageAfterItDoesNotMatter() throws IOException {
        byte[] bytes = world.store.bytes(objectKey(2));
        bytes[RecordBatchHeader.SIZE_BYTES] ^= 1;
        world.store.overwrite(objectKey(2), bytes);

        assertThat(restoreTo(25).damage().orElseThrow()).contains("from offset 20 on are lost");
        assertThat(restoreTo(15).damage()).isEmpty();
    }

    @Test
    void neitherAnUnfinishedRewriteNorAnAbandonedRestoreHidesRecords() throws IOException {
        world.store.overwrite(
                log.keys.logPrefix() + new TierKeys.Attempt(4, 0, 2).objectName(0),
                world.store.bytes(objectKey(0)));
        restoreTo(15);

        RecoveredTier tier =
                search().run(BucketSurvey.Purpose.READ_RECORDS, RetentionPolicy.keepAll(), 0);

        assertThat(tier.damage()).isEmpty();
        assertThat(tier.pointer().endOffset()).isEqualTo(30);
    }

    @Test
    void aPointHasNeitherLaterPartitionsNorDamageFromAPurge() throws Exception {
        ClusterBackup point = MetadataBackup.of(world.image(), 5);
        world.store.keys().forEach(world.store::remove);
        PointChoice choice = new PointChoice(new BucketBackup("point", point, List.of()), true);
        assertThat(choice.retained(world.store).tiers().pointers())
                .as("lost, not purged")
                .containsKey(log.id());

        new StoredBackups(world.store).add(point.withTiers(Tiers.NONE));
        assertThat(choice.retained(world.store).tiers().pointers()).doesNotContainKey(log.id());

        TopicIdPartition added = new TopicIdPartition(log.id().topicId(), 1);
        RecoveredTier empty =
                new RecoveredTier(
                        new TierKeys(added, 1),
                        new TierPointer(1, 4, "m", 0, 0, -1, 0),
                        0,
                        0,
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty());
        ClusterBackup restored = new BucketSurvey(point, Map.of(added, empty), List.of()).updated();
        assertThat(restored.partitionCount()).isEqualTo(point.partitionCount());
        assertThat(restored.tiers().pointers()).containsKey(added);
    }
}
