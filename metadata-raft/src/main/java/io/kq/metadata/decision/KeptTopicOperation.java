package io.kq.metadata.decision;

import io.kq.metadata.decision.MetadataOperation.DeleteTopic;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.TopicImage;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.tier.KeptPositions;
import io.kq.protocol.tier.KeptTopic;
import io.kq.protocol.tier.TierPointer;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * The steps of deleting, restoring and copying a topic that the controller's own node prepares.
 * They are never forwarded. Each replies with a topic id.
 */
public sealed interface KeptTopicOperation extends MetadataOperation<UUID> {
    Decision<UUID> decide(KeptTopicDecisions decisions, MetadataImage image, Turn turn);

    @Override
    default <T> T accept(Visitor<T> visitor) {
        return visitor.onKeptTopic(this);
    }

    /**
     * Deletes a topic, and keeps the group positions and log ends that were last read for this
     * topic id.
     *
     * @param logEnds the log end offsets of the partitions whose leaders responded
     */
    record Delete(
            DeleteTopic deletion,
            UUID topicId,
            KeptPositions positions,
            Map<TopicIdPartition, Long> logEnds)
            implements KeptTopicOperation {
        @Override
        public Decision<UUID> decide(KeptTopicDecisions decisions, MetadataImage image, Turn turn) {
            return decisions.delete(deletion, topic -> details(topic, image), image, turn);
        }

        private KeptTopic.Details details(TopicImage topic, MetadataImage image) {
            if (!topic.id().equals(topicId)) {
                return new KeptTopic.Details(KeptPositions.LOST, 0, true, 0, false);
            }
            long lost = 0;
            for (Map.Entry<TopicIdPartition, Long> end : logEnds.entrySet()) {
                long uploaded =
                        image.tiers().pointer(end.getKey()).map(TierPointer::endOffset).orElse(0L);
                lost += Math.max(0, end.getValue() - uploaded);
            }
            return new KeptTopic.Details(
                    positions, lost, logEnds.size() < topic.partitions().size(), 0, false);
        }
    }

    /** Fails as the restore would. Changes nothing, and replies with the deleted topic's id. */
    record CheckRestore(RestoreTopic restore) implements KeptTopicOperation {
        @Override
        public Decision<UUID> decide(KeptTopicDecisions decisions, MetadataImage image, Turn turn) {
            var unused = decisions.restore(restore, image, turn);
            return Decision.nothing(KeptTopicDecisions.sourceOf(restore, image).id());
        }
    }

    /**
     * Restores a topic under the new id for which the groups were already given their positions.
     */
    record Restore(RestoreTopic restore, UUID newId) implements KeptTopicOperation {
        @Override
        public Decision<UUID> decide(KeptTopicDecisions decisions, MetadataImage image, Turn turn) {
            return decisions.restore(restore, Optional.of(newId), image, turn);
        }
    }

    /** Lists a copy before its first object is written, so that no object is ever orphaned. */
    record BeginCopy(KeptTopic copy, long generation) implements KeptTopicOperation {
        @Override
        public Decision<UUID> decide(KeptTopicDecisions decisions, MetadataImage image, Turn turn) {
            return TopicCopyDecisions.begin(this, image, turn);
        }
    }

    /** Records that one partition of a copy is written. */
    record PartitionCopied(TopicIdPartition partition, TierPointer pointer)
            implements KeptTopicOperation {
        @Override
        public Decision<UUID> decide(KeptTopicDecisions decisions, MetadataImage image, Turn turn) {
            return TopicCopyDecisions.add(this, image);
        }
    }

    /** Ends a copy. A complete one can now be restored, and an incomplete one is purged. */
    record EndCopy(UUID topicId, boolean complete) implements KeptTopicOperation {
        @Override
        public Decision<UUID> decide(KeptTopicDecisions decisions, MetadataImage image, Turn turn) {
            return TopicCopyDecisions.end(this, image, turn);
        }
    }
}
