package io.kq.client.typed;

import io.kq.client.ConsumerRecord;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import org.jspecify.annotations.Nullable;

/** A consumed record whose key and value are deserialized on first access. Not thread-safe. */
public final class TypedRecord<K, V> {

    private final ConsumerRecord raw;
    private final Deserializer<? extends K> keys;
    private final Deserializer<? extends V> values;
    private @Nullable K key;
    private @Nullable V value;

    TypedRecord(
            ConsumerRecord raw, Deserializer<? extends K> keys, Deserializer<? extends V> values) {
        this.raw = raw;
        this.keys = keys;
        this.values = values;
    }

    /** The record with its offset, timestamp, headers and bytes. */
    public ConsumerRecord raw() {
        return raw;
    }

    /** The key, or null if it has none. It fails as {@link #value} does. */
    public @Nullable K key() {
        if (key == null) {
            key = read("key", raw.key(), keys);
        }
        return key;
    }

    /**
     * The value, or null for a tombstone.
     *
     * @throws DeserializationException if it is malformed; the message names the record
     * @throws RejectedException if a schema registry did not return its schema; the call can be
     *     repeated
     */
    public @Nullable V value() {
        if (value == null) {
            value = read("value", raw.value(), values);
        }
        return value;
    }

    private <T> @Nullable T read(
            String part, byte @Nullable [] bytes, Deserializer<? extends T> deserializer) {
        if (bytes == null) {
            return null;
        }
        try {
            return deserializer.deserialize(bytes);
        } catch (RejectedException e) {
            throw e.code() == ErrorCode.INVALID_RECORD ? invalid(part, e.getMessage(), e) : e;
        } catch (RuntimeException e) {
            throw invalid(part, e.toString(), e);
        }
    }

    private DeserializationException invalid(String part, String reason, Throwable cause) {
        return new DeserializationException(
                "cannot deserialize the " + part + " of " + this + ": " + reason, cause);
    }

    @Override
    public String toString() {
        return new TopicPartition(raw.topic(), raw.partition()) + " at offset " + raw.offset();
    }
}
