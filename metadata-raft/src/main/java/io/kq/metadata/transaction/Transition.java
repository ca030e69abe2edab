package io.kq.metadata.transaction;

/** What a coordinator does about a request. */
public sealed interface Transition {

    /** Stores the status and the new participants, and then responds with the status. */
    record Respond(TransactionStatus status, Participants added) implements Transition {

        /** Adds no participants. */
        public Respond(TransactionStatus status) {
            this(status, Participants.NONE);
        }
    }

    /** Stores the status, and decides again when its markers are written. */
    record AwaitMarkers(TransactionStatus status) implements Transition {}

    /** Decides again with an unused producer id. */
    record AwaitProducerId() implements Transition {}
}
