package io.kq.broker.kafka.differential;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * One field in which two responses differ.
 *
 * @param step the script's label, a colon and the step's name
 * @param field the path in the normalised response
 */
record Difference(String step, String field, String kafka, String kq) {

    /** Stands for a field that has its default, and for an element that is missing. */
    private static final String ABSENT = "-";

    static List<Difference> between(String step, JsonObject kafka, JsonObject kq) {
        List<Difference> found = new ArrayList<>();
        collect(step, "", kafka, kq, found);
        return found;
    }

    private static void collect(
            String step, String path, JsonElement kafka, JsonElement kq, List<Difference> found) {
        if (kafka instanceof JsonObject expected
                && kq instanceof JsonObject actual
                && !isEmptyBatch(expected)) {
            Set<String> keys = new LinkedHashSet<>(expected.keySet());
            keys.addAll(actual.keySet());
            for (String key : keys) {
                collect(
                        step,
                        path.isEmpty() ? key : path + "." + key,
                        expected.get(key),
                        actual.get(key),
                        found);
            }
        } else if (!text(kafka).equals(text(kq))) {
            found.add(new Difference(step, path, text(kafka), text(kq)));
        }
    }

    /** Such a batch is compared as a whole, so that an entry for it covers no other. */
    private static boolean isEmptyBatch(JsonObject object) {
        return text(object.get("count")).equals("0");
    }

    private static String text(JsonElement value) {
        if (value == null) {
            return ABSENT;
        }
        return value.isJsonPrimitive() ? value.getAsString() : value.toString().replace("\"", "");
    }

    /** The same for differences that vary only in versions, names and numbers. */
    String kind() {
        String path =
                field.replaceAll("(responses|topics|members|topicPartitions)\\.[^.]+", "$1.*");
        String values = (kafka + " " + kq).replaceAll("\\{.*}|\\[.*]", "...");
        return (step + " " + path + " " + values).replaceAll("\\d+", "0");
    }

    @Override
    public String toString() {
        return step + " | " + field + " | Kafka: " + kafka + " | kq: " + kq;
    }
}
