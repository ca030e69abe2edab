package io.kq.broker.restore;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.broker.backup.StoredBackups;
import io.kq.broker.birth.IdentityFile;
import io.kq.broker.config.HostPort;
import io.kq.broker.config.HostPort.Peer;
import io.kq.broker.config.StartRefusedException;
import io.kq.broker.restore.RestoreCommand.Options;
import io.kq.broker.tiering.StoreTakeover;
import io.kq.log.producer.ProducerSnapshot;
import io.kq.log.remote.MemoryObjectStore;
import io.kq.log.remote.MemoryObjectStore.Fault;
import io.kq.log.remote.ObjectContent;
import io.kq.log.remote.ObjectStoreException;
import io.kq.log.remote.format.EpochStart;
import io.kq.log.remote.format.FooterCodec;
import io.kq.log.remote.format.Manifest;
import io.kq.log.remote.format.ManifestCodec;
import io.kq.log.remote.format.ManifestDraft;
import io.kq.log.remote.format.ObjectFooter;
import io.kq.log.remote.format.TierEntry;
import io.kq.log.remote.format.TierKeys;
import io.kq.metadata.record.FeatureLevel;
import io.kq.metadata.restore.MetadataBackup;
import io.kq.metadata.shard.CommittedOffset;
import io.kq.metadata.snapshot.FirstState;
import io.kq.metadata.snapshot.ShardSnapshotFile;
import io.kq.metadata.snapshot.SnapshotFile;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.backup.ClusterBackup;
import io.kq.protocol.backup.ClusterBackup.Group;
import io.kq.protocol.backup.ClusterBackup.Offset;
import io.kq.protocol.backup.ClusterBackup.Partition;
import io.kq.protocol.backup.ClusterBackup.Rules;
import io.kq.protocol.backup.ClusterBackup.Topic;
import io.kq.protocol.tier.TierPointer;
import io.kq.runtime.Clock;
import io.kq.runtime.RandomSource;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Restores from a store whose objects have ten offsets each. */
class RestoreCommandTest {

    private static final TopicIdPartition FIRST = new TopicIdPartition(new UUID(1, 2), 0);
    private static final TierKeys KEYS = new TierKeys(FIRST, 7);
    private static final String BACKUP = "backups/old/000000000000000001-5.backup";
    private static final Options EXECUTE = new Options(Optional.empty(), true, false);
    private static final Options ALLOW_LOSS = new Options(Optional.empty(), true, true);

    private final MemoryObjectStore store = new MemoryObjectStore();
    private final ByteArrayOutputStream output = new ByteArrayOutputStream();
    private final List<Manifest> manifests = new ArrayList<>();
    private RestoreCommand.Pause pause = duration -> {};
    private long uploadMillis = 1;

    @TempDir private Path directory;

    /** The backup knows the first of three manifests, and has a group beyond their end. */
    @BeforeEach
    void fill() throws IOException {
        store.put("owners/old/claim", ObjectContent.of(new byte[1]));
        manifests.add(Manifest.none(KEYS, "t"));
        for (int i = 0; i < 3; i++) {
            manifests.add(upload(manifests.get(i), 4));
        }
        Topic topic =
                new Topic(
                        "t",
                        FIRST.topicId(),
                        List.of(new Partition(List.of(0, 1), 2)),
                        Map.of("remote.storage.enable", "true"),
                        false,
                        1);
        TierPointer pointer = new TierPointer(KEYS.generation(), 1, nameOf(1, 4), 3, 10, 4, 100);
        Rules rules =
                new Rules(
                        new TreeMap<>(Map.of(FeatureLevel.METADATA, FeatureLevel.METADATA_0_3)),
                        List.of(),
                        List.of(),
                        List.of());
        List<Group> groups =
                List.of(
                        new Group("ahead", Map.of(FIRST, new Offset(35, 5, "", 1))),
                        new Group("behind", Map.of(FIRST, new Offset(12, 4, "", 1))));
        new StoredBackups(store)
                .write(
                        BACKUP,
                        new ClusterBackup("old", 5, rules, List.of(topic), groups)
                                .withTiers(
                                        new ClusterBackup.Tiers(
                                                Map.of(FIRST, pointer), Set.of(), Set.of())));
    }

    private static String nameOf(long sequence, int epoch) {
        return new TierKeys.Attempt(sequence, epoch, 1).manifestName();
    }

    private Manifest upload(Manifest before, int epoch) throws ObjectStoreException {
        long base = before.endOffset();
        TierKeys.Attempt attempt = new TierKeys.Attempt(before.sequence() + 1, epoch, 1);
        ObjectFooter footer =
                new ObjectFooter(
                        base + 10,
                        List.of(new ObjectFooter.Block(base, 0, 100, 1)),
                        List.of(new EpochStart(epoch, base)),
                        List.of(),
                        ProducerSnapshot.unknownAt(base + 10));
        byte[] encoded = FooterCodec.encode(footer);
        TierEntry object = footer.entry(attempt.objectName(base), encoded.length, uploadMillis);
        store.put(
                before.keys().of(object),
                ObjectContent.of(new byte[100]).then(ObjectContent.of(encoded)));
        ManifestDraft draft = new ManifestDraft(before);
        draft.append(object, footer.epochs());
        Manifest next = draft.finish(attempt, ManifestDraft.PAGE_ENTRIES, 1).manifest();
        store.put(
                before.keys().manifest(attempt.manifestName()),
                ObjectContent.of(ManifestCodec.encode(next)));
        return next;
    }

    private String objectKey(int index) {
        return KEYS.of(manifests.get(3).entries().get(index));
    }

    private StoppedNode node(int id) {
        HostPort address = HostPort.parse("127.0.0.1:1");
        return new StoppedNode(
                id,
                List.of(directory.resolve("node-" + id)),
                List.of(new Peer(0, address), new Peer(1, address)),
                address,
                1);
    }

    private void run(int nodeId, Options options) {
        PrintStream out = new PrintStream(output, true, UTF_8);
        new RestoreCommand(
                        node(nodeId),
                        Optional.of(store),
                        new RestoreCommand.Surroundings(
                                out, out, false, Clock.system(), RandomSource.seeded(1), pause))
                .run(options);
    }

    private void assertRefused(int nodeId, Options options, String reason, String text) {
        Set<String> before = Set.copyOf(store.keys());
        assertThatThrownBy(() -> run(nodeId, options))
                .isInstanceOfSatisfying(
                        StartRefusedException.class,
                        refused -> assertThat(refused.forPeople()).contains(reason, text));
        assertThat(store.keys()).containsExactlyInAnyOrderElementsOf(before);
        assertThat(node(nodeId).firstDirectory()).doesNotExist();
    }

    private String clusterOf(int nodeId) {
        return new IdentityFile(node(nodeId).firstDirectory()).written().orElseThrow().clusterId();
    }

    private ClusterBackup restored() throws IOException {
        return MetadataBackup.of(
                SnapshotFile.read(FirstState.of(node(0).raftDirectory(), "metadata")), 0);
    }

    private TierPointer pointer() throws IOException {
        return Objects.requireNonNull(restored().tiers().pointers().get(FIRST));
    }

    private List<Long> offsets() throws IOException {
        return ShardSnapshotFile.read(
                        FirstState.of(node(0).raftDirectory(), FirstState.nameOfShard(0)))
                .groups()
                .values()
                .stream()
                .flatMap(group -> group.offsets().values().stream())
                .map(CommittedOffset::offset)
                .toList();
    }

    @Test
    void continuesFromTheNewestManifestAndLowersOffsets() throws IOException {
        upload(manifests.get(2), 3); // A deposed leader's attempt on the same sequence.
        run(0, EXECUTE);
        assertThat(pointer()).isEqualTo(new TierPointer(7, 3, nameOf(3, 4), 3, 30, 4, 300));
        assertThat(offsets()).containsExactly(30L, 12L);
        assertThat(new StoreTakeover(store).owners().all()).containsExactly(clusterOf(0));
        assertThat(output.toString(UTF_8)).contains("#] 1/1 partitions", "needs the brokers: 0, 1");
    }

    @Test
    void aDryRunChangesNothing() {
        Set<String> before = Set.copyOf(store.keys());
        run(0, new Options(Optional.empty(), false, false));
        assertThat(store.keys()).containsExactlyInAnyOrderElementsOf(before);
        assertThat(node(0).firstDirectory()).doesNotExist();
    }

    @Test
    void allNodesAndARepetitionAgreeAlthoughTheOldClusterWentOn() throws IOException {
        assertRefused(1, EXECUTE, "RESTORE_NOT_BEGUN", "on node 0 first");
        ClusterBackup old = new StoredBackups(store).read(BACKUP);
        pause =
                duration -> {
                    try {
                        upload(manifests.get(3), 4);
                        new StoredBackups(store)
                                .write(
                                        "backups/old/000000000000000002-6.backup",
                                        new ClusterBackup(
                                                "old", 6, old.rules(), List.of(), List.of()));
                    } catch (ObjectStoreException e) {
                        throw new UncheckedIOException(e);
                    }
                };
        run(0, EXECUTE);
        String clusterId = clusterOf(0);
        assertThat(pointer().endOffset()).isEqualTo(40);
        run(0, EXECUTE);
        run(1, EXECUTE);
        assertThat(List.of(clusterOf(0), clusterOf(1))).containsOnly(clusterId);
    }

    @Test
    void aRestoredClusterThatWasLostBeforeItsFirstBackupGetsAnotherId() throws IOException {
        run(0, EXECUTE);
        String first = clusterOf(0);
        store.put("owners/" + first + "/claim", ObjectContent.of(new byte[1]));
        upload(manifests.get(3), 1_000_009);
        Files.move(node(0).firstDirectory(), directory.resolve("lost"));
        run(0, EXECUTE);
        assertThat(clusterOf(0)).isNotEqualTo(first);
        assertThat(restored().topics().get(0).partitions().get(0).leaderEpoch())
                .isGreaterThan(1_000_009);
    }

    @Test
    void findsPartitionsThatAreNewerThanTheBackupAndReportsSuchTopics() throws IOException {
        upload(Manifest.none(new TierKeys(new TopicIdPartition(FIRST.topicId(), 2), 7), "t"), 0);
        TierKeys unknown = new TierKeys(new TopicIdPartition(new UUID(3, 4), 0), 9);
        upload(Manifest.none(unknown, "later"), 0);
        run(0, EXECUTE);
        assertThat(restored().partitionCount()).isEqualTo(3);
        assertThat(restored().tiers().pointers()).hasSize(2);
        assertThat(output.toString(UTF_8))
                .contains("left alone: " + TierKeys.prefixOf(unknown.tier()));
    }

    @Test
    void findsATierThatTheBackupHasNoPointerTo() throws IOException {
        StoredBackups backups = new StoredBackups(store);
        backups.write(BACKUP, backups.read(BACKUP).withTiers(ClusterBackup.Tiers.NONE));
        run(0, EXECUTE);
        assertThat(pointer().endOffset()).isEqualTo(30);
    }

    @Test
    void aMissingLastObjectNeedsConsentAndFallsBackOnTheManifestBefore() throws IOException {
        store.remove(objectKey(2));
        assertRefused(0, EXECUTE, "BUCKET_DAMAGED", "--allow-loss");
        assertThat(output.toString(UTF_8))
                .contains(
                        "t-0: "
                                + objectKey(2)
                                + " is missing, so the records from offset 20 on are lost");
        run(0, ALLOW_LOSS);
        TierPointer pointer = pointer();
        assertThat(pointer.sequence()).as("no manifest is ahead of it").isEqualTo(4);
        assertThat(
                        ManifestCodec.decode(
                                        store.get(KEYS.manifest(pointer.manifest())), KEYS, pointer)
                                .endOffset())
                .isEqualTo(20);
        assertThat(offsets()).containsExactly(20L, 12L);
    }

    @Test
    void aMissingOlderObjectDoesNotCostTheLaterOnes() throws IOException {
        store.remove(objectKey(1));
        assertRefused(0, EXECUTE, "BUCKET_DAMAGED", "1 partition(s)");
        assertThat(output.toString(UTF_8)).contains("reads of offsets 10 to 19 will fail");
        run(0, ALLOW_LOSS);
        assertThat(pointer().endOffset()).isEqualTo(30);
    }

    @Test
    void damagedManifestsAreRebuiltFromTheObjectsWithoutLoss() throws IOException {
        manifestKeys().forEach(key -> store.overwrite(key, new byte[40]));

        run(0, EXECUTE);

        assertThat(List.of(pointer().startOffset(), pointer().endOffset()))
                .containsExactly(3L, 30L);
        assertThat(restoredObjects()).containsExactly(objectKey(0), objectKey(1), objectKey(2));
    }

    private List<String> manifestKeys() {
        return store.keys().stream().filter(key -> key.endsWith(".manifest")).toList();
    }

    private List<String> restoredObjects() throws IOException {
        return ManifestCodec.decode(store.get(KEYS.manifest(pointer().manifest())))
                .entries()
                .stream()
                .map(KEYS::of)
                .toList();
    }

    @Test
    void anOlderManifestIsContinuedByTheObjectsAfterIt() throws IOException {
        manifestKeys().subList(1, 3).forEach(store::remove);

        run(0, EXECUTE);

        assertThat(restoredObjects()).containsExactly(objectKey(0), objectKey(1), objectKey(2));
    }

    @Test
    void aLostLastObjectCostsOnlyItsRecordsAlsoWithoutOlderManifests() throws IOException {
        manifestKeys().subList(0, 2).forEach(store::remove);
        store.remove(objectKey(2));

        run(0, ALLOW_LOSS);

        assertThat(restoredObjects()).containsExactly(objectKey(0), objectKey(1));
    }

    @Test
    void aRebuiltManifestKeepsTheObjectsOnBothSidesOfALostOne() throws IOException {
        manifestKeys().forEach(store::remove);
        store.remove(objectKey(1));

        assertRefused(0, EXECUTE, "BUCKET_DAMAGED", "--allow-loss");
        assertThat(output.toString(UTF_8)).contains("reads of offsets 10 to 19 will fail");
        run(0, ALLOW_LOSS);

        assertThat(restoredObjects()).contains(objectKey(0), objectKey(2));
    }

    /** A copy in key order has the backups first, and a partition's manifests last. */
    @Test
    void aCopyOfALiveBucketNeedsNoConsent() throws IOException {
        manifestKeys().forEach(store::remove);
        uploadMillis = 6;
        Manifest latest = upload(manifests.get(3), 4);
        store.remove(KEYS.of(latest.entries().get(3)));

        run(0, EXECUTE);

        assertThat(pointer().endOffset()).isEqualTo(30);
    }

    @Test
    void throttlingOnlySlowsARestore() throws IOException {
        RandomSource random = RandomSource.seeded(1);
        store.faults((request, key) -> random.nextInt(2) == 0 ? Fault.FAIL : Fault.NONE);

        run(0, EXECUTE);

        assertThat(pointer().endOffset()).isEqualTo(30);
    }

    @Test
    void aDamagedBackupIsSkippedWithAWarning() throws IOException {
        store.put(
                "backups/old/000000000000000002-6.backup",
                ObjectContent.of(Arrays.copyOf(store.bytes(BACKUP), 60)));
        run(0, new Options(Optional.empty(), false, false));
        assertThat(output.toString(UTF_8))
                .contains("2-6.backup cannot be used: it is truncated", "1 topic");
        store.remove(BACKUP);
        assertRefused(0, EXECUTE, "BACKUP_UNUSABLE", "it is truncated");
    }

    @Test
    void saysWhyAStoreHasNoBackup() throws IOException {
        store.remove(BACKUP);
        assertRefused(0, EXECUTE, "NO_BACKUP", "no backup of its owner, cluster old");
        List.copyOf(store.keys()).forEach(store::remove);
        assertRefused(0, EXECUTE, "NO_BACKUP", "is empty");
        store.put("photos/cat.png", ObjectContent.of(new byte[1]));
        assertRefused(0, EXECUTE, "NO_BACKUP", "photos/cat.png");
        store.faults((request, key) -> Fault.FAIL);
        assertRefused(0, EXECUTE, "BUCKET_UNUSABLE", "remote.storage");
    }

    @Test
    void aRestoreFromAFileTakesOnlyItsOwnStoreOverAndKeepsOffsets() throws IOException {
        Path file = Files.write(directory.resolve("kq.backup"), store.bytes(BACKUP));
        Options options = new Options(Optional.of(file), true, false);
        store.remove("owners/old/claim");
        store.put("owners/other/claim", ObjectContent.of(new byte[1]));
        assertRefused(0, options, "BUCKET_FOREIGN", "belongs to cluster other");

        store.put("owners/old/claim", ObjectContent.of(new byte[1]));
        run(0, options);
        assertThat(pointer().endOffset()).isEqualTo(30);
        assertThat(offsets()).as("the disks may have the later records").containsExactly(35L, 12L);
        assertThat(new StoreTakeover(store).owners().all()).containsExactly(clusterOf(0));
    }
}
