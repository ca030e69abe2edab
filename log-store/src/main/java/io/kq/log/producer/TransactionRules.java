package io.kq.log.producer;

import io.kq.log.producer.AppendOrigin.Enlisted;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.record.RecordBatchHeader;
import io.kq.protocol.record.TransactionMarker;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Which batches and markers a leader appends, given what it knows of their producer (ADR 68). Pure.
 *
 * @param known null: the producer is unknown
 * @param open whether its transaction is open in this log
 * @param inherited whether it has written only to the topic that this one was restored from
 */
record TransactionRules(@Nullable ProducerState known, boolean open, boolean inherited) {

    /**
     * Whether a transactional batch adds to the transaction that is open. An inherited one has
     * ended, and only waits for its marker from the remote tier.
     */
    boolean continues(RecordBatchHeader header) {
        return open && !inherited && known != null && known.epoch() == header.producerEpoch();
    }

    /**
     * Whether the log has every later marker of the producer. One of its batches proves that, and a
     * marker does not: it may be a late copy, in a log that starts after newer ones.
     */
    boolean hasLaterMarkers() {
        return known != null && !known.lastBatches().isEmpty();
    }

    /**
     * Checks a batch that is new and in sequence.
     *
     * @throws RejectedException INVALID_TXN_STATE, OUT_OF_ORDER_SEQUENCE, NOT_ENOUGH_REPLICAS
     */
    void check(RecordBatchHeader header, AppendOrigin origin) {
        if (!header.isTransactional()) {
            if (open) {
                throw invalid(
                        header, "has an open transaction, but the batch is not transactional");
            }
            return;
        }
        if (continues(header)) {
            return;
        }
        // The outcome of this batch must not become that of the older records. Retriable, because
        // this leader may be deposed; if the marker was lost, the batch's own abort ends them.
        if (open) {
            throw new RejectedException(
                    ErrorCode.NOT_ENOUGH_REPLICAS,
                    "this leader has no marker for an earlier transaction of producer "
                            + header.producerId());
        }
        if (!(origin instanceof Enlisted enlisted)) {
            throw invalid(header, "sent a batch of a transaction that has ended");
        }
        // If the marker came first, nothing would ever end what this batch opens. Retriable,
        // because a deposed coordinator confirms the old number for the producer's next
        // transaction. The current one rejects the retry if the producer has no open transaction.
        if (enlisted.transactionNumber() <= lastNumber()) {
            throw new RejectedException(
                    ErrorCode.NOT_ENOUGH_REPLICAS,
                    "the coordinator confirmed a transaction of producer "
                            + header.producerId()
                            + " that has ended");
        }
        if (enlisted.mayBeStale() && !hasLaterMarkers()) {
            throw new RejectedException(
                    ErrorCode.NOT_ENOUGH_REPLICAS,
                    "this leader needs a new confirmation for producer " + header.producerId());
        }
        boolean isFirst = known == null || inherited || known.lastBatches().isEmpty();
        if (isFirst && header.baseSequence() > enlisted.firstSequenceMax()) {
            throw ProducerTable.outOfOrder(header, "sequence " + enlisted.firstSequenceMax());
        }
    }

    /**
     * A copy of an earlier marker could end the producer's next transaction. The log lacks the
     * first copy if it starts after it.
     *
     * @param epochBumped a transaction in the marker's own epoch is a later one
     * @param openNumber the number of the open transaction, or a lower one
     */
    Optional<TransactionMarker> fromCoordinator(
            TransactionMarker marker, boolean epochBumped, int openNumber) {
        int recordsEpoch = marker.producerEpoch() - (epochBumped ? 1 : 0);
        boolean precedesOpen =
                open
                        && known != null
                        && (recordsEpoch < known.epoch() || marker.coordinatorEpoch() < openNumber);
        return marker.coordinatorEpoch() > lastNumber() && !precedesOpen
                ? Optional.of(marker)
                : Optional.empty();
    }

    /**
     * The marker for an operator's abort; empty if no transaction is open. It repeats the last
     * number, so that the coordinator's next marker still counts as new.
     *
     * @throws RejectedException FENCED_PRODUCER_EPOCH, TRANSACTION_COORDINATOR_FENCED: the operator
     *     has seen another transaction than the one that is open
     */
    Optional<TransactionMarker> fromOperator(TransactionMarker abort) {
        if (known != null && abort.producerEpoch() != known.epoch()) {
            throw new RejectedException(
                    ErrorCode.FENCED_PRODUCER_EPOCH,
                    "producer "
                            + abort.producerId()
                            + " has epoch "
                            + known.epoch()
                            + ", not "
                            + abort.producerEpoch());
        }
        if (abort.coordinatorEpoch() < lastNumber()) {
            throw new RejectedException(
                    ErrorCode.TRANSACTION_COORDINATOR_FENCED,
                    "producer "
                            + abort.producerId()
                            + " has coordinator epoch "
                            + lastNumber()
                            + ", not "
                            + abort.coordinatorEpoch());
        }
        return open
                ? Optional.of(
                        new TransactionMarker(
                                abort.producerId(),
                                abort.producerEpoch(),
                                false,
                                Math.max(0, lastNumber())))
                : Optional.empty();
    }

    /**
     * A marker that replaces a lost one. On the explicit path the producer's next transaction
     * continues the open one, and its records must not get the earlier outcome.
     *
     * @throws RejectedException INVALID_TXN_STATE: the producer has written since the loss
     */
    TransactionMarker fromTier(TransactionMarker marker, long endOffset) {
        if (!open
                || known == null
                || known.epoch() != marker.producerEpoch()
                || known.lastOffset() >= endOffset) {
            throw new RejectedException(
                    ErrorCode.INVALID_TXN_STATE,
                    "the uploaded transaction of producer "
                            + marker.producerId()
                            + " has ended, or has been continued");
        }
        return marker;
    }

    private int lastNumber() {
        return known == null ? ProducerState.NO_COORDINATOR_EPOCH : known.coordinatorEpoch();
    }

    private static RejectedException invalid(RecordBatchHeader header, String problem) {
        return new RejectedException(
                ErrorCode.INVALID_TXN_STATE,
                "producer "
                        + header.producerId()
                        + " epoch "
                        + header.producerEpoch()
                        + " "
                        + problem);
    }
}
