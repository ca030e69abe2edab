package io.kq.schema.format;

import java.util.Map;

/**
 * The text of a schema and of all that it references.
 *
 * @param references by name, each after those that it references itself
 */
public record Sources(String text, Map<String, String> references) {

    /** Characters in all texts. */
    public long length() {
        return text.length() + references.values().stream().mapToLong(String::length).sum();
    }
}
