package io.kq.metadata.decision;

import io.kq.metadata.decision.MetadataOperation.AlterBrokerConfigs;
import io.kq.metadata.decision.MetadataOperation.CreateTopic;
import io.kq.metadata.decision.MetadataOperation.DeleteTopic;
import io.kq.metadata.image.KeptTopics;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.PartitionImage;
import io.kq.metadata.image.TopicImage;
import io.kq.metadata.record.Capability;
import io.kq.metadata.record.ChangedDefault;
import io.kq.metadata.record.MetadataRecord;
import io.kq.metadata.record.MetadataRecord.TierChanged;
import io.kq.metadata.record.MetadataRecord.TopicCreated;
import io.kq.metadata.record.PartitionState;
import io.kq.metadata.record.TierFact;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.config.TopicConfig;
import io.kq.protocol.tier.KeptPositions;
import io.kq.protocol.tier.KeptTopic;
import io.kq.protocol.tier.TierMode;
import io.kq.protocol.tier.TierPointer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;

/**
 * Keeps the data that deleted topics have in the object store, and restores or purges those
 * <i>kept</i> topics. A topic's <i>tier</i> is its set of objects, and each partition has a
 * <i>pointer</i> to its uploaded data. <i>Positions</i> are the consumer groups' committed offsets.
 * Pure, except that it draws new topic ids.
 */
public final class KeptTopicDecisions {

    /**
     * The most kept topics, which every node holds in memory. When this or {@link #PARTITIONS_MAX}
     * is reached, only kept topics without records are evicted.
     */
    static final int TOPICS_MAX = 10_000;

    static final int PARTITIONS_MAX = 50_000;

    private static final long POSITION_BYTES_MAX = 16 << 20;

    private static final Duration DEFAULT_KEEP = Duration.ofDays(1);

    /**
     * How long a restored topic keeps the backup from being turned off. That is longer than such a
     * request takes to ask the leaders whether they have downloaded their records.
     */
    private static final Duration JUST_RESTORED = Duration.ofSeconds(10);

    private final TopicDecisions topics;
    private final Optional<Duration> configuredKeep;

    public KeptTopicDecisions(TopicDecisions topics, Optional<Duration> configuredKeep) {
        this.topics = topics;
        this.configuredKeep = configuredKeep;
    }

    /**
     * Returns how long a topic could be restored if it were deleted now, or zero if it could not.
     */
    public static Duration keepTime(
            TopicImage topic, Optional<Duration> configured, MetadataImage image) {
        if (!image.hasTier(topic) || !image.cluster().supports(Capability.RESTORABLE_TOPICS)) {
            return Duration.ZERO;
        }
        boolean byDefault =
                image.cluster().hasDefault(ChangedDefault.DELETED_TOPICS_KEPT)
                        || image.brokerConfigs().backsUp();
        return configured.orElse(byDefault ? DEFAULT_KEEP : Duration.ZERO);
    }

    /**
     * Deletes a topic, and keeps its tier if it has one.
     *
     * @throws RejectedException LIMIT_EXCEEDED if it has uploaded records and there is no room to
     *     keep it
     */
    public Decision<UUID> delete(DeleteTopic operation, MetadataImage image, Turn turn) {
        return delete(operation, topic -> KeptTopic.Details.NONE, image, turn);
    }

    Decision<UUID> delete(
            DeleteTopic operation,
            Function<TopicImage, KeptTopic.Details> details,
            MetadataImage image,
            Turn turn) {
        Decision<UUID> deletion = topics.delete(operation, image);
        TopicImage topic = image.topic(deletion.reply()).orElseThrow();
        Duration keep = keepTime(topic, configuredKeep, image);
        if (keep.isZero()) {
            return deletion;
        }
        Optional<List<KeptTopic>> evicted =
                makeRoom(image.tiers().kept(), topic.partitions().size());
        if (evicted.isEmpty() && hasRecords(image.tiers().pointersOf(topic.id()))) {
            throw full(topic.name(), "deleted");
        }
        if (operation.validateOnly() || evicted.isEmpty()) {
            return deletion;
        }

        KeptTopic kept =
                new KeptTopic(
                        topic.id(),
                        topic.name(),
                        topic.partitions().size(),
                        topic.replicationFactor(),
                        topic.partitions().stream()
                                .mapToInt(PartitionImage::leaderEpoch)
                                .max()
                                .orElse(0),
                        keptConfigs(topic.configs()),
                        image.tiers().formerlyCompacted().contains(topic.id()),
                        turn.nowMillis(),
                        keep.toMillis(),
                        withinLimit(details.apply(topic), image.tiers().kept()));
        List<MetadataRecord> records = new ArrayList<>(purges(evicted.get()));
        records.add(new TierChanged(new TierFact.Kept(kept)));
        records.addAll(deletion.records());
        return Decision.of(records, topic.id());
    }

    /**
     * Returns the configs without long values. Those are lists of throttled replicas, which a new
     * placement makes meaningless.
     */
    public static Map<String, String> keptConfigs(Map<String, String> all) {
        Map<String, String> configs = new HashMap<>(all);
        configs.values().removeIf(value -> value.length() > LongConfigValues.SHORT_CHARS_MAX);
        return configs;
    }

    static KeptTopic.Details withinLimit(KeptTopic.Details details, KeptTopics kept) {
        long used =
                kept.topics().values().stream()
                        .mapToLong(topic -> topic.details().positions().sizeBytes())
                        .sum();
        return details.positions().groupCount() > 0
                        && used + details.positions().sizeBytes() > POSITION_BYTES_MAX
                ? details.withPositions(KeptPositions.LOST)
                : details;
    }

    /**
     * Returns the oldest empty topics to evict for one more, or empty if that would not be enough.
     */
    private static Optional<List<KeptTopic>> makeRoom(KeptTopics kept, int addedPartitions) {
        int topicCount = kept.topics().size() + 1;
        int partitionCount = kept.pointers().size() + addedPartitions;
        Iterator<KeptTopic> byAge =
                kept.topics().values().stream()
                        .filter(topic -> !hasRecords(kept.pointersOf(topic.id())))
                        .sorted(Comparator.comparingLong(KeptTopic::deletedAtMillis))
                        .iterator();
        List<KeptTopic> oldest = new ArrayList<>();
        while (topicCount - oldest.size() > TOPICS_MAX || partitionCount > PARTITIONS_MAX) {
            if (!byAge.hasNext()) {
                return Optional.empty();
            }
            KeptTopic next = byAge.next();
            oldest.add(next);
            partitionCount -= kept.pointersOf(next.id()).size();
        }
        return Optional.of(oldest);
    }

    private static boolean hasRecords(Map<TopicIdPartition, TierPointer> pointers) {
        return pointers.values().stream().anyMatch(pointer -> !pointer.isEmpty());
    }

    static RejectedException full(String name, String verb) {
        return new RejectedException(
                ErrorCode.LIMIT_EXCEEDED,
                "Topic '"
                        + name
                        + "' was not "
                        + verb
                        + ": the deleted topics that can be restored are limited"
                        + " to "
                        + TOPICS_MAX
                        + " topics with "
                        + PARTITIONS_MAX
                        + " partitions. Give some up with kq topics purge. A shorter"
                        + " remote.deleted.topic.retention keeps fewer.");
    }

    /**
     * Rejects turning the backup off just after a topic was restored, because the backup may have
     * its only copy. The request has already checked that no topic is still downloading, but a
     * restore may have happened since that check.
     *
     * @throws RejectedException INVALID_CONFIG
     */
    public static void protectRestored(
            AlterBrokerConfigs operation, MetadataImage image, Turn turn) {
        boolean staysOn =
                operation
                        .changes()
                        .getOrDefault(TierMode.BACKUP_SETTING, Optional.empty())
                        .map(Boolean::parseBoolean)
                        .orElse(true);
        if (!staysOn
                && image.topics().values().stream()
                        .anyMatch(topic -> isJustRestored(topic, image, turn))) {
            throw new RejectedException(
                            ErrorCode.INVALID_CONFIG,
                            "remote.backup.enable=false could delete the only copy of a topic that"
                                    + " was just restored. Try again in "
                                    + JUST_RESTORED.toSeconds()
                                    + " seconds.")
                    .with("name", TierMode.BACKUP_SETTING);
        }
    }

    private static boolean isJustRestored(TopicImage topic, MetadataImage image, Turn turn) {
        return turn.nowMillis() - topic.createdAtMillis() < JUST_RESTORED.toMillis()
                && image.tierMode(topic) == TierMode.BACKUP
                && image.tiers().pointersOf(topic.id()).values().stream()
                        .anyMatch(pointer -> pointer.origin().isPresent());
    }

    /**
     * Restores a deleted topic. The topic and its tier pointers are written in one batch, so no
     * leader starts without its tier.
     */
    public Decision<UUID> restore(RestoreTopic operation, MetadataImage image, Turn turn) {
        return restore(operation, Optional.empty(), image, turn);
    }

    Decision<UUID> restore(
            RestoreTopic operation, Optional<UUID> newId, MetadataImage image, Turn turn) {
        KeptTopic kept = sourceOf(operation, image);
        if (InternalTopics.isNamed(operation.newName())) {
            throw new RejectedException(
                    ErrorCode.INVALID_TOPIC_NAME,
                    "'" + operation.newName() + "' is the name of an internal topic.");
        }
        if (TierMode.of(kept.configs(), /* internal= */ false, image.brokerConfigs().backsUp())
                == TierMode.NONE) {
            throw new RejectedException(
                    ErrorCode.FAILED_PRECONDITION,
                    "Topic '"
                            + kept.name()
                            + "' is in the continuous backup, which is off now. Set "
                            + TierMode.BACKUP_SETTING
                            + "=true for all brokers first.");
        }
        CreateTopic creation =
                new CreateTopic(
                        operation.newName(),
                        kept.partitionCount(),
                        operation.replicationFactor() == 0
                                ? kept.replicationFactor()
                                : operation.replicationFactor(),
                        List.of(),
                        configs(kept, operation.configs()),
                        false,
                        false);
        TopicCreated created =
                (TopicCreated)
                        topics.createAlone(creation, new ValidatedTopics(), image, turn)
                                .records()
                                .get(0);
        UUID id = newId.orElse(created.topicId());
        int leaderEpoch = kept.leaderEpoch() + 1;
        Decision<UUID> restored =
                Decision.of(
                                List.of(
                                        inEpoch(created, id, leaderEpoch),
                                        new TierChanged(
                                                new TierFact.KeptRemoved(
                                                        kept.id(), Optional.of(id)))),
                                id)
                        .and(CopiedGrants.withdrawFrom(created, Optional.empty(), image));
        if (image.cluster().supports(Capability.RESTORED_PRODUCERS)) {
            Map<TopicIdPartition, TierPointer> pointers =
                    image.tiers().kept().pointersOf(kept.id());
            restored =
                    restored.and(new TierChanged(TierFact.Restored.of(id, leaderEpoch, pointers)));
        }
        return kept.formerlyCompacted()
                ? restored.and(new TierChanged(new TierFact.CompactionEnded(id)))
                : restored;
    }

    static KeptTopic sourceOf(RestoreTopic operation, MetadataImage image) {
        List<KeptTopic> complete =
                find(operation.name(), operation.topicId(), image).stream()
                        .filter(topic -> !topic.details().copying())
                        .toList();
        if (complete.isEmpty()) {
            throw new RejectedException(
                    ErrorCode.FAILED_PRECONDITION,
                    "The copy of topic '"
                            + operation.name()
                            + "' from a restore point is incomplete. Repeat the restore with"
                            + " --at.");
        }
        return requireSingle(complete);
    }

    private static Map<String, String> configs(KeptTopic kept, Map<String, String> overrides) {
        for (String key : overrides.keySet()) {
            if (key.startsWith("remote.") || key.equals(TopicConfig.CLEANUP_POLICY.key())) {
                throw new RejectedException(
                        ErrorCode.INVALID_CONFIG,
                        "A restore cannot change "
                                + key
                                + ", which decides how the records are stored.");
            }
        }
        Map<String, String> configs = new HashMap<>(kept.configs());
        configs.putAll(overrides);
        return configs;
    }

    /**
     * Starts the topic in this leader epoch, because the uploaded records keep their epochs and the
     * epochs in a log never decrease.
     */
    private static TopicCreated inEpoch(TopicCreated topic, UUID id, int leaderEpoch) {
        List<PartitionState> partitions =
                topic.partitions().stream()
                        .map(first ->
                                new PartitionState(
                                        first.replicas(),
                                        first.isr(),
                                        first.elr(),
                                        first.leader(),
                                        leaderEpoch,
                                        0))
                        .toList();
        return new TopicCreated(
                id,
                topic.name(),
                partitions,
                topic.configs(),
                topic.internal(),
                topic.createdAtMillis());
    }

    public static Decision<Integer> purge(PurgeTopic operation, MetadataImage image) {
        List<KeptTopic> found = find(operation.name(), operation.topicId(), image);
        return Decision.of(purges(found), found.size());
    }

    private static List<MetadataRecord> purges(List<KeptTopic> kept) {
        return kept.stream()
                .<MetadataRecord>map(
                        topic -> new TierChanged(TierFact.KeptRemoved.purged(topic.id())))
                .toList();
    }

    private static List<KeptTopic> find(String name, Optional<UUID> id, MetadataImage image) {
        List<KeptTopic> found = image.tiers().kept().matching(name, id);
        if (found.isEmpty()) {
            throw new RejectedException(
                    ErrorCode.TOPIC_NOT_FOUND,
                    "The object store has no deleted topic '"
                            + name
                            + "'"
                            + id.map(one -> " with the id " + one).orElse("")
                            + ". It keeps tiered and backed-up topics for"
                            + " remote.deleted.topic.retention.");
        }
        return found;
    }

    /**
     * Requires a single match. The newest is no safe default: it may be an empty topic that a
     * client created by accident.
     */
    private static KeptTopic requireSingle(List<KeptTopic> found) {
        if (found.size() > 1) {
            throw new RejectedException(
                            ErrorCode.INVALID_ARGUMENT,
                            found.size()
                                    + " deleted topics are named '"
                                    + found.get(0).name()
                                    + "'. Choose one by its id.")
                    .with("field", "topic_id");
        }
        return found.get(0);
    }
}
