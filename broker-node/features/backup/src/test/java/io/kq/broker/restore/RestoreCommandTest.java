package io.kq.broker.restore;

import static io.kq.broker.restore.LostCluster.ALLOW_LOSS;
import static io.kq.broker.restore.LostCluster.BACKUP;
import static io.kq.broker.restore.LostCluster.EXECUTE;
import static io.kq.broker.restore.LostCluster.FIRST;
import static io.kq.broker.restore.LostCluster.KEYS;
import static io.kq.broker.restore.LostCluster.nameOf;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.backup.StoredBackups;
import io.kq.broker.restore.RestoreCommand.Options;
import io.kq.broker.tiering.StoreTakeover;
import io.kq.broker.tiering.StoredTier;
import io.kq.log.remote.MemoryObjectStore.Fault;
import io.kq.log.remote.ObjectContent;
import io.kq.log.remote.ObjectStoreException;
import io.kq.log.remote.OverlayStore;
import io.kq.log.remote.format.Manifest;
import io.kq.log.remote.format.ManifestCodec;
import io.kq.log.remote.format.TierEntry;
import io.kq.log.remote.format.TierKeys;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.backup.ClusterBackup;
import io.kq.protocol.tier.TierPointer;
import io.kq.runtime.Clock;
import io.kq.runtime.RandomSource;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Restores from a store whose objects have ten offsets each. */
class RestoreCommandTest {

    private final LostCluster lost;

    RestoreCommandTest(@TempDir Path directory) throws IOException {
        this.lost = new LostCluster(directory);
    }

    @Test
    void continuesFromTheNewestManifestAndLowersOffsets() throws IOException {
        lost.upload(lost.manifests.get(2), 3); // A deposed leader's attempt on the same sequence.
        lost.run(0, EXECUTE);
        assertThat(lost.pointer()).isEqualTo(new TierPointer(7, 3, nameOf(3, 4), 3, 30, 4, 300));
        assertThat(lost.offsets()).containsExactly(30L, 12L);
        assertThat(new StoreTakeover(lost.store).owners().all()).containsExactly(lost.clusterOf(0));
        assertThat(lost.output.toString(UTF_8))
                .contains("#] 1/1 partitions", "needs the brokers: 0, 1");
    }

    @Test
    void aDryRunChangesNothing() {
        Set<String> before = Set.copyOf(lost.store.keys());
        lost.run(0, new Options(Optional.empty(), Set.of()));
        assertThat(lost.store.keys()).containsExactlyInAnyOrderElementsOf(before);
        assertThat(lost.node(0).firstDirectory()).doesNotExist();
    }

    @Test
    void allNodesAndARepetitionAgreeAlthoughTheOldClusterWentOn() throws IOException {
        lost.assertRefused(1, EXECUTE, "RESTORE_NOT_BEGUN", "on node 0 first");
        ClusterBackup old = new StoredBackups(lost.store).read(BACKUP);
        lost.pause =
                duration -> {
                    try {
                        lost.upload(lost.manifests.get(3), 4);
                        new StoredBackups(lost.store)
                                .write(
                                        "backups/old/000000000000000002-6.backup",
                                        new ClusterBackup(
                                                "old", 6, old.rules(), List.of(), List.of()));
                    } catch (ObjectStoreException e) {
                        throw new UncheckedIOException(e);
                    }
                };
        lost.run(0, EXECUTE);
        String clusterId = lost.clusterOf(0);
        assertThat(lost.pointer().endOffset()).isEqualTo(40);
        lost.run(0, EXECUTE);
        lost.run(1, EXECUTE);
        assertThat(List.of(lost.clusterOf(0), lost.clusterOf(1))).containsOnly(clusterId);
    }

    @Test
    void aRestoredClusterThatWasLostBeforeItsFirstBackupGetsAnotherId() throws IOException {
        lost.run(0, EXECUTE);
        String first = lost.clusterOf(0);
        lost.store.put("owners/" + first + "/claim", ObjectContent.of(new byte[1]));
        lost.upload(lost.manifests.get(3), 1_000_009);
        Files.move(lost.node(0).firstDirectory(), lost.directory.resolve("lost"));
        lost.run(0, EXECUTE);
        assertThat(lost.clusterOf(0)).isNotEqualTo(first);
        assertThat(lost.restored().topics().get(0).partitions().get(0).leaderEpoch())
                .isGreaterThan(1_000_009);
    }

    @Test
    void findsPartitionsThatAreNewerThanTheBackupAndReportsSuchTopics() throws IOException {
        lost.upload(
                Manifest.none(new TierKeys(new TopicIdPartition(FIRST.topicId(), 2), 7), "t"), 0);
        TierKeys unknown = new TierKeys(new TopicIdPartition(new UUID(3, 4), 0), 9);
        lost.upload(Manifest.none(unknown, "later"), 0);
        lost.run(0, EXECUTE);
        assertThat(lost.restored().partitionCount()).isEqualTo(3);
        assertThat(lost.restored().tiers().pointers()).hasSize(2);
        assertThat(lost.output.toString(UTF_8))
                .contains("left alone: " + TierKeys.prefixOf(unknown.tier()));
    }

    @Test
    void findsATierThatTheBackupHasNoPointerTo() throws IOException {
        StoredBackups backups = new StoredBackups(lost.store);
        backups.write(BACKUP, backups.read(BACKUP).withTiers(ClusterBackup.Tiers.NONE));
        lost.run(0, EXECUTE);
        assertThat(lost.pointer().endOffset()).isEqualTo(30);
    }

    @Test
    void aMissingLastObjectNeedsConsentAndFallsBackOnTheManifestBefore() throws IOException {
        lost.store.remove(lost.objectKey(2));
        lost.assertRefused(0, EXECUTE, "BUCKET_DAMAGED", "--allow-loss");
        assertThat(lost.output.toString(UTF_8))
                .contains(
                        "t-0: "
                                + lost.objectKey(2)
                                + " is missing, so the records from offset 20 on are lost");
        lost.run(0, ALLOW_LOSS);
        TierPointer pointer = lost.pointer();
        assertThat(pointer.sequence()).as("no manifest is ahead of it").isEqualTo(4);
        assertThat(
                        ManifestCodec.decode(
                                        lost.store.get(KEYS.manifest(pointer.manifest())),
                                        KEYS,
                                        pointer)
                                .endOffset())
                .isEqualTo(20);
        assertThat(lost.offsets()).containsExactly(20L, 12L);
    }

    @Test
    void aMissingOlderObjectDoesNotCostTheLaterOnes() throws IOException {
        lost.store.remove(lost.objectKey(1));
        lost.assertRefused(0, EXECUTE, "BUCKET_DAMAGED", "1 partition(s)");
        assertThat(lost.output.toString(UTF_8)).contains("reads of offsets 10 to 19 will fail");
        lost.run(0, ALLOW_LOSS);
        assertThat(lost.pointer().endOffset()).isEqualTo(30);
    }

    @Test
    void damagedManifestsAreRebuiltFromTheObjectsWithoutLoss() throws IOException {
        manifestKeys().forEach(key -> lost.store.overwrite(key, new byte[40]));

        lost.run(0, EXECUTE);

        assertThat(List.of(lost.pointer().startOffset(), lost.pointer().endOffset()))
                .containsExactly(3L, 30L);
        assertThat(restoredObjects())
                .containsExactly(lost.objectKey(0), lost.objectKey(1), lost.objectKey(2));
    }

    private List<String> manifestKeys() {
        return lost.store.keys().stream().filter(key -> key.endsWith(".manifest")).toList();
    }

    private List<String> restoredObjects() throws IOException {
        return ManifestCodec.decode(lost.store.get(KEYS.manifest(lost.pointer().manifest())))
                .entries()
                .stream()
                .map(KEYS::of)
                .toList();
    }

    @Test
    void anOlderManifestIsContinuedByTheObjectsAfterIt() throws IOException {
        manifestKeys().subList(1, 3).forEach(lost.store::remove);

        lost.run(0, EXECUTE);

        assertThat(restoredObjects())
                .containsExactly(lost.objectKey(0), lost.objectKey(1), lost.objectKey(2));
    }

    @Test
    void aLostLastObjectCostsOnlyItsRecordsAlsoWithoutOlderManifests() throws IOException {
        manifestKeys().subList(0, 2).forEach(lost.store::remove);
        lost.store.remove(lost.objectKey(2));

        lost.run(0, ALLOW_LOSS);

        assertThat(restoredObjects()).containsExactly(lost.objectKey(0), lost.objectKey(1));
    }

    @Test
    void aRebuiltManifestKeepsTheObjectsOnBothSidesOfALostOne() throws IOException {
        manifestKeys().forEach(lost.store::remove);
        lost.store.remove(lost.objectKey(1));

        lost.assertRefused(0, EXECUTE, "BUCKET_DAMAGED", "--allow-loss");
        assertThat(lost.output.toString(UTF_8)).contains("reads of offsets 10 to 19 will fail");
        lost.run(0, ALLOW_LOSS);

        assertThat(restoredObjects()).contains(lost.objectKey(0), lost.objectKey(2));
    }

    /** A copy in key order has the backups first, and a partition's manifests last. */
    @Test
    void aCopyOfALiveBucketNeedsNoConsent() throws IOException {
        manifestKeys().forEach(lost.store::remove);
        lost.uploadMillis = 6;
        Manifest latest = lost.upload(lost.manifests.get(3), 4);
        lost.store.remove(KEYS.of(latest.entries().get(3)));

        lost.run(0, EXECUTE);

        assertThat(lost.pointer().endOffset()).isEqualTo(30);
    }

    /** The fixture stores no pages, and a list has at most a thousand objects. */
    @Test
    void lostPagesAreRebuiltAndARehearsalKeepsItsOwnCopies() throws IOException {
        Manifest latest = lost.manifests.get(3);
        while (latest.endOffset() < 11_000) {
            lost.store.remove(KEYS.manifest(nameOf(latest.sequence(), 4)));
            latest = lost.upload(latest, 4);
        }

        lost.run(0, EXECUTE);
        Path disk = lost.node(0).firstDirectory();
        Files.move(disk, lost.directory.resolve("restored"));
        lost.run(0, new Options(Optional.empty(), Set.of(Flag.EXECUTE, Flag.READ_ONLY)));
        lost.store.keys().stream()
                .filter(key -> !key.endsWith(".batches"))
                .forEach(lost.store::remove);

        OverlayStore overlay =
                new OverlayStore(lost.store, ReadOnlyRestore.overlayIn(disk), Clock.system());
        StoredTier tier = new StoredTier(overlay, KEYS);
        Manifest copy = ManifestCodec.decode(overlay.get(KEYS.manifest(lost.pointer().manifest())));
        assertThat(copy.entries()).anyMatch(TierEntry::isPage);
        for (long base = 0; base < 11_000; base += 10) {
            assertThat(tier.footer(copy.objectAt(base, tier).orElseThrow()).baseOffset())
                    .isEqualTo(base);
        }
    }

    @Test
    void throttlingOnlySlowsARestore() throws IOException {
        RandomSource random = RandomSource.seeded(1);
        lost.store.faults((request, key) -> random.nextInt(2) == 0 ? Fault.FAIL : Fault.NONE);

        lost.run(0, EXECUTE);

        assertThat(lost.pointer().endOffset()).isEqualTo(30);
    }

    @Test
    void aDamagedBackupIsSkippedWithAWarning() throws IOException {
        lost.store.put(
                "backups/old/000000000000000002-6.backup",
                ObjectContent.of(Arrays.copyOf(lost.store.bytes(BACKUP), 60)));
        lost.run(0, new Options(Optional.empty(), Set.of()));
        assertThat(lost.output.toString(UTF_8))
                .contains("2-6.backup cannot be used: it is truncated", "1 topic");
        lost.store.remove(BACKUP);
        lost.assertRefused(0, EXECUTE, "BACKUP_UNUSABLE", "it is truncated");
    }

    @Test
    void saysWhyAStoreHasNoBackup() throws IOException {
        lost.store.remove(BACKUP);
        lost.assertRefused(0, EXECUTE, "NO_BACKUP", "no backup of its owner, cluster old");
        List.copyOf(lost.store.keys()).forEach(lost.store::remove);
        lost.assertRefused(0, EXECUTE, "NO_BACKUP", "is empty");
        lost.store.put("photos/cat.png", ObjectContent.of(new byte[1]));
        lost.assertRefused(0, EXECUTE, "NO_BACKUP", "photos/cat.png");
        lost.store.faults((request, key) -> Fault.FAIL);
        lost.assertRefused(0, EXECUTE, "BUCKET_UNUSABLE", "remote.storage");
    }

    @Test
    void aRestoreFromAFileTakesOnlyItsOwnStoreOverAndKeepsOffsets() throws IOException {
        Path file = Files.write(lost.directory.resolve("kq.backup"), lost.store.bytes(BACKUP));
        Options options = new Options(Optional.of(file), Set.of(Flag.EXECUTE));
        lost.store.remove("owners/old/claim");
        lost.store.put("owners/other/claim", ObjectContent.of(new byte[1]));
        lost.assertRefused(0, options, "BUCKET_FOREIGN", "belongs to cluster other");

        lost.store.put("owners/old/claim", ObjectContent.of(new byte[1]));
        lost.run(0, options);
        assertThat(lost.pointer().endOffset()).isEqualTo(30);
        assertThat(lost.offsets())
                .as("the disks may have the later records")
                .containsExactly(35L, 12L);
        assertThat(new StoreTakeover(lost.store).owners().all()).containsExactly(lost.clusterOf(0));
    }
}
