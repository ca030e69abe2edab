package io.kq.metadata.classic;

import io.kq.metadata.assignor.TargetAssignment;
import io.kq.metadata.classic.ConsumerProtocol.MemberAssignment;
import io.kq.metadata.classic.ConsumerProtocol.MemberSubscription;
import io.kq.metadata.group.ClassicGroup;
import io.kq.metadata.group.ClassicGroup.State;
import io.kq.metadata.group.ClassicGroup.Status;
import io.kq.metadata.group.ClassicMember;
import io.kq.metadata.group.ConsumerGroup;
import io.kq.metadata.group.GroupMember;
import io.kq.metadata.group.MemberInfo;
import io.kq.metadata.group.MemberInfo.Subscription;
import io.kq.metadata.group.OpaqueBytes;
import io.kq.metadata.group.TopicIndex;
import io.kq.metadata.group.TopicIndex.Topic;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.TopicPartition;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;

/**
 * Converts a group with members between the classic and the consumer type (rules 17 and 19). A
 * generation becomes a member epoch and back, so no member is fenced and no partition moves. Pure.
 */
public final class GroupMigration {

    private static final String RANGE = "range";

    private GroupMigration() {}

    /** Whether the group's members are consumers, so that it may be upgraded once it is stable. */
    public static boolean hasConsumers(ClassicGroup group) {
        return group.status().protocolType().equals(ClassicGroup.CONSUMER_PROTOCOL_TYPE);
    }

    /**
     * The consumer group in which each member owns what it owns in {@code group}.
     *
     * @return empty unless the group is stable, and its assignments are disjoint sets of partitions
     */
    public static Optional<ConsumerGroup> upgrade(ClassicGroup group, TopicIndex topics) {
        if (!hasConsumers(group) || group.state() != State.STABLE) {
            return Optional.empty();
        }
        Map<TopicPartition, String> owners = new HashMap<>();
        Map<String, MemberSubscription> subscriptions = new TreeMap<>();
        for (ClassicMember member : group.members().values()) {
            Optional<MemberSubscription> subscription =
                    ConsumerProtocol.parseSubscription(
                            member.metadata(group.status().protocolName()));
            Optional<MemberAssignment> assignment =
                    ConsumerProtocol.parseAssignment(group.assignment(member.id()));
            if (subscription.isEmpty() || assignment.isEmpty() || assignment.get().hasUserBytes()) {
                return Optional.empty();
            }
            subscriptions.put(member.id(), subscription.get());
            for (TopicPartition partition : assignment.get().partitions()) {
                if (owners.put(partition, member.id()) != null) {
                    return Optional.empty();
                }
            }
        }
        // Between the two rounds of a cooperative rebalance, a partition is assigned to nobody and
        // its former owner may still be consuming it.
        subscriptions.forEach(
                (id, one) -> one.owned().forEach(partition -> owners.putIfAbsent(partition, id)));
        return Optional.of(consumerGroup(group, subscriptions, owners, topics));
    }

    private static ConsumerGroup consumerGroup(
            ClassicGroup group,
            Map<String, MemberSubscription> subscriptions,
            Map<TopicPartition, String> owners,
            TopicIndex topics) {
        Map<String, List<TopicPartition>> byOwner = new HashMap<>();
        owners.forEach((partition, id) ->
                byOwner.computeIfAbsent(id, first -> new ArrayList<>()).add(partition));
        int epoch = group.epoch();
        SortedMap<String, GroupMember> members = new TreeMap<>();
        Map<String, Set<TopicIdPartition>> target = new TreeMap<>();
        subscriptions.forEach((id, subscription) -> {
            Set<TopicIdPartition> owned = withIds(byOwner.getOrDefault(id, List.of()), topics);
            Map<TopicIdPartition, Integer> since = new HashMap<>();
            owned.forEach(partition -> since.put(partition, epoch));
            MemberInfo info = info(group.member(id).orElseThrow(), subscription);
            members.put(id, GroupMember.of(id, info, epoch, 0, since, Map.of()));
            target.put(id, owned);
        });
        // Without partition counts, the next change computes a new target assignment.
        return new ConsumerGroup(
                group.id(),
                epoch,
                "upgraded from a classic group",
                Map.of(),
                members,
                new TargetAssignment(target));
    }

    /**
     * The classic group that goes on from a stable consumer group whose members are all classic. It
     * rebalances, because only a leader that has computed an assignment watches the topics.
     */
    public static ClassicGroup downgrade(ConsumerGroup group, TopicIndex topics) {
        Status status =
                new Status(
                        State.PREPARING_REBALANCE,
                        group.epoch(),
                        ClassicGroup.CONSUMER_PROTOCOL_TYPE,
                        "",
                        "",
                        "only classic members are left");
        ClassicGroup classic = ClassicGroup.empty(group.id(), group.epoch()).with(status);
        for (GroupMember member : group.members().values()) {
            MemberInfo info = member.info();
            classic =
                    classic.with(
                                    new ClassicMember(
                                            member.id(),
                                            info.instanceId(),
                                            info.clientId(),
                                            info.clientHost(),
                                            info.timeouts(),
                                            info.classicProtocols()))
                            .withAssignment(member.id(), assignment(member, topics));
        }
        return classic;
    }

    /**
     * A member that prefers the range assignor may rely on its co-partitioning. Any other has no
     * vote, so that it cannot overrule a member that names an assignor.
     */
    static MemberInfo info(ClassicMember member, MemberSubscription subscription) {
        return new MemberInfo(
                member.instanceId(),
                member.clientId(),
                member.clientHost(),
                new Subscription(subscription.topics(), ""),
                member.protocols().get(0).name().equals(RANGE) ? RANGE : "",
                member.timeouts(),
                member.protocols());
    }

    /** What a classic member may consume, as a leader would encode it. */
    static OpaqueBytes assignment(GroupMember member, TopicIndex topics) {
        Map<UUID, String> names = new HashMap<>();
        for (String name : member.info().subscription().topicNames()) {
            Topic topic = topics.byName().get(name);
            if (topic != null) {
                names.put(topic.id(), name);
            }
        }
        List<TopicPartition> partitions = new ArrayList<>();
        for (TopicIdPartition partition : member.assigned().keySet()) {
            String name = names.get(partition.topicId());
            if (name != null) {
                partitions.add(new TopicPartition(name, partition.partition()));
            }
        }
        return ConsumerProtocol.assignment(partitions);
    }

    /** Those of the partitions that exist. */
    static Set<TopicIdPartition> withIds(Collection<TopicPartition> partitions, TopicIndex topics) {
        Set<TopicIdPartition> found = new HashSet<>();
        for (TopicPartition partition : partitions) {
            Topic topic = topics.byName().get(partition.topic());
            if (topic != null && partition.partition() < topic.partitionCount()) {
                found.add(new TopicIdPartition(topic.id(), partition.partition()));
            }
        }
        return found;
    }
}
