package io.kq.client.properties;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * The value of {@code sasl.jaas.config}: {@code LoginModule required name="value" ...;}. Quoted
 * values have the escapes of {@link java.io.StreamTokenizer}, which Kafka's clients use.
 *
 * @param module the login module's class name without its package, which shading changes
 * @param options by name in lower case
 */
record JaasConfig(String module, Map<String, String> options) {

    private static final Set<String> FLAGS =
            Set.of("required", "requisite", "sufficient", "optional");

    /**
     * Parses it. The final semicolon may be missing.
     *
     * @throws IllegalArgumentException the message quotes nothing: any part may be a password
     */
    static JaasConfig parse(String text) {
        Scanner in = new Scanner(text);
        String module = in.word();
        if (!module.matches("[\\w.$]+") || !FLAGS.contains(in.word().toLowerCase(Locale.ROOT))) {
            throw new IllegalArgumentException(
                    "it must start with a login module and the word required, without quotes");
        }
        Map<String, String> options = new HashMap<>();
        while (!in.atEnd() && !in.take(';')) {
            String name = in.word().toLowerCase(Locale.ROOT);
            if (name.isEmpty() || !in.take('=')) {
                throw new IllegalArgumentException(
                        "option " + (options.size() + 1) + " is not written as name=\"value\"");
            }
            if (options.put(name, in.value()) != null) {
                throw new IllegalArgumentException("an option is given twice");
            }
        }
        if (!in.atEnd()) {
            throw new IllegalArgumentException("text follows the semicolon that ends it");
        }
        return new JaasConfig(module.substring(module.lastIndexOf('.') + 1), Map.copyOf(options));
    }

    /** Never the options. */
    @Override
    public String toString() {
        return module;
    }

    private static final class Scanner {
        private final String text;
        private int at;

        Scanner(String text) {
            this.text = text;
        }

        /** Skips white space and comments first. */
        boolean atEnd() {
            while (at < text.length()) {
                char c = text.charAt(at);
                if (c <= ' ' || Character.isSpaceChar(c)) {
                    at++;
                } else if (text.startsWith("/*", at) || text.startsWith("//", at)) {
                    String close = text.charAt(at + 1) == '*' ? "*/" : "\n";
                    int end = text.indexOf(close, at + 2);
                    at = end < 0 ? text.length() : end + close.length();
                } else {
                    return false;
                }
            }
            return true;
        }

        boolean take(char wanted) {
            boolean found = !atEnd() && text.charAt(at) == wanted;
            at += found ? 1 : 0;
            return found;
        }

        String word() {
            if (atEnd()) {
                return "";
            }
            int start = at;
            while (at < text.length()
                    && text.charAt(at) > ' '
                    && !Character.isSpaceChar(text.charAt(at))
                    && "=;\"'".indexOf(text.charAt(at)) < 0) {
                at++;
            }
            return text.substring(start, at);
        }

        String value() {
            if (take('"') || take('\'')) {
                return quoted(text.charAt(at - 1));
            }
            String word = word();
            if (word.isEmpty() || "\u201c\u201d\u201e\u2018\u2019".indexOf(word.charAt(0)) >= 0) {
                throw new IllegalArgumentException(
                        "a value is missing, or has typographic quotes in place of \"");
            }
            return word;
        }

        private String quoted(char quote) {
            StringBuilder value = new StringBuilder();
            while (at < text.length()) {
                char c = text.charAt(at++);
                if (c == quote) {
                    return value.toString();
                }
                value.append(c == '\\' && at < text.length() ? escaped() : c);
            }
            throw new IllegalArgumentException("a quote is not closed");
        }

        private char escaped() {
            char first = text.charAt(at);
            int digitsMax = first <= '3' ? 3 : 2;
            int start = at;
            while (at < text.length()
                    && at - start < digitsMax
                    && text.charAt(at) >= '0'
                    && text.charAt(at) <= '7') {
                at++;
            }
            if (at > start) {
                return (char) Integer.parseInt(text, start, at, 8);
            }
            at++;
            int control = "abfnrtv".indexOf(first);
            return control < 0 ? first : "\007\b\f\n\r\t\013".charAt(control);
        }
    }
}
