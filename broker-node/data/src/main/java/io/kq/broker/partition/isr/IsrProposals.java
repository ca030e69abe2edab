package io.kq.broker.partition.isr;

import io.kq.metadata.decision.IsrProposal;
import io.kq.protocol.RejectedException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Sends this node's ISR proposals to the active controller, over the node port. Any thread; never
 * blocks.
 */
@FunctionalInterface
public interface IsrProposals {

    /**
     * Sends the proposals once. Retries are up to the leaders, which need the image that shows the
     * first attempt's outcome (rule 20).
     *
     * @param brokerEpoch this node's broker epoch, which identifies it to the controller
     * @return one result for each proposal, in order, within about a second. Empty means accepted,
     *     and a definite error means rejected. After any other error, or an indefinite failure of
     *     the whole request, the outcome is unknown
     */
    CompletableFuture<List<Optional<RejectedException>>> propose(
            long brokerEpoch, List<IsrProposal> proposals);
}
