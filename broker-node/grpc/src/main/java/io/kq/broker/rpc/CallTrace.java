package io.kq.broker.rpc;

import io.grpc.Context;
import io.grpc.Metadata;
import io.kq.protocol.rpc.CallHeaders;
import java.util.Optional;

/**
 * By what a call is found again, in the logs of nodes and in its caller's traces: what the caller
 * said, passed on unchanged with whatever is forwarded. Nodes make no spans of their own.
 *
 * @param requestId {@code kq-request-id}
 * @param parent {@code traceparent}, as W3C Trace Context defines it
 * @param state {@code tracestate}, which goes with it
 */
public record CallTrace(
        Optional<String> requestId, Optional<String> parent, Optional<String> state) {

    /** Nobody asked for it to be found. */
    public static final CallTrace NONE =
            new CallTrace(Optional.empty(), Optional.empty(), Optional.empty());

    private static final Context.Key<CallTrace> CURRENT =
            Context.keyWithDefault("kq-call-trace", NONE);

    /** What the headers of a call say. */
    public static CallTrace of(Metadata headers) {
        Optional<String> requestId = Optional.ofNullable(headers.get(CallHeaders.REQUEST_ID));
        Optional<String> parent = Optional.ofNullable(headers.get(CallHeaders.TRACE_PARENT));
        return requestId.isEmpty() && parent.isEmpty()
                ? NONE
                : new CallTrace(
                        requestId,
                        parent,
                        Optional.ofNullable(headers.get(CallHeaders.TRACE_STATE)));
    }

    /** Of the call that is served on this thread. */
    static CallTrace current() {
        return CURRENT.get();
    }

    /** {@code context} with this as {@link #current}. */
    public Context in(Context context) {
        return equals(NONE) ? context : context.withValue(CURRENT, this);
    }

    /** Says it to another node. */
    public void addTo(Metadata headers) {
        requestId.ifPresent(value -> headers.put(CallHeaders.REQUEST_ID, value));
        parent.ifPresent(value -> headers.put(CallHeaders.TRACE_PARENT, value));
        state.ifPresent(value -> headers.put(CallHeaders.TRACE_STATE, value));
    }
}
