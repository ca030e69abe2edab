package io.kq.broker.rpc.server;

import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Deadline;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.StatusRuntimeException;
import io.kq.broker.rpc.CallContext;
import io.kq.broker.rpc.CallTrace;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.rpc.CallHeaders;
import io.kq.protocol.rpc.RejectionCodec;
import io.kq.runtime.Bugs;
import io.kq.runtime.Clock;
import io.kq.runtime.work.PendingRequests;
import java.util.Objects;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/**
 * What all calls have in common: a refusal becomes its status; any other failure is a bug, logged
 * once and answered with INTERNAL without a word about kq's insides; work whose caller has given up
 * is not begun; the request id is echoed; each is counted when it is over.
 */
final class CallGuard implements ServerInterceptor {

    /** Why a call failed that its caller gave up, perhaps as its time was over. */
    private static final String CANCELLED = Status.Code.CANCELLED.name();

    private final CallCounts counts;
    private final Clock clock;
    private final boolean believing;

    /**
     * The guard of one port.
     *
     * @param believing whether callers are believed that they pass on what others asked for: other
     *     nodes, and this one's own console
     */
    CallGuard(CallCounts counts, Clock clock, boolean believing) {
        this.counts = counts;
        this.clock = clock;
        this.believing = believing;
    }

    @Override
    @SuppressWarnings("ReferenceEquality")
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        if (!believing) {
            headers.discardAll(CallHeaders.FORWARDED);
            headers.discardAll(CallHeaders.FORWARDED_FOR);
        }
        CallTrace trace = CallTrace.of(headers);
        GuardedCall<Q, A> guarded = new GuardedCall<>(call, trace, counts, clock);
        Deadline deadline = Context.current().getDeadline();
        if (deadline != null && deadline.isExpired()) {
            guarded.fail(
                    new RejectedException(
                            ErrorCode.DEADLINE_EXCEEDED, "the call's deadline had passed"));
            return new GuardedListener<>(new ServerCall.Listener<Q>() {}, guarded);
        }
        try {
            String forwarded = headers.get(CallHeaders.FORWARDED);
            Context context = trace.in(Context.current());
            if (forwarded != null) {
                context = context.withValue(CallContext.FORWARDED, forwarded);
            }
            ServerCall.Listener<Q> listener =
                    context == Context.current()
                            ? next.startCall(guarded, headers)
                            : Contexts.interceptCall(context, guarded, headers, next);
            return new GuardedListener<>(listener, guarded);
        } catch (RuntimeException failure) {
            guarded.fail(failure);
            return new GuardedListener<>(new ServerCall.Listener<Q>() {}, guarded);
        }
    }

    /** What the caller is told of a handler's failure. Any but a rejection is reported as a bug. */
    static RejectedException rejection(Throwable failure, String call) {
        Throwable cause = unwrapped(failure);
        if (cause instanceof RejectedException rejected) {
            return rejected;
        }
        Bugs.report("Failed to serve a request method=" + call, cause);
        return new RejectedException(ErrorCode.INTERNAL, "a bug in kq; see the node's log")
                .indefinite();
    }

    private static Throwable unwrapped(Throwable failure) {
        Throwable cause = failure;
        while (cause instanceof CompletionException && cause.getCause() != null) {
            cause = cause.getCause();
        }
        return cause;
    }

    /** Translates how a call ends. */
    private static final class GuardedCall<Q, A> extends SimpleForwardingServerCall<Q, A> {

        private final CallTrace trace;
        private final MethodCounts counts;

        /** Null unless the method is monitored. */
        private final PendingRequests.@Nullable Source pending;

        private final Clock clock;
        private final long begunNanos;
        private volatile boolean closed;

        /** Why it was closed, null if all went well. */
        private volatile @Nullable String failure;

        GuardedCall(ServerCall<Q, A> call, CallTrace trace, CallCounts port, Clock clock) {
            super(call);
            this.trace = trace;
            this.counts = port.of(call.getMethodDescriptor());
            this.pending =
                    MonitoredMethods.contains(call.getMethodDescriptor())
                            ? port.unaryCalls()
                            : null;
            this.clock = clock;
            this.begunNanos = clock.nanoTime();
            counts.begin();
        }

        /** Until now the call has waited for its client or its quota, and not for the node. */
        void onReceived() {
            if (pending != null && !closed) {
                String api = Objects.requireNonNull(getMethodDescriptor().getBareMethodName());
                pending.begin(this, api);
            }
        }

        private void endWait(boolean failed) {
            if (pending != null) {
                pending.finish(this, failed);
            }
        }

        /** gRPC says this exactly once, whoever ended the call. */
        void over(boolean cancelled) {
            endWait(cancelled);
            String reason = failure;
            if (reason == null && cancelled && !counts.isStream()) {
                reason = CANCELLED;
            }
            counts.end(clock.nanoTime() - begunNanos, reason);
        }

        @Override
        public void close(Status status, Metadata trailers) {
            Throwable cause = status.getCause();
            if (cause != null && status.getCode() == Status.Code.UNKNOWN) {
                fail(cause);
            } else {
                finish(status, trailers);
            }
        }

        void fail(Throwable failure) {
            Throwable cause = unwrapped(failure);
            StatusRuntimeException said = toStatus(cause);
            Metadata trailers = said.getTrailers();
            finish(said.getStatus(), trailers == null ? new Metadata() : trailers);
        }

        private void finish(Status status, Metadata trailers) {
            if (closed) {
                // A service that answered and then threw: the answer stands.
                return;
            }
            closed = true;
            endWait(!status.isOk());
            if (!status.isOk()) {
                String reason = trailers.get(CallHeaders.REASON);
                failure = reason == null ? status.getCode().name() : reason;
            }
            trace.requestId().ifPresent(id -> trailers.put(CallHeaders.REQUEST_ID, id));
            super.close(status, trailers);
        }

        private StatusRuntimeException toStatus(Throwable cause) {

            if (cause instanceof StatusRuntimeException status) {
                return status;
            }
            if (cause instanceof StatusException status) {
                return new StatusRuntimeException(status.getStatus(), status.getTrailers());
            }
            return RejectionCodec.toStatus(
                    rejection(
                            cause,
                            getMethodDescriptor().getFullMethodName()
                                    + " requestId="
                                    + trace.requestId().orElse("-")
                                    + " traceparent="
                                    + trace.parent().orElse("-")));
        }
    }

    /** Translates what a service throws. */
    private static final class GuardedListener<Q> extends SimpleForwardingServerCallListener<Q> {

        private final GuardedCall<Q, ?> call;

        /** Whether the call was failed from here: what is thrown later is of no interest. */
        private boolean failed;

        GuardedListener(ServerCall.Listener<Q> listener, GuardedCall<Q, ?> call) {
            super(listener);
            this.call = call;
        }

        @Override
        public void onMessage(Q message) {
            if (!failed) {
                try {
                    super.onMessage(message);
                } catch (RuntimeException failure) {
                    fail(failure);
                }
            }
        }

        @Override
        public void onHalfClose() {
            if (!failed) {
                call.onReceived();
                try {
                    super.onHalfClose();
                } catch (RuntimeException failure) {
                    fail(failure);
                }
            }
        }

        @Override
        public void onReady() {
            if (!failed) {
                try {
                    super.onReady();
                } catch (RuntimeException failure) {
                    fail(failure);
                }
            }
        }

        @Override
        public void onComplete() {
            call.over(false);
            super.onComplete();
        }

        @Override
        public void onCancel() {
            call.over(true);
            super.onCancel();
        }

        private void fail(RuntimeException failure) {
            failed = true;
            call.fail(failure);
        }
    }
}
