package io.kq.metadata.shard;

import io.kq.metadata.record.Capability;
import io.kq.metadata.transaction.Participants;
import io.kq.metadata.transaction.TransactionStatus;

/** A record about a transactional id. */
public sealed interface TransactionRecord extends ShardRecord {

    String transactionalId();

    /** Returns the empty string, which is not a valid group id. */
    @Override
    default String groupId() {
        return "";
    }

    @Override
    default int readableFrom() {
        return Capability.TRANSACTIONS.level();
    }

    @Override
    default <R> R accept(ShardRecord.Visitor<R> visitor) {
        return visitor.onTransaction(this);
    }

    /** Calls the visitor's method for this record's type. */
    <R> R match(TransactionVisitor<R> visitor);

    /** One method per type. */
    interface TransactionVisitor<R> {
        R onTransactionChanged(TransactionChanged record);

        R onParticipantsAdded(ParticipantsAdded record);

        R onTransactionRemoved(TransactionRemoved record);
    }

    /**
     * A transactional id is created or has a new status. If that status has no open or completing
     * transaction, the participants are cleared.
     */
    record TransactionChanged(String transactionalId, TransactionStatus status)
            implements TransactionRecord {

        @Override
        public <R> R match(TransactionVisitor<R> visitor) {
            return visitor.onTransactionChanged(this);
        }
    }

    /** Partitions or groups are added to the open transaction. */
    record ParticipantsAdded(String transactionalId, Participants participants)
            implements TransactionRecord {

        @Override
        public <R> R match(TransactionVisitor<R> visitor) {
            return visitor.onParticipantsAdded(this);
        }
    }

    /** The transactional id has expired or was evicted. */
    record TransactionRemoved(String transactionalId) implements TransactionRecord {

        @Override
        public <R> R match(TransactionVisitor<R> visitor) {
            return visitor.onTransactionRemoved(this);
        }
    }
}
