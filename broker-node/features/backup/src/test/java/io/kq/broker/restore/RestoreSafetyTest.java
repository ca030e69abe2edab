package io.kq.broker.restore;

import static io.kq.broker.restore.LostCluster.BACKUP;
import static io.kq.broker.restore.LostCluster.EXECUTE;
import static io.kq.broker.restore.LostCluster.FIRST;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.broker.backup.OwnerHeartbeat;
import io.kq.broker.restore.RestoreCommand.Options;
import io.kq.broker.tiering.StoreTakeover;
import io.kq.log.remote.ObjectStore.Request;
import io.kq.metadata.image.StaticRetention;
import io.kq.metadata.record.FeatureLevel;
import io.kq.protocol.backup.ClusterBackup;
import io.kq.protocol.backup.ClusterBackup.BrokerSetting;
import io.kq.protocol.backup.ClusterBackup.Partition;
import io.kq.protocol.backup.ClusterBackup.Rules;
import io.kq.protocol.backup.ClusterBackup.Topic;
import io.kq.runtime.Clock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A restore takes nothing from a running cluster, expires nothing new, and skips no work. */
class RestoreSafetyTest {

    private final LostCluster lost;

    RestoreSafetyTest(@TempDir Path directory) throws IOException {
        this.lost = new LostCluster(directory);
    }

    @Test
    void anOwnerWithoutHeartbeatsIsAliveWhileItWritesBackups() throws IOException {
        ClusterBackup recent = lost.backupAt(Clock.system().epochMillis(), 12);
        lost.addBackup(2, recent);
        lost.pause = duration -> lost.addBackup(3, recent);

        assertThatThrownBy(() -> lost.run(0, EXECUTE)).hasMessageContaining("is running");
        assertThat(new StoreTakeover(lost.store).owners().all()).containsExactly("old");
    }

    @Test
    void nothingExpiresIfTheBackupDoesNotRecordTheRetention() throws IOException {
        lost.run(0, EXECUTE);

        assertThat(lost.restored().rules().brokerSettings())
                .contains(new BrokerSetting(BrokerSetting.ALL, "log.retention", "-1"));
    }

    @Test
    void nothingExpiresOnTheDisksIfSuchABackupHasNoTieredTopic() throws IOException {
        ClusterBackup local =
                BackupEdits.withConfigs(lost.backupAt(6, 12), (topic, configs) -> configs.clear());

        assertThat(RestoredRetention.of(local, 0, new StaticRetention(1_000, 1_000)).defaults())
                .isEqualTo(StaticRetention.UNLIMITED);
        assertThat(RestoredRetention.of(local, 0, StaticRetention.BUILT_IN).added())
                .containsOnlyKeys("log.retention");
    }

    @Test
    void withoutLogEndsGroupsGoBackByMoreThanTheUploadInterval() throws IOException {
        lost.addBackup(2, lost.backupAt(Duration.ofMinutes(1).toMillis(), 15));
        lost.addBackup(3, lost.backupAt(Duration.ofMinutes(6).toMillis(), 20));
        lost.addBackup(4, lost.backupAt(Duration.ofMinutes(10).toMillis(), 25));

        lost.run(0, EXECUTE);

        assertThat(lost.offsets()).containsExactly(15L);
    }

    private static Options options(Flag... flags) {
        return new Options(Optional.empty(), Set.of(flags));
    }

    private ClusterBackup withLogEnd(long millis, long groupOffset, long logEnd)
            throws IOException {
        ClusterBackup old = lost.backupAt(millis, groupOffset);
        Map<String, Integer> levels =
                Map.of(
                        FeatureLevel.METADATA,
                        FeatureLevel.METADATA_0_4,
                        FeatureLevel.DEFAULTS,
                        FeatureLevel.METADATA_0_4);
        return new ClusterBackup(
                        "old",
                        millis,
                        new Rules(new TreeMap<>(levels), List.of(), List.of(), List.of()),
                        old.topics(),
                        old.groups())
                .withTiers(old.tiers().withLogEnds(Map.of(FIRST, logEnd)));
    }

    @Test
    void aHeartbeatStopsARestoreWhateverTheClocksSayUnlessItIsForced() throws IOException {
        AtomicLong ownersClock = new AtomicLong();
        new OwnerHeartbeat(lost.store).write("old", 0);
        lost.pause =
                duration ->
                        lost.store.overwrite(
                                "heartbeat",
                                ("old " + ownersClock.incrementAndGet() + "\n").getBytes(UTF_8));
        Path file = Files.write(lost.directory.resolve("kq.backup"), lost.store.bytes(BACKUP));

        lost.assertRefused(0, EXECUTE, "BUCKET_IN_USE", "--read-only");
        lost.assertRefused(
                0,
                new Options(Optional.of(file), Set.of(Flag.EXECUTE)),
                "BUCKET_IN_USE",
                "--force");

        lost.run(0, options(Flag.EXECUTE, Flag.FORCE));
        assertThat(new StoreTakeover(lost.store).owners().all()).containsExactly(lost.clusterOf(0));
    }

    @Test
    void aReadOnlyRestoreNeitherWritesNorDeletesAndNeedsAnEmptyDisk() throws IOException {
        int puts = lost.store.count(Request.PUT);

        lost.run(0, options(Flag.EXECUTE, Flag.READ_ONLY));

        assertThat(lost.store.count(Request.PUT)).isEqualTo(puts);
        assertThat(lost.store.count(Request.DELETE)).isZero();
        assertThat(lost.restored().topics().get(0).partitions().get(0).replicas())
                .containsExactly(0);
        assertThatThrownBy(() -> lost.run(0, options(Flag.EXECUTE, Flag.READ_ONLY)))
                .hasMessageContaining("belongs to a cluster");
        assertThatThrownBy(() -> lost.run(0, EXECUTE)).hasMessageContaining("belongs to cluster");
    }

    @Test
    void theLongestRecordedRetentionOutlivesAMissingLine() throws IOException {
        lost.addBackup(
                2,
                BackupEdits.withSettings(
                        withLogEnd(6, 12, 30),
                        List.of(new BrokerSetting(1, "static.log.retention", "-1"))));

        lost.run(0, EXECUTE);

        assertThat(lost.restored().rules().brokerSettings())
                .containsExactly(new BrokerSetting(BrokerSetting.ALL, "log.retention", "-1"));
        assertThat(lost.output.toString(UTF_8)).contains("expires at the start: nothing");
    }

    @Test
    void theDryRunSaysWhatExpiresAndAnOptionKeepsIt() throws IOException {
        lost.addBackup(2, withLogEnd(6, 12, 30));

        lost.run(0, options());
        assertThat(lost.output.toString(UTF_8))
                .contains("expires at the start: 27 offset(s) of t (retention.ms=604800000");

        lost.run(0, options(Flag.EXECUTE, Flag.NO_EXPIRY));
        assertThat(lost.restored().topics().get(0).configs()).containsEntry("retention.ms", "-1");
    }

    @Test
    void theDryRunListsWhatIsNotProtected() throws IOException {
        ClusterBackup backup = withLogEnd(6, 12, 34);
        List<Topic> topics = new ArrayList<>(backup.topics());
        List<Partition> one = topics.get(0).partitions();
        topics.add(new Topic("plain", new UUID(5, 1), one, Map.of(), false, 1));
        topics.add(
                new Topic(
                        "changelog",
                        new UUID(5, 2),
                        one,
                        Map.of("cleanup.policy", "compact"),
                        false,
                        1));
        lost.addBackup(
                2,
                new ClusterBackup("old", 6, backup.rules(), topics, List.of())
                        .withTiers(backup.tiers()));

        lost.run(0, options());

        assertThat(lost.output.toString(UTF_8))
                .contains(
                        "not tiered, so restored without records: plain",
                        "compacted, so restored without records: changelog",
                        "at least 4 offset(s)");
    }

    @Test
    void groupsStartOverIfRecordsFromBeforeEveryBackupAreLost() throws IOException {
        lost.addBackup(1, withLogEnd(5, 12, 31));

        lost.run(0, EXECUTE);
        assertThat(lost.offsets()).containsExactly(3L);

        lost.run(0, options(Flag.EXECUTE, Flag.LATEST_OFFSETS));
        assertThat(lost.offsets()).containsExactly(12L);
    }
}
