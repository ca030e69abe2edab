package io.kq.broker.rpc;

import com.google.protobuf.MessageLite;
import io.grpc.Channel;
import io.grpc.MethodDescriptor;
import io.kq.runtime.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import org.jspecify.annotations.Nullable;

/**
 * Sends unary calls to one node over a shared stream. A call never waits for that stream: while it
 * is opening, broken or congested, or if the node is too old to serve it, the call is an ordinary
 * one. Any thread; never blocks.
 */
public final class CallMultiplexer implements AutoCloseable {

    static final Duration REOPEN_INTERVAL = Duration.ofSeconds(1);

    private final Channel channel;
    private final ScheduledExecutorService timers;
    private final Clock clock;

    // Guarded by this.
    private @Nullable MultiplexedStream stream;
    private long openedNanos;
    private boolean closed;

    /** The first call opens the stream. */
    public CallMultiplexer(Channel channel, ScheduledExecutorService timers, Clock clock) {
        this.channel = channel;
        this.timers = timers;
        this.clock = clock;
    }

    /** As {@link UnaryCall#ask}. */
    public <Q extends MessageLite, A> CompletableFuture<A> ask(
            MethodDescriptor<Q, A> method, Q request, Duration timeout) {
        return stream()
                .flatMap(open -> open.tryAsk(method, request, timeout))
                .orElseGet(() -> UnaryCall.ask(channel, method, request, timeout));
    }

    private synchronized Optional<MultiplexedStream> stream() {
        if (!closed && (stream == null || (stream.hasEnded() && mayReopen()))) {
            openedNanos = clock.nanoTime();
            stream = MultiplexedStream.open(channel, timers);
        }
        return Optional.ofNullable(stream);
    }

    private boolean mayReopen() {
        return clock.nanoTime() - openedNanos >= REOPEN_INTERVAL.toNanos();
    }

    /** Ends the stream, which would keep a channel that is shutting down alive. */
    @Override
    public void close() {
        MultiplexedStream last;
        synchronized (this) {
            closed = true;
            last = stream;
        }
        if (last != null) {
            last.cancel();
        }
    }
}
