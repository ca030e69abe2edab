package io.kq.broker.partition.isr;

import io.kq.broker.partition.core.leader.IsrProposal.Outcome;
import io.kq.metadata.decision.IsrProposal;
import java.util.function.Consumer;

/**
 * Accepts the ISR proposals of this node's leaders. Any thread, not under a partition's lock; never
 * blocks.
 */
@FunctionalInterface
public interface Proposals {

    /** Sends the proposal once, and later calls {@code callback} with its outcome. */
    void propose(IsrProposal proposal, Consumer<Outcome> callback);
}
