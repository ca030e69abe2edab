package io.kq.broker.restore;

import io.kq.broker.backup.Coverage;
import io.kq.broker.backup.StoredBackups;
import io.kq.broker.backup.StoredPurges;
import io.kq.broker.tiering.StoredTier;
import io.kq.log.remote.ObjectStore;
import io.kq.log.remote.ObjectStoreException;
import io.kq.log.remote.StoredObject;
import io.kq.log.remote.format.DamagedObjectException;
import io.kq.log.remote.format.TierKeys;
import io.kq.metadata.record.Capability;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.backup.ClusterBackup;
import io.kq.protocol.config.TopicConfig;
import io.kq.protocol.tier.KeptPositions;
import io.kq.protocol.tier.KeptTopic;
import io.kq.protocol.tier.TierId;
import io.kq.protocol.tier.TierMode;
import io.kq.protocol.tier.TierPointer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.IntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Turns the tiers that a restored backup does not know into deleted topics, so that they can be
 * restored or purged. They never expire, because nobody has deleted them. Changes nothing in the
 * store. One use; blocking.
 */
final class LaterTopics {
    private static final Duration UNTIL_PURGED = Duration.ofDays(36_500);
    private static final int REPLICATION_FACTOR = 3;
    private static final Pattern PREFIX =
            Pattern.compile(
                    TierKeys.TOPICS
                            + "(\\p{XDigit}{8}(?:-\\p{XDigit}{4}){3}-\\p{XDigit}{12})/(\\p{XDigit}{16})/");

    private final ObjectStore store;
    private final ClusterBackup restored;

    /** The last backup of the lost cluster. */
    private final ClusterBackup newest;

    private final Map<TierId, UUID> topicsOfNewest = new HashMap<>();
    private final List<KeptTopic> topics = new ArrayList<>();
    private final Map<TopicIdPartition, TierPointer> pointers = new HashMap<>();
    private final Set<TierId> ended = new HashSet<>();
    private final List<String> leftAlone = new ArrayList<>();

    private LaterTopics(ObjectStore store, ClusterBackup restored, ClusterBackup newest) {
        this.store = store;
        this.restored = restored;
        this.newest = newest;
        for (var all : List.of(newest.tiers().pointers(), newest.tiers().kept().pointers())) {
            all.forEach((id, at) -> topicsOfNewest.put(at.tier(id.topicId()), id.topicId()));
        }
    }

    static LaterTopics find(BucketSurvey survey, ObjectStore store, long nowMillis)
            throws ObjectStoreException {
        ClusterBackup restored = survey.backup();
        StoredBackups backups = new StoredBackups(store);
        List<String> keys =
                survey.unknownPrefixes().isEmpty()
                        ? List.of()
                        : backups.keysOf(restored.clusterId());
        ClusterBackup newest =
                backups.firstUsable(keys, reason -> {})
                        .map(StoredBackups.Stored::backup)
                        .orElse(restored);
        LaterTopics later =
                new LaterTopics(
                        store,
                        restored,
                        keys.isEmpty() ? newest : new StoredPurges(store).applyTo(newest));
        for (String prefix : survey.unknownPrefixes()) {
            Matcher parts = PREFIX.matcher(prefix);
            if (!Capability.RESTORABLE_TOPICS.isSupportedBy(restored)
                    || !parts.matches()
                    || !later.add(
                            new TierId(
                                    UUID.fromString(parts.group(1)),
                                    HexFormat.fromHexDigitsToLong(parts.group(2))),
                            nowMillis)) {
                later.leftAlone.add(prefix);
            }
        }
        return later;
    }

    List<String> names() {
        return topics.stream().map(KeptTopic::name).sorted().toList();
    }

    /** The prefixes under which it has found no topic. */
    List<String> leftAlone() {
        return leftAlone;
    }

    /** Their pointers are stale, like those of the backup's own deleted topics. */
    ClusterBackup addTo(ClusterBackup backup) {
        ClusterBackup.Tiers tiers = backup.tiers();
        Set<TierId> tombstones = new HashSet<>(tiers.tombstones());
        tombstones.addAll(ended);
        Map<TopicIdPartition, TierPointer> allPointers = new HashMap<>(tiers.kept().pointers());
        allPointers.putAll(pointers);
        List<KeptTopic> allTopics =
                Stream.concat(tiers.kept().topics().stream(), topics.stream()).toList();
        return backup.withTiers(
                new ClusterBackup.Tiers(
                        tiers.pointers(),
                        tombstones,
                        tiers.formerlyCompacted(),
                        tiers.logEnds(),
                        new ClusterBackup.Kept(allTopics, allPointers)));
    }

    private boolean add(TierId tier, long nowMillis) throws ObjectStoreException {
        if (newest.tiers().tombstones().contains(tier)) {
            // The lost cluster had given it up, and an erasure must go on.
            return ended.add(tier);
        }
        UUID formerId = topicsOfNewest.getOrDefault(tier, tier.topicId());
        // The former id can be in use, if the topic has had another tier.
        UUID id = UUID.nameUUIDFromBytes(TierKeys.prefixOf(tier).getBytes(StandardCharsets.UTF_8));
        Optional<KeptTopic> known = fromNewest(formerId, id, nowMillis);
        KeptTopic topic =
                (known.isPresent() ? known : fromManifests(tier, id, nowMillis)).orElse(null);
        if (topic == null
                || TierMode.of(topic.configs(), /* internal= */ false, Coverage.backsUp(restored))
                        == TierMode.NONE) {
            return false;
        }
        topics.add(
                topic.with(
                        Capability.DELETED_TOPIC_POSITIONS.isSupportedBy(restored)
                                ? rewound(topic.details(), formerId, tier)
                                : KeptTopic.Details.NONE));
        for (int i = 0; i < topic.partitionCount(); i++) {
            pointers.put(
                    new TopicIdPartition(id, i),
                    lastPointer(new TopicIdPartition(formerId, i), tier).in(tier, id));
        }
        return true;
    }

    /** Its start keeps deleted records from coming back. */
    private TierPointer lastPointer(TopicIdPartition id, TierId tier) {
        return Stream.of(newest.tiers().pointers(), newest.tiers().kept().pointers())
                .flatMap(all -> Stream.ofNullable(all.get(id)))
                .filter(at -> at.generation() == tier.generation())
                .findFirst()
                .orElse(TierPointer.initial(tier.generation(), 0));
    }

    /** One that the lost cluster had deleted keeps its period. */
    private Optional<KeptTopic> fromNewest(UUID formerId, UUID id, long nowMillis) {
        for (ClusterBackup.Topic topic : newest.topics()) {
            if (topic.id().equals(formerId)) {
                return Optional.of(
                        new BackedUpTopic(newest, topic)
                                .asKept(
                                        id,
                                        0,
                                        new KeptTopic.Details(
                                                new BackedUpTopic(newest, topic).positions(),
                                                0,
                                                true,
                                                0,
                                                false))
                                .keptFor(UNTIL_PURGED, nowMillis));
            }
        }
        return newest.tiers().kept().topics().stream()
                .filter(topic -> topic.id().equals(formerId))
                .findFirst()
                .map(topic -> renamed(topic, id));
    }

    /** What the groups did with its records is undone, so they go back to its start. */
    private KeptTopic.Details rewound(KeptTopic.Details details, UUID formerId, TierId tier) {
        IntFunction<TierPointer> starts =
                index ->
                        TierPointer.initial(
                                0,
                                lastPointer(new TopicIdPartition(formerId, index), tier)
                                        .startOffset());
        KeptPositions positions = details.positions();
        return details.withPositions(
                KeptPositions.of(
                        positions.groups().stream().map(group -> group.within(starts)).toList(),
                        positions.isPartial()));
    }

    private static KeptTopic renamed(KeptTopic topic, UUID id) {
        return new KeptTopic(
                id,
                topic.name(),
                topic.partitionCount(),
                topic.replicationFactor(),
                topic.leaderEpoch(),
                topic.configs(),
                topic.formerlyCompacted(),
                topic.deletedAtMillis(),
                topic.keepMillis(),
                topic.details());
    }

    /** No backup has its configs, so it gets some that keep every record. */
    private Optional<KeptTopic> fromManifests(TierId tier, UUID id, long nowMillis)
            throws ObjectStoreException {
        Optional<String> name = Optional.empty();
        int partitionCount = 0;
        int leaderEpoch = 0;
        for (String directory : Directories.in(store, TierKeys.prefixOf(tier))) {
            if (directory.matches("0|[1-9]\\d{0,5}")) {
                int index = Integer.parseInt(directory);
                partitionCount = Math.max(partitionCount, index + 1);
                TierKeys keys =
                        new TierKeys(
                                new TopicIdPartition(tier.topicId(), index), tier.generation());
                for (StoredObject manifest : store.listAll(keys.manifestPrefix())) {
                    leaderEpoch = Math.max(leaderEpoch, TierKeys.leaderEpochOf(manifest.name()));
                    name = name.isPresent() ? name : topicIn(keys, manifest.name());
                }
            }
        }
        if (name.isEmpty()) {
            return Optional.empty();
        }
        Map<String, String> configs =
                Map.of(
                        TopicConfig.CLEANUP_POLICY.key(),
                        "delete",
                        TopicConfig.RETENTION_MS.key(),
                        "-1",
                        TopicConfig.RETENTION_BYTES.key(),
                        "-1",
                        TopicConfig.REMOTE_STORAGE_ENABLE.key(),
                        Boolean.toString(!Coverage.backsUp(restored)));
        int replicas =
                Math.max(1, Math.min(REPLICATION_FACTOR, BucketSurvey.brokersOf(newest).size()));
        return Optional.of(
                new KeptTopic(
                        id,
                        name.get(),
                        partitionCount,
                        replicas,
                        leaderEpoch,
                        configs,
                        false,
                        nowMillis,
                        UNTIL_PURGED.toMillis(),
                        new KeptTopic.Details(KeptPositions.LOST, 0, true, 0, false)));
    }

    private Optional<String> topicIn(TierKeys keys, String manifest) throws ObjectStoreException {
        long sequence = TierKeys.sequenceOf(manifest).orElse(0);
        if (sequence == 0) {
            return Optional.empty();
        }
        try {
            TierPointer named = new TierPointer(keys.generation(), sequence, manifest, 0, 0, -1, 0);
            return Optional.of(new StoredTier(store, keys).manifest(named).topic())
                    .filter(name -> !name.isEmpty());
        } catch (ObjectStoreException | DamagedObjectException e) {
            StoredTier.rethrowUnlessDamage(e);
            return Optional.empty();
        }
    }
}
