package io.kq.broker.restore;

import static java.util.Objects.requireNonNull;

import io.kq.broker.backup.Coverage;
import io.kq.broker.backup.StoredBackups;
import io.kq.broker.backup.StoredPoints;
import io.kq.broker.backup.StoredPurges;
import io.kq.log.remote.ObjectStore;
import io.kq.log.remote.ObjectStoreException;
import io.kq.log.remote.format.TierKeys;
import io.kq.log.retention.RetentionPolicy;
import io.kq.metadata.image.KeptTopics;
import io.kq.metadata.image.MetadataImage;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.backup.ClusterBackup;
import io.kq.protocol.tier.KeptTopic;
import io.kq.protocol.tier.TierPointer;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;

/**
 * Finds one topic and its objects in a restore point. Changes nothing. Blocking.
 *
 * @param trimmed records of the topic were deleted between the cut and their upload
 */
record PointTopic(ClusterBackup point, ClusterBackup.Topic topic, boolean trimmed) {

    /**
     * In the last point up to a time.
     *
     * @throws RejectedException FAILED_PRECONDITION, TOPIC_NOT_FOUND
     */
    static PointTopic find(ObjectStore store, String name, long atMillis)
            throws ObjectStoreException {
        List<StoredPoints.Name> all = new StoredPoints(store).list();
        List<String> keys =
                all.stream()
                        .filter(one -> one.takenAtMillis() <= atMillis)
                        .map(StoredPoints.Name::key)
                        .toList();
        StoredBackups.Stored stored =
                new StoredBackups(store)
                        .firstUsable(keys, reason -> {})
                        .orElseThrow(() -> noPoint(all, atMillis));
        ClusterBackup point = stored.backup();
        String subject = "The restore point of " + Instant.ofEpochMilli(point.takenAtMillis());
        ClusterBackup.Topic topic =
                point.topics().stream()
                        .filter(one -> one.name().equals(name))
                        .findFirst()
                        .orElseThrow(() ->
                                new RejectedException(
                                        ErrorCode.TOPIC_NOT_FOUND,
                                        subject
                                                + " has no topic '"
                                                + name
                                                + "'."
                                                + nextPoint(all, atMillis)));
        if (!Coverage.hasTier(topic, point)) {
            throw unusable(
                    subject + " has no records of topic '" + name + "', which was not backed up.");
        }
        StoredPoints.Name chosen =
                all.stream()
                        .filter(one -> one.key().equals(stored.key()))
                        .findFirst()
                        .orElseThrow();
        boolean trimmed =
                new StoredPoints(store)
                        .noteOf(chosen)
                        .filter(note -> note.mayHaveTrimmed(name))
                        .isPresent();
        return new PointTopic(withoutPurged(point, new StoredPurges(store)), topic, trimmed);
    }

    /** Any purge may concern the topic, because an undelete changes its id. */
    private static ClusterBackup withoutPurged(ClusterBackup point, StoredPurges purges)
            throws ObjectStoreException {
        Optional<String> damage = purges.damage();
        if (damage.isPresent()) {
            throw unusable(
                    "Nothing was copied: " + damage.get() + ". First " + StoredPurges.REMEDY + ".");
        }
        return purges.applyTo(point);
    }

    /** Older points are hours apart, so the one that an operator means can be just after a time. */
    private static String nextPoint(List<StoredPoints.Name> all, long atMillis) {
        return all.stream()
                .map(StoredPoints.Name::takenAtMillis)
                .filter(millis -> millis > atMillis)
                .min(Long::compare)
                .map(millis -> " The next point is from " + Instant.ofEpochMilli(millis) + ".")
                .orElse("");
    }

    private static RejectedException noPoint(List<StoredPoints.Name> all, long atMillis) {
        return unusable(
                all.isEmpty()
                        ? "The object store has no restore point yet."
                        : "There is no usable restore point up to "
                                + Instant.ofEpochMilli(atMillis)
                                + ". The oldest is from "
                                + Instant.ofEpochMilli(all.get(all.size() - 1).takenAtMillis())
                                + ".");
    }

    static RejectedException unusable(String why) {
        return new RejectedException(ErrorCode.FAILED_PRECONDITION, why);
    }

    /** The objects of a purged topic stay for a while, but must not come back. */
    void requireNotPurged(MetadataImage image) {
        boolean ended =
                partitions().stream()
                        .limit(1)
                        .anyMatch(id ->
                                !image.tiers().isInUse(pointer(id.partition()).tier(topic.id())));
        if (ended && image.topic(topic.id()).isEmpty()) {
            throw unusable("Topic '" + topic.name() + "' has been deleted and purged since.");
        }
    }

    /** A complete copy from this point, unless it has records that were purged since. */
    Optional<UUID> copyIn(KeptTopics kept) {
        return kept.matching(topic.name(), Optional.empty()).stream()
                .filter(copy -> copy.details().pointMillis() == point.takenAtMillis())
                .filter(copy -> !copy.details().copying())
                .map(KeptTopic::id)
                .filter(id -> !hasEarlierRecords(id, kept))
                .findFirst();
    }

    private boolean hasEarlierRecords(UUID copyId, KeptTopics kept) {
        for (TopicIdPartition id : partitions()) {
            TierPointer copied = kept.pointers().get(new TopicIdPartition(copyId, id.partition()));
            if (copied != null && copied.startOffset() < pointer(id.partition()).startOffset()) {
                return true;
            }
        }
        return false;
    }

    /** Those that have a tier. */
    List<TopicIdPartition> partitions() {
        return IntStream.range(0, topic.partitions().size())
                .mapToObj(index -> new TopicIdPartition(topic.id(), index))
                .filter(point.tiers().pointers()::containsKey)
                .toList();
    }

    /**
     * What the store has of a partition, up to the point.
     *
     * @throws RejectedException FAILED_PRECONDITION: objects are lost
     */
    RecoveredTier search(TopicIdPartition id, ObjectStore store, long nowMillis)
            throws ObjectStoreException {
        TierPointer known = pointer(id.partition());
        RecoveredTier tier =
                new TierSearch(store, TierKeys.of(id, known), topic, known, point)
                        .runTo(
                                point.tiers().logEnds().getOrDefault(id, known.endOffset()),
                                BucketSurvey.Purpose.LIST,
                                RetentionPolicy.keepAll(),
                                nowMillis);
        if (tier.damage().isPresent()) {
            throw unusable(
                    "The restore point of "
                            + Instant.ofEpochMilli(point.takenAtMillis())
                            + " is incomplete for "
                            + topic.name()
                            + "-"
                            + id.partition()
                            + ": "
                            + tier.damage().get()
                            + ".");
        }
        return tier;
    }

    /** The deleted topic that a copy of these tiers starts as. */
    KeptTopic asCopy(UUID id, List<RecoveredTier> tiers) {
        long expired = 0;
        int leaderEpoch = 0;
        for (RecoveredTier tier : tiers) {
            expired +=
                    Math.max(
                            0,
                            tier.pointer().startOffset()
                                    - pointer(tier.keys().partition().partition()).startOffset());
            leaderEpoch = Math.max(leaderEpoch, tier.pointer().lastEpoch());
        }
        boolean wasCut =
                IntStream.range(0, topic.partitions().size())
                        .allMatch(index ->
                                point.tiers()
                                        .logEnds()
                                        .containsKey(new TopicIdPartition(topic.id(), index)));
        BackedUpTopic source = new BackedUpTopic(point, topic);
        return source.asKept(
                id,
                leaderEpoch,
                new KeptTopic.Details(
                        source.positions(),
                        expired,
                        trimmed || !wasCut,
                        point.takenAtMillis(),
                        true));
    }

    private TierPointer pointer(int partition) {
        return requireNonNull(
                point.tiers().pointers().get(new TopicIdPartition(topic.id(), partition)));
    }
}
