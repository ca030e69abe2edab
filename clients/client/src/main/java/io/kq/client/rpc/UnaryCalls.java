package io.kq.client.rpc;

import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.kq.client.metadata.NodeAddress;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.rpc.CallHeaders;
import io.kq.protocol.rpc.RejectionCodec;
import io.kq.runtime.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Calls of one request and one answer. Each is repeated over all addresses until a node has
 * answered or its time is up; mutations therefore carry a request id. Any thread.
 */
public final class UnaryCalls {

    /** A million partitions fit, in any number of topics with names of ordinary length. */
    private static final int LARGE_RESPONSE_BYTES_MAX = 256 << 20;

    private final ClientLoop loop;
    private final NodeChannels channels;
    private final Clock clock;
    private final Supplier<List<NodeAddress>> addresses;
    private final Duration timeout;

    /** The address that answered last; moved on the loop. */
    private @Nullable NodeAddress preferred;

    /**
     * Calls to nodes at some addresses.
     *
     * @param addresses where nodes may be now; asked on the loop, never empty
     * @param timeout bound of one call with all its attempts
     */
    public UnaryCalls(
            ClientLoop loop,
            NodeChannels channels,
            Clock clock,
            Supplier<List<NodeAddress>> addresses,
            Duration timeout) {
        this.loop = loop;
        this.channels = channels;
        this.clock = clock;
        this.addresses = addresses;
        this.timeout = timeout;
    }

    /** Fails with a {@link io.kq.protocol.RejectedException}. */
    public <Q, A> CompletableFuture<A> call(MethodDescriptor<Q, A> method, Q request) {
        return call(method, request, "");
    }

    /** The same for a mutation, whose {@code requestId} makes it happen once. */
    public <Q, A> CompletableFuture<A> call(
            MethodDescriptor<Q, A> method, Q request, String requestId) {
        UnaryCall<Q, A> call = new UnaryCall<>(this, method, request, requestId);
        loop.run(call.step(call::start));
        return loop.awaited(call.result());
    }

    /**
     * The same for a method that older nodes lack. If only such nodes answer, it fails with
     * UPGRADE_NEEDED.
     */
    public <Q, A> CompletableFuture<A> callNewer(MethodDescriptor<Q, A> method, Q request) {
        UnaryCall<Q, A> call = new UnaryCall<>(this, method, request, "");
        call.failFastIfUnimplemented();
        loop.run(call.step(call::start));
        return loop.awaited(call.result());
    }

    /**
     * The same for a read whose response grows with the cluster. If it is too large, the call fails
     * with LIMIT_EXCEEDED.
     *
     * @param what names the response in that error
     * @param alternative tells the user what to do instead
     */
    <Q, A> CompletableFuture<A> callLarge(
            MethodDescriptor<Q, A> method, Q request, String what, String alternative) {
        UnaryCall<Q, A> call = new UnaryCall<>(this, method, request, "");
        call.acceptResponseBytes(LARGE_RESPONSE_BYTES_MAX);
        loop.run(call.step(call::start));
        String tooLarge =
                what
                        + " exceeds the limit of "
                        + (LARGE_RESPONSE_BYTES_MAX >> 20)
                        + " MiB; "
                        + alternative
                        + ".";
        return loop.awaited(call.result())
                .exceptionallyCompose(failure ->
                        CompletableFuture.failedFuture(
                                RejectionCodec.fromThrowable(failure).code()
                                                == ErrorCode.MESSAGE_TOO_LARGE
                                        ? new RejectedException(ErrorCode.LIMIT_EXCEEDED, tooLarge)
                                        : failure));
    }

    ClientLoop loop() {
        return loop;
    }

    NodeChannels channels() {
        return channels;
    }

    long nanoTime() {
        return clock.nanoTime();
    }

    Duration timeout() {
        return timeout;
    }

    /** The addresses now, the one that answered last before all others. */
    List<NodeAddress> addresses() {
        List<NodeAddress> now = addresses.get();
        NodeAddress first = preferred;
        if (first == null || now.get(0).equals(first) || !now.contains(first)) {
            return now;
        }
        List<NodeAddress> ordered = new ArrayList<>(now);
        ordered.remove(first);
        ordered.add(0, first);
        return ordered;
    }

    void answered(NodeAddress address) {
        preferred = address;
    }

    Metadata headers(NodeAddress address, String requestId) {
        Metadata headers = channels.headers(address);
        if (!requestId.isEmpty()) {
            headers.put(CallHeaders.REQUEST_ID, requestId);
        }
        return headers;
    }

    /** Fails the future, instead of throwing, if building the request rejects an argument. */
    public static <T> CompletableFuture<T> validated(Supplier<CompletableFuture<T>> call) {
        try {
            return call.get();
        } catch (RejectedException invalid) {
            return CompletableFuture.failedFuture(invalid);
        }
    }
}
