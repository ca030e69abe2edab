package io.kq.protocol;

import java.util.NavigableSet;
import java.util.Optional;

/** The rules for names of topics, the same for every client and node. */
public final class TopicName {

    /**
     * Longest name, in characters: leaves room for {@code -<partition>} and a suffix in a file
     * name.
     */
    public static final int LENGTH_MAX = 249;

    private TopicName() {}

    /** Says what is wrong with {@code name}, or empty if nothing is. */
    public static Optional<String> problem(String name) {
        if (name.isEmpty()) {
            return Optional.of("a topic name must not be empty");
        }
        if (name.equals(".") || name.equals("..")) {
            return Optional.of("a topic name must not be '" + name + "'");
        }
        if (name.length() > LENGTH_MAX) {
            return Optional.of(
                    "a topic name must be at most "
                            + LENGTH_MAX
                            + " characters long, but this one has "
                            + name.length());
        }
        for (int i = 0; i < name.length(); i++) {
            if (!isLegal(name.charAt(i))) {
                return Optional.of(
                        "a topic name may contain only a-z, A-Z, 0-9, '.', '_' and '-'; character "
                                + (i + 1)
                                + " is not allowed");
            }
        }
        return Optional.empty();
    }

    /**
     * Another of {@code names} that becomes one with {@code name} where '.' and '_' mean the same
     * (metric names). Looks only at those that begin alike, however many there are.
     *
     * @param names in their natural order
     */
    public static Optional<String> collision(String name, NavigableSet<String> names) {
        return collision(name, "", names);
    }

    /** Among those that have {@code beginning} in place of as many first characters of the name. */
    private static Optional<String> collision(
            String name, String beginning, NavigableSet<String> names) {
        int end = beginning.length();
        while (end < name.length() && name.charAt(end) != '.' && name.charAt(end) != '_') {
            end++;
        }
        String spelled = beginning + name.substring(beginning.length(), end);
        String next = names.ceiling(spelled);
        if (next == null || !next.startsWith(spelled)) {
            return Optional.empty();
        }
        if (end == name.length()) {
            return next.equals(spelled) && !next.equals(name)
                    ? Optional.of(next)
                    : Optional.empty();
        }
        return collision(name, spelled + '.', names)
                .or(() -> collision(name, spelled + '_', names));
    }

    /** Whether a collision is possible at all: the name has a '.' or a '_'. */
    public static boolean canCollide(String name) {
        return name.indexOf('.') >= 0 || name.indexOf('_') >= 0;
    }

    private static boolean isLegal(char c) {
        return (c >= 'a' && c <= 'z')
                || (c >= 'A' && c <= 'Z')
                || (c >= '0' && c <= '9')
                || c == '.'
                || c == '_'
                || c == '-';
    }
}
