package io.kq.broker.rpc.access;

import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.kq.broker.rpc.access.Authentication.HeldToken;
import io.kq.runtime.Clock;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/** Streams that were begun with a token, and end with it. Any thread. */
final class OpenStreams {

    private final Clock clock;
    private final Set<EndingCall<?, ?>> open = ConcurrentHashMap.newKeySet();

    OpenStreams(Clock clock) {
        this.clock = clock;
    }

    /** Begins a stream. */
    <Q, A> ServerCall.Listener<Q> start(
            ServerCall<Q, A> call,
            HeldToken token,
            Access access,
            Metadata headers,
            ServerCallHandler<Q, A> next) {
        EndingCall<Q, A> ending = new EndingCall<>(call, token);
        ServerCall.Listener<Q> listener = access.start(ending, headers, next);
        open.add(ending);
        return ending.listener(listener, () -> open.remove(ending));
    }

    /** Ends those whose time has come. Now and then; one thread. */
    void endOverdue() {
        long nowMillis = clock.epochMillis();
        for (EndingCall<?, ?> call : open) {
            if (call.token().endsAtMillis() <= nowMillis) {
                call.end("has expired");
            }
        }
    }

    /**
     * Ends those whose tokens were signed with keys that are gone: whoever had such a key chose
     * himself how long his tokens last. One thread.
     *
     * @param holds whether a token does, by the keys of now
     */
    void endUnless(Predicate<String> holds) {
        for (EndingCall<?, ?> call : open) {
            if (!holds.test(call.token().text())) {
                call.end("is no longer valid");
            }
        }
    }
}
