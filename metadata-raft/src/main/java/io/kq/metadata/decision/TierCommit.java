package io.kq.metadata.decision;

import io.kq.metadata.image.StaticRetention;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.tier.TierId;
import io.kq.protocol.tier.TierPointer;
import java.util.UUID;

/** A change of tiered storage that a broker asks for. Repeating one has no second effect. */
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
     * Raises the log start offset, and creates the pointer if there is none. It keeps the sequence,
     * so it needs no store and does not void an upload in progress.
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

    /** Records the owner object that the broker has written, unless another is recorded. */
    record ClaimStore(UUID claimId) implements TierCommit {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.onClaimStore(this);
        }
    }

    /** The broker has compacted records of a topic that is no longer compacted. */
    record Compacted(UUID topicId) implements TierCommit {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.onCompacted(this);
        }
    }

    /** Purges a deleted topic, if its time is over by the controller's clock too. */
    record Expired(UUID topicId) implements TierCommit {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.onExpired(this);
        }
    }

    /** The objects of a tier that has ended are gone. */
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
