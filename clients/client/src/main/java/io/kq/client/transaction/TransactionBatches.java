package io.kq.client.transaction;

import io.kq.client.batch.ProducerIdentity;
import io.kq.protocol.RejectedException;
import java.util.concurrent.CompletableFuture;

/** Port to the records that a producer has not finished sending. Any thread. */
public interface TransactionBatches {

    /** Completes when the next records would be sent under {@code identity}. */
    CompletableFuture<Void> useIdentity(ProducerIdentity identity);

    /** Sends them without lingering. Does not wait. */
    void sendNow();

    /** Fails them, before any later {@link #useIdentity} takes effect. Does not wait. */
    void discard(RejectedException why);
}
