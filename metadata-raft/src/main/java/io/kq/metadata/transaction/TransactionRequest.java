package io.kq.metadata.transaction;

import java.util.Optional;

/** A request to the coordinator of one transactional id. */
public sealed interface TransactionRequest {

    /**
     * Gives the producer an id and epoch, after aborting an open transaction.
     *
     * @param current what the producer holds, if it is recovering from an error (KIP-360). A new
     *     instance has none, and fences all earlier ones.
     */
    record Init(int timeoutMillis, Optional<ProducerEpoch> current) implements TransactionRequest {}

    /**
     * Adds participants, and opens a transaction if there is none.
     *
     * @param verifyOnly changes nothing, and fails unless the open transaction has them already
     */
    record Add(ProducerEpoch producer, Participants participants, boolean verifyOnly)
            implements TransactionRequest {}

    /**
     * Commits or aborts.
     *
     * @param bumpEpoch the producer continues with the id and epoch in the response (KIP-890)
     */
    record End(ProducerEpoch producer, boolean commit, boolean bumpEpoch)
            implements TransactionRequest {}

    /**
     * Aborts without the producer, after a timeout or for an operator.
     *
     * @param transaction empty for whichever is open
     */
    record Abort(Optional<TransactionKey> transaction) implements TransactionRequest {}
}
