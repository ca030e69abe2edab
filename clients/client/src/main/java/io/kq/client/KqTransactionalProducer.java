package io.kq.client;

import io.kq.client.group.GroupMetadata;
import io.kq.client.group.GroupOffset;
import io.kq.client.transaction.TransactionState;
import io.kq.protocol.TopicPartition;
import java.util.Map;

/**
 * A producer whose records, and a consumer group's offsets, are committed atomically. It sends only
 * between {@link #beginTransaction} and the commit or abort.
 *
 * <p>Any number of threads may send. The methods of this interface block, and one thread at a time
 * may call them, but not from a callback. When one throws a {@link
 * io.kq.protocol.RejectedException}, {@link #state} says how to continue. A call that the state
 * does not allow, including {@code send} outside a transaction, throws {@link
 * IllegalStateException}.
 */
public interface KqTransactionalProducer extends KqProducer {

    /**
     * Starts a producer. Does not wait for the cluster.
     *
     * @throws IllegalArgumentException if {@code config} is not idempotent
     * @throws io.kq.protocol.RejectedException INVALID_ARGUMENT if an address is malformed
     */
    static KqTransactionalProducer open(
            ClientConfig client, ProducerConfig config, TransactionConfig transactions) {
        return new TransactionalProducerClient(client, config, transactions);
    }

    /**
     * Starts a producer from Kafka's properties, which must include {@code transactional.id}.
     *
     * @param properties a {@link java.util.Properties} or a map; see {@link ClientProperties}
     * @throws IllegalArgumentException if a key is unknown, or a value is invalid or missing
     */
    static KqTransactionalProducer open(Map<?, ?> properties) {
        return PropertyClients.transactionalProducer(properties);
    }

    /**
     * Fences earlier producers with this transactional id, and waits until their last transaction
     * has completed. Call it once; it may be repeated after an error.
     */
    void initTransactions();

    /** Begins a transaction. Its timeout starts with its first write. */
    void beginTransaction();

    /**
     * Adds a group's offsets to the transaction. Of several for one partition, the highest counts.
     * After any error, the transaction must be aborted.
     *
     * @param consumer from the {@link KqGroupConsumer} that read the records
     * @throws io.kq.protocol.RejectedException UNKNOWN_MEMBER or FENCED_MEMBER_EPOCH if that
     *     consumer has lost one of the partitions
     */
    void sendOffsetsToTransaction(Map<TopicPartition, GroupOffset> offsets, GroupMetadata consumer);

    /**
     * Waits for the transaction's records, and commits it if none has failed. Consumers can read
     * them once this returns.
     *
     * @throws io.kq.protocol.RejectedException the transaction is not committed if the error is
     *     {@code definite()}; otherwise its outcome is unknown
     */
    void commitTransaction();

    /** Fails the records that are not acknowledged yet, and aborts the transaction. */
    void abortTransaction();

    /**
     * Returns the producer's state, which a failed send can change to MUST_ABORT at any time. Any
     * thread may call it.
     */
    TransactionState state();

    /**
     * Aborts an open transaction, waiting at most five seconds for that, and releases all
     * resources. Any thread may call it.
     */
    @Override
    void close();
}
