package io.kq.broker.rpc.server;

import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.kq.runtime.Clock;
import io.kq.v1.ClusterServiceGrpc;
import io.kq.v1.WatchMetadataResponse;
import java.time.Duration;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Spreads the heartbeats of metadata watches over time. They fall due together, and a thousand
 * socket writes in a row keep produce requests waiting on the same event loops. Snapshots and
 * changes are never delayed. Any thread.
 */
final class HeartbeatPacer implements ServerInterceptor {

    /** Small beside the 2.5 s of silence after which a client gives up on its node. */
    static final Duration DELAY_MAX = Duration.ofMillis(250);

    static final Duration SLOT = Duration.ofMillis(5);
    static final int HEARTBEATS_PER_SLOT = 8;

    private static final long SLOTS = DELAY_MAX.dividedBy(SLOT);

    private final BiConsumer<Duration, Runnable> timers;
    private final Clock clock;

    /** Guarded by this. */
    private long burstStartNanos;

    /** Heartbeats since {@link #burstStartNanos}. Guarded by this. */
    private int burstSize;

    /**
     * @param timers runs a task after a delay, on any thread
     */
    HeartbeatPacer(BiConsumer<Duration, Runnable> timers, Clock clock) {
        this.timers = timers;
        this.clock = clock;
        this.burstStartNanos = clock.nanoTime();
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        String watch = ClusterServiceGrpc.getWatchMetadataMethod().getFullMethodName();
        boolean isWatch = watch.equals(call.getMethodDescriptor().getFullMethodName());
        return next.startCall(isWatch ? new PacedCall<>(call) : call, headers);
    }

    /** Fills one slot after the other; a burst that outgrows them starts over at the first. */
    private synchronized long nextDelayNanos() {
        long nowNanos = clock.nanoTime();
        if (nowNanos - burstStartNanos >= DELAY_MAX.toNanos()) {
            burstStartNanos = nowNanos;
            burstSize = 0;
        }
        long slot = (burstSize++ / HEARTBEATS_PER_SLOT) % SLOTS;
        return burstStartNanos + slot * SLOT.toNanos() - nowNanos;
    }

    /** Synchronized because the timer and the watch send from different threads. */
    private final class PacedCall<Q, A> extends SimpleForwardingServerCall<Q, A> {

        /** Superseded by any later message, whose version is at least as new. */
        private @Nullable A delayed;

        PacedCall(ServerCall<Q, A> call) {
            super(call);
        }

        @Override
        public synchronized void sendMessage(A message) {
            boolean isHeartbeat =
                    message instanceof WatchMetadataResponse response && response.hasHeartbeat();
            long delayNanos = isHeartbeat ? nextDelayNanos() : 0;
            if (delayNanos > 0) {
                delayed = message;
                timers.accept(Duration.ofNanos(delayNanos), this::sendDelayed);
            } else {
                delayed = null;
                super.sendMessage(message);
            }
        }

        private synchronized void sendDelayed() {
            A heartbeat = delayed;
            delayed = null;
            if (heartbeat != null && !isCancelled()) {
                super.sendMessage(heartbeat);
            }
        }

        @Override
        public synchronized void close(Status status, Metadata trailers) {
            delayed = null;
            super.close(status, trailers);
        }
    }
}
