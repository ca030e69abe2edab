package io.kq.schema.json;

import com.fasterxml.jackson.databind.JsonNode;
import io.kq.schema.format.WorkBudget;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/** Matches a schema's regular expressions within a budget, since they can backtrack forever. */
final class BoundedPattern {

    private BoundedPattern() {}

    /** Rejects a schema with a malformed {@code pattern} or {@code patternProperties}. */
    static void checkAll(JsonNode schema) {
        try {
            if (schema.path("pattern").isTextual()) {
                Pattern unused = Pattern.compile(schema.get("pattern").textValue());
            }
            schema.path("patternProperties").fieldNames().forEachRemaining(Pattern::compile);
        } catch (PatternSyntaxException e) {
            throw SchemaBundle.invalid(
                    "'" + e.getPattern() + "' is not a regular expression: " + e.getDescription());
        }
    }

    /** Whether the text contains a match. Each character that is read costs a step. */
    static boolean find(Pattern pattern, String text, WorkBudget budget) {
        return pattern.matcher(new MeteredText(text, budget)).find();
    }

    private record MeteredText(String text, WorkBudget budget) implements CharSequence {
        @Override
        public char charAt(int index) {
            budget.spend(1);
            return text.charAt(index);
        }

        @Override
        public int length() {
            return text.length();
        }

        @Override
        public CharSequence subSequence(int start, int end) {
            return new MeteredText(text.substring(start, end), budget);
        }

        @Override
        public String toString() {
            return text;
        }
    }
}
