package io.kq.broker.kafka.connection;

import java.time.Duration;
import java.util.Optional;

/** Decides when a connection has waited for too long. Pure. */
record TimeoutPolicy(Duration idleTimeout) {

    /** For authentication, for the next part of a frame, and for memory. */
    static final Duration STALL_TIMEOUT = Duration.ofSeconds(30);

    /** For a connection whose memory other connections need. */
    static final Duration SHORTAGE_TIMEOUT = Duration.ofSeconds(2);

    /** What keeps a connection from making progress. */
    enum Wait {
        NEXT_REQUEST,
        REST_OF_FRAME,
        MEMORY,
        HANDLER,
        /** A handler that waits for as long as clients make it. */
        LONG_POLL,
        THROTTLE,
        CLIENT_TO_READ
    }

    /**
     * A connection at one moment.
     *
     * @param stalled since it last made progress
     * @param unauthenticated since it was accepted; zero once it has a principal
     * @param blocksFrames others wait for memory, and its frame is among the largest not started
     * @param blocksHeld held memory is short, and it is among the largest holders
     */
    record State(
            Wait waitsFor,
            Duration stalled,
            Duration unauthenticated,
            boolean blocksFrames,
            boolean blocksHeld) {}

    /** Why a connection is closed, for the log. */
    record Timeout(CloseReason reason, String detail) {}

    Optional<Timeout> check(State state) {
        if (state.unauthenticated().compareTo(STALL_TIMEOUT) >= 0) {
            return timeout(CloseReason.UNAUTHENTICATED, "not authenticated", STALL_TIMEOUT);
        }
        boolean blocks = state.blocksFrames() || state.blocksHeld();
        return switch (state.waitsFor()) {
            case NEXT_REQUEST -> after(idleTimeout, state, CloseReason.IDLE, "no request");
            case REST_OF_FRAME ->
                    after(
                            blocks ? SHORTAGE_TIMEOUT : STALL_TIMEOUT,
                            state,
                            CloseReason.REQUEST_STALLED,
                            "the client did not continue its request");
            case MEMORY ->
                    after(
                            STALL_TIMEOUT,
                            state,
                            CloseReason.OVERLOADED,
                            "no room for the request in max.inflight.bytes or the heap");
            case CLIENT_TO_READ ->
                    after(
                            blocks ? SHORTAGE_TIMEOUT : idleTimeout,
                            state,
                            CloseReason.RESPONSE_STALLED,
                            "the client did not read its response");
            case HANDLER, THROTTLE -> Optional.empty();
            case LONG_POLL ->
                    state.blocksHeld()
                            ? after(
                                    SHORTAGE_TIMEOUT,
                                    state,
                                    CloseReason.OVERLOADED,
                                    "memory is short, and a large long poll did not complete")
                            : Optional.empty();
        };
    }

    private static Optional<Timeout> after(
            Duration limit, State state, CloseReason reason, String what) {
        return state.stalled().compareTo(limit) < 0
                ? Optional.empty()
                : timeout(reason, what, limit);
    }

    private static Optional<Timeout> timeout(CloseReason reason, String what, Duration limit) {
        return Optional.of(new Timeout(reason, what + " within " + limit.toMillis() + " ms"));
    }
}
