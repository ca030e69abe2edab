package io.kq.system.faults.transaction;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import io.kq.system.driver.ClientProfile;
import io.kq.system.driver.transaction.Topics;
import io.kq.system.driver.transaction.TransactionalClients;
import io.kq.system.faults.KafkaGroupExit;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.UnknownServerException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * Kafka's Java client, with one of its group protocols. It calls only methods that version 3 has
 * too, whose producer takes the explicit path instead of KIP-890.
 *
 * @param classic whether the group is classic. With KIP-848, the nodes' settings decide the session
 *     timeout and the heartbeat interval
 */
public record KafkaTransactionalClients(boolean classic, ClientProfile profile)
        implements TransactionalClients {

    /** Short, so that a client leaves a frozen node while the fault lasts. */
    private static final int REQUEST_TIMEOUT_MILLIS = 5_000;

    private static final int CALL_TIMEOUT_MILLIS = 10_000;
    private static final int DELIVERY_TIMEOUT_MILLIS = 50_000;
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(3);

    private record Generation(ConsumerGroupMetadata metadata) implements Membership {}

    private Map<String, Object> settings(List<String> bootstrap, String name) {
        Map<String, Object> settings = profile.kafkaSettings(bootstrap, name);
        settings.putAll(profile.ifShort(Map.of("request.timeout.ms", REQUEST_TIMEOUT_MILLIS)));
        return settings;
    }

    @Override
    public Producer producer(List<String> bootstrap, String id, Duration transactionTimeout) {
        // A zombie and its successor run at once, and a client id names an MBean.
        Map<String, Object> settings = settings(bootstrap, id + "-" + UUID.randomUUID());
        settings.put("transactional.id", id);
        settings.put("transaction.timeout.ms", Math.toIntExact(transactionTimeout.toMillis()));
        if (profile.shortTimeouts()) {
            settings.put("max.block.ms", CALL_TIMEOUT_MILLIS);
            settings.put("delivery.timeout.ms", DELIVERY_TIMEOUT_MILLIS);
        }
        return new Sender(
                new KafkaProducer<>(
                        settings, new ByteArraySerializer(), new ByteArraySerializer()));
    }

    @Override
    public Consumer consumer(List<String> bootstrap, String name, boolean readCommitted) {
        return new Assigned(open(settings(bootstrap, name), readCommitted));
    }

    @Override
    public Member member(List<String> bootstrap, String name, String group, String topic) {
        Map<String, Object> settings = settings(bootstrap, name);
        settings.put("group.id", group);
        if (!classic) {
            settings.put("group.protocol", "consumer");
        } else if (profile.shortTimeouts()) {
            settings.put("session.timeout.ms", 6_000);
            settings.put("heartbeat.interval.ms", 500);
        }
        // Also the longest time for which a rebalance waits for a member that is in a transaction.
        settings.putAll(profile.ifShort(Map.of("max.poll.interval.ms", 20_000)));
        KafkaConsumer<byte[], byte[]> consumer = open(settings, true);
        consumer.subscribe(List.of(topic));
        return new Subscribed(consumer, profile.shortTimeouts());
    }

    private KafkaConsumer<byte[], byte[]> open(
            Map<String, Object> settings, boolean readCommitted) {
        settings.put("isolation.level", readCommitted ? "read_committed" : "read_uncommitted");
        settings.put("enable.auto.commit", false);
        settings.put("auto.offset.reset", "earliest");
        settings.putAll(profile.ifShort(Map.of("default.api.timeout.ms", CALL_TIMEOUT_MILLIS)));
        return new KafkaConsumer<>(
                settings, new ByteArrayDeserializer(), new ByteArrayDeserializer());
    }

    /**
     * Kafka's client retries by itself, so no error proves that a request had no effect. It reports
     * some error codes of the coordinator only in the text of an exception.
     */
    private static RejectedException unknownOutcome(Exception failure) {
        ErrorCode code =
                failure instanceof TimeoutException
                        ? ErrorCode.DEADLINE_EXCEEDED
                        : ErrorCode.UNREACHABLE;
        StringBuilder causes = new StringBuilder();
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            causes.append(causes.isEmpty() ? "" : ", caused by ").append(cause);
            if (cause instanceof UnknownServerException
                    || String.valueOf(cause.getMessage())
                            .contains("server experienced an unexpected")) {
                code = ErrorCode.INTERNAL;
            }
        }
        return new RejectedException(code, causes.toString()).indefinite();
    }

    /** A call that the client's state does not allow is an IllegalStateException. */
    private static <T> T call(Supplier<T> request) {
        try {
            return request.get();
        } catch (KafkaException | IllegalStateException failure) {
            throw unknownOutcome(failure);
        }
    }

    private static void run(Runnable request) {
        call(() -> {
            request.run();
            return true;
        });
    }

    private static org.apache.kafka.common.TopicPartition kafka(TopicPartition partition) {
        return new org.apache.kafka.common.TopicPartition(partition.topic(), partition.partition());
    }

    private static List<Delivered> records(
            KafkaConsumer<byte[], byte[]> consumer, Duration timeout) {
        List<Delivered> records = new ArrayList<>();
        for (ConsumerRecord<byte[], byte[]> one : call(() -> consumer.poll(timeout))) {
            TopicPartition partition = new TopicPartition(one.topic(), one.partition());
            records.add(new Delivered(partition, one.offset(), one.value()));
        }
        return records;
    }

    @SuppressWarnings("deprecation") // version 3 lacks the replacement
    private static void closeConsumer(KafkaConsumer<byte[], byte[]> consumer) {
        try {
            consumer.close(CLOSE_TIMEOUT);
        } catch (KafkaException failure) {
            System.err.println("Kafka's consumer did not close cleanly: " + failure);
        }
    }

    private record Sender(KafkaProducer<byte[], byte[]> producer) implements Producer {
        @Override
        public void init() {
            run(producer::initTransactions);
        }

        @Override
        public void begin() {
            run(producer::beginTransaction);
        }

        @Override
        public CompletableFuture<Long> send(TopicPartition partition, byte[] key, byte[] value) {
            CompletableFuture<Long> offset = new CompletableFuture<>();
            ProducerRecord<byte[], byte[]> record =
                    new ProducerRecord<>(partition.topic(), partition.partition(), key, value);
            Callback callback =
                    (metadata, failure) -> {
                        if (failure == null) {
                            offset.complete(metadata.offset());
                        } else {
                            offset.completeExceptionally(unknownOutcome(failure));
                        }
                    };
            var _ = call(() -> producer.send(record, callback));
            return offset;
        }

        @Override
        public void sendOffsets(Map<TopicPartition, Long> offsets, Membership membership) {
            Map<org.apache.kafka.common.TopicPartition, OffsetAndMetadata> sent = new HashMap<>();
            offsets.forEach((one, offset) -> sent.put(kafka(one), new OffsetAndMetadata(offset)));
            ConsumerGroupMetadata group = ((Generation) membership).metadata();
            run(() -> producer.sendOffsetsToTransaction(sent, group));
        }

        @Override
        public void commit() {
            run(producer::commitTransaction);
        }

        @Override
        public void abort() {
            run(producer::abortTransaction);
        }

        /** Like a crash: an open transaction stays open. */
        @Override
        public void close() {
            producer.close(Duration.ZERO);
        }
    }

    private record Assigned(KafkaConsumer<byte[], byte[]> consumer) implements Consumer {
        /** Without a group, it starts where {@code auto.offset.reset} says. */
        @Override
        public void assignFromStart(List<TopicPartition> partitions) {
            consumer.assign(partitions.stream().map(KafkaTransactionalClients::kafka).toList());
        }

        @Override
        public List<Delivered> poll(Duration timeout) {
            return records(consumer, timeout);
        }

        @Override
        public long position(TopicPartition partition) {
            return call(() -> consumer.position(kafka(partition)));
        }

        @Override
        public void close() {
            closeConsumer(consumer);
        }
    }

    private record Subscribed(KafkaConsumer<byte[], byte[]> consumer, boolean shortTimeouts)
            implements Member {
        @Override
        public Batch poll(Duration timeout) {
            List<Delivered> records = records(consumer, timeout);
            return new Batch(records, new Generation(consumer.groupMetadata()));
        }

        @Override
        public void seek(TopicPartition partition, long offset) {
            run(() -> consumer.seek(kafka(partition), offset));
        }

        @Override
        public void close() {
            if (shortTimeouts) {
                closeConsumer(consumer);
            } else {
                run(() -> KafkaGroupExit.leaveAndClose(consumer, Topics.LEDGER));
            }
        }
    }
}
