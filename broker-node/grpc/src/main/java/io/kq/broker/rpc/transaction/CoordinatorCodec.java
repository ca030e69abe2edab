package io.kq.broker.rpc.transaction;

import io.kq.broker.rpc.UuidBytes;
import io.kq.internal.v1.AddPendingOffsetsRequest;
import io.kq.internal.v1.CommittedOffsetRecord;
import io.kq.internal.v1.DecideTransactionRequest;
import io.kq.internal.v1.StoredTransaction;
import io.kq.internal.v1.WriteGroupMarkerRequest;
import io.kq.metadata.classic.MemberIdentity;
import io.kq.metadata.codec.TransactionCodec;
import io.kq.metadata.coordinator.GroupDecisions.Commit;
import io.kq.metadata.coordinator.TransactionalOffsets;
import io.kq.metadata.shard.OffsetAuthor;
import io.kq.metadata.transaction.Marker;
import io.kq.metadata.transaction.ProducerEpoch;
import io.kq.metadata.transaction.Transaction;
import io.kq.metadata.transaction.TransactionRequest;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** The requests and responses of {@code TransactionCoordinatorService}, to protobuf and back. */
final class CoordinatorCodec {

    private CoordinatorCodec() {}

    static DecideTransactionRequest encode(String id, TransactionRequest request) {
        DecideTransactionRequest.Builder proto =
                DecideTransactionRequest.newBuilder().setTransactionalId(id);
        if (request instanceof TransactionRequest.Init init) {
            proto.getInitBuilder().setTimeoutMs(init.timeoutMillis());
            init.current().ifPresent(current -> proto.getInitBuilder().setCurrent(encode(current)));
        } else if (request instanceof TransactionRequest.Add add) {
            proto.getAddBuilder()
                    .setProducer(encode(add.producer()))
                    .setParticipants(TransactionCodec.encode(add.participants()))
                    .setVerifyOnly(add.verifyOnly());
        } else if (request instanceof TransactionRequest.End end) {
            proto.getEndBuilder()
                    .setProducer(encode(end.producer()))
                    .setCommit(end.commit())
                    .setBumpEpoch(end.bumpEpoch());
        } else if (request instanceof TransactionRequest.Abort abort) {
            DecideTransactionRequest.Abort.Builder named = proto.getAbortBuilder();
            abort.transaction()
                    .ifPresent(key -> named.setTransaction(TransactionCodec.encode(key)));
        }
        return proto.build();
    }

    static TransactionRequest decode(DecideTransactionRequest proto) {
        DecideTransactionRequest.Init init = proto.getInit();
        DecideTransactionRequest.Add add = proto.getAdd();
        DecideTransactionRequest.End end = proto.getEnd();
        DecideTransactionRequest.Abort abort = proto.getAbort();
        return switch (proto.getRequestCase()) {
            case INIT ->
                    new TransactionRequest.Init(
                            init.getTimeoutMs(),
                            init.hasCurrent()
                                    ? Optional.of(decode(init.getCurrent()))
                                    : Optional.empty());
            case ADD ->
                    new TransactionRequest.Add(
                            decode(add.getProducer()),
                            TransactionCodec.decode(add.getParticipants()),
                            add.getVerifyOnly());
            case END ->
                    new TransactionRequest.End(
                            decode(end.getProducer()), end.getCommit(), end.getBumpEpoch());
            case ABORT ->
                    new TransactionRequest.Abort(
                            abort.hasTransaction()
                                    ? Optional.of(TransactionCodec.decode(abort.getTransaction()))
                                    : Optional.empty());
            case REQUEST_NOT_SET ->
                    throw new RejectedException(
                            ErrorCode.UNSUPPORTED,
                            "a transaction request that this version does not know");
        };
    }

    private static DecideTransactionRequest.Producer encode(ProducerEpoch producer) {
        return DecideTransactionRequest.Producer.newBuilder()
                .setId(producer.id())
                .setEpoch(producer.epoch())
                .build();
    }

    private static ProducerEpoch decode(DecideTransactionRequest.Producer proto) {
        return new ProducerEpoch(proto.getId(), (short) proto.getEpoch());
    }

    static StoredTransaction encode(Transaction transaction) {
        return StoredTransaction.newBuilder()
                .setTransactionalId(transaction.id())
                .setStatus(TransactionCodec.encode(transaction.status()))
                .setParticipants(TransactionCodec.encode(transaction.participants()))
                .build();
    }

    static Transaction decode(StoredTransaction proto) {
        return new Transaction(
                proto.getTransactionalId(),
                TransactionCodec.decode(proto.getStatus()),
                TransactionCodec.decode(proto.getParticipants()));
    }

    static AddPendingOffsetsRequest encode(
            TransactionalOffsets offsets, short epoch, boolean verifyOnly) {
        AddPendingOffsetsRequest.Builder proto =
                AddPendingOffsetsRequest.newBuilder()
                        .setTransactionalId(offsets.transactionalId())
                        .setProducerId(offsets.producerId())
                        .setProducerEpoch(epoch)
                        .setVerifyOnly(verifyOnly)
                        .setStrict(offsets.strict())
                        .setGroupId(offsets.groupId())
                        .setMemberId(offsets.member().memberId())
                        .setInstanceId(offsets.member().instanceId())
                        .setGeneration(offsets.generation());
        offsets.commits()
                .forEach((partition, commit) ->
                        proto.addOffsetsBuilder()
                                .setTopicId(UuidBytes.of(partition.topicId()))
                                .setPartition(partition.partition())
                                .setOffset(commit.offset())
                                .setLeaderEpoch(commit.leaderEpoch())
                                .setMetadata(commit.metadata())
                                .setAuthor(commit.author().text()));
        return proto.build();
    }

    static TransactionalOffsets decode(AddPendingOffsetsRequest proto) {
        Map<TopicIdPartition, Commit> commits = new HashMap<>();
        for (CommittedOffsetRecord one : proto.getOffsetsList()) {
            commits.put(
                    new TopicIdPartition(
                            UuidBytes.parse(one.getTopicId(), "topic_id"), one.getPartition()),
                    new Commit(
                            one.getOffset(),
                            one.getLeaderEpoch(),
                            one.getMetadata(),
                            OffsetAuthor.parse(one.getAuthor())));
        }
        // Only Kafka's requests ask for exact errors, and they are never forwarded.
        return new TransactionalOffsets(
                proto.getTransactionalId(),
                proto.getProducerId(),
                proto.getGroupId(),
                new MemberIdentity(proto.getMemberId(), proto.getInstanceId()),
                proto.getGeneration(),
                commits,
                proto.getStrict(),
                /* exactErrors= */ false);
    }

    static WriteGroupMarkerRequest encode(String groupId, Marker marker) {
        return WriteGroupMarkerRequest.newBuilder()
                .setGroupId(groupId)
                .setTransaction(TransactionCodec.encode(marker.transaction()))
                .setProducerEpoch(marker.epoch())
                .setCommit(marker.commit())
                .setEpochBumped(marker.epochBumped())
                .build();
    }

    static Marker decode(WriteGroupMarkerRequest proto) {
        return new Marker(
                TransactionCodec.decode(proto.getTransaction()),
                (short) proto.getProducerEpoch(),
                proto.getCommit(),
                proto.getEpochBumped());
    }
}
