package io.kq.metadata.coordinator;

import io.kq.metadata.classic.ConsumerProtocol;
import io.kq.metadata.group.ClassicGroup;
import io.kq.metadata.group.ConsumerGroup;
import io.kq.metadata.group.TopicIndex;
import io.kq.metadata.shard.GroupImage;
import io.kq.metadata.shard.OffsetAuthor;
import io.kq.protocol.TopicIdPartition;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * Finds the offsets that have passed their retention in topics that an active group no longer
 * consumes (KIP-496). The methods are pure functions.
 */
final class UnsubscribedOffsets {

    private UnsubscribedOffsets() {}

    static Set<TopicIdPartition> expired(
            GroupImage group, TopicIndex topics, Duration retention, long nowMillis) {
        if (!group.group().isEmpty() && !group.pending().isEmpty()) {
            return Set.of();
        }
        Set<TopicIdPartition> old =
                group.offsets().entrySet().stream()
                        .filter(one ->
                                nowMillis - one.getValue().atMillis() >= retention.toMillis()
                                        && one.getValue().keptUntilMillis() <= nowMillis)
                        .map(Map.Entry::getKey)
                        .collect(Collectors.toSet());
        if (old.isEmpty()) {
            return old;
        }
        Optional<Set<UUID>> inUse =
                group.group().isEmpty()
                        ? recentlyCommitted(group, old, retention, nowMillis)
                        : subscribed(group, topics);
        return inUse.map(ids ->
                        old.stream()
                                .filter(one -> !ids.contains(one.topicId()))
                                .collect(Collectors.toSet()))
                .orElse(Set.of());
    }

    /**
     * Returns the topics that a group without members still uses, because consumers with manual
     * assignment or a mirror commit to them. An idle partition of such a topic keeps its offset.
     *
     * @return empty, so that nothing expires, unless the group is a classic group that has had no
     *     members for {@code retention}
     */
    private static Optional<Set<UUID>> recentlyCommitted(
            GroupImage group, Set<TopicIdPartition> old, Duration retention, long nowMillis) {
        if (!(group.group() instanceof ClassicGroup)
                || nowMillis - group.changedAtMillis() < retention.toMillis()) {
            return Optional.empty();
        }
        Set<UUID> ids = new HashSet<>();
        group.pending().partitions().forEach(partition -> ids.add(partition.topicId()));
        group.offsets()
                .forEach((partition, offset) -> {
                    if (!old.contains(partition) || offset.author() == OffsetAuthor.MIRROR) {
                        ids.add(partition.topicId());
                    }
                });
        return Optional.of(ids);
    }

    /** Returns the topics that the members subscribe to, or empty if that is not known. */
    private static Optional<Set<UUID>> subscribed(GroupImage group, TopicIndex topics) {
        if (group.group() instanceof ConsumerGroup consumer) {
            return Optional.of(consumer.partitionCounts().keySet());
        }
        if (group.group() instanceof ClassicGroup classic
                && classic.status().state() == ClassicGroup.State.STABLE) {
            return ConsumerProtocol.topics(classic).map(names -> ids(names, topics));
        }
        return Optional.empty();
    }

    private static Set<UUID> ids(Set<String> names, TopicIndex topics) {
        return names.stream()
                .flatMap(name -> Optional.ofNullable(topics.byName().get(name)).stream())
                .map(TopicIndex.Topic::id)
                .collect(Collectors.toSet());
    }
}
