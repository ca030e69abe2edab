package io.kq.broker.request.log;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import java.util.concurrent.CompletableFuture;

/**
 * Adds a partition to a producer's transaction ("enlists" it), or verifies that it is part of it. A
 * partition leader makes this call to the transaction coordinator, like Kafka's AddPartitionsToTxn
 * between brokers. Any thread may call it, and it never blocks.
 */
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
     * Ensures that the partition is part of the producer's open transaction. The future always
     * completes, and fails with a {@link RejectedException}. The waiting batches are appended on
     * the thread that completes it.
     *
     * @param verifyOnly true if the client adds partitions itself; false to add the partition if
     *     necessary (KIP-890)
     * @param acceptsStale whether a deposed coordinator may confirm, which saves a log entry.
     *     Otherwise a confirmation proves that the transaction was open at some time during the
     *     call.
     * @return the transaction's number, which its marker will carry as the coordinator epoch
     */
    CompletableFuture<Integer> enlist(
            String transactionalId,
            long producerId,
            short epoch,
            TopicIdPartition partition,
            boolean verifyOnly,
            boolean acceptsStale);
}
