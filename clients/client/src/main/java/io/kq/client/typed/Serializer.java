package io.kq.client.typed;

/**
 * Converts a key or value to bytes. Implementations must be thread-safe. {@link Serializers} has
 * the common ones.
 */
@FunctionalInterface
public interface Serializer<T> {

    /** The bytes for a record of this topic. It is not called for a null key or value. */
    byte[] serialize(String topic, T value);
}
