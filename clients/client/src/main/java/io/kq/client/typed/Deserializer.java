package io.kq.client.typed;

/** Reads a key or value. Any thread. {@link Deserializers} has the common ones. */
@FunctionalInterface
public interface Deserializer<T> {

    /** The object that these bytes encode. It is not called for a null key or value. */
    T deserialize(byte[] bytes);
}
