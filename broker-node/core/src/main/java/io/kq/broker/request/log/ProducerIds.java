package io.kq.broker.request.log;

import java.util.concurrent.CompletableFuture;

/**
 * Allocates producer ids that are unique in the cluster and never reused. The node gets them in
 * blocks from the active controller. Any thread may call it, and it never blocks.
 */
public interface ProducerIds {

    /**
     * Returns the next id, immediately unless the current block is exhausted. Fails with a {@link
     * io.kq.protocol.RejectedException}: NOT_CONTROLLER, UNREACHABLE or NOT_READY while no active
     * controller is reachable, and OVERLOADED if too many requests are waiting for a block.
     */
    CompletableFuture<Long> next();
}
