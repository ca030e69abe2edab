package io.kq.broker.restore;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.partition.CleanupHold;
import io.kq.broker.tiering.PointPins;
import io.kq.log.producer.AppendOrigin;
import io.kq.log.remote.MemoryObjectStore;
import io.kq.log.remote.format.TierKeys;
import io.kq.metadata.group.ShareStart;
import io.kq.metadata.image.ImageRecords;
import io.kq.metadata.image.PartitionImage;
import io.kq.metadata.record.FeatureLevel;
import io.kq.metadata.record.MetadataRecord;
import io.kq.metadata.record.MetadataRecord.BrokerConfigChanged;
import io.kq.metadata.record.MetadataRecord.ClusterCreated;
import io.kq.metadata.record.MetadataRecord.FeatureLevelChanged;
import io.kq.metadata.record.MetadataRecord.GroupConfigChanged;
import io.kq.metadata.record.MetadataRecord.MirrorChanged;
import io.kq.metadata.record.MetadataRecord.PartitionChanged;
import io.kq.metadata.record.PartitionState;
import io.kq.protocol.DeliveryTime;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.mirror.MirrorNote;
import io.kq.protocol.mirror.MirroredTopic;
import io.kq.protocol.record.BatchBytes;
import io.kq.protocol.record.BatchRecord;
import io.kq.protocol.record.CompressionCodec;
import io.kq.protocol.record.RecordBatchBuilder;
import io.kq.protocol.tier.TierPointer;
import io.kq.runtime.ManualClock;
import io.kq.runtime.RandomSource;
import io.kq.runtime.Seeds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * A queue, a mirror, the backup and a lagging replica hold one partition that is both compacted and
 * expired. A plain list of its records judges each removal. {@code -Dkq.seed=N} repeats a seed.
 */
@ExtendWith(QuietLog.class)
class FourHoldersSimulationTest {

    private static final String TOPIC = SimulatedQueue.TOPIC;
    private static final long HOUR = Duration.ofHours(1).toMillis();
    private static final long RETENTION = 12 * HOUR;
    private static final long BACKUP_WAIT = 3 * HOUR;

    private record Job(long offset, int key, boolean tombstone, long sentMillis) {}

    /** What the seeds have reached, so that no rule passes for lack of a case. */
    private final Set<String> reached = new TreeSet<>();

    @Test
    void aRecordGoesOnlyWhenItsPolicyAndEveryHolderAllow(@TempDir Path directory)
            throws IOException {
        Long only = Long.getLong("kq.seed");
        for (long seed :
                only != null
                        ? new long[] {only}
                        : LongStream.range(0, Math.max(5, Seeds.count(25))).toArray()) {
            try (Run run = new Run(directory.resolve("seed-" + seed), RandomSource.seeded(seed))) {
                for (int i = 0; i < 150; i++) {
                    run.step();
                }
                run.releaseEverything();
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError("-Dkq.seed=" + seed, e);
            }
        }
        if (only == null) {
            assertThat(reached)
                    .contains(
                            "expired",
                            "superseded",
                            "tombstone",
                            "SHARE_GROUP",
                            "MIRROR",
                            "BACKUP",
                            "REPLICA");
        }
    }

    private final class Run implements AutoCloseable {
        private final RandomSource random;
        private final SimulatedNode node;
        private final SimulatedQueue queue;
        private final TopicIdPartition id;

        private final List<Job> written = new ArrayList<>();
        private final List<Job> present = new ArrayList<>();
        private final TreeSet<Long> unfinished = new TreeSet<>();
        private boolean mirrorHolds;
        private boolean replicaLags;
        private long pointEnd;

        Run(Path home, RandomSource random) throws IOException {
            this.random = random;
            ManualClock clock = new ManualClock();
            // A segment that compaction has emptied is as old as its file, by the real clock.
            clock.advance(Duration.ofDays(36_500));
            List<MetadataRecord> first =
                    List.of(
                            new ClusterCreated("holds", clock.epochMillis(), 1, 0),
                            new FeatureLevelChanged(
                                    FeatureLevel.METADATA, FeatureLevel.METADATA_0_6),
                            new FeatureLevelChanged(
                                    FeatureLevel.DEFAULTS, FeatureLevel.METADATA_0_6),
                            new GroupConfigChanged(
                                    SimulatedQueue.GROUP,
                                    "share.delivery.delay.ms",
                                    Optional.of("0")),
                            new BrokerConfigChanged(
                                    BrokerConfigChanged.ALL,
                                    "remote.backup.enable",
                                    Optional.of("true")),
                            new BrokerConfigChanged(
                                    BrokerConfigChanged.ALL,
                                    "remote.backup.compaction.wait",
                                    Optional.of("" + BACKUP_WAIT)));
            this.node =
                    new SimulatedNode(
                            ImageRecords.restore(first, 1, 1),
                            new MemoryObjectStore(),
                            Files.createDirectory(home),
                            clock,
                            random);
            node.metadata.create(SimulatedQueue.STATE_TOPIC, Map.of("retention.ms", "-1"), true);
            node.metadata.create(
                    TOPIC,
                    Map.of(
                            "cleanup.policy", "compact,delete",
                            "retention.ms", "" + RETENTION,
                            "delete.retention.ms", "" + HOUR / 2,
                            "min.cleanable.dirty.ratio", "0",
                            "segment.bytes", "4096"),
                    false);
            this.id = node.metadata.id(TOPIC);
            MirroredTopic failedOver =
                    new MirroredTopic(
                            id.topicId(),
                            "east",
                            "source",
                            0,
                            0,
                            false,
                            MirroredTopic.State.FAILED_OVER,
                            List.of(0L));
            node.metadata.apply(List.of(new MirrorChanged(failedOver)));
            this.queue = new SimulatedQueue(node, new ShareStart(1, 0));
            node.run(Duration.ofSeconds(1));
        }

        void step() throws IOException {
            int choice = random.nextInt(20);
            if (choice < 8) {
                send();
            } else if (choice < 11) {
                unfinished.removeAll(queue.work());
            } else if (choice == 11) {
                setMirrorHold(random.nextInt(3) == 0);
            } else if (choice == 12) {
                setReplicaLag(random.nextInt(2) == 0);
            } else if (choice == 13) {
                cutPoint();
            } else {
                pass(Duration.ofMinutes(5 + random.nextInt(150)));
            }
            judgeRemovals();
        }

        private void send() {
            long now = node.clock.epochMillis();
            Job job = new Job(written.size(), random.nextInt(8), random.nextInt(4) == 0, now);
            List<BatchRecord.Header> headers =
                    random.nextInt(12) == 0
                            ? List.of(
                                    new BatchRecord.Header(
                                            DeliveryTime.HEADER,
                                            DeliveryTime.format(now + random.nextInt(20) * HOUR)))
                            : List.of();
            RecordBatchBuilder batch = new RecordBatchBuilder(0);
            batch.append(
                    now,
                    new byte[] {(byte) job.key()},
                    job.tombstone() ? null : new byte[1_500],
                    headers);
            written.add(job);
            present.add(job);
            unfinished.add(job.offset());
            node.append(
                    TOPIC,
                    BatchBytes.of(batch.build(CompressionCodec.NONE)),
                    AppendOrigin.PRODUCER);
        }

        private void setMirrorHold(boolean holds) {
            MirrorNote note = CleanupHold.note(node.metadata.image().topic(TOPIC).orElseThrow());
            node.metadata.apply(
                    List.of(
                            new MirrorChanged(
                                    holds
                                            ? note
                                            : new MirrorNote(
                                                    note.mirror(), note.kind(), note.key(), ""))));
            mirrorHolds = holds;
            node.run(Duration.ZERO);
        }

        private void setReplicaLag(boolean lags) {
            PartitionImage before = node.metadata.image().partition(id).orElseThrow();
            PartitionState after =
                    new PartitionState(
                            lags ? List.of(0, 1) : List.of(0),
                            List.of(0),
                            List.of(),
                            0,
                            before.leaderEpoch(),
                            before.partitionEpoch() + 1);
            node.metadata.apply(List.of(new PartitionChanged(id.topicId(), 0, after)));
            replicaLags = lags;
            node.run(Duration.ZERO);
        }

        private void cutPoint() {
            node.metadata
                    .image()
                    .tiers()
                    .pointer(id)
                    .ifPresent(pointer -> {
                        Map<TierKeys, TierPointer> point =
                                Map.of(TierKeys.of(id, pointer), pointer);
                        node.tiering.setPins(
                                new PointPins(point, point, List.of(), List.of(), false));
                        pointEnd = pointer.endOffset();
                    });
        }

        /** The cleaner acts on the responses to its previous round. */
        private void pass(Duration time) {
            node.run(time);
            node.compact();
            node.run(Duration.ofSeconds(1));
            node.compact();
            node.registry
                    .holds()
                    .status()
                    .forEach(status -> reached.add(status.hold().kind().name()));
        }

        private void judgeRemovals() throws IOException {
            Set<Long> left =
                    node.read(TOPIC).stream().map(BatchRecord::offset).collect(Collectors.toSet());
            for (Job job : present) {
                if (!left.contains(job.offset())) {
                    judgeRemoval(job);
                }
            }
            present.removeIf(job -> !left.contains(job.offset()));
        }

        private void judgeRemoval(Job job) {
            assertThat(mirrorHolds).as("the mirror's hold when %s went", job).isFalse();
            assertThat(unfinished.headSet(job.offset(), true))
                    .as("unfinished jobs up to %s", job)
                    .isEmpty();
            long ageMillis = node.clock.epochMillis() - job.sentMillis();
            if (ageMillis > RETENTION) {
                reached.add("expired");
                return;
            }

            assertThat(job.offset() < pointEnd || ageMillis >= BACKUP_WAIT)
                    .as("the backup has let go of %s", job)
                    .isTrue();
            if (written.stream()
                    .anyMatch(later -> later.key() == job.key() && later.offset() > job.offset())) {
                reached.add("superseded");
            } else {
                assertThat(job.tombstone())
                        .as("%s, the last of its key, is a tombstone", job)
                        .isTrue();
                assertThat(replicaLags).as("a lagging replica when %s went", job).isFalse();
                reached.add("tombstone");
            }
        }

        /** No hold outlives its reason. */
        void releaseEverything() throws IOException {
            setMirrorHold(false);
            setReplicaLag(false);
            pass(Duration.ofHours(21));
            judgeRemovals();
            unfinished.removeAll(queue.work());
            assertThat(unfinished).as("jobs that never ran").isEmpty();

            cutPoint();
            pass(Duration.ofHours(1));
            pass(Duration.ofHours(1));
            assertThat(node.read(TOPIC)).isEmpty();
            assertThat(node.registry.holds().status()).noneMatch(status -> status.bytes() > 0);
        }

        @Override
        public void close() {
            node.close();
        }
    }
}
