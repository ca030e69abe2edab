package io.kq.broker.rpc.transaction;

import io.kq.broker.request.group.GroupLimits;
import io.kq.broker.request.group.GroupOffsets;
import io.kq.broker.request.transaction.TransactionAdmin;
import io.kq.broker.request.transaction.TransactionalProducer;
import io.kq.metadata.classic.MemberIdentity;
import io.kq.metadata.transaction.ProducerEpoch;
import io.kq.metadata.transaction.TransactionState;
import io.kq.metadata.transaction.TransactionStatus;
import io.kq.protocol.SortedCopy;
import io.kq.v1.ListTransactionsRequest;
import io.kq.v1.SendTransactionOffsetsRequest;
import io.kq.v1.TransactionOutcome;
import io.kq.v1.TransactionSummary;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.Collectors;

/** Converts the messages of {@link TransactionService}. Invalid ones throw INVALID_ARGUMENT. */
final class TransactionMessages {

    private TransactionMessages() {}

    static TransactionalProducer producer(io.kq.v1.TransactionalProducer producer) {
        int epoch = producer.getProducerEpoch();
        if (epoch < 0 || epoch > Short.MAX_VALUE) {
            throw GroupLimits.invalid(
                    "producer_epoch",
                    "producer_epoch must be 0 to " + Short.MAX_VALUE + ", not " + epoch);
        }
        return new TransactionalProducer(
                producer.getTransactionalId(),
                new ProducerEpoch(producer.getProducerId(), (short) epoch),
                true);
    }

    static io.kq.v1.TransactionalProducer producer(String id, ProducerEpoch producer) {
        return io.kq.v1.TransactionalProducer.newBuilder()
                .setTransactionalId(id)
                .setProducerId(producer.id())
                .setProducerEpoch(producer.epoch())
                .build();
    }

    static GroupOffsets.Requester consumer(SendTransactionOffsetsRequest request) {
        String memberId = request.getMemberId();
        return new GroupOffsets.Requester(
                request.getGroup(),
                new MemberIdentity(memberId, ""),
                memberId.isEmpty() ? -1 : request.getMemberEpoch());
    }

    static boolean commits(TransactionOutcome outcome) {
        return switch (outcome) {
            case TRANSACTION_OUTCOME_COMMIT -> true;
            case TRANSACTION_OUTCOME_ABORT -> false;
            case TRANSACTION_OUTCOME_UNSPECIFIED, UNRECOGNIZED ->
                    throw GroupLimits.invalid("outcome", "outcome must be commit or abort");
        };
    }

    static TransactionAdmin.Filter filter(ListTransactionsRequest request) {
        return new TransactionAdmin.Filter(
                request.getStatesList().stream()
                        .map(TransactionMessages::state)
                        .collect(Collectors.toSet()),
                SortedCopy.setOf(request.getProducerIdsList()),
                Optional.empty(),
                request.getTransactionalIdPattern());
    }

    static TransactionSummary summary(String id, TransactionStatus status, int coordinatorId) {
        return TransactionSummary.newBuilder()
                .setTransactionalId(id)
                .setState(state(status.state()))
                .setProducerId(status.producer().id())
                .setProducerEpoch(status.producer().epoch())
                .setTimeoutMs(status.timeoutMillis())
                .setStartedAtMs(status.startedAtMillis())
                .setCoordinatorId(coordinatorId)
                .build();
    }

    private static TransactionState state(io.kq.v1.TransactionState wanted) {
        return Arrays.stream(TransactionState.values())
                .filter(state -> state(state) == wanted)
                .findFirst()
                .orElseThrow(() -> GroupLimits.invalid("states", "states has an unknown value"));
    }

    private static io.kq.v1.TransactionState state(TransactionState state) {
        return switch (state) {
            case EMPTY -> io.kq.v1.TransactionState.TRANSACTION_STATE_EMPTY;
            case ONGOING -> io.kq.v1.TransactionState.TRANSACTION_STATE_ONGOING;
            case PREPARE_COMMIT -> io.kq.v1.TransactionState.TRANSACTION_STATE_PREPARE_COMMIT;
            case PREPARE_ABORT -> io.kq.v1.TransactionState.TRANSACTION_STATE_PREPARE_ABORT;
            case COMPLETE_COMMIT -> io.kq.v1.TransactionState.TRANSACTION_STATE_COMPLETE_COMMIT;
            case COMPLETE_ABORT -> io.kq.v1.TransactionState.TRANSACTION_STATE_COMPLETE_ABORT;
        };
    }
}
