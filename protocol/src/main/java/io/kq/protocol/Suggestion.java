package io.kq.protocol;

import java.util.Collection;
import java.util.Optional;

/** Finds what a misspelt name was meant to be. */
public final class Suggestion {

    /**
     * Comparisons of characters that a misspelt name is worth, some milliseconds: nodes look for
     * what was meant while others wait, and strangers choose how long names are.
     */
    private static final long COMPARISONS_MAX = 2_000_000;

    /** Names of another length cost no comparison, but still a visit each. */
    private static final int CANDIDATES_MAX = 50_000;

    private Suggestion() {}

    /**
     * The known name nearest to {@code typed}, if it is near: at most a third of its characters
     * differ and not all, counting a swap of two neighbours as one (optimal string alignment
     * distance). Nothing where there are too many to compare.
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
