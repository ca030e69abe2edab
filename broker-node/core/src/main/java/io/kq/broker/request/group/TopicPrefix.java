package io.kq.broker.request.group;

import com.google.re2j.Pattern;
import java.util.Arrays;
import java.util.List;

/**
 * A literal prefix that every topic name matching a pattern starts with. Before {@code
 * metadata.version} 7 a pattern is authorized by its prefix and not by the topics that it matches,
 * so that a client cannot probe for topic names.
 *
 * @param start every match begins with it; the matches may have more in common
 * @param single whether {@code start} is the only match
 */
record TopicPrefix(String start, boolean single) {

    private static final String METACHARACTERS = "\\.+*?()|[]{}^$";

    /** The quantifiers that make the preceding character optional. */
    private static final String OPTIONAL = "*?{";

    /** How librdkafka combines the patterns of a subscription: {@code (^a.*)|(^b.*)}. */
    private static final Pattern ALTERNATIVES = Pattern.compile("\\([^()|]*\\)(\\|\\([^()|]*\\))*");

    /** Prefixes that together cover every match of a valid pattern. */
    static List<TopicPrefix> covering(String pattern) {
        if (!ALTERNATIVES.matches(pattern)) {
            return List.of(of(pattern));
        }
        return Arrays.stream(pattern.split("\\|", -1))
                .map(group -> of(group.substring(1, group.length() - 1)))
                .toList();
    }

    static TopicPrefix of(String pattern) {
        if (pattern.indexOf('|') >= 0) {
            return new TopicPrefix("", false);
        }
        StringBuilder start = new StringBuilder();
        int i = pattern.startsWith("^") ? 1 : 0;
        while (i < pattern.length()) {
            char c = pattern.charAt(i);
            boolean escapedDot = pattern.startsWith("\\.", i);
            if (!escapedDot && METACHARACTERS.indexOf(c) >= 0) {
                if (OPTIONAL.indexOf(c) >= 0 && start.length() > 0) {
                    start.setLength(start.length() - 1);
                }
                return new TopicPrefix(start.toString(), false);
            }
            start.append(escapedDot ? '.' : c);
            i += escapedDot ? 2 : 1;
        }
        return new TopicPrefix(start.toString(), true);
    }
}
