package io.kq.broker.rpc.server;

import com.google.protobuf.MessageLite;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerMethodDefinition;
import io.grpc.Status;
import io.kq.broker.rpc.CallWork;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.memory.HeapBudget;
import io.kq.protocol.memory.HeapBudget.Reservation;
import io.kq.protocol.rpc.RequestSizeLimit;
import io.kq.runtime.heap.HeapLimit;
import io.kq.runtime.heap.RequestHeap;
import io.kq.runtime.heap.RequestHeap.Priority;
import java.net.SocketAddress;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Charges the gRPC calls of clients to the {@link RequestHeap}: each open call, each request before
 * it is parsed, and each large response until the client has read it. Any thread.
 */
final class CallMemory {

    /** An open stream takes about 3.4 KiB. */
    static final int CALL_BYTES = 3584;

    /** An ordinary client has no more. Its calls pass in a shortage that others cause. */
    static final int USUAL_CALLS_PER_CONNECTION = 8;

    /** Up to this size, a request has priority and a response is not charged. */
    private static final int SMALL_BYTES = 16 << 10;

    /** A stream's request of up to this size is not charged while the client reads responses. */
    private static final int STREAM_UNCHARGED_BYTES = 256 << 10;

    private final RequestHeap heap;
    private final HeapBudget budget;
    private final Map<Optional<SocketAddress>, Integer> callCounts = new ConcurrentHashMap<>();

    /** Calls that are over, but whose work is not. */
    private final Set<Account> lingering = ConcurrentHashMap.newKeySet();

    private volatile boolean stopped;

    CallMemory(RequestHeap heap) {
        this.heap = heap;
        this.budget = HeapBudget.within(heap);
    }

    /** Work that waits for a stopped node's timers never ends, and its process may live on. */
    void close() {
        stopped = true;
        lingering.forEach(Account::releaseIfOver);
    }

    /** The same method, to be wrapped by {@link RequestSizeLimit#apply}. */
    <Q, A> ServerMethodDefinition<Q, A> apply(ServerMethodDefinition<Q, A> method) {
        return method.withServerCallHandler(
                (call, headers) -> start(call, headers, method.getServerCallHandler()));
    }

    private <Q, A> ServerCall.Listener<Q> start(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        Account account =
                new Account(
                        Optional.ofNullable(
                                call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR)));
        try {
            if (!account.tryTake(CALL_BYTES, account.isUsual ? Priority.HIGH : Priority.LOW)) {
                throw overloaded("another call");
            }
            // The services charge the responses of their bidirectional streams.
            boolean charged = call.getMethodDescriptor().getType().clientSendsOneMessage();
            ServerCall<Q, A> served = charged ? new ChargedCall<>(call, account) : call;
            return new ChargedListener<>(
                    call.getMethodDescriptor().getType() == MethodType.UNARY
                            ? Contexts.interceptCall(
                                    Context.current().withValue(CallWork.KEY, account),
                                    served,
                                    headers,
                                    next)
                            : next.startCall(served, headers),
                    call,
                    account);
        } catch (RuntimeException failure) {
            account.close();
            throw failure;
        }
    }

    private RejectedException overloaded(String what) {
        return new RejectedException(
                ErrorCode.OVERLOADED,
                "The node has no memory for "
                        + what
                        + ": other requests use "
                        + heap.usedBytes()
                        + " of the "
                        + heap.limitBytes()
                        + " bytes of heap that are left for requests. Try again.");
    }

    /** What one call holds. */
    private final class Account implements CallWork {

        private final Optional<SocketAddress> connection;
        private final boolean isUsual;

        /** The call was closed from here, which its service does not know. */
        private volatile boolean isAborted;

        // Guarded by this.
        private final Reservation memory = budget.open("The call");
        private long keptBytes = CALL_BYTES;
        private boolean closed;
        private int workCount;

        Account(Optional<SocketAddress> connection) {
            this.connection = connection;
            this.isUsual =
                    callCounts.merge(connection, 1, Integer::sum) <= USUAL_CALLS_PER_CONNECTION;
        }

        /** A call that is over holds nothing, and what it still sends is dropped. */
        synchronized boolean tryTake(long bytes, Priority priority) {
            return closed || memory.tryAdd(bytes, priority);
        }

        synchronized Priority priorityOf(long bytes) {
            return isUsual && memory.bytes() + bytes <= SMALL_BYTES
                    ? Priority.HIGH
                    : Priority.NORMAL;
        }

        /** What it holds now stays until the call is over. */
        synchronized void keep() {
            keptBytes = memory.bytes();
        }

        synchronized void releaseAnswered() {
            memory.shrinkTo(keptBytes);
        }

        synchronized void close() {
            if (!closed) {
                closed = true;
                if (workCount > 0) {
                    lingering.add(this);
                }
                releaseIfOver();
                callCounts.computeIfPresent(connection, (key, n) -> n == 1 ? null : n - 1);
            }
        }

        @Override
        public synchronized void started(CompletableFuture<?> work) {
            workCount++;
            var _ = work.whenComplete((result, failure) -> workEnded());
        }

        private synchronized void workEnded() {
            workCount--;
            releaseIfOver();
        }

        private synchronized void releaseIfOver() {
            if (closed && (workCount == 0 || stopped)) {
                lingering.remove(this);
                keptBytes = 0;
                releaseAnswered();
            }
        }
    }

    /**
     * The only request of a call is held until the call and its work are over. The requests of a
     * stream are held until the client reads again, because their results wait for that.
     */
    private final class ChargedListener<Q> extends SimpleForwardingServerCallListener<Q>
            implements RequestSizeLimit.Metered {

        private final ServerCall<Q, ?> call;
        private final MethodType type;
        private final Account account;

        ChargedListener(ServerCall.Listener<Q> listener, ServerCall<Q, ?> call, Account account) {
            super(listener);
            this.call = call;
            this.type = call.getMethodDescriptor().getType();
            this.account = account;
        }

        @Override
        public void reserve(long bytes) {
            boolean isStream = !type.clientSendsOneMessage();
            if (isStream && bytes <= STREAM_UNCHARGED_BYTES && call.isReady()) {
                return;
            }
            long bytesMax = HeapLimit.GRPC_REQUEST_BYTES.of(heap.heapBytes());
            if (bytes > bytesMax) {
                throw new RejectedException(
                        ErrorCode.MESSAGE_TOO_LARGE,
                        "The decoded request would take "
                                + bytes
                                + " bytes of heap; the limit is "
                                + bytesMax
                                + ". Send fewer items in one request, or give the node more heap"
                                + " (KQ_HEAP_OPTS).");
            }
            Priority priority = account.priorityOf(bytes);
            boolean isKept = type == MethodType.SERVER_STREAMING && priority != Priority.HIGH;
            if (!account.tryTake(bytes, isKept ? Priority.LOW : priority)) {
                RejectedException overloaded = overloaded("a request of " + bytes + " bytes");
                throw isStream ? overloaded.indefinite() : overloaded;
            }
            if (!isStream) {
                account.keep();
            }
        }

        @Override
        public void onMessage(Q request) {
            super.onMessage(request);
            releaseAnswered();
        }

        @Override
        public void onReady() {
            super.onReady();
            releaseAnswered();
        }

        private void releaseAnswered() {
            if (!type.serverSendsOneMessage() && call.isReady()) {
                account.releaseAnswered();
            }
        }

        @Override
        public void onComplete() {
            account.close();
            if (account.isAborted) {
                super.onCancel();
            } else {
                super.onComplete();
            }
        }

        @Override
        public void onCancel() {
            account.close();
            super.onCancel();
        }
    }

    /** Ends the call with an error if there is no memory to keep a response. */
    private final class ChargedCall<Q, A> extends SimpleForwardingServerCall<Q, A> {

        private final Account account;

        ChargedCall(ServerCall<Q, A> call, Account account) {
            super(call);
            this.account = account;
        }

        @Override
        public void sendMessage(A response) {
            if (account.isAborted) {
                return;
            }
            int bytes = ((MessageLite) response).getSerializedSize();
            if (bytes > SMALL_BYTES && isReady()) {
                account.releaseAnswered();
            }
            if (bytes <= SMALL_BYTES || account.tryTake(bytes, Priority.NORMAL)) {
                super.sendMessage(response);
            } else {
                account.isAborted = true;
                super.close(
                        Status.UNKNOWN.withCause(overloaded("the response").indefinite()),
                        new Metadata());
            }
        }

        @Override
        public void close(Status status, Metadata trailers) {
            if (!account.isAborted) {
                super.close(status, trailers);
            }
        }
    }
}
