package io.kq.metadata.image;

import io.kq.metadata.record.MetadataRecord.TierChanged;
import io.kq.metadata.record.TierFact;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.tier.TierId;
import io.kq.protocol.tier.TierPointer;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.pcollections.PSortedMap;
import org.pcollections.PSortedSet;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/**
 * The state of tiered storage. It is apart from the topics, so that an upload changes no partition
 * epoch and wakes no client that watches the metadata.
 *
 * @param pointers of the partitions of tiered topics, once their leaders have committed one
 * @param tombstones tiers that have ended, and whose objects may still exist
 * @param claim identifies the cluster's store; empty until it is first used
 * @param formerlyCompacted the ids of topics whose compaction was turned off
 */
public record TiersImage(
        PSortedMap<TopicIdPartition, TierPointer> pointers,
        PSortedSet<TierId> tombstones,
        Optional<UUID> claim,
        PSortedSet<UUID> formerlyCompacted) {

    public static final TiersImage EMPTY =
            new TiersImage(TreePMap.empty(), TreePSet.empty(), Optional.empty(), TreePSet.empty());

    public Optional<TierPointer> pointer(TopicIdPartition partition) {
        return pointers.isEmpty() ? Optional.empty() : Optional.ofNullable(pointers.get(partition));
    }

    /** The present tier of a topic; empty until one of its partitions has a pointer. */
    public Optional<TierId> tierOf(UUID topicId) {
        return Optional.ofNullable(pointers.ceilingEntry(new TopicIdPartition(topicId, 0)))
                .filter(first -> first.getKey().topicId().equals(topicId))
                .map(first -> new TierId(topicId, first.getValue().generation()));
    }

    /** The same after a fact that fits the topics. */
    public TiersImage with(TierFact fact) {
        return fact.accept(
                new TierFact.Visitor<TiersImage>() {
                    @Override
                    public TiersImage onPointer(TierFact.Pointer changed) {
                        return new TiersImage(
                                pointers.plus(changed.partition(), changed.pointer()),
                                tombstones,
                                claim,
                                formerlyCompacted);
                    }

                    @Override
                    public TiersImage onTombstone(TierFact.Tombstone changed) {
                        PSortedSet<TierId> left =
                                changed.present()
                                        ? tombstones.plus(changed.tier())
                                        : tombstones.minus(changed.tier());
                        return new TiersImage(pointers, left, claim, formerlyCompacted);
                    }

                    @Override
                    public TiersImage onStoreClaimed(TierFact.StoreClaimed claimed) {
                        return new TiersImage(
                                pointers,
                                tombstones,
                                Optional.of(claim.orElse(claimed.claimId())),
                                formerlyCompacted);
                    }

                    @Override
                    public TiersImage onCompactionEnded(TierFact.CompactionEnded ended) {
                        return new TiersImage(
                                pointers,
                                tombstones,
                                claim,
                                formerlyCompacted.plus(ended.topicId()));
                    }
                });
    }

    /** The same with a tombstone in place of the topic's pointers, if it has any. */
    TiersImage withoutTierOf(UUID topicId) {
        Optional<TierId> tier = tierOf(topicId);
        if (tier.isEmpty()) {
            return this;
        }
        Set<TopicIdPartition> partitions =
                pointers.subMap(
                                new TopicIdPartition(topicId, 0),
                                new TopicIdPartition(topicId, Integer.MAX_VALUE))
                        .keySet();
        return new TiersImage(
                pointers.minusAll(partitions),
                tombstones.plus(tier.get()),
                claim,
                formerlyCompacted);
    }

    /** The same after a topic's deletion. */
    TiersImage withoutTopic(UUID topicId) {
        TiersImage ended = withoutTierOf(topicId);
        return new TiersImage(
                ended.pointers, ended.tombstones, claim, formerlyCompacted.minus(topicId));
    }

    /** The records that rebuild it, after those of the topics. */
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
        return Stream.concat(ofTopics, ofStore).map(TierChanged::new);
    }
}
