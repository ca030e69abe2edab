package io.kq.cli.doctor.check;

import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;

/** Numbers and names in sentences. */
final class Words {

    /** Names in one sentence; the others are counted. */
    private static final int NAMES_MAX = 5;

    private Words() {}

    /** {@code 1 partition}, {@code 2 partitions}. */
    static String count(long count, String one) {
        return count + " " + one + (count == 1 ? "" : "s");
    }

    /** {@code 1 partition has}, {@code 2 partitions have}. */
    static String count(long count, String one, String verb, String verbOfMany) {
        return count(count, one) + " " + (count == 1 ? verb : verbOfMany);
    }

    /** {@code a, b, c, d, e and 7 more}. */
    static String names(Collection<?> names) {
        String first =
                names.stream()
                        .limit(NAMES_MAX)
                        .map(String::valueOf)
                        .collect(Collectors.joining(", "));
        int left = names.size() - NAMES_MAX;
        return left <= 0 ? first : first + " and " + left + " more";
    }

    /** {@code node 1}, {@code nodes 1, 2}. */
    static String nodes(Collection<Integer> ids) {
        List<Integer> sorted = ids.stream().distinct().sorted().toList();
        return (sorted.size() == 1 ? "node " : "nodes ") + names(sorted);
    }
}
