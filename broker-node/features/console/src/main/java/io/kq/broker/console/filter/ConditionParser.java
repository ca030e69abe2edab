package io.kq.broker.console.filter;

import io.kq.broker.console.filter.Comparison.Operator;
import io.kq.broker.console.filter.Condition.Root;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import java.util.ArrayList;
import java.util.List;

/**
 * Parses a field filter.
 *
 * <pre>
 * filter    = condition { "and" condition }
 * condition = ( "key" | "value" | "header" ) { "." name | "[" literal "]" } [ operator literal ]
 * operator  = "=" | "!=" | "~" | "&lt;" | "&lt;=" | "&gt;" | "&gt;="
 * literal   = word | text in double quotes, in which a backslash escapes the next character
 * </pre>
 */
public final class ConditionParser {

    private static final int LENGTH_MAX = 512;

    /** Each one reads the record again. */
    private static final int CONDITIONS_MAX = 8;

    private static final String OPERATOR_CHARACTERS = "=!~<>";

    private final String text;
    private int position;

    private ConditionParser(String text) {
        this.text = text;
    }

    /**
     * The conditions, of which all must match; none if the text is blank.
     *
     * @throws RejectedException INVALID_ARGUMENT, with the position of the mistake
     */
    public static List<Condition> parse(String text) {
        if (text.length() > LENGTH_MAX) {
            throw invalid(
                    "The filter has "
                            + text.length()
                            + " characters, but the limit is "
                            + LENGTH_MAX
                            + ".");
        }
        List<Condition> conditions =
                text.isBlank() ? List.of() : new ConditionParser(text).filter();
        if (conditions.size() > CONDITIONS_MAX) {
            throw invalid(
                    "The filter has "
                            + conditions.size()
                            + " conditions, but the limit is "
                            + CONDITIONS_MAX
                            + ".");
        }
        return conditions;
    }

    private List<Condition> filter() {
        List<Condition> conditions = new ArrayList<>();
        conditions.add(condition());
        while (position < text.length()) {
            int start = position;
            if (!word("").equalsIgnoreCase("and")) {
                throw expected(start, "'and', or quotes around a value that has spaces");
            }
            conditions.add(condition());
        }
        return conditions;
    }

    /** Also consumes the spaces after it. */
    private Condition condition() {
        skipSpaces();
        int start = position;
        Root root =
                switch (name()) {
                    case "key" -> Root.KEY;
                    case "value" -> Root.VALUE;
                    case "header", "headers" -> Root.HEADER;
                    default ->
                            throw expected(
                                    start, "key, value or header, as in value.status = PAID");
                };
        List<String> path = path();
        if (root == Root.HEADER && path.isEmpty()) {
            throw expected(position, "a header name, as in header.source");
        }
        skipSpaces();
        Comparison comparison = comparison();
        skipSpaces();
        return new Condition(
                root, root == Root.HEADER ? List.of(String.join(".", path)) : path, comparison);
    }

    private List<String> path() {
        List<String> path = new ArrayList<>();
        while (true) {
            if (accept(".")) {
                path.add(required(name(), "a field name"));
            } else if (accept("[")) {
                path.add(
                        accept("\"") ? quoted() : required(word("]"), "an index or a quoted name"));
                if (!accept("]")) {
                    throw expected(position, "']'");
                }
            } else {
                return path;
            }
        }
    }

    private Comparison comparison() {
        Operator operator = operator();
        if (operator == Operator.EXISTS) {
            return new Comparison(operator, "", false);
        }
        skipSpaces();
        if (accept("\"")) {
            return new Comparison(operator, quoted(), true);
        }
        // Read as a value, the rest of "=~" or of 'PAID' would silently match nothing.
        if (position < text.length()
                && (OPERATOR_CHARACTERS + "'").indexOf(text.charAt(position)) >= 0) {
            throw expected(position, "a word, a number or text in double quotes");
        }
        int start = position;
        String operand = required(word(""), "a value");
        if (operator.orders() && TimeValue.isMistyped(operand)) {
            throw expected(start, "a valid date such as 2026-03-01 or 2026-03-01T10:00:00Z");
        }
        return new Comparison(operator, operand, false);
    }

    private Operator operator() {
        if (accept("==")) {
            return Operator.EQUAL;
        }
        for (Operator operator : Operator.values()) {
            if (operator != Operator.EXISTS && accept(operator.symbol)) {
                return operator;
            }
        }
        return Operator.EXISTS;
    }

    /** After the opening quote. */
    private String quoted() {
        StringBuilder content = new StringBuilder();
        while (!accept("\"")) {
            if (text.startsWith("\\", position)) {
                position++;
            }
            if (position == text.length()) {
                throw expected(position, "a closing quote");
            }
            content.append(text.charAt(position++));
        }
        return content.toString();
    }

    private String name() {
        return word(".[" + OPERATOR_CHARACTERS);
    }

    /** Up to a space or one of the delimiters. */
    private String word(String delimiters) {
        int start = position;
        while (position < text.length()
                && !Character.isWhitespace(text.charAt(position))
                && delimiters.indexOf(text.charAt(position)) < 0) {
            position++;
        }
        return text.substring(start, position);
    }

    private String required(String word, String what) {
        if (word.isEmpty()) {
            throw expected(position, what);
        }
        return word;
    }

    private boolean accept(String symbol) {
        boolean found = text.startsWith(symbol, position);
        position += found ? symbol.length() : 0;
        return found;
    }

    private void skipSpaces() {
        while (position < text.length() && Character.isWhitespace(text.charAt(position))) {
            position++;
        }
    }

    private static RejectedException expected(int at, String what) {
        return invalid(
                "The filter is invalid at character " + (at + 1) + ": expected " + what + ".");
    }

    private static RejectedException invalid(String message) {
        return new RejectedException(ErrorCode.INVALID_ARGUMENT, message);
    }
}
