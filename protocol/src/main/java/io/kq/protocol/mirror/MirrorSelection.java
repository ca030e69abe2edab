package io.kq.protocol.mirror;

import io.kq.protocol.SortedCopy;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What a mirror copies. A pattern is a regular expression (RE2) that must match a whole name.
 *
 * @param topics empty: all
 * @param groups empty: all
 * @param keepDeleted records stay until this cluster's retention deletes them
 * @param bytesPerSecond how fast each broker copies a backlog; 0: unlimited
 */
public record MirrorSelection(
        List<String> topics,
        List<String> excludedTopics,
        List<String> groups,
        List<String> excludedGroups,
        Set<Part> skipped,
        boolean keepDeleted,
        long bytesPerSecond) {

    public static final MirrorSelection ALL = ofTopics();

    /** The parts that a mirror can skip entirely. The names are stored, so they must not change. */
    public enum Part {
        ACLS,
        QUOTAS,
        SCHEMAS,
        USERS,
        /** Needs {@code metadata.version} 9. */
        GROUP_CONFIGS,
        /** Needs {@code metadata.version} 9. New copies keep all their records. */
        TOPIC_CONFIGS;

        /** The name that {@code --skip} accepts. */
        public String optionName() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }

        /** Whether versions before 0.5.0 lack it. */
        public boolean isExtended() {
            return this == GROUP_CONFIGS || this == TOPIC_CONFIGS;
        }
    }

    public MirrorSelection {
        topics = List.copyOf(topics);
        excludedTopics = List.copyOf(excludedTopics);
        groups = List.copyOf(groups);
        excludedGroups = List.copyOf(excludedGroups);
        skipped = SortedCopy.setOf(skipped);
    }

    /** Selects the topics that match these patterns, and everything else that a mirror copies. */
    public static MirrorSelection ofTopics(String... patterns) {
        return new MirrorSelection(
                List.of(patterns), List.of(), List.of(), List.of(), Set.of(), false, 0);
    }

    public MirrorSelection withRate(long rate) {
        return new MirrorSelection(
                topics, excludedTopics, groups, excludedGroups, skipped, keepDeleted, rate);
    }

    /** The patterns of all four filters. */
    public List<String> patterns() {
        return Stream.of(topics, excludedTopics, groups, excludedGroups)
                .flatMap(List::stream)
                .toList();
    }
}
