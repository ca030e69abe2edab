package io.kq.broker.rpc;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.kq.internal.v1.MultiplexRequest;
import io.kq.internal.v1.MultiplexResponse;
import io.kq.internal.v1.MultiplexServiceGrpc;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.rpc.RejectionCodec;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** The caller's end of one Multiplex stream. Any thread; never blocks. */
final class MultiplexedStream {

    private final ClientCall<MultiplexRequest, MultiplexResponse> call;
    private final ScheduledExecutorService timers;
    private final Map<Long, CompletableFuture<ByteString>> pending = new ConcurrentHashMap<>();

    /** Empty until the other node has listed them. */
    private volatile List<String> methods = List.of();

    /** Set under this object's lock, so that no call is added afterwards. */
    private volatile boolean ended;

    /** Guarded by this. */
    private long nextCallId;

    private MultiplexedStream(
            ClientCall<MultiplexRequest, MultiplexResponse> call, ScheduledExecutorService timers) {
        this.call = call;
        this.timers = timers;
    }

    static MultiplexedStream open(Channel channel, ScheduledExecutorService timers) {
        // The stream must outlive the request that happens to open it.
        Context previous = Context.ROOT.attach();
        try {
            MultiplexedStream stream =
                    new MultiplexedStream(
                            channel.newCall(
                                    MultiplexServiceGrpc.getMultiplexMethod(), CallOptions.DEFAULT),
                            timers);
            stream.call.start(stream.new Responses(), new Metadata());
            stream.call.request(1);
            return stream;
        } finally {
            Context.ROOT.detach(previous);
        }
    }

    boolean hasEnded() {
        return ended;
    }

    /** Empty if the stream cannot take the call now. Nothing was sent then. */
    <Q extends MessageLite, A> Optional<CompletableFuture<A>> tryAsk(
            MethodDescriptor<Q, A> method, Q request, Duration timeout) {
        int index = methods.indexOf(method.getFullMethodName());
        CompletableFuture<ByteString> response = new CompletableFuture<>();
        long callId;
        synchronized (this) {
            if (index < 0 || ended || !call.isReady()) {
                return Optional.empty();
            }
            callId = nextCallId++;
            pending.put(callId, response);
            call.sendMessage(
                    MultiplexRequest.newBuilder()
                            .setCallId(callId)
                            .setMethod(index)
                            .setMessage(request.toByteString())
                            .build());
        }
        expireAfter(timeout, callId, response);
        return Optional.of(response.thenApply(bytes -> method.parseResponse(bytes.newInput())));
    }

    private void expireAfter(Duration timeout, long callId, CompletableFuture<?> response) {
        Runnable expire =
                () ->
                        abandon(
                                callId,
                                ErrorCode.DEADLINE_EXCEEDED,
                                "no response within " + timeout.toMillis() + " ms");
        try {
            Future<?> timer = timers.schedule(expire, timeout.toNanos(), TimeUnit.NANOSECONDS);
            var _ = response.whenComplete((bytes, failure) -> timer.cancel(false));
        } catch (RejectedExecutionException stopping) {
            abandon(callId, ErrorCode.UNREACHABLE, "this node is stopping");
        }
    }

    /** The request was sent, so its outcome is unknown. */
    private void abandon(long callId, ErrorCode code, String message) {
        CompletableFuture<ByteString> response = pending.remove(callId);
        if (response != null) {
            response.completeExceptionally(new RejectedException(code, message).indefinite());
        }
    }

    /** Whether this was the first end. */
    private synchronized boolean end() {
        boolean first = !ended;
        ended = true;
        return first;
    }

    void cancel() {
        if (end()) {
            call.cancel("the channel is closing", null);
        }
    }

    private final class Responses extends ClientCall.Listener<MultiplexResponse> {

        @Override
        public void onMessage(MultiplexResponse response) {
            if (response.hasMethods()) {
                methods = List.copyOf(response.getMethods().getFullNamesList());
            } else {
                complete(response);
            }
            call.request(1);
        }

        private void complete(MultiplexResponse response) {
            CompletableFuture<ByteString> caller = pending.remove(response.getCallId());
            if (caller == null) {
                return; // It has timed out.
            }
            if (response.hasMessage()) {
                caller.complete(response.getMessage());
            } else {
                caller.completeExceptionally(RejectionCodec.fromProto(response.getError()));
            }
        }

        @Override
        public void onClose(Status status, Metadata trailers) {
            end();
            String cause = RejectionCodec.fromStatus(status, trailers).getMessage();
            for (long callId : pending.keySet()) {
                abandon(
                        callId,
                        ErrorCode.UNREACHABLE,
                        "the stream to the node has ended: " + cause);
            }
        }
    }
}
