package io.kq.broker.restore;

import static io.kq.broker.restore.LostCluster.FIRST;
import static io.kq.broker.restore.LostCluster.KEYS;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.backup.StoredPurges;
import io.kq.broker.tiering.RecordPurge;
import io.kq.broker.tiering.StoreTakeover;
import io.kq.log.remote.format.Manifest;
import io.kq.log.remote.format.TierKeys;
import io.kq.metadata.record.FeatureLevel;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.backup.BackupText;
import io.kq.protocol.backup.ClusterBackup;
import io.kq.protocol.backup.ClusterBackup.BrokerSetting;
import io.kq.protocol.tier.TierMode;
import io.kq.protocol.tier.TierPointer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The cluster was lost after a purge, before any backup or manifest had the new start offsets. */
class PurgedRestoreTest {
    private final LostCluster lost;
    private final ClusterBackup backup;

    PurgedRestoreTest(@TempDir Path directory) throws IOException {
        lost = new LostCluster(directory);
        ClusterBackup old = lost.backupAt(6, 1);
        var rules =
                new ClusterBackup.Rules(
                        new TreeMap<>(Map.of(FeatureLevel.METADATA, FeatureLevel.METADATA_0_5)),
                        List.of(),
                        List.of(),
                        List.of());
        backup =
                BackupEdits.withSettings(
                        new ClusterBackup("old", 6, rules, old.topics(), List.of())
                                .withTiers(old.tiers()),
                        List.of(
                                new BrokerSetting(
                                        BrokerSetting.ALL, TierMode.BACKUP_SETTING, "true")));
        lost.addBackup(2, backup);
    }

    @Test
    void aPartitionFromAfterTheBackupLacksItsPurgedRecords() throws IOException {
        TierKeys added = new TierKeys(new TopicIdPartition(FIRST.topicId(), 1), KEYS.generation());
        lost.upload(lost.upload(Manifest.none(added, "t"), 4), 4);
        purge(added, 12);

        lost.run(0, LostCluster.EXECUTE);

        assertThat(lost.restored().tiers().pointers().values())
                .map(PurgedRestoreTest::offsets)
                .containsExactlyInAnyOrder("3..30", "12..20");
    }

    @Test
    void aTopicFromAfterTheBackupLacksItsPurgedRecords() throws IOException {
        TierKeys later = new TierKeys(new TopicIdPartition(new UUID(3, 4), 0), 9);
        lost.upload(Manifest.none(later, "later"), 6);
        purge(later, 15);

        lost.run(0, LostCluster.EXECUTE);

        assertThat(lost.restored().tiers().kept().pointers().values())
                .map(PurgedRestoreTest::offsets)
                .containsExactly("15..15");
    }

    @Test
    void aRestoreFromAFileObeysThePurge() throws IOException {
        Path file = Files.writeString(lost.directory.resolve("kq.backup"), BackupText.of(backup));
        purge(KEYS, 25);

        lost.run(0, new RestoreCommand.Options(Optional.of(file), Set.of(Flag.EXECUTE)));

        assertThat(offsets(lost.pointer())).isEqualTo("25..30");
    }

    @Test
    void aDamagedPurgeStopsARestoreUntilTheOperatorAllowsIt() {
        String key = purge(KEYS, 25);
        lost.store.overwrite(key, new byte[1]);

        lost.assertRefused(0, LostCluster.EXECUTE, "PURGE_DAMAGED", key);
        lost.run(0, LostCluster.ALLOW_LOSS);

        assertThat(lost.output.toString(UTF_8)).contains(key, "PURGE_DAMAGED");
    }

    @Test
    void aReclaimUndoesThePurgesOfTheRestoredCluster() throws IOException {
        lost.run(0, LostCluster.EXECUTE);
        String original = lost.clusterOf(0);
        new StoreTakeover(lost.store).handTo("abandoned");
        purge(KEYS, 40);

        new ReclaimCommand(lost.node(0), Optional.of(lost.store), lost.surroundings())
                .run(Set.of(Flag.EXECUTE, Flag.FORCE));

        assertThat(new StoreTakeover(lost.store).owners().all()).containsExactly(original);
        assertThat(
                        new StoredPurges(lost.store)
                                .applyTo(lost.restored())
                                .tiers()
                                .pointers()
                                .values())
                .map(PurgedRestoreTest::offsets)
                .containsExactly("3..30");
        assertThat(lost.output.toString(UTF_8)).contains("undoes the purge of t,");
    }

    @Test
    void aReclaimKeepsTheClustersOwnPurge() throws IOException {
        lost.run(0, LostCluster.EXECUTE);
        StoredPurges purges = new StoredPurges(lost.store);
        purges.add(purgeBy(lost.clusterOf(0), 12), new UUID(0, 1));
        new StoreTakeover(lost.store).handTo("abandoned");
        purges.add(purgeBy("abandoned", 40), new UUID(0, 2));

        new ReclaimCommand(lost.node(0), Optional.of(lost.store), lost.surroundings())
                .run(Set.of(Flag.EXECUTE, Flag.FORCE));

        assertThat(purges.applyTo(lost.restored()).tiers().pointers().values())
                .map(PurgedRestoreTest::offsets)
                .containsExactly("12..30");
        assertThat(lost.output.toString(UTF_8))
                .containsOnlyOnce("undoes the purge")
                .contains("of t, by cluster abandoned, up to partition:offset 0:40");
    }

    private static RecordPurge purgeBy(String clusterId, long endOffset) {
        return new RecordPurge(FIRST.topicId(), 7, Optional.of(clusterId), Map.of(KEYS, endOffset));
    }

    /** In the format of 0.5.0, which names no cluster. Returns the key. */
    private String purge(TierKeys keys, long endOffset) {
        TopicIdPartition id = keys.partition();
        String line =
                id.topicId() + " " + id.partition() + " " + keys.generation() + " " + endOffset;
        String body = "kq-purge 1\n" + id.topicId() + " 7\n" + line + "\n";
        CRC32C crc = new CRC32C();
        crc.update(body.getBytes(UTF_8));
        String key = "purges/" + id.topicId() + "/" + new UUID(0, 1);
        lost.store.overwrite(
                key, (body + "crc32c " + Long.toHexString(crc.getValue()) + "\n").getBytes(UTF_8));
        return key;
    }

    private static String offsets(TierPointer pointer) {
        return pointer.startOffset() + ".." + pointer.endOffset();
    }
}
