package io.kq.broker.kafka.codec;

import io.kq.kafka.shaded.common.protocol.ApiKeys;
import io.kq.kafka.shaded.common.protocol.types.BoundField;
import io.kq.kafka.shaded.common.protocol.types.CompactArrayOf;
import io.kq.kafka.shaded.common.protocol.types.Schema;
import io.kq.kafka.shaded.common.protocol.types.TaggedFields;
import io.kq.kafka.shaded.common.protocol.types.Type;
import io.kq.kafka.shaded.common.record.internal.BaseRecords;
import io.kq.kafka.shaded.common.utils.internals.ByteUtils;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Rejects a request whose keys would hold the event loop in Kafka's hash tables. It reads the
 * request by its schema, ahead of the decoder, and passes the hash codes of the {@link KeyedArrays}
 * to a {@link TableCost}. The decoder's time limit cannot do this, because it cannot interrupt a
 * table that grows.
 */
final class KeyCollisions {

    private final Map<String, List<String>> keyed;
    private final ByteBuffer body;
    private final long heapBytesMax;
    private final TableCost cost = new TableCost();

    private long fieldCount;

    private KeyCollisions(Map<String, List<String>> keyed, ByteBuffer body, long heapBytesMax) {
        this.keyed = keyed;
        this.body = body;
        this.heapBytesMax = heapBytesMax;
    }

    /**
     * Checks a request, and consumes {@code body}.
     *
     * @param heapBytesMax the decoder's limit; a request that must exceed it is not read to its end
     * @throws RuntimeException the keys collide too often, or the request is malformed
     */
    static void check(ApiKeys api, short version, ByteBuffer body, long heapBytesMax) {
        Map<String, List<String>> keyed = KeyedArrays.of(api);
        if (!keyed.isEmpty()) {
            new KeyCollisions(keyed, body, heapBytesMax)
                    .read(api.messageType.requestSchemas()[version], List.of());
        }
    }

    /** Reads a value, and returns the hash code of its {@code key} fields if it is a struct. */
    private int read(Type type, List<String> key) {
        if (!(type instanceof Schema struct)) {
            countField();
            return type instanceof TaggedFields ? skipTaggedFields() : hash(type.read(body));
        }
        // A key field that this version lacks has its default value, whose hash code is 0.
        int[] parts = new int[key.size()];
        for (BoundField field : struct.fields()) {
            if (field.def.type.isArray()) {
                readArray(field.def.name, field.def.type);
            } else {
                int hash = read(field.def.type, List.of());
                int part = key.indexOf(field.def.name);
                if (part >= 0) {
                    parts[part] = hash;
                }
            }
        }
        int hash = 0;
        for (int part : parts) {
            hash = 31 * hash + part;
        }
        return hash;
    }

    /** Records and bytes are never keys, and can be large. */
    private static int hash(@Nullable Object value) {
        return value instanceof ByteBuffer || value instanceof BaseRecords
                ? 0
                : Objects.hashCode(value);
    }

    private void readArray(String name, Type type) {
        countField();
        int count =
                Math.max(
                        0,
                        type instanceof CompactArrayOf
                                ? ByteUtils.readUnsignedVarint(body) - 1
                                : body.getInt());
        if (count > body.remaining()) {
            throw new BufferUnderflowException();
        }
        requireHeap(count);
        Type element = type.arrayElementType().orElseThrow();
        List<String> key = keyed.get(name);
        int[] hashes = new int[count];
        for (int i = 0; i < count; i++) {
            hashes[i] = read(element, Objects.requireNonNullElse(key, List.of()));
        }
        if (key != null && count > 1) {
            cost.add(hashes);
        }
    }

    private int skipTaggedFields() {
        for (int left = ByteUtils.readUnsignedVarint(body); left > 0; left--) {
            countField();
            ByteUtils.readUnsignedVarint(body);
            int size = ByteUtils.readUnsignedVarint(body);
            if (size < 0 || size > body.remaining()) {
                throw new BufferUnderflowException();
            }
            body.position(body.position() + size);
        }
        return 0;
    }

    private void countField() {
        requireHeap(1);
        fieldCount++;
    }

    private void requireHeap(int moreFields) {
        if ((fieldCount + moreFields) * BoundedReadable.FIELD_BYTES > heapBytesMax) {
            throw new HeapLimitException(heapBytesMax);
        }
    }
}
