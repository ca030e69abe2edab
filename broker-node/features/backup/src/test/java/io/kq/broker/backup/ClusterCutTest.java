package io.kq.broker.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.metadata.completion.CutStep;
import io.kq.metadata.image.ImageRecords;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.record.FeatureLevel;
import io.kq.metadata.record.MetadataRecord;
import io.kq.metadata.record.MetadataRecord.BrokerConfigChanged;
import io.kq.metadata.record.MetadataRecord.ClusterCreated;
import io.kq.metadata.record.MetadataRecord.FeatureLevelChanged;
import io.kq.metadata.record.MetadataRecord.TopicCreated;
import io.kq.metadata.record.PartitionState;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.backup.ClusterBackup.Group;
import io.kq.protocol.schema.RegistryRecord;
import io.kq.protocol.tier.TierMode;
import io.kq.runtime.ManualClock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.IntConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Cuts while connectors write their output and then their offsets. */
class ClusterCutTest {

    private static final String OFFSET_KEY = "[\"shop\",{\"table\":\"orders\"}]";
    private static final String TOO_LARGE = "too large to fetch";
    private static final Map<String, String> COMPACTED = Map.of("cleanup.policy", "compact");

    private final Cluster cluster = new Cluster();

    @Test
    void aConnectorSkipsNothingInATopicWithTheKeysOfOffsets() throws Exception {
        TopicIdPartition one = cluster.create("one", COMPACTED, OFFSET_KEY);
        TopicIdPartition other = cluster.create("other", COMPACTED, OFFSET_KEY);

        assertSkipsNothing(one, other);
        assertSkipsNothing(other, one);
    }

    @Test
    void aConnectorSkipsNothingInItsOwnOffsetsTopic() throws Exception {
        TopicIdPartition offsets = cluster.create("progress", COMPACTED, OFFSET_KEY);

        assertSkipsNothing(offsets, sibling(offsets));
        assertSkipsNothing(sibling(offsets), offsets);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                OFFSET_KEY,
                TOO_LARGE,
                "[\"shop\",null]",
                "{\"schema\":null,\"payload\":[\"shop\",{\"table\":\"orders\"}]}"
            })
    void offsetsAreRecognizedByTheirKeys(String key) throws Exception {
        TopicIdPartition output = cluster.create("offsets-of-parts", COMPACTED, "7");

        assertSkipsNothing(output, cluster.create("progress", COMPACTED, key));
    }

    @Test
    void anOffsetsTopicMayInheritItsCleanupPolicy() throws Exception {
        cluster.setDefault("log.cleanup.policy", "compact");
        TopicIdPartition output = cluster.create("orders", COMPACTED, "7");

        assertSkipsNothing(output, cluster.create("progress", Map.of(), OFFSET_KEY));
    }

    @Test
    void aCutHasNoOffsetsForATopicThatItLacks() throws Exception {
        TopicIdPartition offsets = cluster.create("progress", COMPACTED, OFFSET_KEY);
        cluster.beforeRead =
                read -> {
                    if (read == 0) {
                        cluster.append(cluster.create("orders", Map.of(), "7"));
                        cluster.append(offsets);
                    }
                };

        assertThatThrownBy(cluster::cut).hasMessageContaining("created during the cut");
        assertThat(cluster.cut()).hasSize(4);
    }

    @Test
    void cutsSucceedBesideManyBusyConnectClusters() throws Exception {
        List<TopicIdPartition> offsets = new ArrayList<>();
        for (int index = 0; index < 20; index++) {
            offsets.add(cluster.create("connect-" + index, COMPACTED, OFFSET_KEY));
        }
        // Each reading of the 40 partitions meets several flushes, apart from short breaks.
        cluster.beforeRead =
                read -> {
                    if (read % 1_000 < 900 && read % 7 == 0) {
                        cluster.append(offsets.get(read % offsets.size()));
                    }
                };

        for (int count = 0; count < 5; count++) {
            assertThat(cluster.cut()).containsKeys(offsets.toArray(TopicIdPartition[]::new));
        }
    }

    @Test
    void onePartitionWithOffsetsAndAllOthersMayGrowAllTheTime() throws Exception {
        TopicIdPartition table = cluster.create("table", COMPACTED, "7");
        TopicIdPartition offsets = cluster.create("progress", COMPACTED, OFFSET_KEY);
        cluster.beforeRead = read -> cluster.append(table, sibling(table), offsets);

        Map<TopicIdPartition, Long> ends = cluster.cut();

        assertThat(ends.get(offsets)).isPositive().isLessThanOrEqualTo(ends.get(table));
    }

    @Test
    void oneTopicWithTheKeysOfOffsetsMayGrowAllTheTime() throws Exception {
        TopicIdPartition busy = cluster.create("busy", COMPACTED, OFFSET_KEY);
        TopicIdPartition quiet = cluster.create("quiet", COMPACTED, OFFSET_KEY);
        // Each is the other's output, and the quiet one pauses later in each round.
        for (int round = 0; round < 100; round++) {
            int pause = cluster.readCount + round;
            Map<Long, Long> busyByQuiet = new HashMap<>();
            cluster.beforeRead =
                    read -> {
                        cluster.append(busy, sibling(busy));
                        if (read <= pause) {
                            cluster.append(quiet);
                            busyByQuiet.put(cluster.ends.get(quiet), cluster.ends.get(busy));
                        }
                    };

            Map<TopicIdPartition, Long> ends = cluster.cut();

            assertThat(ends.get(quiet)).isEqualTo(cluster.ends.get(quiet));
            assertThat(ends.get(busy)).isGreaterThanOrEqualTo(busyByQuiet.get(ends.get(quiet)));
        }
    }

    @Test
    void twoSuchTopicsThatNeverPauseFailTheCutUntilTheKeysChange() throws Exception {
        TopicIdPartition busy = cluster.create("busy", COMPACTED, OFFSET_KEY);
        TopicIdPartition other = cluster.create("other", COMPACTED, OFFSET_KEY);
        cluster.beforeRead = read -> cluster.append(busy, other);

        assertThatThrownBy(cluster::cut).hasMessageContaining("Kafka Connect's offsets");
        assertThat(cluster.lastPhase).isEqualTo(CutStep.Phase.RELEASE);

        cluster.keys.put(busy.topicId(), "7");
        assertThat(cluster.cut()).containsKey(busy);
    }

    @Test
    void excludedTopicsNeedNoPause() throws Exception {
        TopicIdPartition input = cluster.create("input", COMPACTED, OFFSET_KEY);
        TopicIdPartition changelog = cluster.create("changelog", COMPACTED, OFFSET_KEY);
        TopicIdPartition offsets = cluster.create("progress", COMPACTED, OFFSET_KEY);
        cluster.excluded.addAll(List.of("input", "changelog"));
        cluster.beforeRead = read -> cluster.append(input, changelog, offsets);

        Map<TopicIdPartition, Long> ends = cluster.cut();

        assertThat(ends.get(offsets)).isPositive().isLessThanOrEqualTo(ends.get(input));
        assertThat(ends.get(offsets)).isLessThanOrEqualTo(ends.get(changelog));
    }

    @Test
    void anUnreadableKeyFailsTheCut() {
        TopicIdPartition table = cluster.create("table", COMPACTED, "7");
        cluster.keys.clear();
        cluster.beforeRead = read -> cluster.append(table);

        assertThatThrownBy(cluster::cut).hasMessage("no key");
    }

    /** With a write and its flush before each read in turn, for a new and an old controller. */
    private void assertSkipsNothing(TopicIdPartition output, TopicIdPartition offsets)
            throws InterruptedException {
        for (boolean isNew : List.of(true, false)) {
            for (int moment = 0; moment < 16; moment++) {
                int first = cluster.readCount + moment;
                cluster.beforeRead =
                        read -> {
                            if (read == first || read == first + 4) {
                                cluster.append(output, offsets);
                            }
                        };
                if (isNew) {
                    cluster.failOver();
                }

                Map<TopicIdPartition, Long> ends = cluster.cut();

                assertThat(ends.get(offsets)).isLessThanOrEqualTo(ends.get(output));
            }
        }
        assertThat(cluster.ends.get(offsets)).isPositive();
    }

    private static TopicIdPartition sibling(TopicIdPartition first) {
        return new TopicIdPartition(first.topicId(), 1);
    }

    /** Topics of two partitions, whose ends are read one after the other. */
    private static final class Cluster implements CutSource {
        final Map<TopicIdPartition, Long> ends = new HashMap<>();
        final Map<UUID, String> keys = new HashMap<>();
        final Set<String> excluded = new HashSet<>();
        IntConsumer beforeRead = read -> {};
        int readCount;
        CutStep.Phase lastPhase = CutStep.Phase.RELEASE;
        private final List<MetadataRecord> records = new ArrayList<>();
        private ConnectOffsets offsets = new ConnectOffsets(this, excluded::contains);

        Cluster() {
            records.add(new ClusterCreated("old", 1, 1, 0));
            records.add(new FeatureLevelChanged(FeatureLevel.METADATA, FeatureLevel.METADATA_0_4));
            setDefault(TierMode.BACKUP_SETTING, "true");
        }

        void setDefault(String name, String value) {
            records.add(new BrokerConfigChanged(BrokerConfigChanged.ALL, name, Optional.of(value)));
        }

        TopicIdPartition create(String name, Map<String, String> configs, String key) {
            UUID id = new UUID(1, records.size());
            PartitionState state = new PartitionState(List.of(0), List.of(0), List.of(), 0, 0, 0);
            records.add(
                    new TopicCreated(id, name, Collections.nCopies(2, state), configs, false, 1));
            keys.put(id, key);
            return new TopicIdPartition(id, 0);
        }

        void append(TopicIdPartition... partitions) {
            for (TopicIdPartition id : partitions) {
                ends.merge(id, 1L, Long::sum);
            }
        }

        void failOver() {
            offsets = new ConnectOffsets(this, excluded::contains);
        }

        /** Repeats the cut at most once for each topic that it recognizes. */
        Map<TopicIdPartition, Long> cut() throws InterruptedException {
            Optional<PendingPoint> point = Optional.empty();
            for (int attempt = 0; point.isEmpty() && attempt <= keys.size(); attempt++) {
                point =
                        new ClusterCut(this, attempt, Duration.ofSeconds(1))
                                .take(new ManualClock(), new CutTolerance(), offsets);
            }
            return point.orElseThrow().cut().tiers().logEnds();
        }

        @Override
        public MetadataImage image() {
            return ImageRecords.restore(records, 1, 1);
        }

        @Override
        public Set<String> coordinate(CutStep step) {
            lastPhase = step.phase();
            return Set.of();
        }

        @Override
        public List<Group> groups() {
            return List.of();
        }

        @Override
        public List<Group> consumerGroups(Set<String> ids) {
            return List.of();
        }

        @Override
        public Map<TopicIdPartition, Long> logStarts(List<TopicIdPartition> partitions) {
            Map<TopicIdPartition, Long> starts = new HashMap<>();
            partitions.forEach(id -> starts.put(id, 0L));
            return starts;
        }

        @Override
        public Map<TopicIdPartition, Long> logEnds(List<TopicIdPartition> partitions) {
            Map<TopicIdPartition, Long> read = new HashMap<>();
            for (TopicIdPartition id : partitions) {
                beforeRead.accept(readCount++);
                read.put(id, ends.getOrDefault(id, 0L));
            }
            return read;
        }

        @Override
        public Optional<RecordKey> firstKey(
                TopicIdPartition partition, long offset, long endOffset) {
            String key = keys.get(partition.topicId());
            if (key == null) {
                throw new RejectedException(ErrorCode.NO_LEADER, "no key");
            }
            return Optional.of(
                    key.equals(TOO_LARGE) ? new RecordKey("", false) : new RecordKey(key, true));
        }

        @Override
        public List<RegistryRecord> schemas() {
            return List.of();
        }
    }
}
