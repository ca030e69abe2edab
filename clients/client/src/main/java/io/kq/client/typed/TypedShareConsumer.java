package io.kq.client.typed;

import io.kq.client.KqShareConsumer;
import java.time.Duration;
import java.util.List;
import java.util.Objects;

/**
 * Polls a share consumer for typed deliveries. It is only a view: commit and close through the
 * underlying consumer, whose threading rules apply.
 */
public final class TypedShareConsumer<K, V> {

    private final KqShareConsumer consumer;
    private final Deserializer<? extends K> keys;
    private final Deserializer<? extends V> values;

    private TypedShareConsumer(
            KqShareConsumer consumer,
            Deserializer<? extends K> keys,
            Deserializer<? extends V> values) {
        this.consumer = Objects.requireNonNull(consumer, "consumer");
        this.keys = Objects.requireNonNull(keys, "keys");
        this.values = Objects.requireNonNull(values, "values");
    }

    /** A view of {@code consumer} with these deserializers. */
    public static <K, V> TypedShareConsumer<K, V> of(
            KqShareConsumer consumer,
            Deserializer<? extends K> keys,
            Deserializer<? extends V> values) {
        return new TypedShareConsumer<>(consumer, keys, values);
    }

    /**
     * As {@link KqShareConsumer#poll}. It deserializes nothing, so a malformed record can be
     * rejected by itself.
     */
    public List<TypedDelivery<K, V>> poll(Duration timeout) {
        return consumer.poll(timeout).stream()
                .map(delivery -> new TypedDelivery<K, V>(delivery, keys, values))
                .toList();
    }
}
