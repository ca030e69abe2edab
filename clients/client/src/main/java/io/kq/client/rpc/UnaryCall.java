package io.kq.client.rpc;

import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Grpc;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.kq.client.metadata.AttemptLog;
import io.kq.client.metadata.NodeAddress;
import io.kq.client.metadata.Patience;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.runtime.Backoff;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * One call until its end. Rounds over all addresses: while none has answered, a pause follows each
 * round and the search ends after {@link #SEARCH_MAX}; a refusal that is retriable is repeated with
 * growing pauses until the call's whole time is up. On the loop.
 */
final class UnaryCall<Q, A> {

    /** Longest search for a node that answers. */
    static final Duration SEARCH_MAX = Duration.ofSeconds(5);

    /** Pauses after rounds in which no address answered; after the last one the search is over. */
    private static final List<Duration> SEARCH_PAUSES =
            List.of(Duration.ofSeconds(1), Duration.ofSeconds(3));

    /** A connection that is not ready for calls has failed when it was waited for so long. */
    private static final Duration CONNECT_MAX = Duration.ofSeconds(2);

    /** Shared among hundreds of addresses, the search would leave none the time to connect. */
    private static final int SEARCH_SHARES_MAX = 10;

    private static final Backoff BACKOFF = Backoff.ofMillis(50, 1_000);

    private final UnaryCalls calls;
    private final MethodDescriptor<Q, A> method;
    private final Q request;
    private final String requestId;
    private final CompletableFuture<A> result = new CompletableFuture<>();
    private final AttemptLog failures = new AttemptLog();
    private long startNanos;

    /** Addresses of the present round, and the next one of them. */
    private List<NodeAddress> round = List.of();

    private int next;
    private int emptyRounds;
    private int refusals;
    private boolean maybeDone;

    /** Whether older nodes lack the method. */
    private boolean isNewer;

    private CallOptions baseOptions = CallOptions.DEFAULT;

    /** The addresses of the present round whose server lacks the method. */
    private final List<NodeAddress> unimplemented = new ArrayList<>();

    /**
     * Time that says nothing of whether a node is there, and so is no search: it was connected and
     * did not answer, or this process was held up.
     */
    private Duration awaited = Duration.ZERO;

    /** The last refusal of a node; the reason to give when time is up. */
    private @Nullable RejectedException refusal;

    UnaryCall(UnaryCalls calls, MethodDescriptor<Q, A> method, Q request, String requestId) {
        this.calls = calls;
        this.method = method;
        this.request = request;
        this.requestId = requestId;
    }

    CompletableFuture<A> result() {
        return result;
    }

    void failFastIfUnimplemented() {
        isNewer = true;
    }

    void acceptResponseBytes(int bytesMax) {
        baseOptions = baseOptions.withMaxInboundMessageSize(bytesMax);
    }

    void start() {
        startNanos = calls.nanoTime();
        newRound();
    }

    /**
     * A step of this call, as a task: a bug in it ends the call, or somebody would wait for ever.
     */
    Runnable step(Runnable step) {
        return () -> {
            try {
                step.run();
            } catch (Throwable bug) {
                result.completeExceptionally(bug);
                throw bug;
            }
        };
    }

    private void later(Duration pause, Runnable step) {
        calls.loop().schedule(pause, step(step));
    }

    private void newRound() {
        round = calls.addresses();
        next = 0;
        unimplemented.clear();
        send();
    }

    private Duration elapsed() {
        return Duration.ofNanos(calls.nanoTime() - startNanos);
    }

    private Duration left() {
        return calls.timeout().minus(elapsed());
    }

    private Duration searchMax() {
        return SEARCH_MAX.compareTo(calls.timeout()) < 0 ? SEARCH_MAX : calls.timeout();
    }

    private Duration searchLeft() {
        Duration rest = searchMax().minus(elapsed()).plus(awaited);
        return rest.compareTo(left()) < 0 ? rest : left();
    }

    /** Time for the answer of one attempt: leaves some for another node where there is one. */
    private Duration attemptMax() {
        return round.size() == 1 ? left() : left().dividedBy(2);
    }

    /**
     * Only who is tried in vain once more shares what is left of the search: what this process took
     * for itself, or a node for its refusals, is not missing to an address' first try.
     */
    private Duration connectMax() {
        boolean searchingAgain = emptyRounds > 0 && refusal == null;
        Duration share =
                (searchingAgain ? searchLeft() : searchMax())
                        .dividedBy(Math.min(round.size(), SEARCH_SHARES_MAX));
        return share.compareTo(CONNECT_MAX) < 0 ? share : CONNECT_MAX;
    }

    private void send() {
        if (next >= round.size()) {
            newRound();
            return;
        }
        NodeAddress address = round.get(next++);
        ManagedChannel channel = calls.channels().channel(address);
        CallOptions options =
                baseOptions.withDeadlineAfter(attemptMax().toNanos(), TimeUnit.NANOSECONDS);
        ClientCall<Q, A> call = channel.newCall(method, calls.channels().options(address, options));
        Attempt listener = new Attempt(address, channel, call);
        call.start(listener, calls.headers(address, requestId));
        call.request(2);
        call.sendMessage(request);
        call.halfClose();
        Patience.waitFor(calls.loop(), connectMax(), listener::isConnecting, listener::giveUp);
    }

    private void failed(NodeAddress address, ManagedChannel channel, CallFailure failure) {
        maybeDone |= !failure.rejection().definite();
        if (failure.answered()) {
            calls.answered(address);
            refused(failure.rejection());
            return;
        }
        calls.channels().discard(address, channel);
        failures.failed(address, failure.rejection().getMessage());
        if (failure.rejection().getMessage().equals(CallFailure.NOT_KQ)) {
            unimplemented.add(address);
        }
        if (isNewer && unimplemented.size() == round.size()) {
            result.completeExceptionally(upgradeNeeded());
        } else if (next < round.size() && !left().isNegative()) {
            send();
        } else if (refusal == null) {
            searchAgain();
        } else {
            again(refusal);
        }
    }

    private RejectedException upgradeNeeded() {
        return new RejectedException(
                ErrorCode.UPGRADE_NEEDED,
                "The server at "
                        + unimplemented.get(unimplemented.size() - 1)
                        + " does not have "
                        + method.getBareMethodName()
                        + ": it is an older version of kq, or not a client port of kq.");
    }

    private void searchAgain() {
        boolean over = emptyRounds == SEARCH_PAUSES.size();
        if (over || SEARCH_PAUSES.get(emptyRounds).compareTo(searchLeft()) >= 0) {
            // Addresses that are down say nothing about the version, but those that answered do.
            boolean older = isNewer && !maybeDone && !unimplemented.isEmpty();
            result.completeExceptionally(
                    older ? upgradeNeeded() : failures.unreachable(elapsed(), !maybeDone));
            return;
        }
        Duration pause = SEARCH_PAUSES.get(emptyRounds++);
        long dueNanos = calls.nanoTime() + pause.toNanos();
        later(pause, () -> resumeSearch(dueNanos));
    }

    private void resumeSearch(long dueNanos) {
        awaited = awaited.plusNanos(Math.max(0, calls.nanoTime() - dueNanos));
        newRound();
    }

    private void refused(RejectedException rejection) {
        refusal = rejection;
        if (rejection.code().isRetriable()) {
            again(rejection);
        } else {
            result.completeExceptionally(maybeDone ? rejection.indefinite() : rejection);
        }
    }

    /** After a refusal that another node, or the same one later, may not repeat. */
    private void again(RejectedException rejection) {
        Duration pause = BACKOFF.delay(refusals++);
        if (pause.compareTo(left()) >= 0) {
            result.completeExceptionally(maybeDone ? rejection.indefinite() : rejection);
        } else {
            boolean roundIsOver = next >= round.size();
            later(pause, roundIsOver ? this::newRound : this::send);
        }
    }

    /** The machine may be gone without a word: what is asked next goes over a new connection. */
    private void timedOut(NodeAddress address, ManagedChannel channel) {
        maybeDone = true;
        calls.channels().discard(address, channel);
        failures.failed(address, "no answer");
        if (left().toMillis() > 1 && next < round.size()) {
            send();
            return;
        }
        result.completeExceptionally(
                new RejectedException(
                        ErrorCode.DEADLINE_EXCEEDED,
                        "no answer from "
                                + address
                                + " within "
                                + elapsed().toMillis() / 1000.0
                                + " s.",
                        false,
                        Map.of()));
    }

    /** What one attempt is told, on the loop or where gRPC gave up before it had a connection. */
    private final class Attempt extends ClientCall.Listener<A> {

        private final NodeAddress address;
        private final ManagedChannel channel;
        private final ClientCall<Q, A> call;
        private final long beganNanos = calls.nanoTime();
        private @Nullable A answer;
        private boolean over;
        private boolean silent;

        Attempt(NodeAddress address, ManagedChannel channel, ClientCall<Q, A> call) {
            this.address = address;
            this.channel = channel;
            this.call = call;
        }

        private boolean isConnecting() {
            return !over && !isConnected();
        }

        private void giveUp() {
            silent = true;
            call.cancel("the connection is not ready", null);
        }

        /** A call is given an address once it is on a connection that is ready. */
        private boolean isConnected() {
            return call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR) != null;
        }

        @Override
        public void onMessage(A message) {
            answer = message;
        }

        @Override
        public void onClose(Status status, Metadata trailers) {
            calls.loop().run(step(() -> closed(status, trailers)));
        }

        private void closed(Status status, Metadata trailers) {
            over = true;
            if (result.isDone()) {
                return; // the client was closed
            }
            Duration taken = Duration.ofNanos(calls.nanoTime() - beganNanos);
            // A running process would have given up the connection by then.
            boolean wasHeldUp = !silent && taken.compareTo(CONNECT_MAX.plusSeconds(1)) > 0;
            if (isConnected() || wasHeldUp || status.getCode() == Status.Code.DEADLINE_EXCEEDED) {
                awaited = awaited.plus(taken);
            }
            A message = answer;
            if (status.isOk() && message != null) {
                calls.answered(address);
                result.complete(message);
            } else if (silent) {
                failed(address, channel, CallFailure.silent());
            } else {
                CallFailure failure = CallFailure.of(status, trailers, isConnected());
                if (!failure.answered()
                        && failure.rejection().code() == ErrorCode.DEADLINE_EXCEEDED) {
                    timedOut(address, channel);
                } else {
                    failed(address, channel, failure);
                }
            }
        }
    }
}
