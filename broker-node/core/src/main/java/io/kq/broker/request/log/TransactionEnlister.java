package io.kq.broker.request.log;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import java.util.concurrent.CompletableFuture;

/** The transaction coordinator, as a partition leader sees it. Any thread; never blocks. */
@FunctionalInterface
public interface TransactionEnlister {
    /** For a node without a coordinator. */
    TransactionEnlister NONE =
            (transactionalId, producerId, epoch, partition, verifyOnly, acceptsStale) ->
                    CompletableFuture.failedFuture(
                            new RejectedException(
                                    ErrorCode.UNSUPPORTED,
                                    "this node has no transaction coordinator"));

    /**
     * Makes sure that the partition is in the producer's open transaction. Always completes, and
     * fails with a {@link RejectedException}. The batches are appended on the completing thread.
     *
     * @param verifyOnly the client adds partitions itself; false: add it if needed (KIP-890)
     * @param acceptsStale a deposed coordinator may confirm, which saves a log entry. Otherwise the
     *     transaction was open at some time during the call.
     * @return the number of the transaction, which its marker will have as coordinator epoch
     */
    CompletableFuture<Integer> enlist(
            String transactionalId,
            long producerId,
            short epoch,
            TopicIdPartition partition,
            boolean verifyOnly,
            boolean acceptsStale);
}
