package io.kq.broker.request.group;

/**
 * Estimates the work of matching a part of a regular expression. RE2/J simulates an NFA: for each
 * character it advances every active element, so its time is the length of the text times the
 * number of active elements. A run of literals counts as one element, because only a repetitive
 * text keeps more of them active. Pure.
 *
 * @param width how many elements are active at once if the part starts at one position of the text
 * @param spread how many are active at once if it starts at every position, as after {@code .*}
 * @param charsMin the length of its shortest match
 * @param charsMax the length of its longest match
 */
record MatchCost(long width, long spread, long charsMin, long charsMax) {

    /** Results are capped here, so that no product overflows. */
    static final long UNBOUNDED = Integer.MAX_VALUE;

    static final MatchCost EMPTY = new MatchCost(0, 0, 0, 0);
    static final MatchCost LITERAL = new MatchCost(1, 0, 1, 1);

    /** A class, a dot or an escape. */
    static final MatchCost WILDCARD = new MatchCost(1, 1, 1, 1);

    /** An anchor or a word boundary. */
    static final MatchCost ASSERTION = new MatchCost(1, 1, 0, 0);

    MatchCost {
        width = Math.min(UNBOUNDED, width);
        spread = Math.min(UNBOUNDED, spread);
        charsMin = Math.min(UNBOUNDED, charsMin);
        charsMax = Math.min(UNBOUNDED, charsMax);
    }

    /** This part, followed by {@code next}, which starts wherever this one can end. */
    MatchCost then(MatchCost next) {
        long starts = charsMax - charsMin + 1;
        return new MatchCost(
                starts == 1
                        ? Math.max(width, next.width)
                        : width
                                + Math.min(
                                        Math.max(next.spread, next.width - 1), starts * next.width),
                spread + next.spread,
                charsMin + next.charsMin,
                charsMax + next.charsMax);
    }

    MatchCost or(MatchCost other) {
        return new MatchCost(
                Math.max(1, width) + Math.max(1, other.width),
                Math.max(1, spread) + Math.max(1, other.spread),
                Math.min(charsMin, other.charsMin),
                Math.max(charsMax, other.charsMax));
    }

    /** This part in parentheses. */
    MatchCost grouped() {
        return new MatchCost(width, spread + 1, charsMin, charsMax);
    }

    /** This part from {@code min} to {@code max} times, which may be {@link #UNBOUNDED}. */
    MatchCost repeated(long min, long max) {
        long copies = Math.max(1, max == UNBOUNDED ? min : max);
        long all = Math.max(1, spread) * copies;
        boolean oneCopyAtATime = max <= 1 || (charsMin == charsMax && charsMin > 0);
        return new MatchCost(
                oneCopyAtATime ? width : Math.max(width, all), all, charsMin * min, charsMax * max);
    }
}
