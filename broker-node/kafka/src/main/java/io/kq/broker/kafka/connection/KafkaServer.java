package io.kq.broker.kafka.connection;

import io.kq.broker.health.OutdatedClients;
import io.kq.broker.kafka.ApiHandler;
import io.kq.broker.kafka.Authenticator;
import io.kq.broker.net.KafkaAcceptor;
import io.kq.broker.net.KafkaTraffic;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import io.kq.runtime.Clock;
import io.kq.runtime.Threads;
import io.kq.runtime.work.PendingRequests;
import io.kq.runtime.work.WorkAge;
import io.netty.channel.Channel;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.util.concurrent.ImmediateEventExecutor;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Serves the connections that were detected as Kafka's, on their event loops. Any thread. */
public final class KafkaServer implements KafkaAcceptor, AutoCloseable {

    /** For the responses to the requests that are in progress when the node stops. */
    private static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(1);

    /** Bounds the copies that wait for a client that does not read. */
    private static final WriteBufferWaterMark WAITING_BYTES =
            new WriteBufferWaterMark(128 << 10, 256 << 10);

    private final ServerContext context;
    private final Supplier<ApiTable> loader;
    private final ChannelGroup channels = new DefaultChannelGroup(ImmediateEventExecutor.INSTANCE);

    /** Null until the first connection. Guarded by this. */
    private @Nullable CompletableFuture<ApiTable> apis;

    private volatile boolean closed;

    /**
     * A server without connections.
     *
     * @param handlers of all APIs but ApiVersions
     */
    public KafkaServer(
            ConnectionLimits limits,
            List<ApiHandler<?>> handlers,
            Authenticator authenticator,
            Features features,
            KafkaTraffic traffic,
            OutdatedClients outdatedClients,
            Clock clock) {
        RequestMemory memory = new RequestMemory(limits.inflightBytesMax(), clock);
        this.context =
                new ServerContext(
                        limits,
                        authenticator,
                        memory,
                        traffic,
                        new CloseLog(clock),
                        outdatedClients,
                        new TimeoutChecks(),
                        new PendingRequests(clock),
                        clock);
        this.loader = () -> new ApiTable(handlers, features);
    }

    @Override
    public void accept(Channel channel, String listenerName) {
        channel.config().setWriteBufferWaterMark(WAITING_BYTES);
        ConnectionHandler handler = new ConnectionHandler(context, apis(), channel, listenerName);
        channel.pipeline().addLast(handler);
        channels.add(channel);
        if (closed) {
            handler.drain();
        }
    }

    /** Kafka's classes are loaded for the first client, so that other nodes start without them. */
    synchronized CompletableFuture<ApiTable> apis() {
        if (apis == null) {
            apis =
                    CompletableFuture.supplyAsync(
                            loader, task -> Threads.named("kq-kafka-init").newThread(task).start());
        }
        return apis;
    }

    /** Does most of the class loading that the first client would wait for. Blocking. */
    public static void loadProtocol() {
        var _ = ApiKeys.values();
    }

    /** Applies a changed {@link ConnectionLimits#inflightBytesMax}. */
    public void resizeMemory(long inflightBytesMax) {
        context.memory().resize(inflightBytesMax);
    }

    /** The request that has waited longest for its handler. */
    public Optional<WorkAge> oldestRequest() {
        return context.pending().oldest();
    }

    /** The memory that requests and responses are charged for. */
    long usedBytes() {
        return context.memory().usedBytes();
    }

    /** Closes each connection after its pending responses, or after a timeout. Blocking. */
    @Override
    public void close() {
        closed = true;
        for (Channel channel : channels) {
            ConnectionHandler handler = channel.pipeline().get(ConnectionHandler.class);
            if (handler != null) {
                handler.drain();
            }
        }
        if (!channels.newCloseFuture().awaitUninterruptibly(DRAIN_TIMEOUT.toMillis())) {
            channels.close().awaitUninterruptibly(DRAIN_TIMEOUT.toMillis());
        }
        context.memory().close();
    }
}
