package io.kq.metadata.record;

import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.tier.KeptTopic;
import io.kq.protocol.tier.TierId;
import io.kq.protocol.tier.TierPointer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;

/** What a {@link MetadataRecord.TierChanged} says about tiered storage. */
public sealed interface TierFact {

    /** Calls the visitor's method for this kind of fact. */
    <R> R accept(Visitor<R> visitor);

    /** The lowest {@code metadata.version} that has it. */
    default int readableFrom() {
        return Capability.TIERED_STORAGE.level();
    }

    /** One method per kind of fact. */
    interface Visitor<R> {
        R onPointer(Pointer fact);

        R onTombstone(Tombstone fact);

        R onStoreClaimed(StoreClaimed fact);

        R onCompactionEnded(CompactionEnded fact);

        R onKept(Kept fact);

        R onKeptRemoved(KeptRemoved fact);

        R onRestored(Restored fact);
    }

    /** A partition's pointer, whole. Of no effect unless the topic is tiered or kept. */
    record Pointer(TopicIdPartition partition, TierPointer pointer) implements TierFact {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.onPointer(this);
        }
    }

    /**
     * Whether objects of a tier that has ended may be left. Deleting a topic, or turning its
     * tiering off, adds the tombstone without this record.
     */
    record Tombstone(TierId tier, boolean present) implements TierFact {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.onTombstone(this);
        }
    }

    /** The cluster's store is the one with this owner object. Of no effect the second time. */
    record StoreClaimed(UUID claimId) implements TierFact {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.onStoreClaimed(this);
        }
    }

    /** The topic was compacted until now. Of no effect unless it exists. */
    record CompactionEnded(UUID topicId) implements TierFact {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.onCompactionEnded(this);
        }
    }

    /** Precedes the deletion of a topic whose objects stay, and takes over its pointers. */
    record Kept(KeptTopic topic) implements TierFact {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.onKept(this);
        }

        @Override
        public int readableFrom() {
            return topic.details().equals(KeptTopic.Details.NONE)
                    ? Capability.RESTORABLE_TOPICS.level()
                    : Capability.DELETED_TOPIC_POSITIONS.level();
        }
    }

    /**
     * A deleted topic is restored or purged.
     *
     * @param successor the new topic that gets its pointers; empty: its tier gets a tombstone
     */
    record KeptRemoved(UUID topicId, Optional<UUID> successor) implements TierFact {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.onKeptRemoved(this);
        }

        @Override
        public int readableFrom() {
            return Capability.RESTORABLE_TOPICS.level();
        }

        public static KeptRemoved purged(UUID topicId) {
            return new KeptRemoved(topicId, Optional.empty());
        }
    }

    /**
     * The topic starts with records that were written to another topic or cluster, so their
     * sequences say nothing about what producers send to this one. Of no effect unless it exists.
     *
     * @param leaderEpoch those records have lower epochs, and no later record has
     * @param endOffsets where they end, by partition
     */
    record Restored(UUID topicId, int leaderEpoch, List<Long> endOffsets) implements TierFact {
        public Restored {
            endOffsets = List.copyOf(endOffsets);
        }

        /** For a topic that starts with the records of these pointers, which may be another's. */
        public static Restored of(
                UUID topicId, int leaderEpoch, Map<TopicIdPartition, TierPointer> pointers) {
            List<Long> ends = new ArrayList<>();
            for (var entry : new TreeMap<>(pointers).entrySet()) {
                ends.addAll(Collections.nCopies(entry.getKey().partition() - ends.size(), 0L));
                ends.add(entry.getValue().endOffset());
            }
            return new Restored(topicId, leaderEpoch, ends);
        }

        public long endOffset(int partition) {
            return partition < endOffsets.size() ? endOffsets.get(partition) : 0;
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.onRestored(this);
        }

        @Override
        public int readableFrom() {
            return Capability.RESTORED_PRODUCERS.level();
        }
    }
}
