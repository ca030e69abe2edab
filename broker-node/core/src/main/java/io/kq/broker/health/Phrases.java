package io.kq.broker.health;

import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;

/** Numbers and lists in the sentences of findings. */
final class Phrases {

    static final int NAMES_MAX = 5;
    static final int IDS_MAX = 10;

    private Phrases() {}

    /** {@code 1 partition has}, {@code 2 partitions have}. */
    static String count(int count, String noun, String singularVerb, String pluralVerb) {
        return count + " " + noun + (count == 1 ? " " + singularVerb : "s " + pluralVerb);
    }

    /** {@code node 1}, {@code nodes 1, 2}; after ten ids, {@code and 7 more}. */
    static String numbered(String noun, Collection<Integer> ids) {
        return noun
                + (ids.size() == 1 ? " " : "s ")
                + ids.stream()
                        .sorted()
                        .limit(IDS_MAX)
                        .map(String::valueOf)
                        .collect(Collectors.joining(", "))
                + (ids.size() > IDS_MAX ? " and " + (ids.size() - IDS_MAX) + " more" : "");
    }

    static String nodes(Collection<Integer> ids) {
        return numbered("node", ids);
    }

    /**
     * The end of a sentence, such as {@code : a, b and 7 more.}
     *
     * @param visible the names that the caller may see
     * @param total including those that it may not
     */
    static String listing(List<?> visible, int total) {
        if (visible.isEmpty()) {
            return ".";
        }
        int more = total - Math.min(NAMES_MAX, visible.size());
        return visible.stream()
                .limit(NAMES_MAX)
                .map(String::valueOf)
                .collect(
                        Collectors.joining(", ", ": ", more > 0 ? " and " + more + " more." : "."));
    }
}
