package io.kq.broker.kafka;

import io.kq.kafka.shaded.common.protocol.ApiMessage;
import io.kq.protocol.RejectedException;
import java.util.concurrent.CompletionStage;

/**
 * Serves one Kafka API: translates its request for the request layer, and the result back. One
 * instance serves all connections, each of which calls it on its own event loop.
 *
 * <p>A connection runs one request at a time, as Kafka does, except for {@linkplain
 * ServedApi#pipelined() pipelined} ones. It sends responses in request order.
 *
 * @param <Q> the request's generated class, such as {@code FetchRequestData}
 */
public interface ApiHandler<Q extends ApiMessage> {

    /**
     * The API and the versions to advertise. Called when the first Kafka client connects. Build the
     * value here and not in a static field: initializing {@code ApiKeys} loads hundreds of classes,
     * which a node without Kafka clients does not need.
     */
    ServedApi<Q> api();

    /**
     * Starts the request without blocking. The stage may complete on any thread, and must complete
     * even if the client disconnects.
     *
     * <p>A generated class refuses to serialize a field that the request's version lacks, unless
     * the field is ignorable or has its default value. Set such fields by version.
     */
    CompletionStage<Reply> handle(KafkaRequest<Q> request);

    /**
     * The reply when {@link #handle} throws or its stage fails. Any exception other than a
     * rejection is logged as a bug and arrives here as an indefinite INTERNAL.
     */
    default Reply rejected(KafkaRequest<Q> request, RejectedException rejection) {
        return request.errorReply(api().errors().of(rejection), rejection.getMessage());
    }
}
