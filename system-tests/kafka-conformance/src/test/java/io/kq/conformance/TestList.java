package io.kq.conformance;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** A resource that lists tests, each indented below its reason. */
final class TestList {

    private final Map<String, String> reasons = new HashMap<>();

    TestList(String resource) {
        String reason = "";
        for (String line : read(resource).lines().toList()) {
            if (line.startsWith(" ")) {
                reasons.put(line.strip(), reason);
            } else if (!line.isEmpty() && !line.startsWith("#")) {
                reason = line;
            }
        }
    }

    /** Why {@code Class} or {@code Class#method} is listed, if it is. */
    Optional<String> reason(String test) {
        return Optional.ofNullable(reasons.get(test));
    }

    private static String read(String resource) {
        try (InputStream list = TestList.class.getResourceAsStream(resource)) {
            return new String(Objects.requireNonNull(list).readAllBytes(), UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
