package io.kq.broker.rest;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Content negotiation. All types are the same JSON. Pure. */
final class MediaTypes {

    static final String DEFAULT = "application/vnd.schemaregistry.v1+json";

    /** In order of preference. */
    private static final List<String> JSON =
            List.of(DEFAULT, "application/vnd.schemaregistry+json", "application/json");

    private MediaTypes() {}

    /** The type of the response for an {@code Accept} header, or a 406. */
    static String choose(@Nullable String accept) {
        if (accept == null || accept.isBlank()) {
            return DEFAULT;
        }
        Map<String, Double> weights = new HashMap<>();
        for (String range : accept.split(",", -1)) {
            String type = withoutParameters(range);
            double weight = weight(range);
            if (type.startsWith("*") || type.equals("application/*")) {
                // Slightly less, so that a type that is named wins.
                weights.merge(DEFAULT, weight * 0.999, Math::max);
            } else {
                weights.merge(type, weight, Math::max);
            }
        }
        return JSON.stream()
                .filter(type -> weights.getOrDefault(type, 0.0) > 0)
                .max(Comparator.comparing(weights::get))
                .orElseThrow(() -> new HttpError(406, "HTTP 406 Not Acceptable"));
    }

    /** Rejects a body of another type with a 415. */
    static void requireJson(@Nullable String contentType) {
        String type = contentType == null ? DEFAULT : withoutParameters(contentType);
        if (!JSON.contains(type) && !type.equals("application/octet-stream")) {
            throw new HttpError(415, "HTTP 415 Unsupported Media Type");
        }
    }

    private static String withoutParameters(String type) {
        return type.split(";", 2)[0].strip().toLowerCase(Locale.ROOT);
    }

    private static double weight(String range) {
        Matcher weight = Pattern.compile(";\\s?q=([01]?\\.?\\d{1,3})").matcher(range);
        return weight.find() ? Double.parseDouble(weight.group(1)) : 1;
    }
}
