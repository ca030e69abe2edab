package io.kq.broker.kafka.transaction;

import io.kq.metadata.transaction.TransactionState;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;

/** Kafka's names for the states of a transactional id. */
final class StateNames {

    /** Kafka's coordinator passes through these; kq's does not. */
    private static final Set<String> TRANSIENT = Set.of("Dead", "PrepareEpochFence");

    private StateNames() {}

    static String of(TransactionState state) {
        return switch (state) {
            case EMPTY -> "Empty";
            case ONGOING -> "Ongoing";
            case PREPARE_COMMIT -> "PrepareCommit";
            case PREPARE_ABORT -> "PrepareAbort";
            case COMPLETE_COMMIT -> "CompleteCommit";
            case COMPLETE_ABORT -> "CompleteAbort";
        };
    }

    static Optional<TransactionState> parse(String name) {
        return Arrays.stream(TransactionState.values())
                .filter(state -> of(state).equals(name))
                .findFirst();
    }

    static boolean isKafkas(String name) {
        return parse(name).isPresent() || TRANSIENT.contains(name);
    }
}
