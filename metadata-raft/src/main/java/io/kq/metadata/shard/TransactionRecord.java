package io.kq.metadata.shard;

import io.kq.metadata.record.FeatureLevel;
import io.kq.metadata.transaction.Participants;
import io.kq.metadata.transaction.TransactionStatus;

/** A record about a transactional id. */
public sealed interface TransactionRecord extends ShardRecord {

    String transactionalId();

    /** Empty, which no group's id is. */
    @Override
    default String groupId() {
        return "";
    }

    @Override
    default int readableFrom() {
        return FeatureLevel.METADATA_TRANSACTIONS;
    }

    /** The id is new or has a new status. An idle status drops the participants. */
    record TransactionChanged(String transactionalId, TransactionStatus status)
            implements TransactionRecord {}

    /** The open transaction has more participants. */
    record ParticipantsAdded(String transactionalId, Participants participants)
            implements TransactionRecord {}

    /** The id has expired. */
    record TransactionRemoved(String transactionalId) implements TransactionRecord {}
}
