package io.kq.metadata.group;

import io.kq.metadata.group.MemberInfo.Subscription;
import io.kq.protocol.SortedCopy;
import io.kq.protocol.TopicIdPartition;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.BiConsumer;

/**
 * What a group knows of topics, whoever of its members is there: by it those partitions are told
 * that were made since, of which no record may be passed over (rule 19; the loss that KIP-1282
 * describes). Immutable.
 *
 * @param names of topics that its members want or have wanted, or that it was given offsets of,
 *     there or not; the latest last
 * @param patterns by which its members choose topics or have chosen them, likewise
 * @param partitionCounts of all topics that were found by them
 * @param restrictedPatterns the patterns of members that ACLs limit. Only a member knows what it
 *     may describe, so their topics are added while it is in the group.
 */
public record KnownTopics(
        List<String> names,
        List<String> patterns,
        Map<UUID, Integer> partitionCounts,
        List<String> restrictedPatterns) {

    /** Of a group that has never had a member or an offset. */
    public static final KnownTopics NONE = new KnownTopics(List.of(), List.of(), Map.of());

    /** Of what nobody wants any more, so much is remembered: the latest. */
    private static final int NAMES_MAX = 1_000;

    private static final int PATTERNS_MAX = 100;

    public KnownTopics {
        names = List.copyOf(names);
        patterns = List.copyOf(patterns);
        partitionCounts = Map.copyOf(partitionCounts);
        restrictedPatterns = List.copyOf(restrictedPatterns);
    }

    /** Without restricted patterns. */
    public KnownTopics(
            List<String> names, List<String> patterns, Map<UUID, Integer> partitionCounts) {
        this(names, patterns, partitionCounts, List.of());
    }

    /** What {@code group} knows once it has looked at {@code topics}. */
    public KnownTopics after(ConsumerGroup group, TopicIndex topics) {
        Set<String> wanted = new TreeSet<>();
        Set<String> chosen = new TreeSet<>();
        Set<String> restricted = new TreeSet<>();
        for (Subscription subscription : group.subscriptions()) {
            wanted.addAll(subscription.topicNames());
        }
        for (GroupMember member : group.members().values()) {
            MemberInfo info = member.info();
            (info.aclClient().isPresent() ? restricted : chosen)
                    .add(info.subscription().topicPattern());
        }
        chosen.remove("");
        Map<UUID, Integer> counts = new HashMap<>(partitionCounts);
        if (!restricted.isEmpty()) {
            group.partitionCounts().forEach((id, count) -> counts.merge(id, count, Math::max));
        }
        return new KnownTopics(
                        latest(names, wanted, NAMES_MAX),
                        latest(patterns, chosen, PATTERNS_MAX),
                        counts,
                        latest(restrictedPatterns, restricted, PATTERNS_MAX))
                .looking(topics);
    }

    /** Once the group was given offsets of some of {@code topics}. */
    public KnownTopics afterOffsetsOf(Set<UUID> topicIds, TopicIndex topics) {
        return new KnownTopics(
                        latest(names, namesOf(topicIds, topics), NAMES_MAX),
                        patterns,
                        partitionCounts,
                        restrictedPatterns)
                .looking(topics);
    }

    /** Only the group's first commit for a topic searches all topics of the cluster. */
    private Set<String> namesOf(Set<UUID> topicIds, TopicIndex topics) {
        Set<String> found = new TreeSet<>();
        BiConsumer<String, TopicIndex.Topic> match =
                (name, topic) -> {
                    if (topicIds.contains(topic.id())) {
                        found.add(name);
                    }
                };
        for (String name : names) {
            TopicIndex.Topic topic = topics.byName().get(name);
            if (topic != null) {
                match.accept(name, topic);
            }
        }
        if (found.size() < topicIds.size()) {
            topics.byName().forEach(match);
        }
        return found;
    }

    /** Once topics are gone for good. */
    public KnownTopics without(Set<UUID> gone) {
        Map<UUID, Integer> left = new HashMap<>(partitionCounts);
        left.keySet().removeAll(gone);
        return new KnownTopics(names, patterns, left, restrictedPatterns);
    }

    private static List<String> latest(List<String> known, Set<String> used, int max) {
        if (known.containsAll(used)) {
            return known;
        }
        Collection<String> all = new LinkedHashSet<>(known);
        all.removeAll(used);
        all.addAll(used);
        return all.stream().skip(Math.max(0, all.size() - Math.max(max, used.size()))).toList();
    }

    /** A view of the topics that is older than the one before makes none smaller. */
    private KnownTopics looking(TopicIndex topics) {
        Map<UUID, Integer> counts = new HashMap<>(partitionCounts);
        topics.subscribed(awaited()).forEach((id, count) -> counts.merge(id, count, Math::max));
        return new KnownTopics(names, patterns, counts, restrictedPatterns);
    }

    /** One for each pattern: their alternation could exceed every limit, or be invalid. */
    private Set<Subscription> awaited() {
        Set<Subscription> awaited = new HashSet<>();
        awaited.add(new Subscription(SortedCopy.setOf(names), ""));
        patterns.forEach(pattern -> awaited.add(new Subscription(Set.of(), pattern)));
        return awaited;
    }

    /** Whether {@code changed} has a topic that this group waits for, or more partitions of one. */
    public boolean isBehind(TopicIndex changed) {
        return changed.subscribed(awaited()).entrySet().stream()
                .anyMatch(topic ->
                        partitionCounts.getOrDefault(topic.getKey(), 0) < topic.getValue());
    }

    /**
     * Partitions that {@code next} knows and that were made since this was known: of a topic that
     * the group wants for the first time there are none.
     */
    public Set<TopicIdPartition> newPartitionsIn(KnownTopics next, TopicIndex topics) {
        if (next.partitionCounts.equals(partitionCounts)) {
            return Set.of();
        }
        Set<Subscription> subscriptions = awaited();
        restrictedPatterns.forEach(
                pattern -> subscriptions.add(new Subscription(Set.of(), pattern)));
        Set<UUID> awaited = topics.subscribed(subscriptions).keySet();
        Set<TopicIdPartition> made = new HashSet<>();
        next.partitionCounts.forEach((topic, count) -> {
            int known = awaited.contains(topic) ? 0 : count;
            for (int i = partitionCounts.getOrDefault(topic, known); i < count; i++) {
                made.add(new TopicIdPartition(topic, i));
            }
        });
        return Collections.unmodifiableSet(made);
    }
}
