package io.kq.metadata.sharegroup;

import static java.util.Objects.requireNonNull;

import io.kq.metadata.group.ShareGroup;
import io.kq.metadata.group.ShareStart;
import io.kq.metadata.group.TopicIndex;
import io.kq.metadata.group.TopicIndex.Topic;
import io.kq.protocol.SharePosition;
import io.kq.protocol.TopicIdPartition;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides where a share group starts in each partition. Pure. */
public final class ShareOffsetRules {
    /** How many missing topics that no member subscribes to a group may wait for. */
    private static final int AWAITED_MAX = 1_000;

    private ShareOffsetRules() {}

    /** Whether the group does not follow the topic yet, or knows fewer of its partitions. */
    static boolean isBehind(ShareGroup group, String name, Topic current) {
        Topic known = group.topics().get(name);
        if (known == null) {
            return true;
        }
        // A coordinator's metadata can be old, so a topic that it lacks is not taken for deleted.
        return current.partitionCount()
                > (known.id().equals(current.id()) ? known.partitionCount() : 0);
    }

    /**
     * Gives each partition of these topics a start. One that was created after the group began to
     * follow its topic starts at its beginning, because the group has seen none of its records.
     */
    static ShareGroup follow(ShareGroup group, Map<String, Topic> current, long stateEpoch) {
        Map<String, Topic> topics = new HashMap<>();
        Map<TopicIdPartition, ShareStart> starts = new HashMap<>();
        current.forEach((name, topic) -> {
            if (isBehind(group, name, topic)) {
                topics.put(name, topic);
                long offset = group.topics().containsKey(name) ? 0 : ShareStart.BY_CONFIG;
                for (int i = 0; i < topic.partitionCount(); i++) {
                    TopicIdPartition partition = new TopicIdPartition(topic.id(), i);
                    if (!group.starts().containsKey(partition)) {
                        starts.put(partition, new ShareStart(stateEpoch, offset));
                    }
                }
            }
        });
        return group.withTopics(topics, forgotten(group)).withStarts(starts, Set.of());
    }

    /** Whether {@link #followUnsubscribed} would change the group. */
    public static boolean isBehind(ShareGroup group, TopicIndex topics) {
        return !grownUnsubscribed(group, topics).isEmpty();
    }

    /**
     * Gives starts to the new partitions that no member's heartbeat would notice. Without one,
     * their jobs have no backlog metric to start a worker, and no hold on retention.
     */
    public static ShareGroup followUnsubscribed(
            ShareGroup group, TopicIndex topics, long stateEpoch) {
        Map<String, Topic> grown = grownUnsubscribed(group, topics);
        return grown.isEmpty() ? group : follow(group, grown, stateEpoch);
    }

    /** As many as fit into one entry. */
    private static Map<String, Topic> grownUnsubscribed(ShareGroup group, TopicIndex topics) {
        Set<String> subscribed = group.subscribedNames();
        Map<String, Topic> grown = new HashMap<>();
        int room = ShareMembership.PARTITIONS_MAX;
        for (String name : group.topics().keySet()) {
            Topic current = topics.byName().getOrDefault(name, ShareGroup.AWAITED);
            if (!subscribed.contains(name)
                    && current.partitionCount() <= room
                    && isBehind(group, name, current)) {
                grown.put(name, current);
                room -= current.partitionCount();
            }
        }
        return grown;
    }

    private static Set<String> forgotten(ShareGroup group) {
        Set<String> awaited =
                group.topics().entrySet().stream()
                        .filter(topic -> topic.getValue().equals(ShareGroup.AWAITED))
                        .map(Map.Entry::getKey)
                        .collect(Collectors.toCollection(HashSet::new));
        awaited.removeAll(group.subscribedNames());
        return awaited.size() > AWAITED_MAX ? awaited : Set.of();
    }

    /** Starts partitions of a group without members again. */
    public static ShareGroup reset(ShareGroup group, ShareReset reset, long stateEpoch) {
        if (reset.starts().isEmpty()) {
            return group;
        }
        return withStarts(follow(group, reset.topics(), stateEpoch), reset.starts(), stateEpoch)
                .inEpoch(group.epoch() + 1, "its offsets were reset");
    }

    /**
     * Gives a group starts in a topic that is about to be restored. Members that subscribe to it
     * are assigned its partitions when their heartbeats find it.
     */
    public static ShareGroup restore(
            ShareGroup group,
            String name,
            Topic topic,
            Map<TopicIdPartition, ShareStart> starts,
            long stateEpoch) {
        ShareGroup following =
                group.subscribedNames().contains(name)
                        ? group
                        : follow(group, Map.of(name, topic), stateEpoch);
        ShareGroup after = withStarts(following, starts, stateEpoch);
        return group.isEmpty() ? after.inEpoch(group.epoch() + 1, "a topic was restored") : after;
    }

    /** The new starts get as many finished ranges as the group's other ones leave. */
    private static ShareGroup withStarts(
            ShareGroup group, Map<TopicIdPartition, ShareStart> wanted, long stateEpoch) {
        int used =
                group.starts().minusAll(wanted.keySet()).values().stream()
                        .mapToInt(start -> start.finished().rangeCount())
                        .sum();
        Map<TopicIdPartition, SharePosition> positions = new TreeMap<>();
        wanted.forEach((partition, start) -> positions.put(partition, start.position()));
        Map<TopicIdPartition, SharePosition> limited =
                SharePosition.limited(positions, Math.max(0, SharePosition.RANGES_MAX - used));
        Map<TopicIdPartition, ShareStart> starts = new HashMap<>(wanted);
        starts.replaceAll((partition, start) ->
                ShareStart.of(requireNonNull(limited.get(partition)), start.leaderEpoch())
                        .inStateEpoch(stateEpoch));
        return group.withStarts(starts, Set.of());
    }

    /** Makes a group without members forget topics, as if it had never subscribed to them. */
    public static ShareGroup delete(ShareGroup group, Set<String> names) {
        Set<UUID> ids =
                names.stream()
                        .flatMap(name -> Stream.ofNullable(group.topics().get(name)))
                        .map(Topic::id)
                        .collect(Collectors.toSet());
        return withoutStarts(group, ids).withTopics(Map.of(), names);
    }

    /** Topics are gone for good. A successor with the same name starts at its beginning. */
    public static ShareGroup onTopicsDeleted(ShareGroup group, Set<UUID> ids) {
        Map<String, Topic> awaited = new HashMap<>();
        group.topics()
                .forEach((name, topic) -> {
                    if (ids.contains(topic.id())) {
                        awaited.put(name, ShareGroup.AWAITED);
                    }
                });
        ShareGroup after = withoutStarts(group, ids).withTopics(awaited, Set.of());
        return awaited.isEmpty() ? after : ShareMembership.rebalanced(after, "a topic was deleted");
    }

    private static ShareGroup withoutStarts(ShareGroup group, Set<UUID> topicIds) {
        return group.withStarts(
                Map.of(),
                group.starts().keySet().stream()
                        .filter(partition -> topicIds.contains(partition.topicId()))
                        .toList());
    }
}
