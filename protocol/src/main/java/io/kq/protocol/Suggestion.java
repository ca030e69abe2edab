package io.kq.protocol;

import java.util.Collection;
import java.util.Optional;

/** Suggests the intended name for a misspelled one. */
public final class Suggestion {

    /**
     * Limits one search to a few milliseconds of character comparisons. A node searches while other
     * requests wait, and untrusted clients choose the lengths of names.
     */
    private static final long COMPARISONS_MAX = 2_000_000;

    /** Limits the candidates, because even those that are skipped for their length cost time. */
    private static final int CANDIDATES_MAX = 50_000;

    private Suggestion() {}

    /**
     * Returns the known name nearest to {@code typed}, if at most a third of the characters differ,
     * and not all. A swap of two neighbours counts as one difference (optimal string alignment
     * distance). Returns empty if there are too many names to compare.
     */
    public static Optional<String> nearest(String typed, Collection<String> known) {
        if (known.size() > CANDIDATES_MAX) {
            return Optional.empty();
        }
        String best = null;
        int bestDistance = Math.min(Math.max(1, typed.length() / 3) + 1, typed.length());
        long comparisons = 0;
        for (String candidate : known) {
            if (Math.abs(candidate.length() - typed.length()) < bestDistance) {
                comparisons += (long) candidate.length() * typed.length();
                if (comparisons > COMPARISONS_MAX) {
                    return Optional.empty();
                }
                int distance = distance(typed, candidate);
                if (distance < bestDistance) {
                    best = candidate;
                    bestDistance = distance;
                }
            }
        }
        return Optional.ofNullable(best);
    }

    private static int distance(String a, String b) {
        int[] beforeLast = new int[b.length() + 1];
        int[] last = new int[b.length() + 1];
        int[] row = new int[b.length() + 1];
        for (int j = 0; j <= b.length(); j++) {
            last[j] = j;
        }
        for (int i = 1; i <= a.length(); i++) {
            row[0] = i;
            for (int j = 1; j <= b.length(); j++) {
                int cost = a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1;
                row[j] = Math.min(Math.min(row[j - 1], last[j]) + 1, last[j - 1] + cost);
                if (i > 1
                        && j > 1
                        && a.charAt(i - 1) == b.charAt(j - 2)
                        && a.charAt(i - 2) == b.charAt(j - 1)) {
                    row[j] = Math.min(row[j], beforeLast[j - 2] + 1);
                }
            }
            int[] free = beforeLast;
            beforeLast = last;
            last = row;
            row = free;
        }
        return last[b.length()];
    }
}
