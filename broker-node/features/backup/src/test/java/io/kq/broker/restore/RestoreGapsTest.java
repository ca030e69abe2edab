package io.kq.broker.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.broker.backup.StoredBackups;
import io.kq.broker.backup.StoredPoints;
import io.kq.broker.backup.StoredPoints.Name;
import io.kq.broker.request.admin.KeptTopicWarnings;
import io.kq.log.remote.MemoryObjectStore;
import io.kq.log.remote.MemoryObjectStore.Fault;
import io.kq.metadata.record.FeatureLevel;
import io.kq.metadata.restore.MetadataBackup;
import io.kq.protocol.TopicIdPartition;
import io.kq.runtime.RandomSource;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Restores name the records that a point lacks, and bring no purged ones back. */
@ExtendWith(QuietLog.class)
class RestoreGapsTest {
    private static final Duration SETTLE = Duration.ofMinutes(20);

    private ModelCluster cluster;
    private MemoryObjectStore bucket;
    private StoredPoints points;
    private TopicModel orders;
    private TopicIdPartition ordersId;

    @BeforeEach
    void start(@TempDir Path directory) throws InterruptedException {
        cluster =
                new ModelCluster(
                        directory,
                        RandomSource.seeded(1),
                        BackupBug.NONE,
                        FeatureLevel.METADATA_0_5);
        bucket = cluster.node.bucket;
        points = new StoredPoints(bucket);
        orders = cluster.create("orders", Map.of());
        ordersId = cluster.node.metadata.id("orders");
        write(orders);
        write(orders);
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void otherTopicsGetPointsWhileACompactedOneLags() throws Exception {
        TopicModel state = cluster.create("state", Map.of("cleanup.policy", "compact"));
        write(state);
        failUploadsOf(state);
        cluster.produce(state, 10, Duration.ZERO);
        cluster.jump(ModelCluster.TICK);
        Name whole = points.list().get(0);
        write(orders);
        cluster.run(Duration.ofHours(4));

        assertThat(newest(orders).point().tiers().logEnds()).containsEntry(ordersId, 30L);
        assertThat(points.noteOf(points.list().get(0)).orElseThrow().incompleteTopics())
                .containsExactly("state");
        assertThat(warningsOfCopy(orders)).doesNotContain("partial");
        assertThat(warningsOfCopy(state)).contains("partial");
        assertThat(choose().found().key()).isEqualTo(whole.key());

        bucket.faults(MemoryObjectStore.Faults.NONE);
        cluster.run(SETTLE);
        assertThat(choose().found().key()).isEqualTo(points.list().get(0).key());
        new PointOracle(cluster).checkAll();
    }

    @Test
    void aCopyWarnsOfRecordsThatWereDeletedBeforeTheirUpload() throws Exception {
        failUploadsOf(orders);
        cluster.replaceController();
        for (int cut = 0; cut < 2; cut++) {
            cluster.produce(orders, 10, Duration.ZERO);
            cluster.jump(ModelCluster.TICK);
            cluster.deleteRecords(orders, orders.records.size());
            cluster.jump(ModelCluster.TICK);
        }

        assertThat(points.noteOf(points.list().get(0)).orElseThrow().trimmed())
                .containsExactly("orders");
        assertThat(warningsOfCopy(orders)).contains("partial");
    }

    @Test
    void aRestoreOfAllRecordsObeysALaterPurge() throws Exception {
        PointChoice all = choose(Flag.ALL_RECORDS);
        purgeFirstObject();

        assertThat(all.retained(bucket).tiers().pointers())
                .hasEntrySatisfying(ordersId, at -> assertThat(at.startOffset()).isEqualTo(10));
    }

    @Test
    void aDamagedPurgeStopsCopiesUntilItIsRepeated() throws Exception {
        purgeFirstObject();
        String key = bucket.listAll("purges/").get(0).key();
        bucket.overwrite(key, new byte[1]);
        assertThatThrownBy(() -> newest(orders)).hasMessageContaining(key);

        cluster.purge(orders);
        assertThat(newest(orders).point().tiers().pointers())
                .hasEntrySatisfying(ordersId, at -> assertThat(at.startOffset()).isEqualTo(10));
    }

    @Test
    void anUndeleteBringsNoPurgedRecordsBack() throws Exception {
        purgeFirstObject();
        cluster.delete(orders);
        cluster.run(SETTLE);
        cluster.undelete(orders);
        cluster.run(SETTLE);

        assertThat(cluster.startOf(orders)).isEqualTo(10);
        assertThat(cluster.node.read("orders")).hasSize(10);
        assertThat(cluster.node.tiering.copyProblems()).isEmpty();
    }

    @Test
    void aPurgeGoesOnAfterItsTopicIsDeleted() throws Exception {
        purgeFirstObject();
        cluster.delete(orders);
        cluster.run(Duration.ofMinutes(15));

        assertThat(cluster.objectsWith(orders, 9)).isEmpty();
        assertThat(cluster.objectsWith(orders, 10)).isNotEmpty();
        new PointOracle(cluster).checkAll();
    }

    private void write(TopicModel topic) throws InterruptedException {
        cluster.produce(topic, 10, Duration.ZERO);
        cluster.run(SETTLE);
    }

    private void purgeFirstObject() throws InterruptedException {
        cluster.deleteRecords(orders, 10);
        cluster.purge(orders);
    }

    private void failUploadsOf(TopicModel topic) {
        String id = cluster.node.metadata.id(topic.name).topicId().toString();
        bucket.faults((request, key) ->
                key.contains(id) && key.endsWith(".batches") ? Fault.FAIL : Fault.NONE);
    }

    private PointChoice choose(Flag... flags) throws IOException {
        new StoredBackups(bucket)
                .add(MetadataBackup.of(cluster.node.metadata.image(), cluster.now()));
        return PointChoice.of(bucket, new RestoreCommand.Options(Optional.empty(), Set.of(flags)));
    }

    private PointTopic newest(TopicModel topic) throws IOException {
        return PointTopic.find(bucket, topic.name, cluster.now());
    }

    private String warningsOfCopy(TopicModel topic) throws IOException {
        return String.join(
                " ", KeptTopicWarnings.of(newest(topic).asCopy(new UUID(0, 1), List.of())));
    }
}
