package io.kq.broker.restore;

import io.kq.broker.backup.Coverage;
import io.kq.broker.backup.StoredPurges;
import io.kq.broker.tiering.RecordPurge;
import io.kq.log.remote.ObjectStore;
import io.kq.log.remote.ObjectStoreException;
import io.kq.log.remote.format.TierKeys;
import io.kq.log.retention.RetentionPolicy;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.backup.ClusterBackup;
import io.kq.protocol.backup.ClusterBackup.Partition;
import io.kq.protocol.backup.ClusterBackup.Topic;
import io.kq.protocol.config.TopicConfig;
import io.kq.protocol.tier.TierId;
import io.kq.protocol.tier.TierPointer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * What a store has of a backup's tiered topics. The backup's pointers are older.
 *
 * @param unknownPrefixes the tiers that the backup does not know; they are left alone
 */
record BucketSurvey(
        ClusterBackup backup,
        Map<TopicIdPartition, RecoveredTier> tiers,
        List<String> unknownPrefixes) {

    /** What it is for, beyond finding each partition's records. */
    enum Purpose {
        /** Nothing else. */
        LIST,
        /** Every partition gets a new manifest, also if it has an intact one. */
        COPY_MANIFESTS,
        /** All records are downloaded and checked. */
        READ_RECORDS
    }

    /** With every uploaded record. */
    static BucketSurvey of(
            RestoredRetention retention,
            ObjectStore store,
            Purpose purpose,
            RestoreCommand.Surroundings outside)
            throws ObjectStoreException, InterruptedException {
        return of(retention, /* isPoint= */ false, store, purpose, outside);
    }

    /** Reads the manifests and lists the objects. Changes nothing. Blocking. */
    static BucketSurvey of(
            RestoredRetention retention,
            boolean isPoint,
            ObjectStore store,
            Purpose purpose,
            RestoreCommand.Surroundings outside)
            throws ObjectStoreException, InterruptedException {
        ClusterBackup backup = retention.backup();
        long nowMillis = outside.clock().epochMillis();
        Set<String> unknown = new TreeSet<>();
        for (String topic : Directories.in(store, TierKeys.TOPICS)) {
            String prefix = TierKeys.TOPICS + topic + "/";
            Directories.in(store, prefix)
                    .forEach(generation -> unknown.add(prefix + generation + "/"));
        }
        backup.tiers().tombstones().forEach(ended -> unknown.remove(TierKeys.prefixOf(ended)));
        backup.tiers()
                .kept()
                .pointers()
                .forEach((id, at) -> unknown.remove(TierKeys.prefixOf(at.tier(id.topicId()))));
        Map<TierId, UUID> topicIds = new HashMap<>();
        List<Topic> tiered =
                backup.topics().stream().filter(topic -> Coverage.hasTier(topic, backup)).toList();
        List<Callable<RecoveredTier>> searches = new ArrayList<>();
        // A point has no records beyond its pointers, to which the purges have been applied.
        List<RecordPurge> purges = isPoint ? List.of() : new StoredPurges(store).since(backup);
        for (Topic topic : tiered) {
            Optional<TierId> tier = tierOf(topic, backup, unknown);
            if (tier.isPresent()) {
                unknown.remove(TierKeys.prefixOf(tier.get()));
                topicIds.put(tier.get(), topic.id());
                RetentionPolicy policy = retention.policyOf(topic);
                searches(topic, tier.get(), backup, purges, store)
                        .forEach((id, search) ->
                                searches.add(() ->
                                        isPoint
                                                ? search.get()
                                                        .runTo(
                                                                cutOffset(id, backup),
                                                                purpose,
                                                                policy,
                                                                nowMillis)
                                                : search.get().run(purpose, policy, nowMillis)));
            }
        }
        Map<TopicIdPartition, RecoveredTier> tiers = new TreeMap<>();
        ProgressBar progress =
                outside.progress(
                        purpose == Purpose.READ_RECORDS ? "Reading records" : "Reading manifests",
                        "partitions");
        for (RecoveredTier tier : StoreTasks.run(searches, progress)) {
            UUID topicId = Objects.requireNonNull(topicIds.get(tier.keys().tier()));
            tiers.put(new TopicIdPartition(topicId, tier.keys().partition().partition()), tier);
        }
        return new BucketSurvey(backup, tiers, List.copyOf(unknown));
    }

    /** A partition that did not upload at the time of a point has no log end in it. */
    private static long cutOffset(TopicIdPartition id, ClusterBackup point) {
        return point.tiers().logEnds().getOrDefault(id, Coverage.uploadedEnd(id, point));
    }

    /** The brokers that host replicas, ascending. */
    static List<Integer> brokersOf(ClusterBackup backup) {
        return backup.topics().stream()
                .flatMap(topic -> topic.partitions().stream())
                .flatMap(partition -> partition.replicas().stream())
                .distinct()
                .sorted()
                .toList();
    }

    static boolean isTiered(Topic topic) {
        return TopicConfig.REMOTE_STORAGE_ENABLE.flag(topic.configs());
    }

    /** A topic that was new at the time of the backup has no pointer yet. */
    private static Optional<TierId> tierOf(
            Topic topic, ClusterBackup backup, Set<String> prefixes) {
        for (int i = 0; i < topic.partitions().size(); i++) {
            TierPointer pointer =
                    backup.tiers().pointers().get(new TopicIdPartition(topic.id(), i));
            if (pointer != null) {
                return Optional.of(pointer.tier(topic.id()));
            }
        }
        String parent = TierKeys.TOPICS + topic.id() + "/";
        List<String> generations =
                prefixes.stream()
                        .filter(prefix -> prefix.startsWith(parent))
                        .map(prefix -> prefix.substring(parent.length(), prefix.length() - 1))
                        .filter(name -> name.matches("[0-9a-f]{16}"))
                        .toList();
        return generations.size() == 1
                ? Optional.of(
                        new TierId(topic.id(), HexFormat.fromHexDigitsToLong(generations.get(0))))
                : Optional.empty();
    }

    /** Also for the partitions that were added after the backup. */
    private static Map<TopicIdPartition, Supplier<TierSearch>> searches(
            Topic topic,
            TierId tier,
            ClusterBackup backup,
            List<RecordPurge> purges,
            ObjectStore store)
            throws ObjectStoreException {
        Set<Integer> indexes = new TreeSet<>();
        IntStream.range(0, topic.partitions().size())
                .filter(i ->
                        backup.tiers().pointers().containsKey(new TopicIdPartition(topic.id(), i)))
                .forEach(indexes::add);
        Directories.in(store, TierKeys.prefixOf(tier)).stream()
                .filter(name -> name.matches("0|[1-9]\\d{0,5}"))
                .forEach(name -> indexes.add(Integer.valueOf(name)));
        Map<TopicIdPartition, Supplier<TierSearch>> searches = new TreeMap<>();
        for (int index : indexes) {
            TopicIdPartition partition = new TopicIdPartition(topic.id(), index);
            TierPointer known =
                    backup.tiers()
                            .pointers()
                            .getOrDefault(partition, TierPointer.initial(tier.generation(), 0));
            TierKeys keys = TierKeys.of(partition, known.in(tier, topic.id()));
            TierPointer unpurged = known.startingAt(RecordPurge.endOf(keys, purges));
            searches.put(partition, () -> new TierSearch(store, keys, topic, unpurged, backup));
        }
        return searches;
    }

    /** One line for each damaged partition. */
    List<String> damage() {
        return lines(RecoveredTier::damage);
    }

    /** One line for each partition that the restore repairs. */
    List<String> repairs() {
        return lines(RecoveredTier::repair);
    }

    private List<String> lines(Function<RecoveredTier, Optional<String>> finding) {
        Map<UUID, String> names = new HashMap<>();
        backup.topics().forEach(topic -> names.put(topic.id(), topic.name()));
        List<String> lines = new ArrayList<>();
        tiers.forEach((id, tier) ->
                finding.apply(tier)
                        .ifPresent(what ->
                                lines.add(
                                        names.get(id.topicId())
                                                + "-"
                                                + id.partition()
                                                + ": "
                                                + what)));
        return lines;
    }

    /** The backup with the store's pointers, and with all partitions and leader epochs in it. */
    ClusterBackup updated() {
        Map<TopicIdPartition, TierPointer> pointers = new HashMap<>(backup.tiers().pointers());
        Map<UUID, Integer> counts = new HashMap<>();
        tiers.forEach((id, tier) -> {
            pointers.put(id, tier.pointer().in(tier.keys().tier(), id.topicId()));
            // A partition from after a point is not restored. Its pointer lets it be added
            // again.
            if (tier.pointer().endOffset() > 0 || !Coverage.backsUp(backup)) {
                counts.merge(id.topicId(), id.partition() + 1, Math::max);
            }
        });
        return new ClusterBackup(
                backup.clusterId(),
                backup.takenAtMillis(),
                backup.rules(),
                backup.topics().stream()
                        .map(topic -> updated(topic, counts.getOrDefault(topic.id(), 0)))
                        .toList(),
                backup.groups(),
                backup.schemas(),
                new ClusterBackup.Tiers(
                        pointers,
                        backup.tiers().tombstones(),
                        backup.tiers().formerlyCompacted(),
                        backup.tiers().logEnds(),
                        backup.tiers().kept()));
    }

    /** Added partitions repeat the assignments of the first ones. */
    private Topic updated(Topic topic, int storedCount) {
        List<Partition> known = topic.partitions();
        List<Partition> partitions = new ArrayList<>();
        for (int i = 0; i < Math.max(known.size(), storedCount); i++) {
            Partition at = known.get(i % known.size());
            RecoveredTier tier = tiers.get(new TopicIdPartition(topic.id(), i));
            int epoch = Math.max(at.leaderEpoch(), tier == null ? -1 : tier.leaderEpoch());
            partitions.add(new Partition(at.replicas(), epoch, at.adding(), at.removing()));
        }
        return new Topic(
                topic.name(),
                topic.id(),
                partitions,
                topic.configs(),
                topic.internal(),
                topic.createdAtMillis());
    }
}
