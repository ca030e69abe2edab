package io.kq.conformance;

import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Skips the tests that {@code exclusions.txt} lists, and reports the reason given there. */
public final class Exclusions implements ExecutionCondition {

    private final TestList excluded = new TestList("/exclusions.txt");

    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
        String name =
                context.getTestClass().map(Class::getSimpleName).orElse("")
                        + context.getTestMethod().map(method -> "#" + method.getName()).orElse("");
        return excluded.reason(name)
                .map(ConditionEvaluationResult::disabled)
                .orElseGet(() -> ConditionEvaluationResult.enabled(null));
    }
}
