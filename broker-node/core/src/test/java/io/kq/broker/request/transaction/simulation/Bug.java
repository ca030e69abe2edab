package io.kq.broker.request.transaction.simulation;

import static io.kq.metadata.transaction.TransactionProtocol.STRICT;

import io.kq.metadata.transaction.Transaction;
import io.kq.metadata.transaction.TransactionProtocol;
import io.kq.metadata.transaction.TransactionRequest;
import io.kq.metadata.transaction.TransactionRequest.Abort;
import io.kq.metadata.transaction.TransactionRequest.End;
import io.kq.metadata.transaction.TransactionRequest.Init;
import io.kq.metadata.transaction.TransactionState;
import io.kq.metadata.transaction.TransactionStatus;
import io.kq.metadata.transaction.Transition;
import java.util.Optional;

/** A defect that the simulation must find, and the violation that reveals it. */
enum Bug {
    NONE(""),
    /** The protocol before KIP-890, with a client that does not wait for its lost requests. */
    END_KEEPS_THE_EPOCH("T3"),
    TIMEOUT_KEEPS_THE_EPOCH("T3"),
    INIT_FORGETS_THE_OPEN_TRANSACTION("T7"),
    FENCED_PRODUCER_MAY_RECOVER("T5"),
    REPEATED_END_IGNORES_THE_OUTCOME("T3"),
    PARTITION_APPENDS_REPEATED_MARKERS("T3"),
    PARTITION_IGNORES_AN_EARLIER_MARKER("T7"),
    NEW_REPLICA_TRUSTS_A_DEPOSED_COORDINATOR("T7"),
    MARKER_HIDES_ITS_EPOCH_BUMP("T"),
    GROUP_ENLISTS_BEFORE_IT_REGISTERS("T7"),
    MARKER_IS_CONFIRMED_BEFORE_REPLICATION("T7"),
    UNKNOWN_TOPIC_COUNTS_AS_DELETED("T7"),
    OFFSET_FETCH_IS_NOT_STABLE("T6"),
    OFFSETS_DO_NOT_NAME_THE_MEMBER("T6");

    final String invariant;

    Bug(String invariant) {
        this.invariant = invariant;
    }

    /** The coordinator's rules, with this defect if it is one of theirs. */
    TransactionProtocol protocol() {
        return (input, request) -> {
            TransactionStatus status = input.known().map(Transaction::status).orElse(null);
            return status == null ? STRICT.decide(input, request) : decide(input, status, request);
        };
    }

    private Transition decide(
            TransactionProtocol.Input input, TransactionStatus status, TransactionRequest request) {
        boolean open = status.state() == TransactionState.ONGOING;
        if (this == END_KEEPS_THE_EPOCH && request instanceof End end) {
            return STRICT.decide(input, new End(end.producer(), end.commit(), false));
        }
        if (this == TIMEOUT_KEEPS_THE_EPOCH && request instanceof Abort && open) {
            return STRICT.decide(input, new End(status.producer(), false, false));
        }
        if (this == FENCED_PRODUCER_MAY_RECOVER && request instanceof Init init) {
            return STRICT.decide(input, new Init(init.timeoutMillis(), Optional.empty()));
        }
        if (this == REPEATED_END_IGNORES_THE_OUTCOME && request instanceof End end && !open) {
            return STRICT.decide(
                    input,
                    new End(end.producer(), status.state().hasOutcome(true), end.bumpEpoch()));
        }
        Transition strict = STRICT.decide(input, request);
        if (this == INIT_FORGETS_THE_OPEN_TRANSACTION
                && open
                && strict instanceof Transition.AwaitMarkers await) {
            return new Transition.Respond(await.status().completed());
        }
        return strict;
    }
}
