package io.kq.broker.kafka.transaction;

import io.kq.broker.request.Retries;
import io.kq.metadata.transaction.ProducerEpoch;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Asks a client once to repeat a commit that has found no open transaction. One for each
 * connection; any thread.
 *
 * <p>The sender thread of Kafka's Java client checks for unsent records before it takes the lock
 * under which it picks the next request. A transaction that begins and commits in between has its
 * EndTxn sent first, and without AddPartitionsToTxn nothing has opened it. INVALID_TXN_STATE would
 * end the producer. After a retriable error, the client sends the records and commits again.
 */
final class EarlyCommits {

    private final AtomicReference<ProducerEpoch> lastAsked = new AtomicReference<>();

    /** Fails with what the client is told of a commit that has ended with {@code failure}. */
    <T> CompletableFuture<T> fail(ProducerEpoch producer, Throwable failure) {
        boolean notOpen =
                Retries.rejection(failure)
                        .filter(rejection -> rejection.code() == ErrorCode.INVALID_TXN_STATE)
                        .isPresent();
        return CompletableFuture.failedFuture(
                notOpen && !producer.equals(lastAsked.getAndSet(producer))
                        ? new RejectedException(
                                ErrorCode.CONCURRENT_TRANSACTIONS,
                                "No record of the transaction has arrived. Repeat the commit.")
                        : failure);
    }
}
