package io.kq.broker.console.filter;

import java.math.BigDecimal;
import java.util.Optional;
import java.util.function.IntPredicate;

/**
 * The operator and operand of a condition.
 *
 * @param quoted whether the operand is text even if it looks like a number or {@code null}
 * @param time the operand, if it is a date or a time
 */
record Comparison(Operator operator, String operand, boolean quoted, Optional<TimeValue> time) {

    /** Parsing a number takes quadratic time. */
    private static final int NUMBER_LENGTH_MAX = 100;

    /** Longer symbols come first, for the parser. */
    enum Operator {
        NOT_EQUAL("!="),
        AT_LEAST(">="),
        AT_MOST("<="),
        EQUAL("="),
        GREATER(">"),
        LESS("<"),
        CONTAINS("~"),
        EXISTS("");

        final String symbol;

        Operator(String symbol) {
            this.symbol = symbol;
        }

        boolean orders() {
            return symbol.startsWith("<") || symbol.startsWith(">");
        }
    }

    Comparison(Operator operator, String operand, boolean quoted) {
        this(operator, operand, quoted, TimeValue.parse(operand));
    }

    /** Whether the condition holds when no value matches. */
    boolean isNegated() {
        return operator == Operator.NOT_EQUAL;
    }

    /** Whether one scalar matches, before negation. Empty stands for null. */
    boolean matches(Optional<String> scalar) {
        return switch (operator) {
            case EXISTS -> scalar.isPresent();
            case EQUAL, NOT_EQUAL ->
                    (!quoted && operand.equals("null"))
                            ? scalar.isEmpty()
                            : hasOrder(scalar, order -> order == 0);
            case CONTAINS ->
                    scalar.filter(text -> JsonEscapes.anySpelling(text, this::occursIn))
                            .isPresent();
            case AT_LEAST -> hasOrder(scalar, order -> order >= 0);
            case AT_MOST -> hasOrder(scalar, order -> order <= 0);
            case GREATER -> hasOrder(scalar, order -> order > 0);
            case LESS -> hasOrder(scalar, order -> order < 0);
        };
    }

    private boolean occursIn(String text) {
        return TextSearch.lower(text).contains(TextSearch.lower(operand));
    }

    private boolean hasOrder(Optional<String> scalar, IntPredicate wanted) {
        return scalar.flatMap(this::order).filter(wanted::test).isPresent();
    }

    /**
     * A time is compared with times only, and a number with numbers only, also those in strings, as
     * Protobuf's int64 is.
     */
    private Optional<Integer> order(String scalar) {
        if (time.isPresent()) {
            return TimeValue.parse(scalar)
                    .or(() -> number(scalar).flatMap(TimeValue::ofEpoch))
                    .flatMap(found -> found.order(time.get()));
        }
        if (quoted) {
            return Optional.of(scalar.compareTo(operand));
        }
        Optional<BigDecimal> wanted = number(operand);
        Optional<BigDecimal> found = number(scalar);
        if (wanted.isEmpty() && found.isEmpty()) {
            return Optional.of(scalar.compareTo(operand));
        }
        return found.flatMap(one -> wanted.map(one::compareTo));
    }

    private static Optional<BigDecimal> number(String text) {
        if (text.isEmpty()
                || text.length() > NUMBER_LENGTH_MAX
                || !text.chars().allMatch(c -> "0123456789+-.eE".indexOf(c) >= 0)) {
            return Optional.empty();
        }
        try {
            return Optional.of(new BigDecimal(text));
        } catch (NumberFormatException other) {
            return Optional.empty();
        }
    }
}
