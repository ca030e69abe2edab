package io.kq.broker.net;

import org.jspecify.annotations.Nullable;

/** Counts Kafka connections and requests for the node's metrics. Any event loop. */
public interface KafkaTraffic {

    /** A connection turned out to be a Kafka connection. */
    void connected();

    /**
     * Once for each {@link #connected}.
     *
     * @param failure one of a fixed set of reasons; null for an orderly close
     */
    void disconnected(@Nullable String failure);

    /**
     * A handler has completed a request.
     *
     * @param api Kafka's name, such as {@code Produce}
     * @param failure kq's error code if the request was rejected as a whole
     */
    void completed(String api, long nanos, @Nullable String failure);
}
