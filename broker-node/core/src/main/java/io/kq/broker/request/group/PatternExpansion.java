package io.kq.broker.request.group;

import com.google.re2j.Matcher;
import com.google.re2j.Pattern;
import io.kq.metadata.group.PatternSyntax;
import java.nio.CharBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.Set;

/**
 * Measures the size of an RE2 pattern once its counted repetitions, such as <code>a{100}</code>,
 * are expanded. RE2/J expands them without a limit, so the size must be checked before compiling.
 * Any text can be measured, but the result is meaningful only for a valid pattern. Pure.
 *
 * @param repetitions the largest product of nested repetition counts
 * @param elements the number of characters, classes and operators, which is about the size of the
 *     compiled program
 * @param depth the number of elements on the longest path through the program, which bounds the
 *     recursion of a match
 * @param cost the cost of running the program
 */
record PatternExpansion(long repetitions, long elements, long depth, MatchCost cost) {

    private static final PatternExpansion NOTHING = new PatternExpansion(1, 0, 0, MatchCost.EMPTY);
    private static final PatternExpansion LITERAL =
            new PatternExpansion(1, 1, 1, MatchCost.LITERAL);
    private static final PatternExpansion WILDCARD =
            new PatternExpansion(1, 1, 1, MatchCost.WILDCARD);
    private static final PatternExpansion ASSERTION =
            new PatternExpansion(1, 1, 1, MatchCost.ASSERTION);

    private static final Set<String> ASSERTIONS = Set.of("^", "$", "\\A", "\\z", "\\b", "\\B");

    /** Results are capped here, so that no product overflows. */
    private static final long CAP = Integer.MAX_VALUE;

    /** Limits the nesting of groups, because RE2/J recurses for each level. */
    private static final int NESTING_MAX = 500;

    /** The result for a part that is nested deeper than {@link #NESTING_MAX}. */
    private static final PatternExpansion TOO_LARGE =
            new PatternExpansion(1, CAP, CAP, MatchCost.WILDCARD);

    private static final String NUMBER = "(0|[1-9]\\d{0,7})";
    private static final Pattern COUNT =
            Pattern.compile("^\\{" + NUMBER + "(?:(,)" + NUMBER + "?)?\\}");

    static PatternExpansion of(String pattern) {
        return new Scanner(pattern).scan();
    }

    private PatternExpansion plus(PatternExpansion next) {
        return new PatternExpansion(
                Math.max(repetitions, next.repetitions),
                Math.min(CAP, elements + next.elements),
                Math.min(CAP, depth + next.depth),
                cost.then(next.cost));
    }

    /**
     * Combines two alternatives. It adds one element for the {@code |}, and one in case an
     * alternative is empty.
     */
    private PatternExpansion or(PatternExpansion other) {
        return new PatternExpansion(
                Math.max(repetitions, other.repetitions),
                Math.min(CAP, elements + other.elements + 2),
                Math.min(CAP, Math.max(depth, other.depth) + 2),
                cost.or(other.cost));
    }

    private PatternExpansion grouped() {
        return new PatternExpansion(
                repetitions, Math.min(CAP, elements + 2), Math.min(CAP, depth + 2), cost.grouped());
    }

    /** Repeats this part. Each optional copy also adds one operator. */
    private PatternExpansion times(long min, long max) {
        boolean unbounded = max == MatchCost.UNBOUNDED;
        long copies = Math.max(1, unbounded ? min : max);
        long operators = unbounded ? 1 : Math.max(0, max - min);
        return new PatternExpansion(
                Math.min(CAP, repetitions * copies),
                Math.min(CAP, elements * copies + operators),
                Math.min(CAP, depth * copies + operators),
                cost.repeated(min, max));
    }

    /**
     * A parenthesized group, as far as the scanner has read it.
     *
     * @param alternatives the alternatives before the last {@code |}; empty if there was none
     * @param sequence the elements after that {@code |}
     */
    private record OpenGroup(Optional<PatternExpansion> alternatives, PatternExpansion sequence) {

        static final OpenGroup EMPTY = new OpenGroup(Optional.empty(), NOTHING);

        OpenGroup plus(PatternExpansion next) {
            return new OpenGroup(alternatives, sequence.plus(next));
        }

        PatternExpansion whole() {
            return alternatives.map(earlier -> earlier.or(sequence)).orElse(sequence);
        }
    }

    /** Reads one pattern from left to right. Single use. */
    private static final class Scanner {

        /** For each open parenthesis, the part of the enclosing group that precedes it. */
        private final Deque<OpenGroup> enclosing = new ArrayDeque<>();

        private final String pattern;

        private int position;

        /** The current group without {@link #operand}. */
        private OpenGroup group = OpenGroup.EMPTY;

        /** The last atom or group, to which a repetition operator at this position would apply. */
        private PatternExpansion operand = NOTHING;

        Scanner(String pattern) {
            this.pattern = pattern;
        }

        PatternExpansion scan() {
            while (position < pattern.length()) {
                position += readToken();
            }
            return enclosing.stream()
                    .map(OpenGroup::whole)
                    .reduce(group.plus(operand).whole(), PatternExpansion::plus);
        }

        /** Returns the token's length. */
        private int readToken() {
            if (pattern.startsWith("\\Q", position)) {
                return readQuotation();
            }
            return switch (pattern.charAt(position)) {
                case '(' -> readOpening();
                case ')' -> {
                    operand = group.plus(operand).whole().grouped();
                    group = enclosing.isEmpty() ? OpenGroup.EMPTY : enclosing.pop();
                    yield 1;
                }
                case '|' -> {
                    group = new OpenGroup(Optional.of(group.plus(operand).whole()), NOTHING);
                    operand = NOTHING;
                    yield 1;
                }
                case '*' -> repeat(0, MatchCost.UNBOUNDED, 1);
                case '+' -> repeat(1, MatchCost.UNBOUNDED, 1);
                case '?' -> repeat(0, 1, 1);
                case '{' -> readCount();
                default -> readAtom();
            };
        }

        private int readQuotation() {
            int close = pattern.indexOf("\\E", position + 2);
            int end = (close < 0 ? pattern.length() : close) - position;
            for (int i = 2; i < end; i++) {
                append(LITERAL);
            }
            return close < 0 ? end : end + 2;
        }

        private int readOpening() {
            int flags = PatternSyntax.flagsLength(pattern, position);
            if (flags > 0) {
                return flags;
            }
            enclosing.push(group.plus(operand));
            group = OpenGroup.EMPTY;
            operand = NOTHING;
            return PatternSyntax.openingLength(pattern, position);
        }

        private int readCount() {
            Matcher count = COUNT.matcher(CharBuffer.wrap(pattern, position, pattern.length()));
            if (!count.lookingAt()) {
                return readAtom();
            }
            long min = Long.parseLong(count.group(1));
            long max = count.group(3) == null ? min : Long.parseLong(count.group(3));
            boolean unbounded = count.group(2) != null && count.group(3) == null;
            return repeat(min, unbounded ? MatchCost.UNBOUNDED : max, count.end());
        }

        /** A question mark after a repetition only makes it lazy. */
        private int repeat(long min, long max, int length) {
            operand = operand.times(min, max);
            return pattern.startsWith("?", position + length) ? length + 1 : length;
        }

        private int readAtom() {
            String atom =
                    pattern.substring(
                            position, position + PatternSyntax.atomLength(pattern, position));
            if (enclosing.size() > NESTING_MAX) {
                append(TOO_LARGE);
            } else if (ASSERTIONS.contains(atom)) {
                append(ASSERTION);
            } else {
                boolean literal = atom.length() == 1 ? !atom.equals(".") : atom.equals("\\.");
                append(literal ? LITERAL : WILDCARD);
            }
            return atom.length();
        }

        private void append(PatternExpansion next) {
            group = group.plus(operand);
            operand = next;
        }
    }
}
