package io.kq.broker.share.state;

import io.kq.broker.share.codec.StoredState;
import java.util.concurrent.CompletableFuture;

/**
 * Reads and writes the stored state of share partitions, on whichever node leads their partition of
 * the state topic. Any thread may call it, and it never blocks.
 */
@FunctionalInterface
public interface ShareStates {

    /** Makes one attempt, which completes within seconds and once any change is committed. */
    CompletableFuture<StoredState> apply(StateCommand command);
}
