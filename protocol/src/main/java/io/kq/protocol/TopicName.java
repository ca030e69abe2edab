package io.kq.protocol;

import java.util.NavigableSet;
import java.util.Optional;

/** The rules for topic names, which all clients and nodes share. */
public final class TopicName {

    /**
     * The maximum length in characters, which leaves room for {@code -<partition>} and a suffix in
     * a file name.
     */
    public static final int LENGTH_MAX = 249;

    private TopicName() {}

    /** Returns why {@code name} is invalid, or empty if it is valid. */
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
     * Returns another of {@code names} that collides with {@code name} in metric names, where '.'
     * and '_' are equivalent. It visits only names with a matching prefix, and each at most once.
     *
     * @param names sorted in their natural order
     */
    public static Optional<String> collision(String name, NavigableSet<String> names) {
        String lowest = name.replace('_', '.');
        Optional<String> from = Optional.of(lowest);
        while (from.isPresent()) {
            String next = names.ceiling(from.get());
            if (next == null) {
                break;
            }
            if (!next.equals(name) && next.replace('_', '.').equals(lowest)) {
                return Optional.of(next);
            }
            from = spellingAfter(next, lowest);
        }
        return Optional.empty();
    }

    /**
     * The first spelling of a name that sorts after {@code other}.
     *
     * @param lowest the name with '.' for each '_'
     */
    private static Optional<String> spellingAfter(String other, String lowest) {
        int common = 0;
        int end = Math.min(other.length(), lowest.length());
        while (common < end && isSpelling(other.charAt(common), lowest.charAt(common))) {
            common++;
        }
        for (int i = Math.min(common, lowest.length() - 1); i >= 0; i--) {
            if (i == other.length() || other.charAt(i) < lowest.charAt(i)) {
                return Optional.of(other.substring(0, i) + lowest.substring(i));
            }
            if (lowest.charAt(i) == '.' && other.charAt(i) < '_') {
                return Optional.of(other.substring(0, i) + '_' + lowest.substring(i + 1));
            }
        }
        return Optional.empty();
    }

    private static boolean isSpelling(char c, char lowest) {
        return c == lowest || (c == '_' && lowest == '.');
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
