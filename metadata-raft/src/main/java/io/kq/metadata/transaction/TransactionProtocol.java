package io.kq.metadata.transaction;

import java.util.Optional;
import java.util.OptionalLong;

/** The state machine of a transactional id. Pure. */
public final class TransactionProtocol {

    private TransactionProtocol() {}

    /**
     * Everything that a decision depends on.
     *
     * @param known empty if the transactional id does not exist
     * @param unusedProducerId present after {@link Transition.AwaitProducerId}
     * @param nowMillis wall clock
     */
    public record Input(
            String transactionalId,
            Optional<Transaction> known,
            OptionalLong unusedProducerId,
            long nowMillis) {}

    /**
     * Decides a request.
     *
     * @throws io.kq.protocol.RejectedException nothing changes
     */
    public static Transition decide(Input input, TransactionRequest request) {
        return new TransactionStep(input).decide(request);
    }
}
