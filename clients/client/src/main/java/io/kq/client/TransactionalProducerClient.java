package io.kq.client;

import io.kq.client.batch.ProducerIdentity;
import io.kq.client.batch.SendCallback;
import io.kq.client.group.GroupMetadata;
import io.kq.client.group.GroupOffset;
import io.kq.client.rpc.transaction.CoordinatorCalls;
import io.kq.client.transaction.TransactionBatches;
import io.kq.client.transaction.TransactionState;
import io.kq.client.transaction.Transactions;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** A {@link ProducerClient} whose records pass through {@link Transactions}. */
final class TransactionalProducerClient implements KqTransactionalProducer {

    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);

    private final ProducerClient producer;
    private final ClusterAccess cluster;
    private final Transactions transactions;

    TransactionalProducerClient(ClientConfig client, ProducerConfig config, TransactionConfig own) {
        if (!config.idempotent()) {
            throw new IllegalArgumentException("a transactional producer must be idempotent");
        }
        producer = new ProducerClient(client, config, own.transactionalId());
        cluster = producer.cluster();
        Ports ports = new Ports();
        transactions =
                new Transactions(
                        new CoordinatorCalls(cluster.unary(), own.transactionalId(), own.timeout()),
                        ports,
                        ports);
    }

    @Override
    public void initTransactions() {
        cluster.requireOtherThread();
        transactions.init();
    }

    @Override
    public void beginTransaction() {
        transactions.begin();
    }

    @Override
    public CompletableFuture<RecordMetadata> send(ProducerRecord record) {
        ProducerClient.PendingSend pending = producer.pending(record);
        transactions.send(
                watched -> producer.send(record, pending.timestampMillis(), watched), pending);
        return pending;
    }

    @Override
    public void send(ProducerRecord record, SendCallback callback) {
        transactions.send(watched -> producer.send(record, watched), callback);
    }

    @Override
    public void sendOffsetsToTransaction(
            Map<TopicPartition, GroupOffset> offsets, GroupMetadata consumer) {
        cluster.requireOtherThread();
        transactions.sendOffsets(offsets, consumer);
    }

    @Override
    public void commitTransaction() {
        cluster.requireOtherThread();
        transactions.commit();
    }

    @Override
    public void abortTransaction() {
        cluster.requireOtherThread();
        transactions.abort();
    }

    @Override
    public TransactionState state() {
        return transactions.state();
    }

    @Override
    public void flush() {
        producer.flush();
    }

    @Override
    public Map<TopicPartition, Stall> stalls() {
        return producer.stalls();
    }

    @Override
    public int partitionCount(String topic) {
        return producer.partitionCount(topic);
    }

    @Override
    public void close() {
        // If the abort fails, the transaction's timeout ends it.
        CompletableFuture<Boolean> ended =
                transactions
                        .close()
                        .handle((next, failure) -> true)
                        .completeOnTimeout(false, CLOSE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        if (cluster.loop().isCurrent()) {
            var unused = ended.thenRunAsync(producer::close, cluster.loop()::submit);
        } else {
            var unused = ended.join();
            producer.close();
        }
    }

    private final class Ports implements TransactionBatches, Transactions.Waiter {
        @Override
        public CompletableFuture<Void> useIdentity(ProducerIdentity identity) {
            return producer.accumulator().useIdentity(identity);
        }

        @Override
        public void sendNow() {
            var unused = producer.accumulator().flush();
        }

        @Override
        public void discard(RejectedException why) {
            producer.accumulator().discard(why);
        }

        @Override
        public <T> T await(CompletableFuture<T> result) {
            return cluster.await(cluster.loop().awaited(result));
        }
    }
}
