package io.kq.serde;

/** Serializes a key or value to bytes that start with its schema id. Thread-safe. */
@FunctionalInterface
public interface Serializer<T> extends io.kq.client.typed.Serializer<T> {

    /**
     * The bytes for a record of this topic.
     *
     * @throws io.kq.protocol.RejectedException INVALID_RECORD, or an error of the registry
     */
    @Override
    byte[] serialize(String topic, T value);
}
