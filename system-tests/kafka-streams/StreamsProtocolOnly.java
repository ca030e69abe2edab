import java.util.Locale;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Skips the excluded methods, and the cases with the classic protocol. */
public final class StreamsProtocolOnly implements ExecutionCondition {
    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
        String method =
                context.getTestMethod()
                        .map(one -> one.getDeclaringClass().getSimpleName() + "#" + one.getName())
                        .orElse("");
        if (System.getProperty("kq.excluded").lines().anyMatch(method::equals)) {
            return ConditionEvaluationResult.disabled("listed in exclusions.txt");
        }
        // A case names its protocol, or ends with a flag for the streams protocol.
        String name = context.getDisplayName().toLowerCase(Locale.ROOT);
        boolean isCase = context.getUniqueId().contains("test-template-invocation");
        boolean isClassic =
                name.contains("classic") || (!name.matches(".*\\bstreams\\b.*") && name.endsWith("false"));
        return isCase && isClassic
                ? ConditionEvaluationResult.disabled("the classic protocol")
                : ConditionEvaluationResult.enabled(null);
    }
}
