package io.kq.broker.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.log.remote.MemoryObjectStore;
import io.kq.log.remote.MemoryObjectStore.Fault;
import io.kq.log.remote.ObjectContent;
import io.kq.log.remote.ObjectStore;
import io.kq.metadata.image.ImageRecords;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.record.ControllerTerm;
import io.kq.metadata.record.FeatureLevel;
import io.kq.metadata.record.MetadataRecord;
import io.kq.metadata.record.MetadataRecord.ClusterCreated;
import io.kq.metadata.record.MetadataRecord.FeatureLevelChanged;
import io.kq.metadata.record.MetadataRecord.GroupConfigChanged;
import io.kq.protocol.backup.ClusterBackup;
import io.kq.protocol.backup.ClusterBackup.Group;
import io.kq.runtime.ManualClock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BackupUploaderTest {

    private static final Duration INTERVAL = Duration.ofMinutes(1);
    private static final Duration SOON = Duration.ofSeconds(5);

    private final MemoryObjectStore store = new MemoryObjectStore();
    private final StoredBackups backups = new StoredBackups(store);
    private final ManualClock clock = new ManualClock();

    private MetadataImage image = imageAt(FeatureLevel.METADATA_0_3);
    private boolean controls = true;
    private boolean owns = true;
    private boolean newSchemas;
    private List<Group> earlierGroups = List.of();

    private final BackupUploader uploader =
            new BackupUploader(
                    () -> Optional.of(image).filter(any -> controls),
                    new BackupSource() {
                        @Override
                        public ClusterBackup complete(ClusterBackup metadata, List<Group> earlier) {
                            newSchemas = false;
                            earlierGroups = earlier;
                            return metadata;
                        }

                        @Override
                        public boolean hasNewSchemas() {
                            return newSchemas;
                        }
                    },
                    () -> owns,
                    backups,
                    INTERVAL,
                    clock);

    private static MetadataImage imageAt(int version, MetadataRecord... more) {
        List<MetadataRecord> records = new ArrayList<>();
        records.add(new ClusterCreated("a", 1, 1, 0));
        records.add(new FeatureLevelChanged(FeatureLevel.METADATA, version));
        records.addAll(List.of(more));
        return ImageRecords.restore(records, 1, 1);
    }

    /** Returns the number of backups. */
    private int stepAfter(Duration time) throws Exception {
        clock.advance(time);
        uploader.step();
        return backups.keysOf("a").size();
    }

    @Test
    void uploadsAtTheIntervalAndSoonAfterAChange() throws Exception {
        assertThat(stepAfter(Duration.ZERO)).isEqualTo(1);
        assertThat(stepAfter(SOON)).isEqualTo(1);
        assertThat(stepAfter(INTERVAL.minus(SOON))).isEqualTo(2);

        image =
                imageAt(
                        FeatureLevel.METADATA_0_3,
                        new GroupConfigChanged("g", "key", Optional.of("value")));
        assertThat(stepAfter(Duration.ofSeconds(1))).as("pauses between uploads").isEqualTo(2);
        assertThat(stepAfter(SOON)).isEqualTo(3);
        assertThat(backups.read(backups.keysOf("a").get(0)).rules().groupConfigs()).hasSize(1);

        newSchemas = true;
        assertThat(stepAfter(SOON)).isEqualTo(4);
    }

    @Test
    void onlyTheControllerOfAnUpgradedOwnerUploads() throws Exception {
        controls = false;
        assertThat(stepAfter(INTERVAL)).isZero();
        assertThat(uploader.age()).isZero();
        controls = true;
        image = imageAt(FeatureLevel.METADATA_0_3 - 1);
        assertThat(stepAfter(INTERVAL)).isZero();
        image = imageAt(FeatureLevel.METADATA_0_3);
        owns = false;
        assertThat(stepAfter(INTERVAL)).isZero();
        owns = true;
        assertThat(stepAfter(INTERVAL)).isEqualTo(1);
    }

    /** Partitions are often offline just then, because their leader was the former controller. */
    @Test
    void aNewControllerFallsBackOnTheQueuesOfItsPredecessorsBackup() throws Exception {
        stepAfter(Duration.ZERO);
        controls = false;
        stepAfter(INTERVAL);
        List<Group> queues = List.of(Group.share("workers", Map.of()));
        backups.add(backups.read(backups.keysOf("a").get(0)).withGroups(queues));
        store.put("backups/a/000000000000000003-1.backup", ObjectContent.of(new byte[1]));

        controls = true;
        stepAfter(INTERVAL);

        assertThat(earlierGroups).isEqualTo(queues);
    }

    private static MetadataImage afterBatch(long sequence, long termStartMillis) {
        List<ControllerTerm> terms = List.of(new ControllerTerm(1, 1, termStartMillis));
        return ImageRecords.restore(
                List.of(
                        new ClusterCreated("a", 1, 1, sequence, terms),
                        new FeatureLevelChanged(FeatureLevel.METADATA, FeatureLevel.METADATA_0_6)),
                1,
                1);
    }

    /** The second quorum has passed the lost sequence again, in a term of its own. */
    @ParameterizedTest
    @CsvSource({"20, 7, true", "60, 8, true", "50, 7, false", "60, 7, false"})
    void newestBackupOutlivesAQuorumThatHasLostItsMetadata(
            long sequence, long termStartMillis, boolean isLost) throws Exception {
        image = afterBatch(50, 7);
        stepAfter(Duration.ZERO);
        String newest = backups.keysOf("a").get(0);
        byte[] bytes = store.get(newest);
        controls = false;
        stepAfter(INTERVAL);

        image = afterBatch(sequence, termStartMillis);
        controls = true;
        for (int i = 0; i < 2 * StoredBackups.KEPT_COUNT; i++) {
            stepAfter(INTERVAL);
        }

        assertThat(store.listAll("set-aside/"))
                .hasSize(isLost ? 1 : 0)
                .allSatisfy(kept -> {
                    assertThat(kept.key()).isEqualTo("set-aside/" + newest);
                    assertThat(store.get(kept.key())).isEqualTo(bytes);
                });
        assertThat(uploader.setAside()).hasSize(isLost ? 1 : 0);
        store.delete("set-aside/" + newest);
        stepAfter(INTERVAL);
        assertThat(uploader.setAside()).isEmpty();
    }

    @Test
    void theAgeGrowsUntilTheStoreIsBack() throws Exception {
        stepAfter(Duration.ZERO);
        store.faults(
                (request, key) -> request == ObjectStore.Request.PUT ? Fault.FAIL : Fault.NONE);
        stepAfter(INTERVAL);
        assertThat(stepAfter(INTERVAL)).isEqualTo(1);
        assertThat(uploader.age()).isEqualTo(INTERVAL.multipliedBy(2));

        store.faults((request, key) -> Fault.NONE);
        assertThat(stepAfter(SOON)).isEqualTo(2);
        assertThat(uploader.age()).isZero();
    }

    /** A cluster goes on for some seconds after a restore has begun to take its store over. */
    @Test
    void keepsTheOriginOfASuccessorThatHasNotStarted() throws Exception {
        store.put(StoredBackups.originOf("next"), ObjectContent.of(new byte[1]));
        for (int i = 0; i < StoredBackups.KEPT_COUNT + 1; i++) {
            stepAfter(INTERVAL);
        }
        assertThat(store.keys()).contains(StoredBackups.originOf("next"));
    }

    @Test
    void keepsTheNewestBackupsItsOriginAndUnknownObjects() throws Exception {
        List<String> kept = List.of(StoredBackups.originOf("a"), "backups/a/notes.txt");
        List<String> former =
                List.of(
                        StoredBackups.originOf("z"),
                        "backups/z/000000000000000099-" + clock.epochMillis() + ".backup");
        for (String key : Stream.concat(kept.stream(), former.stream()).toList()) {
            store.put(key, ObjectContent.of(new byte[1]));
        }
        for (int i = 0; i < StoredBackups.KEPT_COUNT + 3; i++) {
            stepAfter(INTERVAL);
        }
        assertThat(store.keys()).as("while the takeover may be undone").containsAll(former);
        stepAfter(StoredBackups.FORMER_OWNERS_KEPT);

        assertThat(store.keys()).containsAll(kept).hasSize(StoredBackups.KEPT_COUNT + kept.size());
        assertThat(backups.read(backups.keysOf("a").get(0)).takenAtMillis())
                .isEqualTo(clock.epochMillis());
    }
}
