package io.kq.metadata.group;

import io.kq.metadata.assignor.Assignors;
import io.kq.metadata.assignor.TargetAssignment;
import io.kq.metadata.group.MemberInfo.Subscription;
import io.kq.metadata.streams.StreamsState;
import io.kq.metadata.streams.TaskAssignor;
import io.kq.metadata.streams.TopicLayout;
import io.kq.metadata.streams.TopicProblem;
import io.kq.protocol.TopicIdPartition;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * A consumer group. Immutable.
 *
 * @param epoch grows whenever the target is made anew
 * @param reason why it was the last time, for people
 * @param partitionCounts of the topics that the target was made for
 * @param members by member id
 * @param target who should have what, once everybody has released what is not theirs any more
 * @param streams present in a streams group (KIP-1071), whose members own whole tasks
 */
public record ConsumerGroup(
        String id,
        int epoch,
        String reason,
        Map<UUID, Integer> partitionCounts,
        SortedMap<String, GroupMember> members,
        TargetAssignment target,
        Optional<StreamsState> streams)
        implements Group {

    /**
     * Starts the reason of a group whose target waits for the assignment interval. The reason is
     * replicated, so the next coordinator knows that an assignment is owed.
     */
    static final String DELAYED = "waiting for the assignment interval: ";

    public ConsumerGroup {
        partitionCounts = Map.copyOf(partitionCounts);
        members = Collections.unmodifiableSortedMap(new TreeMap<>(members));
    }

    /** A group that is not a streams group. */
    public ConsumerGroup(
            String id,
            int epoch,
            String reason,
            Map<UUID, Integer> partitionCounts,
            SortedMap<String, GroupMember> members,
            TargetAssignment target) {
        this(id, epoch, reason, partitionCounts, members, target, Optional.empty());
    }

    /** Without members. */
    public static ConsumerGroup empty(String id) {
        return empty(id, 0);
    }

    /** Without members, continuing from the epoch of a group of another type. */
    public static ConsumerGroup empty(String id, int epoch) {
        return new ConsumerGroup(
                id, epoch, "", Map.of(), new TreeMap<>(), new TargetAssignment(Map.of()));
    }

    @Override
    public int memberCount() {
        return members.size();
    }

    @Override
    public ConsumerGroup asConsumer() {
        return this;
    }

    @Override
    public ClassicGroup asClassic() {
        return ClassicGroup.empty(id, epoch);
    }

    @Override
    public ShareGroup asShare() {
        throw GroupTypes.mismatch(id, streams.isPresent() ? "streams" : "consumer", "share");
    }

    @Override
    public <R> R accept(Visitor<R> visitor) {
        return visitor.onConsumer(this);
    }

    /** How a group is, for people: as Kafka names it. */
    public enum State {
        /** It has no members. */
        EMPTY,
        /** Somebody has to release something, or waits for it. */
        RECONCILING,
        /** Each member owns its target assignment. */
        STABLE
    }

    public State state() {
        if (members.isEmpty()) {
            return State.EMPTY;
        }
        boolean settled = members.values().stream().allMatch(m -> m.has(target.of(m.id()), epoch));
        return settled && !isAssignmentDelayed() ? State.STABLE : State.RECONCILING;
    }

    /** Whether members or topics have changed and the target does not reflect that yet. */
    public boolean isAssignmentDelayed() {
        return reason.startsWith(DELAYED);
    }

    /** The name of the assignor that most members want. */
    public String assignor() {
        if (streams.isPresent()) {
            return TaskAssignor.NAME;
        }
        return Assignors.chosen(members.values().stream().map(m -> m.info().assignor()).toList());
    }

    /** Why a streams group with members has no tasks. */
    public Optional<TopicProblem> topicProblem() {
        return streams.flatMap(StreamsState::problem);
    }

    /** Whether it is a streams group whose stored problem no longer describes {@code topics}. */
    public boolean hasStaleProblem(TopicIndex topics) {
        return !isEmpty()
                && streams.isPresent()
                && !TopicLayout.of(streams.get().topology(), topics::partitionCount)
                        .problem()
                        .equals(topicProblem());
    }

    /** How many standbys each stateful task of a streams group gets. */
    public int standbyReplicas() {
        return StreamsChange.standbyReplicas(members.values());
    }

    /** What its members want to read, the same only once. */
    public Set<Subscription> subscriptions() {
        return members.values().stream()
                .map(member -> member.info().subscription())
                .collect(Collectors.toSet());
    }

    public Optional<GroupMember> member(String memberId) {
        return Optional.ofNullable(members.get(memberId));
    }

    /** Whether ACLs decide what the pattern of a member matches. */
    public boolean dependsOnAcls() {
        return members.values().stream().anyMatch(member -> member.info().aclClient().isPresent());
    }

    /** Whose a partition is; nobody else may be given it. */
    public Optional<GroupMember> owner(TopicIdPartition partition) {
        return members.values().stream()
                .filter(m ->
                        m.assigned().containsKey(partition) || m.revoking().containsKey(partition))
                .findFirst();
    }
}
