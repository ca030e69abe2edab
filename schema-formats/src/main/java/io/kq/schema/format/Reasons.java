package io.kq.schema.format;

import io.kq.protocol.RejectedException;
import io.kq.protocol.schema.RegistryError;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Collects the first few reasons why two schemas are incompatible. One thread. */
public final class Reasons {

    /** More reasons than this help nobody. */
    public static final int COUNT_MAX = 20;

    private static final int LENGTH_MAX = 500;

    private final Set<String> reasons = new LinkedHashSet<>();

    /** Adds a reason that applies at a place in the schema; an empty place is the root. */
    public void add(String place, String reason) {
        if (reasons.size() < COUNT_MAX) {
            reasons.add(shorten(place.isEmpty() ? reason : place + ": " + reason, LENGTH_MAX));
        }
    }

    public List<String> toList() {
        return List.copyOf(reasons);
    }

    /** INVALID_SCHEMA, with a cause that may quote a large part of the schema. */
    public static RejectedException invalid(String format, @Nullable String cause) {
        return RegistryError.INVALID_SCHEMA.because(
                "Invalid " + format + " schema: " + shorten(String.valueOf(cause), LENGTH_MAX));
    }

    /** The text, without its middle if it is too long. */
    public static String shorten(String text, int lengthMax) {
        return text.length() <= lengthMax
                ? text
                : text.substring(0, lengthMax / 2)
                        + "..."
                        + text.substring(text.length() - lengthMax / 2);
    }
}
