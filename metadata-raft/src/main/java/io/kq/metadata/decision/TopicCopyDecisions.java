package io.kq.metadata.decision;

import io.kq.metadata.image.KeptTopics;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.record.MetadataRecord;
import io.kq.metadata.record.TierFact;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.tier.KeptTopic;
import io.kq.protocol.tier.TierPointer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * Decides the steps of copying a topic from a backup restore point. The copy is recorded like a
 * deleted topic whose data is kept in the object store, so that the ordinary restore of deleted
 * topics can then bring it back. Pure.
 */
final class TopicCopyDecisions {
    /**
     * How long an incomplete copy is kept. That is longer than any copy takes, and cleans up after
     * a controller that failed while copying.
     */
    private static final Duration KEEP_INCOMPLETE = Duration.ofDays(7);

    private static final Duration KEEP_COMPLETE = Duration.ofDays(1);

    private TopicCopyDecisions() {}

    /**
     * Records a new, incomplete copy. Only one copy runs at a time, so any other incomplete one has
     * been abandoned, and is purged.
     */
    static Decision<UUID> begin(
            KeptTopicOperation.BeginCopy operation, MetadataImage image, Turn turn) {
        KeptTopic copy = operation.copy();
        KeptTopics kept = image.tiers().kept();
        if (kept.topics().size() >= KeptTopicDecisions.TOPICS_MAX
                || kept.pointers().size() + copy.partitionCount()
                        > KeptTopicDecisions.PARTITIONS_MAX) {
            throw KeptTopicDecisions.full(copy.name(), "copied");
        }
        List<TierFact> facts = new ArrayList<>();
        kept.topics().values().stream()
                .filter(topic -> topic.details().copying())
                .forEach(topic -> facts.add(TierFact.KeptRemoved.purged(topic.id())));
        facts.add(
                new TierFact.Kept(
                        copy.with(KeptTopicDecisions.withinLimit(copy.details(), kept))
                                .keptFor(KEEP_INCOMPLETE, turn.nowMillis())));
        facts.add(
                new TierFact.Pointer(
                        new TopicIdPartition(copy.id(), 0),
                        TierPointer.initial(operation.generation(), 0)));
        return decided(facts, copy);
    }

    static Decision<UUID> add(KeptTopicOperation.PartitionCopied operation, MetadataImage image) {
        KeptTopic copy = running(operation.partition().topicId(), image);
        return decided(
                List.of(new TierFact.Pointer(operation.partition(), operation.pointer())), copy);
    }

    static Decision<UUID> end(
            KeptTopicOperation.EndCopy operation, MetadataImage image, Turn turn) {
        KeptTopic copy = running(operation.topicId(), image);
        if (!operation.complete()) {
            return decided(List.of(TierFact.KeptRemoved.purged(copy.id())), copy);
        }
        KeptTopic.Details details = copy.details();
        KeptTopic.Details complete =
                new KeptTopic.Details(
                        details.positions(),
                        details.lostOffsetCount(),
                        details.lossUnknown(),
                        details.pointMillis(),
                        false);
        return decided(
                List.of(
                        new TierFact.Kept(
                                copy.with(complete).keptFor(KEEP_COMPLETE, turn.nowMillis()))),
                copy);
    }

    private static KeptTopic running(UUID id, MetadataImage image) {
        KeptTopic copy = image.tiers().kept().topics().get(id);
        if (copy == null || !copy.details().copying()) {
            throw new RejectedException(ErrorCode.FAILED_PRECONDITION, "The copy was purged.");
        }
        return copy;
    }

    private static Decision<UUID> decided(List<TierFact> facts, KeptTopic copy) {
        return Decision.of(
                facts.stream().<MetadataRecord>map(MetadataRecord.TierChanged::new).toList(),
                copy.id());
    }
}
