package io.kq.broker.restore;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.backup.PointNote;
import io.kq.broker.backup.StoredBackups;
import io.kq.broker.backup.StoredPoints;
import io.kq.broker.backup.StoredPoints.Name;
import io.kq.broker.restore.TopicModel.View;
import io.kq.broker.tiering.StoreTakeover;
import io.kq.broker.tiering.StoredTier;
import io.kq.log.remote.MemoryObjectStore;
import io.kq.log.remote.ObjectStore;
import io.kq.log.remote.ObjectStoreException;
import io.kq.log.remote.format.TierEntry;
import io.kq.log.remote.format.TierKeys;
import io.kq.log.retention.RetentionPolicy;
import io.kq.metadata.group.ShareStart;
import io.kq.metadata.restore.MetadataBackup;
import io.kq.metadata.restore.RestoredCluster;
import io.kq.metadata.snapshot.FirstState;
import io.kq.protocol.SharePosition;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.TopicPartition;
import io.kq.protocol.backup.ClusterBackup;
import io.kq.protocol.backup.ClusterBackup.Topic;
import io.kq.protocol.record.BatchRecord;
import io.kq.protocol.tier.TierPointer;
import io.kq.runtime.ManualClock;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Restores points from a copy of a {@link ModelCluster}'s bucket, and compares with the model. */
final class PointOracle {
    private final ModelCluster cluster;
    private final MemoryObjectStore bucket;
    private final long nowMillis;

    /** A point as the restored cluster begins with it. */
    private record Restored(
            ClusterBackup backup, Map<String, RecoveredTier> tiers, MemoryObjectStore bucket) {
        Optional<RecoveredTier> tierOf(String name) {
            return Optional.ofNullable(tiers.get(name));
        }
    }

    PointOracle(ModelCluster cluster) throws ObjectStoreException {
        this.cluster = cluster;
        this.bucket = copyOf(cluster.node.bucket);
        this.nowMillis = cluster.now();
        new StoredBackups(bucket).add(MetadataBackup.of(cluster.node.metadata.image(), nowMillis));
    }

    private static MemoryObjectStore copyOf(MemoryObjectStore source) {
        MemoryObjectStore copy = new MemoryObjectStore();
        source.keys().forEach(key -> copy.overwrite(key, source.bytes(key)));
        return copy;
    }

    /** Newest first. */
    List<Name> points() throws ObjectStoreException {
        return new StoredPoints(bucket).list();
    }

    private List<View> viewsOf(Name point) {
        return requireNonNull(cluster.cuts.get(point.takenAtMillis()));
    }

    void checkAll() throws IOException {
        for (Name point : points()) {
            Restored restored = restore(point);
            PointNote note = new StoredPoints(bucket).noteOf(point).orElseThrow();
            for (View view : viewsOf(point)) {
                check(point, note, view, restored);
            }
        }
    }

    /** The steps of {@link RestoreCommand}, without the takeover, the threads and the disks. */
    private Restored restore(Name point) throws IOException {
        MemoryObjectStore copy = copyOf(bucket);
        BucketBackup found =
                BucketBackup.firstUsable(new StoredBackups(copy), List.of(point.key()));
        ClusterBackup left =
                RestoredRetention.withoutExpiry(new PointChoice(found, true).retained(copy));
        Map<TopicIdPartition, RecoveredTier> byId = new HashMap<>();
        Map<String, RecoveredTier> byName = new HashMap<>();
        for (Topic topic : left.topics()) {
            TopicIdPartition id = new TopicIdPartition(topic.id(), 0);
            TierPointer known = left.tiers().pointers().get(id);
            if (known != null) {
                long end = left.tiers().logEnds().getOrDefault(id, known.endOffset());
                RecoveredTier tier =
                        new TierSearch(copy, TierKeys.of(id, known), topic, known, left)
                                .runTo(
                                        end,
                                        BucketSurvey.Purpose.LIST,
                                        RetentionPolicy.keepAll(),
                                        nowMillis);
                tier.writeReplacement(copy);
                byId.put(id, tier);
                byName.put(topic.name(), tier);
            }
        }
        ClusterBackup backup = new BucketSurvey(left, byId, List.of()).updated();
        return new Restored(
                LoweredOffsets.of(backup, ResumePoint.at(backup, ResumePoint.Basis.COVERED)),
                byName,
                copy);
    }

    private void check(Name point, PointNote note, View view, Restored restored)
            throws IOException {
        TopicModel topic = view.topic();
        String where = topic.name + " at " + Instant.ofEpochMilli(point.takenAtMillis());
        Optional<RecoveredTier> tier = restored.tierOf(topic.name);
        Optional<String> damage = tier.flatMap(RecoveredTier::damage);
        if (damage.isPresent()) {
            assertThat(point.takenAtMillis())
                    .as("%s is not damaged: %s", where, damage.get())
                    .isLessThanOrEqualTo(topic.damagedUntilMillis);
            return;
        }
        List<BatchRecord> records =
                tier.isPresent() ? read(tier.get(), restored.bucket()) : List.of();
        Set<Long> offsets = checkGenuine(view, records, where);
        if (note.lagging().contains(new TopicPartition(topic.name, 0))) {
            assertThat(topic.wasCompacted).as("%s has a reason to be left out", where).isTrue();
            return;
        }
        checkKeys(view, records, where);
        if (note.trimmed().contains(topic.name)) {
            assertThat(wasTrimmedAfter(point, view))
                    .as("%s has a reason to be partial", where)
                    .isTrue();
        } else {
            List<Long> missing =
                    new ArrayList<>(
                            view.retained(nowMillis, nowMillis < note.completeUntilMillis()));
            missing.removeAll(offsets);
            assertThat(missing).as("%s keeps its records", where).isEmpty();
        }
        if (topic.equals(cluster.jobs)) {
            SharePosition position =
                    restored.backup()
                            .groups()
                            .get(0)
                            .shareOffsets()
                            .orElseThrow()
                            .values()
                            .iterator()
                            .next()
                            .position();
            assertThat(offsets.stream().filter(offset -> !position.isFinished(offset)).toList())
                    .as("%s has exactly the unfinished jobs", where)
                    .isEqualTo(view.unfinishedJobs().stream().filter(offsets::contains).toList());
        }
    }

    /** Whether the topic had lost records by the next cut. */
    private boolean wasTrimmedAfter(Name point, View view) {
        Map.Entry<Long, List<View>> next = cluster.cuts.higherEntry(point.takenAtMillis());
        return next == null
                || next.getValue().stream()
                        .noneMatch(later ->
                                later.topic().equals(view.topic())
                                        && later.startOffset() == view.startOffset());
    }

    /** Returns the offsets. */
    private static Set<Long> checkGenuine(View view, List<BatchRecord> records, String where) {
        Set<Long> offsets = new TreeSet<>();
        for (BatchRecord record : records) {
            long offset = record.offset();
            if (view.offsets().noneMatch(seen -> seen == offset)
                    || !text(record.key()).equals(view.at(offset).key())
                    || !text(record.value()).equals(view.at(offset).value())
                    || !offsets.add(offset)) {
                throw new AssertionError(where + " has a wrong record at offset " + offset);
            }
        }
        return offsets;
    }

    private static void checkKeys(View view, List<BatchRecord> records, String where) {
        Map<String, Long> lastByKey = new HashMap<>();
        records.forEach(record -> lastByKey.put(text(record.key()), record.offset()));
        lastByKey.entrySet().removeIf(last -> last.getValue() == view.lastOffsetOf(last.getKey()));
        assertThat(lastByKey).as("%s keeps its records, and has no outdated key", where).isEmpty();
    }

    private static String text(byte @Nullable [] bytes) {
        return bytes == null ? "" : new String(bytes, UTF_8);
    }

    private static List<BatchRecord> read(RecoveredTier tier, ObjectStore store)
            throws ObjectStoreException {
        StoredTier stored = new StoredTier(store, tier.keys());
        TierPointer pointer = tier.pointer();
        List<BatchRecord> records = new ArrayList<>();
        for (long offset = pointer.startOffset(); offset < pointer.endOffset(); ) {
            TierEntry object = stored.manifest(pointer).objectAt(offset, stored).orElseThrow();
            records.addAll(
                    SimulatedNode.decode(
                            ByteBuffer.wrap(
                                    store.get(
                                            tier.keys().of(object), 0, (int) object.sizeBytes()))));
            offset = stored.footer(object).endOffset();
        }
        records.removeIf(record -> record.offset() < pointer.startOffset());
        return records;
    }

    /** Starts a node from a point, which downloads the queue's topic and runs all its jobs. */
    void runJobsOf(Name point, Path home) throws IOException {
        Restored restored = restore(point);
        RecoveredTier tier = restored.tierOf(SimulatedQueue.TOPIC).orElseThrow();
        if (tier.damage().isPresent()) {
            return;
        }
        new StoreTakeover(restored.bucket()).handTo("restored");
        FirstState state =
                new RestoredCluster(restored.backup(), "restored", 1, nowMillis).firstState();
        ManualClock clock = new ManualClock();
        clock.advance(Duration.ofMillis(nowMillis - clock.epochMillis()).plusDays(31));
        try (SimulatedNode node =
                new SimulatedNode(
                        state.metadata(), restored.bucket(), home, clock, cluster.node.random)) {
            node.metadata.setLeader(SimulatedQueue.STATE_TOPIC, 0);
            node.metadata.setLeader(SimulatedQueue.TOPIC, 0);
            node.run(Duration.ofSeconds(1));
            ShareStart start =
                    requireNonNull(state.shards().get(0))
                            .shareGroupOrEmpty(SimulatedQueue.GROUP)
                            .starts()
                            .get(node.metadata.id(SimulatedQueue.TOPIC));
            View jobs = viewsOf(point).get(0);
            assertThat(new SimulatedQueue(node, requireNonNull(start)).work())
                    .as("a restored node runs exactly the unfinished jobs")
                    .containsExactlyInAnyOrderElementsOf(
                            jobs.unfinishedJobs().stream()
                                    .filter(offset -> offset >= tier.pointer().startOffset())
                                    .toList());
        }
    }
}
