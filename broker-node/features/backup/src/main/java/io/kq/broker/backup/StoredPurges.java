package io.kq.broker.backup;

import io.kq.broker.tiering.PointPins;
import io.kq.broker.tiering.RecordPurge;
import io.kq.log.remote.ObjectContent;
import io.kq.log.remote.ObjectStore;
import io.kq.log.remote.ObjectStoreException;
import io.kq.log.remote.StoredObject;
import io.kq.log.remote.format.TierKeys;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.backup.ClusterBackup;
import io.kq.protocol.backup.ClusterBackup.Tiers;
import io.kq.protocol.tier.TierPointer;
import io.kq.runtime.RandomSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * The purges in a store. They are there, and not in the metadata, because a restore of any earlier
 * point must obey them. Blocking.
 */
public record StoredPurges(ObjectStore store) {
    /** What ends a {@link #damage}. */
    public static final String REMEDY =
            "repeat kq topics purge --deleted-records for the topic with that id, or delete the"
                    + " object";

    private static final String PREFIX = "purges/";
    private static final String HEADER = "kq-purge 1";

    /** Covers a cut that was in progress, and the skew between two nodes' clocks. */
    private static final long OVERLAP_MILLIS = Duration.ofMinutes(1).toMillis();

    List<String> keys() throws ObjectStoreException {
        return store.listAll(PREFIX).stream().map(StoredObject::key).toList();
    }

    /** Empty if it is gone or damaged. */
    Optional<RecordPurge> read(String key) throws ObjectStoreException {
        return CheckedLines.download(store, key).flatMap(StoredPurges::decode);
    }

    private static Optional<RecordPurge> decode(byte[] bytes) {
        return CheckedLines.decode(HEADER, bytes, StoredPurges::parse);
    }

    private static RecordPurge parse(List<List<String>> lines) {
        Map<TierKeys, Long> starts = new HashMap<>();
        for (List<String> line : lines.subList(1, lines.size())) {
            TopicIdPartition id =
                    new TopicIdPartition(
                            UUID.fromString(line.get(0)), Integer.parseInt(line.get(1)));
            starts.put(new TierKeys(id, Long.parseLong(line.get(2))), Long.parseLong(line.get(3)));
        }
        List<String> first = lines.get(0);
        return new RecordPurge(
                UUID.fromString(first.get(0)),
                Long.parseLong(first.get(1)),
                first.stream().skip(2).findFirst(),
                starts);
    }

    /**
     * Merges it with the same cluster's earlier purges of the topic, and replaces damaged ones.
     * Those of other clusters stay apart, because a reclaim undoes them separately.
     */
    public void add(RecordPurge purge, UUID name) throws ObjectStoreException {
        String prefix = PREFIX + purge.topicId() + "/";
        List<String> replaced = new ArrayList<>();
        Map<TierKeys, Long> starts = new HashMap<>();
        for (StoredObject object : store.listAll(prefix)) {
            Optional<RecordPurge> earlier = read(object.key());
            if (earlier.isEmpty() || earlier.get().clusterId().equals(purge.clusterId())) {
                replaced.add(object.key());
                earlier.map(RecordPurge::startOffsets)
                        .orElse(Map.of())
                        .forEach((keys, start) -> starts.merge(keys, start, Math::max));
            }
        }
        starts.putAll(purge.startOffsets());
        List<String> lines = new ArrayList<>();
        lines.add(
                purge.topicId()
                        + " "
                        + purge.atMillis()
                        + purge.clusterId().map(id -> " " + id).orElse(""));
        starts.forEach((keys, start) -> lines.add(line(keys, start)));
        store.put(prefix + name, ObjectContent.of(CheckedLines.encode(HEADER, lines)));
        for (String key : replaced) {
            store.delete(key);
        }
    }

    private static String line(TierKeys keys, long start) {
        TopicIdPartition id = keys.partition();
        return id.topicId() + " " + id.partition() + " " + keys.generation() + " " + start;
    }

    /** Deletes those that concern no point from this time on. */
    void expire(long oldestPointMillis) throws ObjectStoreException {
        long before = oldestPointMillis - PointPins.UNDO_PERIOD.toMillis();
        for (String key : keys()) {
            if (read(key).filter(purge -> purge.atMillis() < before).isPresent()) {
                store.delete(key);
            }
        }
    }

    /** Those that are intact. */
    public List<RecordPurge> all() throws ObjectStoreException {
        List<RecordPurge> intact = new ArrayList<>();
        for (String key : keys()) {
            read(key).ifPresent(intact::add);
        }
        return intact;
    }

    /** Those that a point or backup may not reflect. */
    public List<RecordPurge> since(ClusterBackup backup) throws ObjectStoreException {
        return all().stream()
                .filter(purge -> purge.atMillis() + OVERLAP_MILLIS >= backup.takenAtMillis())
                .toList();
    }

    /** The later purges that are not known to be those of the backup's cluster. */
    public List<RecordPurge> foreignTo(ClusterBackup backup) throws ObjectStoreException {
        return since(backup).stream()
                .filter(purge -> !purge.clusterId().equals(Optional.of(backup.clusterId())))
                .toList();
    }

    /** Undoes the foreign purges of records that the backup's topics, also deleted ones, have. */
    public void limitTo(ClusterBackup backup, RandomSource random) throws ObjectStoreException {
        Map<TierKeys, Long> limits = new HashMap<>();
        for (var pointers : List.of(backup.tiers().pointers(), backup.tiers().kept().pointers())) {
            pointers.forEach((id, at) -> limits.put(TierKeys.of(id, at), at.startOffset()));
        }
        for (RecordPurge purge : foreignTo(backup)) {
            Map<TierKeys, Long> starts = new HashMap<>(purge.startOffsets());
            starts.replaceAll((keys, start) -> Math.min(start, limits.getOrDefault(keys, start)));
            if (!starts.equals(purge.startOffsets())) {
                add(
                        new RecordPurge(
                                purge.topicId(), purge.atMillis(), purge.clusterId(), starts),
                        random.nextUuid());
            }
        }
    }

    /** Names the purges that no restore can obey, for a person. */
    public Optional<String> damage() throws ObjectStoreException {
        List<String> damaged = new ArrayList<>();
        for (String key : keys()) {
            // A repeated purge can replace the object after the listing.
            if (CheckedLines.download(store, key)
                    .filter(bytes -> decode(bytes).isEmpty())
                    .isPresent()) {
                damaged.add(key);
            }
        }
        return damaged.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "purged records can come back because of damage to "
                                + String.join(", ", damaged));
    }

    /**
     * A point without the records that were purged since. If none is left, the partition goes on
     * after them, so that no new record gets a purged offset.
     */
    public ClusterBackup applyTo(ClusterBackup point) throws ObjectStoreException {
        List<RecordPurge> later = since(point);
        Tiers tiers = point.tiers();
        Map<TopicIdPartition, TierPointer> pointers = new HashMap<>();
        Map<TopicIdPartition, Long> ends = new HashMap<>(tiers.logEnds());
        tiers.pointers()
                .forEach((id, pointer) -> {
                    long start = RecordPurge.endOf(TierKeys.of(id, pointer), later);
                    pointers.put(id, pointer.startingAt(start));
                    ends.computeIfPresent(id, (same, end) -> Math.max(end, start));
                });
        Map<TopicIdPartition, TierPointer> deleted = new HashMap<>(tiers.kept().pointers());
        deleted.replaceAll(
                (id, at) -> at.startingAt(RecordPurge.endOf(TierKeys.of(id, at), later)));
        return point.withTiers(
                new Tiers(
                        pointers,
                        tiers.tombstones(),
                        tiers.formerlyCompacted(),
                        ends,
                        new ClusterBackup.Kept(tiers.kept().topics(), deleted)));
    }
}
