package io.kq.metadata.decision;

import io.kq.metadata.image.StaticRetention;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.tier.TierId;
import io.kq.protocol.tier.TierPointer;
import java.util.UUID;

/**
 * A change to the metadata of tiered storage that a broker asks the controller to commit. Every
 * change is idempotent.
 *
 * <p>A <i>tier</i> is the set of one topic's objects in the object store, and its <i>generation</i>
 * is a random number that is new each time tiering is turned on. A <i>manifest</i> is an object
 * that lists a partition's uploaded data. The partition's {@link TierPointer} in the metadata names
 * its latest manifest, and has a <i>sequence</i> that counts them.
 */
public sealed interface TierCommit {

    /** Calls the visitor's method for this kind of commit. */
    <R> R accept(Visitor<R> visitor);

    /** One method per kind of commit. */
    interface Visitor<R> {
        R onAdvanceStart(AdvanceStart commit);

        R onPublish(Publish commit);

        R onClaimStore(ClaimStore commit);

        R onEmptied(Emptied commit);

        R onExpired(Expired commit);

        R onCompacted(Compacted commit);

        R onRecordRetention(RecordRetention commit);
    }

    /**
     * Raises the log start offset, and creates the pointer if there is none. It leaves the sequence
     * unchanged, so it needs no new manifest and does not invalidate an upload in progress.
     */
    record AdvanceStart(TopicIdPartition partition, int leaderEpoch, long startOffset)
            implements TierCommit {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.onAdvanceStart(this);
        }
    }

    /** Commits a manifest: a compare-and-set on the generation and the sequence. */
    record Publish(TopicIdPartition partition, int leaderEpoch, TierPointer next)
            implements TierCommit {
        /** The epoch of a commit for a deleted topic, which has no leaders. */
        public static final int DELETED_TOPIC = -1;

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.onPublish(this);
        }
    }

    /**
     * Binds the cluster to its object store, by recording the id in the owner object that the
     * broker has written there. It has no effect if an id is already recorded.
     */
    record ClaimStore(UUID claimId) implements TierCommit {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.onClaimStore(this);
        }
    }

    /**
     * Reports that the broker has compacted records of a topic whose metadata does not show
     * compaction, because it was turned off or is set only in the broker's own settings.
     */
    record Compacted(UUID topicId) implements TierCommit {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.onCompacted(this);
        }
    }

    /**
     * Purges a deleted topic whose data was kept for a restore, if its retention has expired by the
     * controller's clock too.
     */
    record Expired(UUID topicId) implements TierCommit {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.onExpired(this);
        }
    }

    /**
     * Reports that all objects of a tier that is no longer used have been deleted, so that its
     * tombstone can be removed.
     */
    record Emptied(TierId tier) implements TierCommit {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.onEmptied(this);
        }
    }

    /** Records the broker's own default retention, which a restore must not shorten. */
    record RecordRetention(StaticRetention retention) implements TierCommit {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.onRecordRetention(this);
        }
    }
}
