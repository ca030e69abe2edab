package io.kq.broker.request.group;

import io.kq.metadata.group.MemberInfo.Subscription;
import io.kq.metadata.group.OpaqueBytes;
import io.kq.metadata.heartbeat.MemberHeartbeat;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * A group with its members and offsets.
 *
 * @param epoch the group epoch, or a classic group's generation
 * @param reason why the last rebalance started
 * @param assignor for a classic group, the protocol that its members selected
 * @param streams present for a streams group
 */
public record DescribedGroup(
        ListedGroup listing,
        int epoch,
        String reason,
        String assignor,
        List<Member> members,
        List<PartitionOffset> offsets,
        Optional<DescribedStreams> streams) {

    public DescribedGroup {
        members = List.copyOf(members);
        offsets = List.copyOf(offsets);
    }

    /**
     * One member. In a classic group, only consumers have a subscription and partitions.
     *
     * @param instanceId empty for a dynamic member
     * @param classic whether it uses the classic protocol, which it can also do in a consumer group
     */
    public record Member(
            String id,
            String instanceId,
            MemberHeartbeat.Client client,
            int epoch,
            boolean classic,
            Subscription subscription,
            Partitions partitions,
            Payloads payloads) {}

    /**
     * A member's partitions. Each list is sorted.
     *
     * @param assigned the partitions that it may consume
     * @param revoking the partitions that it must revoke
     * @param target its assignment once the group is stable
     */
    public record Partitions(
            List<NamedPartition> assigned,
            List<NamedPartition> revoking,
            List<NamedPartition> target) {

        public Partitions {
            assigned = List.copyOf(assigned);
            revoking = List.copyOf(revoking);
            target = List.copyOf(target);
        }
    }

    /**
     * A classic member's protocol metadata and assignment, as raw bytes. They are available only on
     * the coordinator's node.
     */
    public record Payloads(OpaqueBytes metadata, OpaqueBytes assignment) {

        public static final Payloads NONE = new Payloads(OpaqueBytes.EMPTY, OpaqueBytes.EMPTY);
    }

    /** Returns the description with only the visible topics. Payloads are not filtered. */
    DescribedGroup showing(Predicate<String> visible) {
        return new DescribedGroup(
                listing,
                epoch,
                reason,
                assignor,
                members.stream().map(member -> showing(member, visible)).toList(),
                offsets.stream().filter(one -> visible.test(one.partition().topic())).toList(),
                streams.map(one -> one.showing(visible)));
    }

    private static Member showing(Member member, Predicate<String> visible) {
        UnaryOperator<List<NamedPartition>> shown =
                all -> all.stream().filter(one -> visible.test(one.topic())).toList();
        Subscription subscription = member.subscription();
        Partitions partitions = member.partitions();
        return new Member(
                member.id(),
                member.instanceId(),
                member.client(),
                member.epoch(),
                member.classic(),
                new Subscription(
                        subscription.topicNames().stream()
                                .filter(visible)
                                .collect(Collectors.toSet()),
                        subscription.topicPattern()),
                new Partitions(
                        shown.apply(partitions.assigned()),
                        shown.apply(partitions.revoking()),
                        shown.apply(partitions.target())),
                member.payloads());
    }
}
