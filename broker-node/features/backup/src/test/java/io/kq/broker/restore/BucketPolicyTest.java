package io.kq.broker.restore;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.broker.backup.HeartbeatWriter;
import io.kq.broker.backup.OwnerHeartbeat;
import io.kq.broker.tiering.StoreTakeover;
import io.kq.broker.tiering.Tiering;
import io.kq.broker.tiering.TieringConfig;
import io.kq.log.remote.ObjectContent;
import io.kq.log.remote.ObjectStore;
import io.kq.log.remote.ObjectStoreException;
import io.kq.log.remote.ObjectStoreException.Kind;
import io.kq.log.remote.StoredObject;
import io.kq.metadata.image.ImageRecords;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.record.FeatureLevel;
import io.kq.metadata.record.MetadataRecord.ClusterCreated;
import io.kq.metadata.record.MetadataRecord.FeatureLevelChanged;
import io.kq.metadata.record.MetadataRecord.TierChanged;
import io.kq.metadata.record.TierFact;
import io.kq.runtime.ManualClock;
import io.kq.runtime.ManualEventLoop;
import io.kq.runtime.RandomSource;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Buckets with locks, lifecycle rules and replication. */
class BucketPolicyTest {
    private final LostCluster lost;
    private final ManualClock clock = new ManualClock();
    private final PolicyStore store = new PolicyStore();
    private final RestoreCommand.Surroundings outside;

    BucketPolicyTest(@TempDir Path directory) throws IOException {
        lost = new LostCluster(directory);
        PrintStream out = new PrintStream(lost.output, true, UTF_8);
        outside =
                new RestoreCommand.Surroundings(
                        out, out, false, clock, RandomSource.seeded(1), time -> {});
    }

    private void verify() {
        new VerifyCommand(lost.node(0), Optional.of(store), Duration.ofMinutes(17), outside)
                .run(new RestoreCommand.Options(Optional.empty(), Set.of()));
    }

    private void restore() {
        new RestoreCommand(lost.node(0), Optional.of(store), outside).run(LostCluster.EXECUTE);
    }

    @Test
    void anArchivedObjectFailsVerifyAndRestoreUntilItIsReadable() {
        store.cold = lost.objectKey(0);
        store.archived = true;
        assertThatThrownBy(this::verify).hasMessageContaining("lacks intact objects");
        assertThatThrownBy(this::restore).hasMessageContaining("lacks intact objects");
        assertThat(lost.output.toString(UTF_8)).contains(store.cold + " is archived");

        store.archived = false;
        verify();
        assertThat(store.coldReadCount).as("reads, which undo Intelligent-Tiering").isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "owners/"})
    void aLockStopsARestoreBeforeItDisturbsTheOwner(String prefix) throws IOException {
        store.locked = key -> key.startsWith(prefix);
        assertThatThrownBy(this::restore).hasMessageContaining("bucket lock");
        assertThatThrownBy(this::restore).hasMessageContaining("bucket lock");
        assertThat(new StoreTakeover(store).owners().all()).containsExactly("old");

        store.locked = key -> false;
        restore();
    }

    @Test
    void theOwnerReportsALockToHealthAndVerifyWhileItLasts() {
        MetadataImage image =
                ImageRecords.restore(
                        List.of(
                                new ClusterCreated("old", 1, 1, 0),
                                new FeatureLevelChanged(
                                        FeatureLevel.METADATA, FeatureLevel.METADATA_0_5),
                                new TierChanged(new TierFact.StoreClaimed(new UUID(1, 1)))),
                        1,
                        1);
        HeartbeatWriter owner =
                new HeartbeatWriter(() -> Optional.of(image), new OwnerHeartbeat(store), clock);
        owner.step();
        store.locked = key -> true;
        clock.advance(OwnerHeartbeat.INTERVAL);
        owner.step();
        assertThat(owner.isLocked()).isTrue();
        assertThatThrownBy(this::verify).hasMessageContaining("bucket lock");

        store.locked = key -> false;
        clock.advance(OwnerHeartbeat.INTERVAL);
        owner.step();
        assertThat(owner.isLocked()).isFalse();
        verify();
    }

    @Test
    void aNewClusterDoesNotClaimALockedBucket() {
        lost.store.keys().forEach(lost.store::remove);
        store.locked = key -> true;
        RandomSource random = RandomSource.seeded(1);
        ManualEventLoop loop = new ManualEventLoop(clock);
        SimulatedMetadata metadata =
                new SimulatedMetadata(
                        ImageRecords.restore(List.of(new ClusterCreated("new", 1, 1, 0)), 1, 1),
                        loop,
                        clock,
                        random);
        Duration any = Duration.ofMinutes(1);
        Tiering tiering =
                new Tiering(
                        new Tiering.Host(
                                0,
                                metadata,
                                clock,
                                random,
                                (where, bug) -> {},
                                new JumpingThreads(loop)),
                        Optional.of(store),
                        metadata,
                        new TieringConfig(any, any, any),
                        1);

        assertThatThrownBy(tiering::ownsStore).hasMessageContaining("bucket lock");
        assertThat(tiering.storeProblem()).isPresent();
        assertThat(lost.store.keys()).noneMatch(key -> key.startsWith("owners/"));
    }

    @Test
    void aReplicaWithoutDeletionsRestoresTheLastOwner() throws IOException {
        store.ignoresDeletions = true;
        restore();
        String successor = lost.clusterOf(0);
        store.put("owners/abandoned/restore", ObjectContent.of(new byte[1]));
        store.put("owners/" + successor + "/claim", ObjectContent.of(new byte[1]));
        assertThat(BucketBackup.newest(store).backup().clusterId()).isEqualTo(successor);

        new StoreTakeover(store).returnTo("old");
        assertThatThrownBy(() -> BucketBackup.newest(store))
                .hasMessageContaining("no single owner");
    }

    private final class PolicyStore implements ObjectStore {
        private final List<String> puts = new ArrayList<>();
        Predicate<String> locked = key -> false;
        String cold = "";
        boolean archived;
        int coldReadCount;
        boolean ignoresDeletions;

        private void requireUnlocked(String key) throws ObjectStoreException {
            if (locked.test(key) && lost.store.keys().contains(key)) {
                throw new ObjectStoreException(Kind.ACCESS_DENIED, "access is denied");
            }
        }

        @Override
        public void put(String key, ObjectContent content) throws ObjectStoreException {
            requireUnlocked(key);
            puts.add(key);
            lost.store.put(key, content);
        }

        @Override
        public void delete(String key) throws ObjectStoreException {
            requireUnlocked(key);
            if (!ignoresDeletions) {
                lost.store.delete(key);
            }
        }

        @Override
        public byte[] get(String key) throws ObjectStoreException {
            return lost.store.get(key);
        }

        @Override
        public byte[] get(String key, long position, int sizeBytes) throws ObjectStoreException {
            coldReadCount += key.equals(cold) ? 1 : 0;
            if (archived && key.equals(cold)) {
                throw new ObjectStoreException(Kind.REJECTED, key + " is archived");
            }
            return lost.store.get(key, position, sizeBytes);
        }

        @Override
        public Optional<String> archival(String key) {
            return Optional.of(key + " is archived").filter(any -> archived && key.equals(cold));
        }

        @Override
        public List<StoredObject> list(String prefix, String afterKey, int countMax)
                throws ObjectStoreException {
            return lost.store.list(prefix, afterKey, countMax).stream()
                    .map(one ->
                            new StoredObject(
                                    one.key(),
                                    one.sizeBytes(),
                                    puts.lastIndexOf(one.key()),
                                    one.key().equals(cold)))
                    .toList();
        }

        @Override
        public String location() {
            return lost.store.location();
        }
    }
}
