package io.kq.broker.kafka.testing;

import io.kq.kafka.shaded.common.Uuid;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import io.kq.kafka.shaded.common.protocol.ApiMessage;
import io.kq.kafka.shaded.common.protocol.ByteBufferAccessor;
import io.kq.kafka.shaded.common.protocol.types.BoundField;
import io.kq.kafka.shaded.common.protocol.types.Schema;
import io.kq.kafka.shaded.common.protocol.types.Struct;
import io.kq.kafka.shaded.common.protocol.types.TaggedFields;
import io.kq.kafka.shaded.common.protocol.types.Type;
import io.kq.kafka.shaded.common.record.internal.MemoryRecords;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Requests with random contents, generated from Kafka's schemas. */
public record RandomRequests(SplittableRandom random, Choices choices) {

    /** Steers the contents. */
    public interface Choices {

        /**
         * The values to choose from; none for any value, or for an array of one to three elements.
         *
         * @param field in snake case; also for each element of an array
         * @param type such as {@code INT32}, {@code STRING} or {@code ARRAY}
         */
        List<?> of(String field, String type);
    }

    public RandomRequests(SplittableRandom random) {
        this(random, (field, type) -> List.of());
    }

    public ApiMessage request(ApiKeys api, short version) {
        Struct struct = struct(api.messageType.requestSchemas()[version]);
        ByteBuffer bytes = ByteBuffer.allocate(struct.sizeOf());
        struct.writeTo(bytes);
        ApiMessage request = api.messageType.newRequest();
        request.read(new ByteBufferAccessor(bytes.flip()), version);
        return request;
    }

    private Struct struct(Schema schema) {
        Struct struct = new Struct(schema);
        for (BoundField field : schema.fields()) {
            struct.set(field, value(field.def.name, field.def.type));
        }
        return struct;
    }

    private @Nullable Object value(String field, Type type) {
        if (type instanceof Schema schema) {
            return struct(schema);
        }
        if (type instanceof TaggedFields) {
            return new TreeMap<>();
        }
        String name =
                type.isArray()
                        ? "ARRAY"
                        : type.toString().replace("COMPACT_", "").replace("NULLABLE_", "");
        List<?> values =
                choices.of(field, name).stream()
                        .filter(value -> value != null || type.isNullable())
                        .toList();
        if (!values.isEmpty()) {
            return values.get(random.nextInt(values.size()));
        }
        if (type.isArray()) {
            Type element = type.arrayElementType().orElseThrow();
            return Stream.generate(() -> value(field, element))
                    .limit(1 + random.nextInt(3))
                    .toArray();
        }
        return switch (name) {
            case "BOOLEAN" -> random.nextBoolean();
            // A valid code of each of the ACL enums, which Kafka checks when it decodes.
            case "INT8" -> (byte) 3;
            case "INT16" -> (short) random.nextInt(1, 100);
            case "UINT16", "INT32" -> random.nextInt(1 << 16);
            case "INT64" -> random.nextLong();
            case "FLOAT64" -> random.nextDouble();
            case "UUID" -> new Uuid(random.nextLong(), random.nextLong());
            case "STRING" -> Long.toString(random.nextLong(), Character.MAX_RADIX);
            case "BYTES" -> bytes(100);
            case "RECORDS" -> MemoryRecords.readableRecords(bytes(50_000));
            default -> throw new IllegalArgumentException("no generator for " + type);
        };
    }

    private ByteBuffer bytes(int sizeMax) {
        byte[] bytes = new byte[random.nextInt(sizeMax)];
        random.nextBytes(bytes);
        return ByteBuffer.wrap(bytes);
    }
}
