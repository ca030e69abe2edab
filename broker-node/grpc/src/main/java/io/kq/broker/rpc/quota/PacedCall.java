package io.kq.broker.rpc.quota;

import com.google.protobuf.MessageLite;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCall.Listener;
import io.grpc.Status;
import io.kq.broker.quota.Spender;
import io.kq.protocol.quota.QuotaKind;
import io.kq.protocol.rpc.FrameBody;
import io.kq.protocol.rpc.OutgoingFrame;
import io.kq.protocol.rpc.ProduceFrame;
import io.kq.v1.LogServiceGrpc;
import io.kq.v1.ProduceOnceResponse;
import io.kq.v1.ProduceResponse;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * A call that writes or reads records. While its client owes bytes, its next message is not read;
 * of a stream that reads records, messages are read on, but it counts as not ready to be sent any.
 * Flow control does the rest: the client's own buffers fill up, and nothing more is held here.
 *
 * <p>Services behind it must take {@code onReady} on any thread.
 */
final class PacedCall<Q, A> extends SimpleForwardingServerCall<Q, A> {

    private static final String PRODUCE = LogServiceGrpc.getProduceMethod().getFullMethodName();

    private static final long MILLIS_MAX = Duration.ofDays(1).toMillis();

    private final boolean writes;
    private final Spender spender;
    private final Pauses pauses;

    /** gRPC takes them from one thread at a time. */
    private final Object answers = new Object();

    /** Guarded by {@link #answers}. */
    private boolean closed;

    /** Somebody will look whether it may be sent more. */
    private final AtomicBoolean watched = new AtomicBoolean();

    private volatile @Nullable Listener<Q> listener;
    private volatile boolean over;

    PacedCall(ServerCall<Q, A> call, QuotaKind kind, Spender spender, Pauses pauses) {
        super(call);
        this.writes = kind == QuotaKind.PRODUCER_BYTE_RATE;
        this.spender = spender;
        this.pauses = pauses;
    }

    /** The service's listener, as the call is to use it. */
    Listener<Q> listenWith(Listener<Q> services) {
        listener = services;
        return new Counting(services);
    }

    private boolean isReadingStream() {
        return !writes && !getMethodDescriptor().getType().serverSendsOneMessage();
    }

    @Override
    public void request(int count) {
        long waitNanos = isReadingStream() || over ? 0 : spender.waitNanos();
        if (waitNanos == 0) {
            super.request(count);
        } else {
            tell(waitNanos);
            pauses.pause(waitNanos, () -> request(count));
        }
    }

    /** A producer that knows why nobody answers leaves nobody for it. On any thread. */
    @SuppressWarnings("unchecked") // the answers of this method
    private void tell(long waitNanos) {
        if (!getMethodDescriptor().getFullMethodName().equals(PRODUCE)) {
            return;
        }
        ProduceResponse pause =
                ProduceResponse.newBuilder().setThrottleTimeMs(millis(waitNanos)).build();
        synchronized (answers) {
            if (!closed && super.isReady()) {
                super.sendMessage((A) pause);
            }
        }
    }

    private static int millis(long waitNanos) {
        return (int) Math.min(MILLIS_MAX, waitNanos / 1_000_000 + 1);
    }

    /** Who calls once and again is told when his next call will be read. */
    @SuppressWarnings("unchecked") // the same type
    private A withPause(A message) {
        long waitNanos = message instanceof ProduceOnceResponse ? spender.waitNanos() : 0;
        return waitNanos == 0
                ? message
                : (A)
                        ((ProduceOnceResponse) message)
                                .toBuilder().setThrottleTimeMs(millis(waitNanos)).build();
    }

    @Override
    public boolean isReady() {
        if (!super.isReady()) {
            return false;
        }
        long waitNanos = isReadingStream() ? spender.waitNanos() : 0;
        if (waitNanos == 0) {
            return true;
        }
        if (watched.compareAndSet(false, true)) {
            pauses.pause(waitNanos, this::lookAgain);
        }
        return false;
    }

    private void lookAgain() {
        watched.set(false);
        Listener<Q> known = listener;
        if (!over && known != null) {
            known.onReady();
        }
    }

    @Override
    public void sendMessage(A message) {
        if (!writes && spender.isBound()) {
            spender.spend((double) sizeBytes(message));
        }
        A told = withPause(message);
        synchronized (answers) {
            super.sendMessage(told);
        }
    }

    @Override
    public void close(Status status, Metadata trailers) {
        synchronized (answers) {
            closed = true;
            super.close(status, trailers);
        }
    }

    private static long sizeBytes(Object message) {
        if (message instanceof ProduceFrame frame) {
            return frame.sizeBytes();
        }
        if (message instanceof OutgoingFrame<?> frame) {
            return frame.parts().stream().mapToLong(PacedCall::sizeBytes).sum();
        }
        return ((MessageLite) message).getSerializedSize();
    }

    private static long sizeBytes(OutgoingFrame.Part<?> part) {
        FrameBody body = part.body();
        return part.head().getSerializedSize() + (body == null ? 0L : body.sizeBytes());
    }

    private void end() {
        over = true;
        spender.close();
    }

    /** Counts what comes in. */
    private final class Counting extends SimpleForwardingServerCallListener<Q> {

        Counting(Listener<Q> services) {
            super(services);
        }

        @Override
        public void onMessage(Q message) {
            if (writes && spender.isBound()) {
                spender.spend((double) sizeBytes(message));
            }
            super.onMessage(message);
        }

        @Override
        public void onCancel() {
            end();
            super.onCancel();
        }

        @Override
        public void onComplete() {
            end();
            super.onComplete();
        }
    }
}
