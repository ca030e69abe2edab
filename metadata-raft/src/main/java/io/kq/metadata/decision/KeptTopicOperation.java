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
 * The steps of deleting, restoring and copying a topic whose data is <i>kept</i> in the object
 * store after deletion, so that it can be restored. A <i>copy</i> is a topic's state at a backup
 * restore point, which is stored like a deleted topic and then restored.
 *
 * <p>The controller's own node prepares these operations, so they are never forwarded. Each returns
 * a topic id.
 */
public sealed interface KeptTopicOperation extends MetadataOperation<UUID> {
    Decision<UUID> decide(KeptTopicDecisions decisions, MetadataImage image, Turn turn);

    @Override
    default <T> T accept(Visitor<T> visitor) {
        return visitor.onKeptTopic(this);
    }

    /**
     * Deletes a topic, and saves the consumer groups' committed offsets and the log end offsets
     * that were last read for this topic id.
     *
     * @param logEnds the log end offsets of the partitions whose leaders responded. They show how
     *     many offsets were never uploaded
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

    /**
     * Validates a restore, and fails with the error that the restore would have. Changes nothing,
     * and returns the deleted topic's id.
     */
    record CheckRestore(RestoreTopic restore) implements KeptTopicOperation {
        @Override
        public Decision<UUID> decide(KeptTopicDecisions decisions, MetadataImage image, Turn turn) {
            var _ = decisions.restore(restore, image, turn);
            return Decision.nothing(KeptTopicDecisions.sourceOf(restore, image).id());
        }
    }

    /**
     * Restores a topic under {@code newId}. The consumer groups' offsets have already been
     * committed for that id.
     */
    record Restore(RestoreTopic restore, UUID newId) implements KeptTopicOperation {
        @Override
        public Decision<UUID> decide(KeptTopicDecisions decisions, MetadataImage image, Turn turn) {
            return decisions.restore(restore, Optional.of(newId), image, turn);
        }
    }

    /**
     * Records a copy in the metadata before its first object is written, so that no object is ever
     * orphaned.
     *
     * @param generation the random number that, with the topic id, identifies the copy's objects
     */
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
