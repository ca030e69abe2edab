package io.kq.broker.share.state;

import io.kq.broker.share.codec.StoredState;
import java.util.concurrent.CompletableFuture;

/** The state store, wherever a key's partition is led. Any thread; never blocks. */
@FunctionalInterface
public interface ShareStates {

    /** Makes one attempt, which completes within seconds and once any change is committed. */
    CompletableFuture<StoredState> apply(StateCommand command);
}
