package io.kq.client.typed;

import io.kq.client.KqReader;
import java.time.Duration;
import java.util.List;
import java.util.Objects;

/**
 * Polls a consumer, with or without a group, for typed records. It is only a view: subscribe,
 * commit and close through the underlying consumer, whose threading rules apply.
 */
public final class TypedConsumer<K, V> {

    private final KqReader consumer;
    private final Deserializer<? extends K> keys;
    private final Deserializer<? extends V> values;

    private TypedConsumer(
            KqReader consumer, Deserializer<? extends K> keys, Deserializer<? extends V> values) {
        this.consumer = Objects.requireNonNull(consumer, "consumer");
        this.keys = Objects.requireNonNull(keys, "keys");
        this.values = Objects.requireNonNull(values, "values");
    }

    /** A view of {@code consumer} with these deserializers. */
    public static <K, V> TypedConsumer<K, V> of(
            KqReader consumer, Deserializer<? extends K> keys, Deserializer<? extends V> values) {
        return new TypedConsumer<>(consumer, keys, values);
    }

    /**
     * As {@link KqReader#poll}. It deserializes nothing, so a malformed record neither blocks its
     * partition nor takes the other records of the poll with it.
     */
    public List<TypedRecord<K, V>> poll(Duration timeout) {
        return consumer.poll(timeout).stream()
                .map(record -> new TypedRecord<K, V>(record, keys, values))
                .toList();
    }
}
