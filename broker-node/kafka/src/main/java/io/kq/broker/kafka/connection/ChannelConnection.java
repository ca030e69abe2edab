package io.kq.broker.kafka.connection;

import io.kq.broker.kafka.KafkaConnection;
import io.kq.runtime.Bugs;
import io.kq.runtime.Invariant;
import io.netty.channel.Channel;
import io.netty.handler.ssl.SslHandler;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javax.net.ssl.SSLSession;

/** A Netty channel as handlers see it, with the state that they keep for it. */
final class ChannelConnection implements KafkaConnection {

    private final Channel channel;
    private final String listenerName;
    private final InetSocketAddress remoteAddress;
    private final Optional<SSLSession> tlsSession;
    private final Consumer<String> disconnect;
    private final Map<Class<?>, Object> states = new HashMap<>();

    /** Of the latest request, for the log. */
    private String clientId = "";

    /**
     * A view of an open channel.
     *
     * @param disconnect runs on the event loop, with a handler's reason
     */
    ChannelConnection(Channel channel, String listenerName, Consumer<String> disconnect) {
        this.channel = channel;
        this.listenerName = listenerName;
        this.remoteAddress =
                channel.remoteAddress() instanceof InetSocketAddress address
                        ? address
                        : new InetSocketAddress(0);
        this.tlsSession =
                Optional.ofNullable(channel.pipeline().get(SslHandler.class))
                        .map(tls -> tls.engine().getSession());
        this.disconnect = disconnect;
    }

    @Override
    public String listenerName() {
        return listenerName;
    }

    @Override
    public InetSocketAddress remoteAddress() {
        return remoteAddress;
    }

    @Override
    public Optional<SSLSession> tlsSession() {
        return tlsSession;
    }

    @Override
    public ScheduledExecutorService eventLoop() {
        return channel.eventLoop();
    }

    @Override
    public <T> T state(Class<T> type, Supplier<T> create) {
        Invariant.check(channel.eventLoop().inEventLoop(), "not on the connection's event loop");
        Object state = states.get(type);
        if (state == null) {
            // Not computeIfAbsent: one state may ask for another while it is created.
            state = create.get();
            states.put(type, state);
        }
        return type.cast(state);
    }

    @Override
    public void disconnect(String reason) {
        run(() -> disconnect.accept(reason));
    }

    /**
     * Runs a task on the event loop, at once if this is its thread.
     *
     * @return false if the event loop has stopped, which closed the connection
     */
    boolean run(Runnable task) {
        if (!channel.eventLoop().inEventLoop()) {
            return submit(task);
        }
        task.run();
        return true;
    }

    /** The same, but never within the caller's stack. */
    boolean submit(Runnable task) {
        try {
            channel.eventLoop().execute(task);
            return true;
        } catch (RejectedExecutionException stopped) {
            return false;
        }
    }

    String clientId() {
        return clientId;
    }

    void clientId(String latest) {
        clientId = latest;
    }

    void closeStates() {
        for (Object state : Map.copyOf(states).values()) {
            try {
                if (state instanceof AutoCloseable closeable) {
                    closeable.close();
                }
            } catch (Exception bug) {
                Bugs.report("Failed to close the state of a Kafka connection", bug);
            }
        }
        states.clear();
    }
}
