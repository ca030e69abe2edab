package io.kq.broker.kafka.transaction;

import io.kq.broker.kafka.KafkaRequest;
import io.kq.broker.kafka.Reply;
import io.kq.broker.kafka.group.GroupErrors;
import io.kq.kafka.shaded.common.protocol.Errors;
import io.kq.protocol.RejectedException;

/** The errors of a transactional producer's requests to its coordinator. */
final class ProducerErrors {

    private ProducerErrors() {}

    /** Versions before KIP-588 know a fenced producer only as INVALID_PRODUCER_EPOCH. */
    static Errors of(RejectedException rejection, boolean knowsProducerFenced) {
        Errors error = GroupErrors.of(rejection);
        return error == Errors.INVALID_PRODUCER_EPOCH && knowsProducerFenced
                ? Errors.PRODUCER_FENCED
                : error;
    }

    /** The reply to a request that is rejected as a whole. */
    static Reply reply(
            KafkaRequest<?> request,
            RejectedException rejection,
            int firstVersionWithProducerFenced) {
        Errors error = of(rejection, request.version() >= firstVersionWithProducerFenced);
        return request.errorReply(error, rejection.getMessage());
    }
}
