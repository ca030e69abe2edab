package io.kq.client.group;

import java.util.Set;

/**
 * The topics that a group member subscribes to.
 *
 * @param topics topic names; the topics need not exist yet
 * @param pattern a regular expression (RE2) that must match a whole topic name, and also applies to
 *     topics created later; empty for none
 */
public record Subscription(Set<String> topics, String pattern) {

    public Subscription {
        topics = Set.copyOf(topics);
        if (topics.isEmpty() && pattern.isEmpty()) {
            throw new IllegalArgumentException("a subscription requires topics or a topic pattern");
        }
    }

    public static Subscription topics(String... names) {
        return new Subscription(Set.of(names), "");
    }

    public static Subscription pattern(String regex) {
        return new Subscription(Set.of(), regex);
    }
}
