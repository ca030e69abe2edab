package io.kq.metadata.codec;

import io.kq.internal.v1.EpochBumpCause;
import io.kq.internal.v1.ParticipantsAddedRecord;
import io.kq.internal.v1.ParticipantsRecord;
import io.kq.internal.v1.ShardRecord;
import io.kq.internal.v1.StoredTransactionState;
import io.kq.internal.v1.TransactionChangedRecord;
import io.kq.internal.v1.TransactionKeyRecord;
import io.kq.internal.v1.TransactionRemovedRecord;
import io.kq.internal.v1.TransactionStatusRecord;
import io.kq.metadata.shard.TransactionRecord;
import io.kq.metadata.shard.TransactionRecord.ParticipantsAdded;
import io.kq.metadata.shard.TransactionRecord.TransactionChanged;
import io.kq.metadata.shard.TransactionRecord.TransactionRemoved;
import io.kq.metadata.transaction.Participants;
import io.kq.metadata.transaction.ProducerEpoch;
import io.kq.metadata.transaction.TransactionKey;
import io.kq.metadata.transaction.TransactionState;
import io.kq.metadata.transaction.TransactionStatus;
import io.kq.metadata.transaction.TransactionStatus.Cause;
import io.kq.metadata.transaction.TransactionStatus.Predecessor;
import java.util.Optional;
import org.pcollections.TreePSet;

/** Transactions to protobuf and back, for a shard's log and for calls between nodes. */
public final class TransactionCodec {

    private TransactionCodec() {}

    /** Sets a record's field of the message. */
    record Encoder(ShardRecord.Builder proto)
            implements TransactionRecord.TransactionVisitor<ShardRecord.Builder> {
        @Override
        public ShardRecord.Builder onTransactionChanged(TransactionChanged record) {
            return proto.setTransactionChanged(
                    TransactionChangedRecord.newBuilder()
                            .setTransactionalId(record.transactionalId())
                            .setStatus(encode(record.status())));
        }

        @Override
        public ShardRecord.Builder onParticipantsAdded(ParticipantsAdded record) {
            return proto.setParticipantsAdded(
                    ParticipantsAddedRecord.newBuilder()
                            .setTransactionalId(record.transactionalId())
                            .setParticipants(encode(record.participants())));
        }

        @Override
        public ShardRecord.Builder onTransactionRemoved(TransactionRemoved record) {
            return proto.setTransactionRemoved(
                    TransactionRemovedRecord.newBuilder()
                            .setTransactionalId(record.transactionalId()));
        }
    }

    static TransactionRecord decode(TransactionChangedRecord proto) {
        return new TransactionRecord.TransactionChanged(
                proto.getTransactionalId(), decode(proto.getStatus()));
    }

    static TransactionRecord decode(ParticipantsAddedRecord proto) {
        return new TransactionRecord.ParticipantsAdded(
                proto.getTransactionalId(), decode(proto.getParticipants()));
    }

    public static TransactionStatusRecord encode(TransactionStatus status) {
        TransactionStatusRecord.Builder proto =
                TransactionStatusRecord.newBuilder()
                        .setState(encode(status.state()))
                        .setProducerId(status.producer().id())
                        .setProducerEpoch(status.producer().epoch())
                        .setLatest(encode(status.latest()))
                        .setMarkerEpoch(status.markerEpoch())
                        .setTimeoutMs(status.timeoutMillis())
                        .setStartedAtMs(status.startedAtMillis())
                        .setUpdatedAtMs(status.updatedAtMillis());
        status.predecessor()
                .ifPresent(previous ->
                        proto.setBumpCause(encode(previous.cause()))
                                .setPreviousProducerId(previous.producer().id())
                                .setPreviousProducerEpoch(previous.producer().epoch()));
        return proto.build();
    }

    /**
     * The status.
     *
     * @throws UnknownRecordException of a newer version
     */
    public static TransactionStatus decode(TransactionStatusRecord proto) {
        ProducerEpoch previous =
                new ProducerEpoch(
                        proto.getPreviousProducerId(), (short) proto.getPreviousProducerEpoch());
        return new TransactionStatus(
                decode(proto.getState()),
                new ProducerEpoch(proto.getProducerId(), (short) proto.getProducerEpoch()),
                decode(proto.getBumpCause()).map(cause -> new Predecessor(previous, cause)),
                decode(proto.getLatest()),
                (short) proto.getMarkerEpoch(),
                proto.getTimeoutMs(),
                proto.getStartedAtMs(),
                proto.getUpdatedAtMs());
    }

    public static ParticipantsRecord encode(Participants participants) {
        return ParticipantsRecord.newBuilder()
                .addAllPartitions(ShardToProto.partitions(participants.partitions()))
                .addAllGroupIds(participants.groups())
                .setMetadataIndex(participants.metadataIndex())
                .build();
    }

    public static Participants decode(ParticipantsRecord proto) {
        return new Participants(
                TreePSet.from(ShardFromProto.partitions(proto.getPartitionsList())),
                TreePSet.from(proto.getGroupIdsList()),
                proto.getMetadataIndex());
    }

    public static TransactionKeyRecord encode(TransactionKey key) {
        return TransactionKeyRecord.newBuilder()
                .setProducerId(key.producerId())
                .setNumber(key.number())
                .build();
    }

    public static TransactionKey decode(TransactionKeyRecord proto) {
        return new TransactionKey(proto.getProducerId(), proto.getNumber());
    }

    private static StoredTransactionState encode(TransactionState state) {
        return switch (state) {
            case EMPTY -> StoredTransactionState.STORED_TRANSACTION_STATE_EMPTY;
            case ONGOING -> StoredTransactionState.STORED_TRANSACTION_STATE_ONGOING;
            case PREPARE_COMMIT -> StoredTransactionState.STORED_TRANSACTION_STATE_PREPARE_COMMIT;
            case PREPARE_ABORT -> StoredTransactionState.STORED_TRANSACTION_STATE_PREPARE_ABORT;
            case COMPLETE_COMMIT -> StoredTransactionState.STORED_TRANSACTION_STATE_COMPLETE_COMMIT;
            case COMPLETE_ABORT -> StoredTransactionState.STORED_TRANSACTION_STATE_COMPLETE_ABORT;
        };
    }

    private static TransactionState decode(StoredTransactionState proto) {
        return switch (proto) {
            case STORED_TRANSACTION_STATE_EMPTY -> TransactionState.EMPTY;
            case STORED_TRANSACTION_STATE_ONGOING -> TransactionState.ONGOING;
            case STORED_TRANSACTION_STATE_PREPARE_COMMIT -> TransactionState.PREPARE_COMMIT;
            case STORED_TRANSACTION_STATE_PREPARE_ABORT -> TransactionState.PREPARE_ABORT;
            case STORED_TRANSACTION_STATE_COMPLETE_COMMIT -> TransactionState.COMPLETE_COMMIT;
            case STORED_TRANSACTION_STATE_COMPLETE_ABORT -> TransactionState.COMPLETE_ABORT;
            case STORED_TRANSACTION_STATE_UNSPECIFIED, UNRECOGNIZED ->
                    throw new UnknownRecordException(
                            "a transaction state that this version does not know");
        };
    }

    private static EpochBumpCause encode(Cause cause) {
        return switch (cause) {
            case INIT -> EpochBumpCause.EPOCH_BUMP_CAUSE_INIT;
            case END -> EpochBumpCause.EPOCH_BUMP_CAUSE_END;
            case ABORT -> EpochBumpCause.EPOCH_BUMP_CAUSE_ABORT;
        };
    }

    private static Optional<Cause> decode(EpochBumpCause proto) {
        return switch (proto) {
            case EPOCH_BUMP_CAUSE_UNSPECIFIED -> Optional.empty();
            case EPOCH_BUMP_CAUSE_INIT -> Optional.of(Cause.INIT);
            case EPOCH_BUMP_CAUSE_END -> Optional.of(Cause.END);
            case EPOCH_BUMP_CAUSE_ABORT -> Optional.of(Cause.ABORT);
            case UNRECOGNIZED ->
                    throw new UnknownRecordException(
                            "an epoch bump that this version does not know");
        };
    }
}
