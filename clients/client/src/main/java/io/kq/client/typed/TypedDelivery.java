package io.kq.client.typed;

import io.kq.client.ConsumerRecord;
import io.kq.client.Delivery;
import io.kq.client.share.AcknowledgeType;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** A delivery whose key and value are deserialized on demand, by one thread at a time. */
public final class TypedDelivery<K, V> implements Delivery {

    private final Delivery delivery;
    private final TypedRecord<K, V> typed;

    TypedDelivery(
            Delivery delivery, Deserializer<? extends K> keys, Deserializer<? extends V> values) {
        this.delivery = delivery;
        this.typed = new TypedRecord<>(delivery.record(), keys, values);
    }

    /** As {@link TypedRecord#key}. */
    public @Nullable K key() {
        return typed.key();
    }

    /** As {@link TypedRecord#value}. */
    public @Nullable V value() {
        return typed.value();
    }

    @Override
    public ConsumerRecord record() {
        return delivery.record();
    }

    @Override
    public int deliveryCount() {
        return delivery.deliveryCount();
    }

    @Override
    public Duration lockDuration() {
        return delivery.lockDuration();
    }

    @Override
    public CompletableFuture<Void> acknowledge(AcknowledgeType type) {
        return delivery.acknowledge(type);
    }

    @Override
    public CompletableFuture<Void> retryAfter(Duration delay) {
        return delivery.retryAfter(delay);
    }

    @Override
    public String toString() {
        return typed.toString();
    }
}
