package io.kq.broker.kafka.differential;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.stream.Collectors.joining;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.kq.kafka.shaded.common.Uuid;
import io.kq.kafka.shaded.common.protocol.Errors;
import io.kq.kafka.shaded.common.protocol.Message;
import io.kq.kafka.shaded.common.record.internal.EndTransactionMarker;
import io.kq.kafka.shaded.common.record.internal.MemoryRecords;
import io.kq.kafka.shaded.common.record.internal.Record;
import io.kq.kafka.shaded.common.record.internal.RecordBatch;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.regex.Pattern;

/**
 * Turns a message into JSON, without the fields that have their default. It removes only what is
 * arbitrary: ids that the broker chooses, its port, wall-clock times, the texts of errors, and the
 * order of lists whose elements have a key.
 */
final class Normalizer {

    private static final Set<String> DROPPED =
            Set.of("errorMessage", "batchIndexErrorMessage", "port", "clusterId");

    /** The fields that identify an element of a list, in order of preference. */
    private static final List<String> KEYS =
            List.of(
                    "partitionIndex",
                    "partition",
                    "index",
                    "name",
                    "topic",
                    "topicName",
                    "topicId",
                    "groupId",
                    "memberId",
                    "firstOffset");

    private static final Pattern GENERATED_ID =
            Pattern.compile("-\\p{XDigit}{8}(-\\p{XDigit}+){4}$");

    /** Scripts give their records timestamps outside this range, 2023 to 2049. */
    private static final long WALL_CLOCK_MIN = 1_700_000_000_000L;

    private static final long WALL_CLOCK_MAX = 2_500_000_000_000L;

    private static final ClassValue<Map<Field, Optional<Object>>> DEFAULTS =
            new ClassValue<>() {
                @Override
                protected Map<Field, Optional<Object>> computeValue(Class<?> type) {
                    return defaults(type);
                }
            };

    private final String prefix;
    private final Map<Object, String> aliases = new HashMap<>();

    /**
     * @param prefix of the seed's names; omitted so that equal differences of two seeds look alike
     */
    Normalizer(String prefix) {
        this.prefix = prefix;
    }

    void alias(Object id, String name) {
        aliases.putIfAbsent(id, name);
    }

    private static Map<Field, Optional<Object>> defaults(Class<?> type) {
        Map<Field, Optional<Object>> defaults = new LinkedHashMap<>();
        try {
            Object fresh = type.getConstructor().newInstance();
            for (Field field : type.getDeclaredFields()) {
                // The private fields link the elements of a collection.
                boolean isData = (field.getModifiers() & (Modifier.STATIC | Modifier.PRIVATE)) == 0;
                if (isData && !DROPPED.contains(field.getName())) {
                    field.setAccessible(true);
                    defaults.put(field, Optional.ofNullable(field.get(fresh)));
                }
            }
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException(type + " is not a generated message", e);
        }
        return defaults;
    }

    private static Object read(Field field, Object message) {
        try {
            return field.get(message);
        } catch (IllegalAccessException e) {
            throw new IllegalArgumentException("Failed to read " + field, e);
        }
    }

    JsonObject message(Object message) {
        JsonObject json = new JsonObject();
        DEFAULTS.get(message.getClass())
                .forEach((field, fallback) -> {
                    Object value = read(field, message);
                    if (!Objects.deepEquals(value, fallback.orElse(null))) {
                        json.add(field.getName(), value(field.getName(), value));
                    }
                });
        return json;
    }

    private JsonElement value(String field, Object value) {
        return switch (value) {
            case null -> new JsonPrimitive("null");
            case Message _ -> message(value);
            case MemoryRecords records -> batches(records);
            case Collection<?> elements -> list(field, elements);
            default -> new JsonPrimitive(text(field, value));
        };
    }

    private String text(String field, Object value) {
        if (field.endsWith("rrorCode")) {
            return Errors.forCode((Short) value).name();
        } else if (field.equals("producerId")) {
            return producer((Long) value);
        } else if (value instanceof Long number) {
            return time(number);
        } else if (value instanceof byte[] bytes) {
            return new String(bytes, ISO_8859_1).replaceAll("[^ -~]", ".");
        } else if (value instanceof Uuid) {
            return aliases.getOrDefault(value, "an unknown id");
        }
        String text = aliases.getOrDefault(value, value.toString()).replace(prefix, "");
        // A member may be described before the response to its join has told its id.
        text = GENERATED_ID.matcher(text).replaceAll("-id");
        return text.length() > 100 ? text.length() + " characters" : text;
    }

    private String producer(long id) {
        return aliases.getOrDefault(id, Long.toString(id));
    }

    private static String time(long millis) {
        return millis >= WALL_CLOCK_MIN && millis <= WALL_CLOCK_MAX ? "now" : Long.toString(millis);
    }

    private JsonElement list(String field, Collection<?> elements) {
        if (elements.stream().anyMatch(element -> !(element instanceof Message))) {
            return new JsonPrimitive(
                    elements.stream()
                            .map(element -> text(field, element))
                            .sorted()
                            .collect(joining(",")));
        }
        JsonObject json = new JsonObject();
        for (Object element : elements) {
            String key = key(element).orElse("#" + json.size());
            while (json.has(key)) {
                key += "'";
            }
            json.add(key, message(element));
        }
        return json;
    }

    private Optional<String> key(Object element) {
        for (String key : KEYS) {
            for (Field field : DEFAULTS.get(element.getClass()).keySet()) {
                Object value = field.getName().equals(key) ? read(field, element) : null;
                if (value != null && !value.equals("") && !value.equals(Uuid.ZERO_UUID)) {
                    return Optional.of(text(key, value));
                }
            }
        }
        return Optional.empty();
    }

    private JsonObject batches(MemoryRecords records) {
        JsonObject json = new JsonObject();
        for (RecordBatch batch : records.batches()) {
            json.add(Long.toString(batch.baseOffset()), batch(batch));
        }
        if (records.validBytes() < records.sizeInBytes()) {
            json.addProperty("partial", true);
        }
        return json;
    }

    private JsonObject batch(RecordBatch batch) {
        JsonObject json = new JsonObject();
        json.addProperty("count", batch.countOrNull());
        json.addProperty("last", batch.lastOffset());
        json.addProperty("valid", batch.isValid());
        json.addProperty("leaderEpoch", batch.partitionLeaderEpoch());
        json.addProperty("codec", batch.compressionType().name);
        json.addProperty(
                batch.isControlBatch() ? "markerTime" : "time",
                batch.timestampType() + " " + time(batch.maxTimestamp()));
        batch.deleteHorizonMs().ifPresent(horizon -> json.addProperty("horizon", time(horizon)));
        if (batch.hasProducerId()) {
            json.addProperty("producer", producer(batch.producerId()));
        }
        json.addProperty("epoch", batch.producerEpoch());
        json.addProperty("sequence", batch.baseSequence());
        json.addProperty("transactional", batch.isTransactional());
        if (batch.isControlBatch()) {
            json.addProperty("control", true);
        }
        StringJoiner content = new StringJoiner(" ");
        for (Record record : batch) {
            if (batch.isControlBatch()) {
                EndTransactionMarker marker = EndTransactionMarker.deserialize(record);
                content.add(marker.controlType().name());
                json.addProperty("coordinatorEpoch", marker.coordinatorEpoch());
            } else {
                content.add(
                        record.offset()
                                + ":"
                                + text(record.key())
                                + "="
                                + text(record.value())
                                + "@"
                                + time(record.timestamp())
                                + "+"
                                + record.headers().length);
            }
        }
        json.addProperty("content", content.toString());
        return json;
    }

    private static String text(ByteBuffer bytes) {
        return bytes == null ? "null" : ISO_8859_1.decode(bytes).toString();
    }
}
