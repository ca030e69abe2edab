package io.kq.serde;

/** Deserializes a key or value that starts with its schema id. Thread-safe. */
@FunctionalInterface
public interface Deserializer<T> extends io.kq.client.typed.Deserializer<T> {

    /**
     * The value of a record that is not a tombstone.
     *
     * @throws io.kq.protocol.RejectedException INVALID_RECORD, or an error of the registry
     */
    @Override
    T deserialize(byte[] bytes);
}
