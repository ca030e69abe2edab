package io.kq.client.typed;

import io.kq.client.KqProducer;
import io.kq.client.ProducerRecord;
import io.kq.client.RecordMetadata;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Sends objects through a producer, which may be transactional. It is only a view: flush and close
 * the underlying producer, which any number of typed producers can share. Thread-safe.
 */
public final class TypedProducer<K, V> {

    private final KqProducer producer;
    private final Serializer<? super K> keys;
    private final Serializer<? super V> values;

    private TypedProducer(
            KqProducer producer, Serializer<? super K> keys, Serializer<? super V> values) {
        this.producer = Objects.requireNonNull(producer, "producer");
        this.keys = Objects.requireNonNull(keys, "keys");
        this.values = Objects.requireNonNull(values, "values");
    }

    /** A view of {@code producer} with these serializers. */
    public static <K, V> TypedProducer<K, V> of(
            KqProducer producer, Serializer<? super K> keys, Serializer<? super V> values) {
        return new TypedProducer<>(producer, keys, values);
    }

    /**
     * Serializes and sends a record. If a serializer throws, nothing is sent and this method throws
     * too. It does not fail the future instead, because callers in a transaction need not check
     * their futures.
     *
     * @param value null for a tombstone
     */
    public CompletableFuture<RecordMetadata> send(
            String topic, @Nullable K key, @Nullable V value) {
        return producer.send(record(topic, key, value));
    }

    /** Only serializes, for a record that needs a partition, headers, a timestamp or a callback. */
    public ProducerRecord record(String topic, @Nullable K key, @Nullable V value) {
        return ProducerRecord.of(
                topic,
                key == null ? null : keys.serialize(topic, key),
                value == null ? null : values.serialize(topic, value));
    }
}
