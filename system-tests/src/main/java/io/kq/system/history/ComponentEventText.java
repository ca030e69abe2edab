package io.kq.system.history;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** An event of a transaction or a queue as JSON members: its record's name and components. */
final class ComponentEventText {

    private static final Gson GSON = new Gson();
    private static final String TIME = "nanos";

    private static final Map<String, Class<?>> TYPES =
            Stream.of(TransactionEvent.class, QueueEvent.class)
                    .flatMap(kind -> Arrays.stream(kind.getPermittedSubclasses()))
                    .collect(Collectors.toUnmodifiableMap(Class::getSimpleName, type -> type));

    private ComponentEventText() {}

    /** Appends the members that follow the time. */
    static void write(Event event, StringBuilder to) {
        JsonObject members = GSON.toJsonTree(event).getAsJsonObject();
        members.remove(TIME);
        String object = members.toString();
        to.append(",\"e\":\"").append(event.getClass().getSimpleName()).append("\",");
        to.append(object, 1, object.length() - 1);
    }

    /**
     * Reads a line whose kind and time are known.
     *
     * @throws IllegalArgumentException if the kind is unknown, or a member is missing or invalid
     */
    static Event read(String kind, long nanos, String line) {
        Class<?> type = TYPES.get(kind);
        if (type == null) {
            throw new IllegalArgumentException("no event is called '" + kind + "'");
        }
        JsonObject members = JsonLine.read(line, JsonObject.class);
        members.addProperty(TIME, nanos);
        try {
            for (RecordComponent component : type.getRecordComponents()) {
                if (GSON.fromJson(members.get(component.getName()), component.getType()) == null) {
                    throw new IllegalArgumentException(
                            "'" + component.getName() + "' is missing or invalid");
                }
            }
            return (Event) GSON.fromJson(members, type);
        } catch (JsonParseException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }
}
