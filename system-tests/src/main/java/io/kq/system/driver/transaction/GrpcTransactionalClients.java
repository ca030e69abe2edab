package io.kq.system.driver.transaction;

import io.kq.client.ConsumerConfig;
import io.kq.client.ConsumerConfig.Isolation;
import io.kq.client.KqConsumer;
import io.kq.client.KqConsumer.Position;
import io.kq.client.KqGroupConsumer;
import io.kq.client.KqReader;
import io.kq.client.KqTransactionalProducer;
import io.kq.client.ProducerConfig;
import io.kq.client.ProducerRecord;
import io.kq.client.RecordMetadata;
import io.kq.client.TransactionConfig;
import io.kq.client.group.GroupConfig;
import io.kq.client.group.GroupMetadata;
import io.kq.client.group.GroupOffset;
import io.kq.client.group.Subscription;
import io.kq.client.transaction.TransactionState;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import io.kq.system.driver.ClientProfile;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/** kq's own Java client, over gRPC. Unlike Kafka's, it says which errors are definite. */
public record GrpcTransactionalClients(ClientProfile profile) implements TransactionalClients {

    private static final Duration BLOCK_MAX = Duration.ofSeconds(10);
    private static final Duration DELIVERY_TIMEOUT = Duration.ofSeconds(50);
    private static final Duration SESSION_TIMEOUT = Duration.ofSeconds(6);

    private record Epoch(GroupMetadata metadata) implements Membership {}

    private static ConsumerConfig fetching(boolean readCommitted) {
        ConsumerConfig defaults = ConsumerConfig.defaults();
        return new ConsumerConfig(
                defaults.partitionBytesMax(),
                defaults.prefetchBytesMax(),
                ConsumerConfig.Reset.EARLIEST,
                readCommitted ? Isolation.READ_COMMITTED : Isolation.READ_UNCOMMITTED);
    }

    @Override
    public Producer producer(List<String> bootstrap, String id, Duration transactionTimeout) {
        ProducerConfig.Builder config = ProducerConfig.builder();
        if (profile.shortTimeouts()) {
            config.blockMax(BLOCK_MAX).deliveryTimeout(DELIVERY_TIMEOUT);
        }
        return new Sender(
                KqTransactionalProducer.open(
                        profile.client(bootstrap, id),
                        config.build(),
                        new TransactionConfig(id, transactionTimeout)));
    }

    @Override
    public Consumer consumer(List<String> bootstrap, String name, boolean readCommitted) {
        return new Assigned(
                KqConsumer.open(profile.client(bootstrap, name), fetching(readCommitted)));
    }

    @Override
    public Member member(List<String> bootstrap, String name, String group, String topic) {
        GroupConfig defaults = GroupConfig.of(group);
        GroupConfig config =
                new GroupConfig(
                        group,
                        "",
                        name,
                        defaults.assignor(),
                        profile.shortTimeouts() ? SESSION_TIMEOUT : defaults.sessionTimeout(),
                        defaults.rebalanceTimeout(),
                        defaults.pollInterval(),
                        Optional.empty());
        KqGroupConsumer consumer =
                KqGroupConsumer.open(profile.client(bootstrap, name), fetching(true), config);
        consumer.subscribe(Subscription.topics(topic));
        return new Subscribed(consumer);
    }

    private static List<Delivered> records(KqReader reader, Duration timeout) {
        return reader.poll(timeout).stream()
                .map(one ->
                        new Delivered(
                                new TopicPartition(one.topic(), one.partition()),
                                one.offset(),
                                one.value()))
                .toList();
    }

    private record Sender(KqTransactionalProducer producer) implements Producer {
        @Override
        public void init() {
            run(producer::initTransactions, TransactionState.UNINITIALIZED);
        }

        @Override
        public void begin() {
            producer.beginTransaction();
        }

        @Override
        public CompletableFuture<Long> send(TopicPartition partition, byte[] key, byte[] value) {
            return producer.send(
                            ProducerRecord.to(partition.topic(), partition.partition(), key, value))
                    .thenApply(RecordMetadata::offset);
        }

        @Override
        public void sendOffsets(Map<TopicPartition, Long> offsets, Membership membership) {
            Map<TopicPartition, GroupOffset> sent = new HashMap<>();
            offsets.forEach((partition, offset) -> sent.put(partition, GroupOffset.of(offset)));
            producer.sendOffsetsToTransaction(sent, ((Epoch) membership).metadata());
        }

        @Override
        public void commit() {
            run(producer::commitTransaction, TransactionState.COMMITTING);
        }

        @Override
        public void abort() {
            if (producer.state() == TransactionState.COMMITTING) {
                throw new RejectedException(ErrorCode.INVALID_TXN_STATE, "a commit is in doubt");
            }
            run(producer::abortTransaction, TransactionState.ABORTING);
        }

        /** The call may be repeated if it leaves the producer in the state {@code unfinished}. */
        private void run(Runnable call, TransactionState unfinished) {
            try {
                call.run();
            } catch (RejectedException error) {
                if (producer.state() != unfinished || error.code() == ErrorCode.INTERNAL) {
                    throw error;
                }
                throw new RejectedException(
                        ErrorCode.DEADLINE_EXCEEDED,
                        error.toString(),
                        error.definite(),
                        error.metadata());
            }
        }

        @Override
        public void close() {
            producer.close();
        }
    }

    private record Assigned(KqConsumer consumer) implements Consumer {
        @Override
        public void assignFromStart(List<TopicPartition> partitions) {
            consumer.assign(
                    partitions.stream()
                            .collect(Collectors.toMap(one -> one, one -> Position.EARLIEST)));
        }

        @Override
        public List<Delivered> poll(Duration timeout) {
            return records(consumer, timeout);
        }

        @Override
        public long position(TopicPartition partition) {
            return consumer.position(partition);
        }

        @Override
        public void close() {
            consumer.close();
        }
    }

    private record Subscribed(KqGroupConsumer consumer) implements Member {
        @Override
        public Batch poll(Duration timeout) {
            List<Delivered> records = records(consumer, timeout);
            return new Batch(records, new Epoch(consumer.groupMetadata()));
        }

        @Override
        public void seek(TopicPartition partition, long offset) {
            consumer.seek(partition, Position.offset(offset));
        }

        @Override
        public void close() {
            consumer.close();
        }
    }
}
