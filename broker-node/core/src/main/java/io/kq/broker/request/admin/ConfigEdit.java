package io.kq.broker.request.admin;

import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * A change of one config.
 *
 * @param value ignored for DELETE; comma-separated elements for APPEND and SUBTRACT
 */
public record ConfigEdit(String name, Kind kind, String value) {

    /** What an edit does. */
    public enum Kind {
        SET,
        /** Restores the default. */
        DELETE,
        /** Adds elements to a list, unless it has them. */
        APPEND,
        /** Removes elements from a list. */
        SUBTRACT
    }

    public static ConfigEdit set(String name, String value) {
        return new ConfigEdit(name, Kind.SET, value);
    }

    public static ConfigEdit delete(String name) {
        return new ConfigEdit(name, Kind.DELETE, "");
    }

    /** Whether the result depends on the current value. */
    boolean isRelative() {
        return kind == Kind.APPEND || kind == Kind.SUBTRACT;
    }

    /**
     * The value after the edit; empty restores the default.
     *
     * @param currentList the value in effect; called only if the edit {@link #isRelative}
     */
    Optional<String> apply(Supplier<String> currentList) {
        if (!isRelative()) {
            return kind == Kind.SET ? Optional.of(value) : Optional.empty();
        }
        Set<String> elements = elements(currentList.get());
        if (kind == Kind.APPEND) {
            elements.addAll(elements(value));
        } else {
            elements.removeAll(elements(value));
        }
        return Optional.of(String.join(",", elements));
    }

    private static Set<String> elements(String list) {
        return Arrays.stream(list.split(",", -1))
                .map(String::strip)
                .filter(element -> !element.isEmpty())
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    @Override
    public String toString() {
        return kind + " " + name + (kind == Kind.DELETE ? "" : "=" + value);
    }
}
