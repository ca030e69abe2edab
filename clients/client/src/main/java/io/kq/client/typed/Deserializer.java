package io.kq.client.typed;

/**
 * Converts bytes to a key or value. Implementations must be thread-safe. {@link Deserializers} has
 * the common ones.
 */
@FunctionalInterface
public interface Deserializer<T> {

    /** The object that these bytes encode. It is not called for a null key or value. */
    T deserialize(byte[] bytes);
}
