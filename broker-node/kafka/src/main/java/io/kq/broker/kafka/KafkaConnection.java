package io.kq.broker.kafka;

import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Supplier;
import javax.net.ssl.SSLSession;

/** A client's connection, as handlers see it. Any thread, except where noted. */
public interface KafkaConnection {

    /**
     * The listener that accepted it, as brokers name their endpoints: {@code CLIENT} for the
     * default one. Responses give each broker's address on that listener.
     */
    String listenerName();

    /** The client's address. */
    InetSocketAddress remoteAddress();

    /** The TLS session; empty on a plaintext connection. */
    Optional<SSLSession> tlsSession();

    /**
     * The event loop, for timers and for continuing on the handler's thread. A task submitted from
     * a handler runs after all requests that arrived in the same read have started.
     */
    ScheduledExecutorService eventLoop();

    /**
     * This connection's instance of {@code type}, created on first use. If it is {@link
     * AutoCloseable}, it is closed on the event loop after the connection has closed and its last
     * request has completed. Event loop only.
     */
    <T> T state(Class<T> type, Supplier<T> create);

    /** Closes the connection without sending pending responses. The reason is logged. */
    void disconnect(String reason);
}
