package io.kq.broker.rpc.forward;

import io.grpc.Context;
import io.grpc.MethodDescriptor;
import io.kq.broker.request.RequestContext;
import io.kq.broker.rpc.CallTrace;
import io.kq.broker.rpc.NodeChannels;
import io.kq.broker.rpc.UnaryCall;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Sends a client's request to another node, marked as forwarded and with its trace headers. */
public final class Forwarder {

    private final int nodeId;
    private final NodeChannels channels;

    /** Forwards from node {@code nodeId}. */
    public Forwarder(int nodeId, NodeChannels channels) {
        this.nodeId = nodeId;
        this.channels = channels;
    }

    /**
     * Makes one attempt.
     *
     * @return empty if the node's address is not known
     */
    public <Q, A> Optional<CompletableFuture<A>> send(
            int targetId,
            MethodDescriptor<Q, A> method,
            Q request,
            Duration timeout,
            RequestContext origin) {
        Context traced = trace(origin).in(Context.ROOT);
        Context previous = traced.attach();
        try {
            return channels.toNode(targetId)
                    .map(channel -> UnaryCall.forward(channel, method, request, timeout, nodeId));
        } finally {
            traced.detach(previous);
        }
    }

    private static CallTrace trace(RequestContext origin) {
        return new CallTrace(
                header(origin.caller().requestId()),
                header(origin.caller().traceParent()),
                header(origin.origin().traceState()));
    }

    private static Optional<String> header(String value) {
        return value.isEmpty() ? Optional.empty() : Optional.of(value);
    }
}
