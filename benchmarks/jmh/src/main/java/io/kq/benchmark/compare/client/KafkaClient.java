package io.kq.benchmark.compare.client;

import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.jspecify.annotations.Nullable;

/**
 * Kafka's Java client with its defaults, except that the kernel sizes its socket buffers.
 *
 * @param ca the trusted CA, if the listener uses TLS
 * @param properties what else the listener needs, such as SASL settings. A workload's own settings
 *     override them.
 */
public record KafkaClient(String bootstrap, Optional<Path> ca, Map<String, String> properties)
        implements Client {

    private Map<String, Object> config(Map<String, ?> settings) {
        Map<String, Object> config = new HashMap<>();
        config.put("send.buffer.bytes", -1);
        config.put("receive.buffer.bytes", -1);
        config.putAll(properties);
        config.putAll(settings);
        config.put("bootstrap.servers", bootstrap);
        if (ca.isPresent()) {
            config.put("security.protocol", "SSL");
            // The suite that kq's client prefers.
            config.put("ssl.cipher.suites", "TLS_AES_128_GCM_SHA256");
            config.put("ssl.truststore.type", "PEM");
            config.put("ssl.truststore.location", ca.get().toString());
        }
        return config;
    }

    public KafkaProducer<byte[], byte[]> producer(Map<String, ?> settings) {
        ByteArraySerializer bytes = new ByteArraySerializer();
        return new KafkaProducer<>(config(settings), bytes, bytes);
    }

    public KafkaConsumer<byte[], byte[]> consumer(Map<String, ?> settings) {
        ByteArrayDeserializer bytes = new ByteArrayDeserializer();
        return new KafkaConsumer<>(config(settings), bytes, bytes);
    }

    /** A member of a share group. Each poll accepts the records of the one before. */
    public KafkaShareConsumer<byte[], byte[]> shareConsumer(String topic, String group) {
        return shareConsumer(topic, group, "implicit");
    }

    /** The same with this {@code share.acknowledgement.mode}. */
    public KafkaShareConsumer<byte[], byte[]> shareConsumer(
            String topic, String group, String mode) {
        ByteArrayDeserializer bytes = new ByteArrayDeserializer();
        KafkaShareConsumer<byte[], byte[]> consumer =
                new KafkaShareConsumer<>(
                        config(Map.of("group.id", group, "share.acknowledgement.mode", mode)),
                        bytes,
                        bytes);
        consumer.subscribe(List.of(topic));
        return consumer;
    }

    /** A {@link #shareConsumer} as a reader. */
    public Reader shareReader(String topic, String group) {
        return new ShareReader(shareConsumer(topic, group));
    }

    @Override
    public Writer writer(String topic, Batching batching, Acks acks) {
        Map<String, ?> settings =
                Map.of(
                        "batch.size", batching.bytesMax(),
                        "linger.ms", batching.linger().toMillis(),
                        "compression.type", batching.compression().name().toLowerCase(Locale.ROOT));
        Callback callback =
                (metadata, failure) -> {
                    if (failure == null) {
                        acks.acknowledged();
                    } else {
                        acks.failed(failure);
                    }
                };
        return new TopicWriter(producer(settings), topic, callback);
    }

    @Override
    public Reader reader(String topic) {
        return new LogReader(assigned(topic, Map.of()));
    }

    /** A consumer at the start of all partitions of a topic. */
    public KafkaConsumer<byte[], byte[]> assigned(String topic, Map<String, ?> settings) {
        KafkaConsumer<byte[], byte[]> consumer = consumer(settings);
        List<TopicPartition> partitions =
                consumer.partitionsFor(topic).stream()
                        .map(info -> new TopicPartition(topic, info.partition()))
                        .toList();
        consumer.assign(partitions);
        consumer.seekToBeginning(partitions);
        return consumer;
    }

    @Override
    public Reader member(String topic, String group) {
        KafkaConsumer<byte[], byte[]> consumer =
                consumer(Map.of("group.id", group, "auto.offset.reset", "earliest"));
        consumer.subscribe(List.of(topic));
        return new LogReader(consumer);
    }

    private static void visit(Iterable<ConsumerRecord<byte[], byte[]>> records, Visitor visitor) {
        for (ConsumerRecord<byte[], byte[]> record : records) {
            visitor.visit(record.partition(), record.offset(), record.value());
        }
    }

    private record TopicWriter(
            KafkaProducer<byte[], byte[]> producer, String topic, Callback callback)
            implements Writer {

        @Override
        public void send(int partition, byte @Nullable [] key, byte[] value) {
            Integer chosen = partition == ANY_PARTITION ? null : partition;
            var _ = producer.send(new ProducerRecord<>(topic, chosen, key, value), callback);
        }

        @Override
        public void close() {
            producer.close();
        }
    }

    private record LogReader(KafkaConsumer<byte[], byte[]> consumer) implements Reader {

        @Override
        public void poll(Duration timeout, Visitor visitor) {
            visit(consumer.poll(timeout), visitor);
        }

        /** A longer timeout would wait for the fetch that is pending at the end of the log. */
        @Override
        public void close() {
            consumer.close(CloseOptions.timeout(Duration.ofMillis(50)));
        }
    }

    private record ShareReader(KafkaShareConsumer<byte[], byte[]> consumer) implements Reader {

        @Override
        public void poll(Duration timeout, Visitor visitor) {
            visit(consumer.poll(timeout), visitor);
        }

        @Override
        public void close() {
            consumer.close();
        }
    }
}
