package io.kq.metadata.transaction;

import java.util.Optional;
import java.util.OptionalLong;

/**
 * The state machine of a transactional id. Pure. The simulation substitutes faulty variants to
 * prove that it detects them.
 */
@FunctionalInterface
public interface TransactionProtocol {

    /** The protocol as documented. */
    TransactionProtocol STRICT = (input, request) -> new TransactionStep(input).decide(request);

    /**
     * Everything that a decision depends on.
     *
     * @param known empty if the transactional id does not exist
     * @param unusedProducerId present after {@link Transition.AwaitProducerId}
     * @param nowMillis wall clock
     */
    record Input(
            String transactionalId,
            Optional<Transaction> known,
            OptionalLong unusedProducerId,
            long nowMillis) {}

    /**
     * Decides a request.
     *
     * @throws io.kq.protocol.RejectedException nothing changes
     */
    Transition decide(Input input, TransactionRequest request);
}
