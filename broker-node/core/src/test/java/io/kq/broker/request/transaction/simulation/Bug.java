package io.kq.broker.request.transaction.simulation;

import io.kq.runtime.SourceEdit;
import java.util.List;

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

    /** Empty for a defect that is planted in the simulation's own parts. */
    List<SourceEdit> edits() {
        return switch (this) {
            case END_KEEPS_THE_EPOCH ->
                    inStep(
                            "(End) request);",
                            "new End(((End) request).producer(), ((End) request).commit(),"
                                    + " false));");
            case TIMEOUT_KEEPS_THE_EPOCH ->
                    inStep(
                            "return endAndBump(status, PREPARE_ABORT, Cause.ABORT);",
                            "return end(status, new End(status.producer(), false, false));");
            case FENCED_PRODUCER_MAY_RECOVER ->
                    inStep(
                            "init(known.status(), init)",
                            "init(known.status(), new Init(init.timeoutMillis(),"
                                    + " Optional.empty()))");
            case REPEATED_END_IGNORES_THE_OUTCOME ->
                    inStep(
                            "if (isRepeated(status, request)) {",
                            """
                            if (status.state() != ONGOING) {
                                boolean commit = status.state().hasOutcome(true);
                                request = new End(request.producer(), commit, request.bumpEpoch());
                            }
                            if (isRepeated(status, request)) {\
                            """);
            case INIT_FORGETS_THE_OPEN_TRANSACTION ->
                    inStep(
                            "new AwaitMarkers(bumped(status, PREPARE_ABORT, next, cause))",
                            "new Respond(bumped(status, PREPARE_ABORT, next, cause).completed())");
            default -> List.of();
        };
    }

    private static List<SourceEdit> inStep(String original, String replacement) {
        return List.of(new SourceEdit("TransactionStep", original, replacement));
    }
}
