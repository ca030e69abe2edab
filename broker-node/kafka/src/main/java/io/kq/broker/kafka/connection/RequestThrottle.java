package io.kq.broker.kafka.connection;

import io.kq.broker.kafka.Reply;
import io.kq.broker.request.RequestContext;
import io.kq.broker.request.RequestTime;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import io.kq.kafka.shaded.common.protocol.ApiMessage;
import java.time.Duration;

/** Applies {@code request_percentage} to the requests of any API. */
final class RequestThrottle {

    private RequestThrottle() {}

    /** The APIs that can precede authentication are exempt: their principal is not known. */
    static RequestTime open(ApiKeys api, RequestContext context) {
        boolean exempt =
                api == ApiKeys.API_VERSIONS
                        || api == ApiKeys.SASL_HANDSHAKE
                        || api == ApiKeys.SASL_AUTHENTICATE;
        return exempt ? RequestTime.EXEMPT : context.requestTime();
    }

    /**
     * The reply with the longer of its own throttle and that of the quota. As in Kafka, a request
     * without a response is not throttled.
     */
    static Reply apply(RequestTime time, Reply reply, ApiKeys api, short version) {
        Duration throttle = reply.body().isPresent() ? time.throttle() : Duration.ZERO;
        if (throttle.compareTo(reply.throttle()) <= 0) {
            return reply;
        }
        if (api.messageType.responseSchemas()[version].get("throttle_time_ms") != null) {
            setThrottleTime(reply.body().orElseThrow(), (int) throttle.toMillis());
        }
        return reply.throttled(throttle);
    }

    /** Kafka's generated response classes have this setter, but no interface for it. */
    private static void setThrottleTime(ApiMessage body, int millis) {
        try {
            body.getClass().getMethod("setThrottleTimeMs", int.class).invoke(body, millis);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(body.getClass() + " has no throttle time", e);
        }
    }
}
