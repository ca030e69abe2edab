package io.kq.broker.kafka.security;

import io.kq.broker.kafka.ApiHandler;
import io.kq.broker.kafka.KafkaRequest;
import io.kq.broker.kafka.Reply;
import io.kq.broker.kafka.ServedApi;
import io.kq.broker.request.admin.Propagation;
import io.kq.kafka.shaded.common.protocol.ApiMessage;
import io.kq.protocol.RejectedException;
import java.util.List;
import java.util.concurrent.CompletionStage;

/**
 * Holds back the reply to a change until the other brokers have it. A Kafka client may connect to
 * any of them next, and it does not retry a denial or a failed login.
 */
record PropagatedChange<Q extends ApiMessage>(ApiHandler<Q> change, Propagation propagation)
        implements ApiHandler<Q> {

    @Override
    public ServedApi<Q> api() {
        return change.api();
    }

    @Override
    public CompletionStage<Reply> handle(KafkaRequest<Q> request) {
        return change.handle(request)
                .thenCompose(reply ->
                        propagation.await(request.context(), List.of()).thenApply(done -> reply));
    }

    @Override
    public Reply rejected(KafkaRequest<Q> request, RejectedException rejection) {
        return change.rejected(request, rejection);
    }
}
