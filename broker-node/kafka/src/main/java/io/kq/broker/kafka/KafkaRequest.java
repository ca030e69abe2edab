package io.kq.broker.kafka;

import io.kq.broker.request.RequestContext;
import io.kq.kafka.shaded.common.protocol.ApiMessage;
import io.kq.kafka.shaded.common.protocol.Errors;
import java.time.Duration;

/** One decoded request, as its handler sees it. Any thread, except where noted. */
public interface KafkaRequest<Q extends ApiMessage> {

    /**
     * The request's fields. Records in it ({@code MemoryRecords}) are writable views of the
     * connection's buffer. They stay valid until the handler's stage completes, even if the client
     * disconnects, and not afterwards. All other fields are copies.
     */
    Q body();

    /** The API version, which is in the handler's range. */
    short version();

    /** The version that the client sent: below {@link #version} if Kafka 4 has removed it. */
    default short sentVersion() {
        return version();
    }

    /** The size on the wire, without the length prefix. */
    int sizeBytes();

    /** The principal, client id and address, for the request layer. */
    RequestContext context();

    /** The connection that it arrived on. */
    KafkaConnection connection();

    /**
     * Runs {@code action} on the connection's event loop if the client disconnects or the node
     * stops before the handler's stage completes. A handler that waits, such as a long poll, uses
     * it to complete early. For Metadata it also runs when the client's next request arrives. Call
     * it from {@link ApiHandler#handle}.
     */
    void onCancel(Runnable action);

    /**
     * The request is meant to wait for up to this long, as a long poll does. Only the time beyond
     * counts as a stall. Call it from {@link ApiHandler#handle}.
     */
    default void expectWait(Duration wait) {}

    /**
     * Kafka's own response for a request that fails as a whole, valid at this version. A request
     * that has no response (Produce with acks=0) gets a disconnect, which makes the client refresh
     * its metadata.
     */
    Reply errorReply(Errors error, String message);
}
