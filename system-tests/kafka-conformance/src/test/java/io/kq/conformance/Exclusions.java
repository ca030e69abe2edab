package io.kq.conformance;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Skips the tests that {@code exclusions.txt} lists, and reports the reason given there. */
public final class Exclusions implements ExecutionCondition {

    /** By {@code Class} or {@code Class#method}. */
    private final Map<String, String> reasons = new HashMap<>();

    public Exclusions() {
        String reason = "";
        for (String line : read().lines().toList()) {
            if (line.startsWith(" ")) {
                reasons.put(line.strip(), reason);
            } else if (!line.isEmpty() && !line.startsWith("#")) {
                reason = line;
            }
        }
    }

    private static String read() {
        try (InputStream list = Exclusions.class.getResourceAsStream("/exclusions.txt")) {
            return new String(Objects.requireNonNull(list).readAllBytes(), UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
        String name =
                context.getTestClass().map(Class::getSimpleName).orElse("")
                        + context.getTestMethod().map(method -> "#" + method.getName()).orElse("");
        String reason = reasons.get(name);
        return reason == null
                ? ConditionEvaluationResult.enabled(null)
                : ConditionEvaluationResult.disabled(reason);
    }
}
