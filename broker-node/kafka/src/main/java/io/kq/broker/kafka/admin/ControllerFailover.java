package io.kq.broker.kafka.admin;

import java.util.concurrent.CompletionStage;
import java.util.function.IntPredicate;

/** A failover of the active controller, as this node sees it. Any thread. */
@FunctionalInterface
public interface ControllerFailover {

    /**
     * Completes when the lost controller's partitions have new leaders, or after a short time. It
     * is complete already if no controller is lost.
     *
     * @param dependsOn whether the caller has a reason to wait for the node with this id
     */
    CompletionStage<Void> settled(IntPredicate dependsOn);
}
