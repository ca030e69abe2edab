package io.kq.broker.clients;

/** Receives what a client does. Called for every request, so it takes no lock. Any thread. */
public interface ClientActivity {

    /** For callers that are not tracked. */
    ClientActivity NONE = new ClientActivity() {};

    /** Bytes of requests. */
    default void received(long bytes) {}

    /** Bytes of responses. */
    default void sent(long bytes) {}

    /** The client writes to a topic, as it is authorized to. */
    default void produces(String topic) {}

    /** The client reads a topic, as it is authorized to, even if there is no new record. */
    default void consumes(String topic) {}

    /** The same for a stream, which goes on reading without further requests. */
    default void subscribes(String topic) {}
}
