package io.kq.broker.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.broker.backup.StoredBackups;
import io.kq.log.remote.MemoryObjectStore;
import io.kq.metadata.record.FeatureLevel;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.backup.ClusterBackup;
import io.kq.protocol.backup.ClusterBackup.Group;
import io.kq.protocol.backup.ClusterBackup.Offset;
import io.kq.protocol.backup.ClusterBackup.Partition;
import io.kq.protocol.backup.ClusterBackup.Rules;
import io.kq.protocol.backup.ClusterBackup.ShareOffset;
import io.kq.protocol.backup.ClusterBackup.Tiers;
import io.kq.protocol.backup.ClusterBackup.Topic;
import io.kq.protocol.tier.TierPointer;
import io.kq.runtime.RandomSource;
import io.kq.runtime.Seeds;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * A consumer group and a queue each copy an input partition to an output partition, while uploads
 * lag and stall. After every backup the cluster is restored. {@code -Dkq.seed=N} repeats a seed.
 */
class ResumePointSimulationTest {

    private static final UUID TOPIC = new UUID(1, 2);
    private static final TopicIdPartition INPUT = new TopicIdPartition(TOPIC, 0);
    private static final int GROUP_OUTPUT = 1;
    private static final int QUEUE_OUTPUT = 2;
    private static final int PARTITIONS = 3;

    enum Bug {
        NONE,
        NEWEST_OFFSETS,
        ONLY_TEN_BACKUPS
    }

    @Test
    void workIsRepeatedAndNeverSkipped() throws IOException {
        long first = Long.getLong("kq.seed", 0);
        int count = Long.getLong("kq.seed") == null ? Seeds.count(20) : 1;
        for (long seed = first; seed < first + count; seed++) {
            run(seed, Bug.NONE);
        }
    }

    @ParameterizedTest
    @EnumSource(value = Bug.class, mode = EnumSource.Mode.EXCLUDE, names = "NONE")
    void findsAPlantedBug(Bug bug) {
        assertThatThrownBy(() -> run(0, bug)).isInstanceOf(AssertionError.class);
    }

    private static void run(long seed, Bug bug) throws IOException {
        RandomSource random = RandomSource.seeded(seed);
        MemoryObjectStore store = new MemoryObjectStore();
        StoredBackups backups = new StoredBackups(store);
        long[] ends = new long[PARTITIONS];
        long[] uploaded = new long[PARTITIONS];
        ResumePoint point =
                ResumePoint.at(backup(0, ends, uploaded, -1), ResumePoint.Basis.COVERED);
        backups.add(backup(0, ends, uploaded, -1));
        for (int time = 1; time <= 150; time++) {
            for (int i = 0; i < PARTITIONS; i++) {
                ends[i] += random.nextInt(i == 0 ? 5 : (int) (ends[0] - ends[i]) + 1);
                uploaded[i] = random.nextInt(15) == 0 || time % 50 == i ? ends[i] : uploaded[i];
            }
            ClusterBackup newest = backup(time, ends, uploaded, random.nextInt(20));
            backups.add(newest);
            if (bug == Bug.ONLY_TEN_BACKUPS) {
                backups.keysOf("c").stream().skip(10).forEach(store::remove);
            }

            point =
                    bug == Bug.NEWEST_OFFSETS
                            ? ResumePoint.at(newest, ResumePoint.Basis.COVERED)
                            : ResumePoint.find(backups, newest, Duration.ZERO);

            String again = "-Dkq.seed=" + seed;
            List<Group> groups = LoweredOffsets.of(newest, point).groups();
            assertThat(groups.get(0).offsets().values())
                    .as(again)
                    .allMatch(at -> at.offset() <= Math.min(uploaded[0], uploaded[GROUP_OUTPUT]));
            assertThat(groups.get(1).shareOffsets().orElseThrow().values())
                    .as(again)
                    .allMatch(at -> at.offset() <= Math.min(uploaded[0], uploaded[QUEUE_OUTPUT]));
            assertThat(point.basis()).as(again).isEqualTo(ResumePoint.Basis.COVERED);
            assertThat(store.keys()).as(again).hasSizeLessThanOrEqualTo(12);
        }
        assertThat(point.takenAtMillis())
                .as("the point advances with seed " + seed)
                .isGreaterThan(40);
    }

    /**
     * {@code offline} is the partition whose leader does not respond, if there is such an index.
     */
    private static ClusterBackup backup(long time, long[] ends, long[] uploaded, int offline) {
        Map<TopicIdPartition, TierPointer> pointers = new HashMap<>();
        Map<TopicIdPartition, Long> logEnds = new HashMap<>();
        for (int i = 0; i < PARTITIONS; i++) {
            pointers.put(
                    new TopicIdPartition(TOPIC, i),
                    new TierPointer(1, 1, "m", 0, uploaded[i], 0, 0));
            if (i != offline) {
                logEnds.put(new TopicIdPartition(TOPIC, i), ends[i]);
            }
        }
        Rules rules =
                new Rules(
                        new TreeMap<>(Map.of(FeatureLevel.METADATA, FeatureLevel.METADATA_0_4)),
                        List.of(),
                        List.of(),
                        List.of());
        Topic topic =
                new Topic(
                        "t",
                        TOPIC,
                        Collections.nCopies(PARTITIONS, new Partition(List.of(0), 0)),
                        Map.of("remote.storage.enable", "true"),
                        false,
                        0);
        List<Group> groups =
                List.of(
                        new Group(
                                "group",
                                Map.of(INPUT, new Offset(ends[GROUP_OUTPUT], 0, "", time))),
                        Group.share(
                                "queue", Map.of(INPUT, new ShareOffset(ends[QUEUE_OUTPUT], 0))));
        return new ClusterBackup("c", time, rules, List.of(topic), groups)
                .withTiers(new Tiers(pointers, Set.of(), Set.of()).withLogEnds(logEnds));
    }
}
