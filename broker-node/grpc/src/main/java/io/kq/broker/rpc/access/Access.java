package io.kq.broker.rpc.access;

import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.kq.broker.request.Operation;
import io.kq.broker.request.Permit;
import io.kq.broker.request.RequestContext;
import io.kq.broker.request.Resource;
import io.kq.broker.rpc.InProcessHeader;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.acl.ResourceType;
import io.kq.runtime.Clock;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The {@link RequestContext} of the current gRPC call, together with the operation of its method. A
 * service that is reached without passing a gate has none, and fails. Any thread.
 */
public final class Access {

    private static final Context.Key<Access> CURRENT = Context.key("kq-access");

    /** On a unary call that the node makes to its own services in the name of this caller. */
    public static final InProcessHeader<RequestContext> DELEGATOR =
            new InProcessHeader<>("kq-delegator-bin", RequestContext.class);

    private static final String SUGGESTION = "suggestion";

    private final RequestContext context;

    /** Null: a method that only nodes call. */
    private final @Nullable Operation operation;

    Access(RequestContext context, @Nullable Operation operation) {
        this.context = context;
        this.operation = operation;
    }

    /** The access of the node itself, outside any call. */
    public static Access full() {
        return new Access(RequestContext.internal("grpc", Clock.system()), null);
    }

    /** Of the call that is begun on this thread. */
    public static Access current() {
        Access access = CURRENT.get();
        if (access == null) {
            throw new IllegalStateException("this call came past the gates");
        }
        return access;
    }

    /** Begins a call that has this as {@link #current}. */
    public <Q, A> ServerCall.Listener<Q> start(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        Context grpc = Context.current().withValue(CURRENT, this);
        if (call.getMethodDescriptor().getType() != MethodType.BIDI_STREAMING) {
            return Contexts.interceptCall(grpc, call, headers, next);
        }
        // Such a service looks at it when it begins: no message pays for it.
        Context previous = grpc.attach();
        try {
            return next.startCall(call, headers);
        } finally {
            grpc.detach(previous);
        }
    }

    /** What the operations of the request layer take. */
    public RequestContext context() {
        return context;
    }

    /** The operation of the call's method; empty: only nodes call it. */
    public Optional<Operation> operation() {
        return Optional.ofNullable(operation);
    }

    /** Whether nothing is forbidden: what is only there to be filtered need not be looked at. */
    public boolean isFull() {
        return context.isUnrestricted();
    }

    /** As long as it is the same object, answers stay the same. */
    public Object version() {
        return context.aclVersion();
    }

    /**
     * Does nothing if the caller may do what the present method does to this resource.
     *
     * @throws RejectedException PERMISSION_DENIED; NOT_FOUND if it may not even know of it
     */
    public void require(ResourceType type, String name) {
        if (!isFull()) {
            context.require(operation().orElseThrow(), new Resource(type, name));
        }
    }

    /** Lets a stream use this resource for as long as it is allowed. */
    public Permit permit(ResourceType type, String name) {
        return context.permit(operation().orElseThrow(), new Resource(type, name));
    }

    /** Whether the caller may know of this resource. Not finding it out is no offence. */
    public boolean shows(ResourceType type, String name) {
        return context.mayDescribe(new Resource(type, name));
    }

    /** The same refusal without a hint at a topic that the caller may not know of. */
    public RejectedException discreet(RejectedException refusal) {
        String suggestion = refusal.metadata().get(SUGGESTION);
        if (suggestion == null
                || refusal.code() != ErrorCode.TOPIC_NOT_FOUND
                || shows(ResourceType.TOPIC, suggestion)) {
            return refusal;
        }
        return refusal.without(SUGGESTION);
    }
}
