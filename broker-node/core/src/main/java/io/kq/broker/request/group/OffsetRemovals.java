package io.kq.broker.request.group;

import io.kq.metadata.classic.ConsumerProtocol;
import io.kq.metadata.coordinator.ShardOperation;
import io.kq.metadata.coordinator.ShardOperation.Decided;
import io.kq.metadata.group.ClassicGroup;
import io.kq.metadata.group.ConsumerGroup;
import io.kq.metadata.group.Group;
import io.kq.metadata.group.ShareGroup;
import io.kq.metadata.shard.GroupImage;
import io.kq.metadata.shard.ShardRecord;
import io.kq.metadata.shard.ShardRecord.OffsetsRemoved;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;

/**
 * Coordinator operations that delete offsets and, as in Kafka, do not require an empty group. They
 * are pure functions of the shard's image.
 */
final class OffsetRemovals {

    private OffsetRemovals() {}

    /** Removes the offsets, even if members subscribe to their topics. */
    static ShardOperation<Boolean> unconditional(String groupId, Set<TopicIdPartition> partitions) {
        return (image, nowMillis) ->
                new Decided<>(records(image.groupOrEmpty(groupId), partitions), true);
    }

    /**
     * Removes the offsets of topics that no member subscribes to (KIP-496).
     *
     * @return replies with the partitions that are subscribed to; rejects with GROUP_NOT_FOUND, or
     *     with GROUP_NOT_EMPTY if the members are not consumers
     */
    static ShardOperation<Set<NamedPartition>> unsubscribed(
            String groupId, Map<NamedPartition, TopicIdPartition> partitions) {
        return (image, nowMillis) -> {
            GroupImage group = GroupAdmin.existing(image, groupId);
            BiPredicate<String, UUID> isSubscribed = subscriptions(group.group());
            Set<NamedPartition> kept = new HashSet<>();
            Set<TopicIdPartition> removed = new HashSet<>();
            partitions.forEach((name, partition) -> {
                if (isSubscribed.test(name.topic(), partition.topicId())) {
                    kept.add(name);
                } else {
                    removed.add(partition);
                }
            });
            return new Decided<>(records(group, removed), kept, true);
        };
    }

    /**
     * As {@link #unsubscribed}, but all or none: a subscribed topic rejects it with
     * GROUP_NOT_EMPTY.
     *
     * @return replies with the partitions that had an offset
     */
    static ShardOperation<Set<TopicIdPartition>> allUnsubscribed(
            String groupId, Map<NamedPartition, TopicIdPartition> partitions) {
        return (image, nowMillis) -> {
            GroupImage group = GroupAdmin.existing(image, groupId);
            BiPredicate<String, UUID> isSubscribed = subscriptions(group.group());
            partitions.forEach((name, partition) -> {
                if (isSubscribed.test(name.topic(), partition.topicId())) {
                    throw new RejectedException(
                            ErrorCode.GROUP_NOT_EMPTY,
                            "A member of group '"
                                    + groupId
                                    + "' subscribes to topic '"
                                    + name.topic()
                                    + "'.");
                }
            });
            Set<TopicIdPartition> stored = stored(group, Set.copyOf(partitions.values()));
            return new Decided<>(records(group, stored), stored);
        };
    }

    /** Returns a test of whether a member subscribes to a topic, given its name and id. */
    private static BiPredicate<String, UUID> subscriptions(Group group) {
        return group.accept(
                new Group.Visitor<>() {
                    @Override
                    public BiPredicate<String, UUID> onConsumer(ConsumerGroup consumer) {
                        return (name, id) -> consumer.partitionCounts().containsKey(id);
                    }

                    @Override
                    public BiPredicate<String, UUID> onClassic(ClassicGroup classic) {
                        return subscriptionsOf(classic);
                    }

                    @Override
                    public BiPredicate<String, UUID> onShare(ShareGroup share) {
                        return onConsumer(share.asConsumer()); // rejects it
                    }
                });
    }

    private static BiPredicate<String, UUID> subscriptionsOf(ClassicGroup group) {
        String protocolType = group.status().protocolType();
        if (!group.isEmpty() && !protocolType.equals(ClassicGroup.CONSUMER_PROTOCOL_TYPE)) {
            throw new RejectedException(
                    ErrorCode.GROUP_NOT_EMPTY,
                    "Group '" + group.id() + "' has active '" + protocolType + "' members.");
        }
        Optional<Set<String>> subscribed = ConsumerProtocol.topics(group);
        // An unreadable subscription could name any topic.
        return (name, id) -> subscribed.map(topics -> topics.contains(name)).orElse(true);
    }

    private static List<ShardRecord> records(GroupImage group, Set<TopicIdPartition> partitions) {
        Set<TopicIdPartition> stored = stored(group, partitions);
        return stored.isEmpty()
                ? List.of()
                : List.of(new OffsetsRemoved(group.group().id(), stored));
    }

    /**
     * Returns the given partitions that have an offset. An offset in an open transaction counts
     * too, because it would otherwise reappear when the transaction commits.
     */
    private static Set<TopicIdPartition> stored(
            GroupImage group, Set<TopicIdPartition> partitions) {
        return partitions.stream()
                .filter(group.partitionsWithOffsets()::contains)
                .collect(Collectors.toSet());
    }
}
