package io.kq.system.faults;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.system.driver.Clients;
import io.kq.system.driver.Plan;
import io.kq.system.history.Event.Acks;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.CooperativeStickyAssignor;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.RangeAssignor;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.UnknownServerException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** The workload's clients on Kafka's Java client, with one of its ways to rebalance. */
public enum KafkaClients implements Clients {
    EAGER(classic(RangeAssignor.class)),
    COOPERATIVE(classic(CooperativeStickyAssignor.class)),
    /** KIP-848. The nodes' settings decide its session timeout and heartbeat interval. */
    CONSUMER(Map.of("group.protocol", "consumer"));

    /** Short, so that a client leaves a frozen node while the fault lasts. */
    private static final int REQUEST_TIMEOUT_MILLIS = 5_000;

    private static final Duration COMMIT_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);

    @SuppressWarnings("ImmutableEnumChecker") // from Map.of
    private final Map<String, Object> groupSettings;

    KafkaClients(Map<String, Object> groupSettings) {
        this.groupSettings = groupSettings;
    }

    private static Map<String, Object> classic(Class<?> assignor) {
        return Map.of(
                "group.protocol", "classic", "partition.assignment.strategy", assignor.getName());
    }

    private static Map<String, Object> settings(Plan plan, String name) {
        Map<String, Object> settings = plan.profile().kafkaSettings(plan.bootstrap(), name);
        settings.putAll(
                plan.profile().ifShort(Map.of("request.timeout.ms", REQUEST_TIMEOUT_MILLIS)));
        return settings;
    }

    @Override
    public Producer producer(Plan plan, String name, Acks acks) {
        Map<String, Object> settings = settings(plan, name);
        settings.put(
                "acks",
                switch (acks) {
                    case NONE -> "0";
                    case LEADER -> "1";
                    case ALL -> "all";
                });
        settings.put("enable.idempotence", acks == Acks.ALL);
        if (plan.profile().shortTimeouts()) {
            settings.put("max.block.ms", REQUEST_TIMEOUT_MILLIS);
            settings.put("delivery.timeout.ms", Math.toIntExact(plan.deliveryMax().toMillis()));
        }
        return new Sender(
                plan.topic(),
                new KafkaProducer<>(
                        settings, new ByteArraySerializer(), new ByteArraySerializer()));
    }

    @Override
    public Consumer consumer(Plan plan, String name) {
        return new Receiver(plan, settings(plan, name));
    }

    @Override
    public Member member(Plan plan, String group, String name) {
        Map<String, Object> settings = settings(plan, name);
        settings.putAll(groupSettings);
        settings.put("group.id", group);
        settings.put("enable.auto.commit", false);
        if (plan.profile().shortTimeouts()) {
            settings.put("max.poll.interval.ms", 20_000);
            if (this != CONSUMER) {
                settings.put("session.timeout.ms", 6_000);
                settings.put("heartbeat.interval.ms", 500);
            }
        }
        return new Receiver(plan, settings);
    }

    /**
     * Kafka's client retries by itself, so no error proves that a request had no effect. An
     * unexpected server error keeps its identity, because the checker forbids it.
     */
    private static RejectedException unknownOutcome(Exception failure) {
        // The history keeps only the code.
        System.err.println("Kafka's client failed: " + failure);
        boolean serverBug =
                failure instanceof UnknownServerException
                        || failure.getCause() instanceof UnknownServerException;
        ErrorCode code = serverBug ? ErrorCode.INTERNAL : ErrorCode.UNREACHABLE;
        return new RejectedException(code, failure.toString()).indefinite();
    }

    private static <T> T call(Supplier<T> request) {
        try {
            return request.get();
        } catch (KafkaException failure) {
            throw unknownOutcome(failure);
        }
    }

    private static Set<Integer> numbers(Collection<TopicPartition> partitions) {
        return partitions.stream().map(TopicPartition::partition).collect(Collectors.toSet());
    }

    private record Sender(String topic, KafkaProducer<byte[], byte[]> producer)
            implements Producer {
        @Override
        public CompletableFuture<Long> send(int partition, byte[] value) {
            CompletableFuture<Long> offset = new CompletableFuture<>();
            try {
                var _ =
                        producer.send(
                                new ProducerRecord<>(topic, partition, null, value),
                                (metadata, failure) -> {
                                    if (failure == null) {
                                        offset.complete(metadata.offset());
                                    } else {
                                        offset.completeExceptionally(unknownOutcome(failure));
                                    }
                                });
            } catch (KafkaException failure) {
                offset.completeExceptionally(unknownOutcome(failure));
            }
            return offset;
        }

        @Override
        public void flush() {
            producer.flush();
        }

        @Override
        public void close() {
            producer.close(CLOSE_TIMEOUT);
        }
    }

    /** Kafka has one consumer class for both roles. */
    private static final class Receiver implements Consumer, Member {
        private final Plan plan;
        private final KafkaConsumer<byte[], byte[]> consumer;

        Receiver(Plan plan, Map<String, Object> settings) {
            this.plan = plan;
            // A false OFFSET_OUT_OF_RANGE then rewinds the consumer, which the checker detects.
            settings.put("auto.offset.reset", "earliest");
            if (plan.profile().shortTimeouts()) {
                settings.put("default.api.timeout.ms", 2 * REQUEST_TIMEOUT_MILLIS);
            }
            consumer =
                    new KafkaConsumer<>(
                            settings, new ByteArrayDeserializer(), new ByteArrayDeserializer());
        }

        private TopicPartition partition(int number) {
            return new TopicPartition(plan.topic(), number);
        }

        @Override
        public Map<Integer, Long> seekToBeginning() {
            List<TopicPartition> all =
                    IntStream.range(0, plan.partitions()).mapToObj(this::partition).toList();
            consumer.assign(all);
            consumer.seekToBeginning(all);
            return numbers(all).stream()
                    .collect(Collectors.toMap(number -> number, this::position));
        }

        @Override
        public void seek(int partition, long offset) {
            consumer.seek(partition(partition), offset);
        }

        @Override
        public List<Delivered> poll(Duration timeout) {
            List<Delivered> records = new ArrayList<>();
            call(() -> consumer.poll(timeout))
                    .forEach(one ->
                            records.add(new Delivered(one.partition(), one.offset(), one.value())));
            return records;
        }

        @Override
        public void subscribe(Listener listener) {
            consumer.subscribe(
                    List.of(plan.topic()),
                    new ConsumerRebalanceListener() {
                        @Override
                        public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
                            listener.onAssigned(numbers(partitions));
                        }

                        @Override
                        public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
                            listener.onRevoked(numbers(partitions));
                        }

                        @Override
                        public void onPartitionsLost(Collection<TopicPartition> partitions) {
                            listener.onLost(numbers(partitions));
                        }
                    });
        }

        @Override
        public long position(int partition) {
            return call(() -> consumer.position(partition(partition)));
        }

        /** Synchronous: Kafka's client may send an asynchronous commit after the revocation. */
        @Override
        public CompletableFuture<?> commit(int partition, long offset) {
            try {
                var offsets = Map.of(partition(partition), new OffsetAndMetadata(offset));
                if (plan.profile().shortTimeouts()) {
                    consumer.commitSync(offsets, COMMIT_TIMEOUT);
                } else {
                    consumer.commitSync(offsets);
                }
                return CompletableFuture.completedFuture(offset);
            } catch (KafkaException failure) {
                return CompletableFuture.failedFuture(unknownOutcome(failure));
            }
        }

        @Override
        public Set<Integer> assignment() {
            return numbers(consumer.assignment());
        }

        @Override
        public void close() {
            try {
                if (plan.profile().shortTimeouts()) {
                    consumer.close(CloseOptions.timeout(CLOSE_TIMEOUT));
                } else {
                    KafkaGroupExit.leaveAndClose(consumer, plan.topic());
                }
            } catch (KafkaException failure) {
                System.err.println("Kafka's consumer did not close cleanly: " + failure);
            }
        }
    }
}
