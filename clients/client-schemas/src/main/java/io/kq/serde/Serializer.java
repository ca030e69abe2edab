package io.kq.serde;

/** Turns a key or value into bytes that start with its schema id. Any thread. */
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
