package io.kq.broker.backup;

import io.kq.broker.tiering.RecordPurge;
import io.kq.broker.tiering.StoredTier;
import io.kq.log.remote.ObjectStore;
import io.kq.log.remote.ObjectStoreException;
import io.kq.log.remote.format.DamagedObjectException;
import io.kq.log.remote.format.TierKeys;
import io.kq.metadata.image.KeptTopics;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.TopicImage;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.backup.BackupText;
import io.kq.protocol.backup.ClusterBackup;
import io.kq.protocol.tier.KeptTopic;
import io.kq.protocol.tier.TierId;
import io.kq.protocol.tier.TierPointer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Finds where records of a topic name are beyond the reach of a purge of the topic that has the
 * name now. Blocking.
 *
 * @param mayName whether the caller may know of a topic
 */
record RemainingCopies(ObjectStore store, MetadataImage image, Predicate<String> mayName) {

    /**
     * One such place.
     *
     * @param description a sentence with the reason and the remedy
     * @param restorable a restore can bring records back from it, so a purge is refused
     */
    record Copy(String description, boolean restorable) {}

    /** A topic under another name, whose objects were first written for an earlier topic. */
    private record Restored(String name, boolean deleted, Map<TopicIdPartition, TierPointer> at) {
        TierId tier() {
            Map.Entry<TopicIdPartition, TierPointer> any = at.entrySet().iterator().next();
            return any.getValue().tier(any.getKey().topicId());
        }
    }

    /** Those that belong to other topics. */
    List<Copy> inTopics(String name) throws ObjectStoreException {
        List<Copy> copies = new ArrayList<>(deletedTopics(name));
        List<Restored> candidates = restoredTopics(name);
        Set<TierId> inPoints = candidates.isEmpty() ? Set.of() : tiersInPoints(name);
        for (Restored other : candidates) {
            boolean wasNamed = inPoints.contains(other.tier());
            if (wasNamed || isFrom(other, name)) {
                copies.add(new Copy(describe(other, name), wasNamed || other.deleted()));
            }
        }
        return copies;
    }

    private List<Copy> deletedTopics(String name) {
        KeptTopics kept = image.tiers().kept();
        // Points can have records that the topic no longer had at its deletion.
        List<KeptTopic> found =
                kept.matching(name, Optional.empty()).stream()
                        .filter(topic ->
                                topic.details().copying()
                                        || kept.pointersOf(topic.id()).values().stream()
                                                .anyMatch(at -> at.sequence() > 0))
                        .toList();
        if (found.isEmpty()) {
            return List.of();
        }
        String subject =
                found.size() == 1
                        ? String.format(
                                Locale.ROOT,
                                "The deleted topic or copy '%s' with the id %s keeps its records",
                                name,
                                found.get(0).id())
                        : String.format(
                                Locale.ROOT,
                                "%d deleted topics or copies named '%s' keep their records",
                                found.size(),
                                name);
        return List.of(new Copy(subject + ": run kq topics purge " + name + ".", true));
    }

    private List<Restored> restoredTopics(String name) {
        List<Restored> all = new ArrayList<>();
        for (TopicImage topic : image.topics().values()) {
            all.add(new Restored(topic.name(), false, image.tiers().pointersOf(topic.id())));
        }
        KeptTopics kept = image.tiers().kept();
        for (KeptTopic topic : kept.topics().values()) {
            all.add(new Restored(topic.name(), true, kept.pointersOf(topic.id())));
        }
        all.removeIf(topic ->
                topic.name().equals(name)
                        || topic.at().values().stream()
                                .noneMatch(pointer -> pointer.origin().isPresent()));
        return all;
    }

    /** The tiers from which a restore of that name at some point would take records. */
    private Set<TierId> tiersInPoints(String name) throws ObjectStoreException {
        List<RecordPurge> purges = new StoredPurges(store).all();
        Set<TierId> tiers = new HashSet<>();
        for (StoredPoints.Name point : new StoredPoints(store).list()) {
            new StoredBackups(store)
                    .firstUsable(List.of(point.key()), reason -> {}, BackupText::parseOutline)
                    .ifPresent(stored -> tiers.addAll(tiersIn(stored.backup(), name, purges)));
        }
        return tiers;
    }

    private static Set<TierId> tiersIn(ClusterBackup point, String name, List<RecordPurge> purges) {
        Set<TierId> tiers = new HashSet<>();
        for (ClusterBackup.Topic topic : point.topics()) {
            if (!topic.name().equals(name)) {
                continue;
            }
            for (TopicIdPartition id : Promises.partitionsOf(topic)) {
                TierPointer pointer = point.tiers().pointers().get(id);
                if (pointer != null
                        && !pointer.startingAt(RecordPurge.endOf(TierKeys.of(id, pointer), purges))
                                .isEmpty()) {
                    tiers.add(pointer.tier(topic.id()));
                }
            }
        }
        return tiers;
    }

    /** A manifest has the name under which its oldest objects were uploaded. */
    private boolean isFrom(Restored topic, String name) throws ObjectStoreException {
        for (Map.Entry<TopicIdPartition, TierPointer> at : topic.at().entrySet()) {
            if (at.getValue().isEmpty()) {
                continue;
            }
            try {
                StoredTier stored = new StoredTier(store, TierKeys.of(at.getKey(), at.getValue()));
                return stored.manifest(at.getValue()).topic().equals(name);
            } catch (ObjectStoreException | DamagedObjectException e) {
                StoredTier.rethrowUnlessDamage(e);
            }
        }
        return false;
    }

    private String describe(Restored other, String name) {
        if (!mayName.test(other.name())) {
            return String.format(
                    Locale.ROOT,
                    "A topic that you may not describe was restored from '%s' and keeps its"
                            + " records.",
                    name);
        }
        return String.format(
                Locale.ROOT,
                other.deleted()
                        ? "The deleted topic '%1$s' was restored from '%2$s' and keeps its records:"
                                + " run kq topics purge %1$s."
                        : "Topic '%1$s' was restored from '%2$s' and keeps its records: delete and"
                                + " purge them there too.",
                other.name(),
                name);
    }

    /** Those that the store keeps of any topic. */
    List<String> inStore() throws ObjectStoreException {
        List<String> copies = new ArrayList<>();
        if (!store.list(TierKeys.SET_ASIDE + TierKeys.TOPICS, "", 1).isEmpty()) {
            copies.add(
                    "The objects that kq server reclaim moved to "
                            + TierKeys.SET_ASIDE
                            + " may have these records: delete them yourself.");
        }
        if (!store.list(TierKeys.SET_ASIDE_UPLOADS, "", 1).isEmpty()) {
            copies.add(
                    "The objects under "
                            + TierKeys.SET_ASIDE_UPLOADS
                            + " may have these records: delete them yourself.");
        }
        if (store.keepsVersions()) {
            copies.add(
                    "The bucket has versioning, so the records stay readable in the old versions of"
                            + " deleted objects. Expire those with a lifecycle rule; Object Lock"
                            + " keeps them until their retention ends.");
        }
        return copies;
    }
}
