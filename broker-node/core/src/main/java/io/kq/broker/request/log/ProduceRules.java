package io.kq.broker.request.log;

import io.kq.broker.partition.ack.Acks;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.record.RecordBatchHeader;

/** The checks on a produced batch that depend on the protocol, mainly for acks=0 and acks=1. */
public enum ProduceRules {

    /**
     * Never acknowledges a batch that consumers cannot see, or that a retry could duplicate: min
     * ISR applies to every acks value, and an idempotent producer needs acks=all.
     */
    GRPC,

    /** As in Kafka, acks 0 and 1 are accepted below min ISR, and from idempotent producers. */
    KAFKA;

    /**
     * Checks a batch by its header, before it is routed.
     *
     * @param hasTransactionalId whether its request has one
     * @throws RejectedException INVALID_ARGUMENT, PERMISSION_DENIED
     */
    public void check(RecordBatchHeader header, Acks acks, boolean hasTransactionalId) {
        if (header.isControl()) {
            throw new RejectedException(
                    ErrorCode.INVALID_ARGUMENT, "clients cannot write control batches");
        }
        if (header.isTransactional()) {
            checkTransactional(header, hasTransactionalId);
        } else if (hasTransactionalId && this == GRPC) {
            throw new RejectedException(
                    ErrorCode.INVALID_ARGUMENT,
                    "a packed batch with a transactional id needs the transactional attribute");
        }
        if (header.isIdempotent()) {
            checkIdempotent(acks);
        }
    }

    private void checkTransactional(RecordBatchHeader header, boolean hasTransactionalId) {
        if (!hasTransactionalId) {
            String problem = "a transactional batch needs a transactional id";
            // Kafka treats a missing id as one that nobody is authorized for.
            throw this == GRPC
                    ? new RejectedException(ErrorCode.INVALID_ARGUMENT, problem)
                    : new RejectedException(ErrorCode.PERMISSION_DENIED, problem)
                            .with("resource_type", "transactional_id");
        }
        if (!header.isIdempotent() || header.producerEpoch() < 0) {
            throw new RejectedException(
                    ErrorCode.INVALID_ARGUMENT,
                    "a transactional batch needs a producer id and epoch");
        }
    }

    /**
     * Checks the acks of an idempotent producer.
     *
     * @throws RejectedException INVALID_ARGUMENT
     */
    public void checkIdempotent(Acks acks) {
        if (this == GRPC && acks != Acks.ALL) {
            throw new RejectedException(
                    ErrorCode.INVALID_ARGUMENT, "an idempotent producer needs acks=all");
        }
    }

    boolean needsMinIsr(Acks acks) {
        return this == GRPC || acks == Acks.ALL;
    }
}
