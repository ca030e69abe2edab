package io.kq.metadata.image;

import io.kq.metadata.record.MetadataRecord.TierChanged;
import io.kq.metadata.record.TierFact;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.tier.KeptTopic;
import io.kq.protocol.tier.TierId;
import io.kq.protocol.tier.TierPointer;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.pcollections.PSortedMap;
import org.pcollections.PSortedSet;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/**
 * The state of tiered storage. It is kept apart from the topics, so that an upload changes no
 * partition epoch and wakes no client that watches the metadata.
 *
 * <p>A <i>tier</i> is the set of one topic's objects in the object store. It ends when tiering is
 * turned off or the topic is purged. A partition's <i>pointer</i> says which of its offsets are
 * uploaded, and names the object that lists them.
 *
 * @param pointers the pointer of each partition whose leader has committed one
 * @param tombstones the tiers that have ended, and whose objects may still have to be deleted
 * @param claim identifies the cluster's object store, and is empty until that is first used
 * @param formerlyCompacted the ids of topics whose logs may be compacted although their configs do
 *     not say so: compaction was turned off, or only a broker's own settings enable it
 * @param kept the deleted topics that can still be restored
 * @param restored for each restored topic, by id, where its inherited records end. This is kept
 *     even after the topic's tier has ended
 */
public record TiersImage(
        PSortedMap<TopicIdPartition, TierPointer> pointers,
        PSortedSet<TierId> tombstones,
        Optional<UUID> claim,
        PSortedSet<UUID> formerlyCompacted,
        KeptTopics kept,
        PSortedMap<UUID, TierFact.Restored> restored) {

    public static final TiersImage EMPTY =
            new TiersImage(
                    TreePMap.empty(),
                    TreePSet.empty(),
                    Optional.empty(),
                    TreePSet.empty(),
                    KeptTopics.NONE,
                    TreePMap.empty());

    public Optional<TierPointer> pointer(TopicIdPartition partition) {
        return pointers.isEmpty() ? Optional.empty() : Optional.ofNullable(pointers.get(partition));
    }

    /** Returns a topic's current tier, which is empty until one of its partitions has a pointer. */
    public Optional<TierId> tierOf(UUID topicId) {
        return Optional.ofNullable(pointers.ceilingEntry(new TopicIdPartition(topicId, 0)))
                .filter(first -> first.getKey().topicId().equals(topicId))
                .map(first -> first.getValue().tier(topicId));
    }

    public Map<TopicIdPartition, TierPointer> pointersOf(UUID topicId) {
        return ofTopic(pointers, topicId);
    }

    static Map<TopicIdPartition, TierPointer> ofTopic(
            PSortedMap<TopicIdPartition, TierPointer> all, UUID topicId) {
        return all.subMap(
                new TopicIdPartition(topicId, 0), new TopicIdPartition(topicId, Integer.MAX_VALUE));
    }

    /** Whether a live topic, or a deleted one that can be restored, needs the tier's objects. */
    public boolean isInUse(TierId tier) {
        return tierOf(tier.topicId()).equals(Optional.of(tier))
                || refersTo(tier, pointers)
                || refersTo(tier, kept.pointers());
    }

    /** Whether a topic's pointers refer to the tier. It checks one pointer of each topic. */
    private static boolean refersTo(TierId tier, PSortedMap<TopicIdPartition, TierPointer> all) {
        Map.Entry<TopicIdPartition, TierPointer> first = all.isEmpty() ? null : all.firstEntry();
        while (first != null) {
            UUID topicId = first.getKey().topicId();
            if (first.getValue().tier(topicId).equals(tier)) {
                return true;
            }
            first = all.higherEntry(new TopicIdPartition(topicId, Integer.MAX_VALUE));
        }
        return false;
    }

    /** Applies a fact, which the caller has checked against the topics. */
    public TiersImage with(TierFact fact) {
        return fact.accept(
                new TierFact.Visitor<TiersImage>() {
                    @Override
                    public TiersImage onPointer(TierFact.Pointer changed) {
                        KeptTopic deleted = kept.topics().get(changed.partition().topicId());
                        return deleted == null
                                ? withPointers(
                                        pointers.plus(changed.partition(), changed.pointer()), kept)
                                : withPointers(
                                        pointers,
                                        kept.with(
                                                deleted,
                                                Map.of(changed.partition(), changed.pointer())));
                    }

                    @Override
                    public TiersImage onKept(TierFact.Kept deleted) {
                        return keeping(deleted.topic());
                    }

                    @Override
                    public TiersImage onKeptRemoved(TierFact.KeptRemoved removed) {
                        return withoutKept(removed.topicId(), removed.successor());
                    }

                    @Override
                    public TiersImage onTombstone(TierFact.Tombstone changed) {
                        PSortedSet<TierId> left =
                                changed.present()
                                        ? tombstones.plus(changed.tier())
                                        : tombstones.minus(changed.tier());
                        return new TiersImage(
                                pointers, left, claim, formerlyCompacted, kept, restored);
                    }

                    @Override
                    public TiersImage onStoreClaimed(TierFact.StoreClaimed claimed) {
                        return new TiersImage(
                                pointers,
                                tombstones,
                                Optional.of(claim.orElse(claimed.claimId())),
                                formerlyCompacted,
                                kept,
                                restored);
                    }

                    @Override
                    public TiersImage onCompactionEnded(TierFact.CompactionEnded ended) {
                        return new TiersImage(
                                pointers,
                                tombstones,
                                claim,
                                formerlyCompacted.plus(ended.topicId()),
                                kept,
                                restored);
                    }

                    @Override
                    public TiersImage onRestored(TierFact.Restored topic) {
                        return withRestored(restored.plus(topic.topicId(), topic));
                    }
                });
    }

    private TiersImage withPointers(
            PSortedMap<TopicIdPartition, TierPointer> live, KeptTopics deleted) {
        return new TiersImage(live, tombstones, claim, formerlyCompacted, deleted, restored);
    }

    private TiersImage withRestored(PSortedMap<UUID, TierFact.Restored> topics) {
        return new TiersImage(pointers, tombstones, claim, formerlyCompacted, kept, topics);
    }

    private TiersImage keeping(KeptTopic topic) {
        Map<TopicIdPartition, TierPointer> moved = pointersOf(topic.id());
        return withPointers(pointers.minusAll(moved.keySet()), kept.with(topic, moved));
    }

    private TiersImage withoutKept(UUID topicId, Optional<UUID> successor) {
        TiersImage next = withPointers(pointers, kept.without(topicId));
        for (var entry : kept.pointersOf(topicId).entrySet()) {
            TierId tier = entry.getValue().tier(topicId);
            if (successor.isEmpty()) {
                return next.with(new TierFact.Tombstone(tier, true));
            }
            TopicIdPartition partition =
                    new TopicIdPartition(successor.get(), entry.getKey().partition());
            next =
                    next.with(
                            new TierFact.Pointer(
                                    partition, entry.getValue().in(tier, successor.get())));
        }
        return next;
    }

    /** Returns a copy with a tombstone in place of the topic's pointers, if it has any. */
    TiersImage withoutTierOf(UUID topicId) {
        Optional<TierId> tier = tierOf(topicId);
        if (tier.isEmpty()) {
            return this;
        }

        return new TiersImage(
                pointers.minusAll(pointersOf(topicId).keySet()),
                tombstones.plus(tier.get()),
                claim,
                formerlyCompacted,
                kept,
                restored);
    }

    /** Returns the state after a topic's deletion. */
    TiersImage withoutTopic(UUID topicId) {
        TiersImage ended = withoutTierOf(topicId);
        return new TiersImage(
                ended.pointers,
                ended.tombstones,
                claim,
                formerlyCompacted.minus(topicId),
                kept,
                restored.minus(topicId));
    }

    /** Returns the snapshot records, which must follow those of the topics. */
    Stream<TierChanged> toRecords() {
        Stream<TierFact> ofTopics =
                Stream.concat(
                        pointers.entrySet().stream()
                                .map(one -> new TierFact.Pointer(one.getKey(), one.getValue())),
                        formerlyCompacted.stream().map(TierFact.CompactionEnded::new));
        Stream<TierFact> ofStore =
                Stream.concat(
                        tombstones.stream().map(tier -> new TierFact.Tombstone(tier, true)),
                        claim.stream().map(TierFact.StoreClaimed::new));
        return Stream.of(ofTopics, restored.values().stream(), ofStore, kept.toFacts())
                .<TierFact>flatMap(facts -> facts)
                .map(TierChanged::new);
    }
}
