package io.kq.metadata.group;

import java.util.Optional;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * A group that uses Kafka's classic protocol, in which one member computes the assignment. Every
 * phase of a rebalance is replicated, so this is the group's live state. Immutable.
 *
 * @param members by member id
 * @param assignments by member id, from the leader of the current generation; none while that is
 *     awaited, and none for a member that got no bytes
 */
public record ClassicGroup(
        String id,
        Status status,
        PSortedMap<String, ClassicMember> members,
        PSortedMap<String, OpaqueBytes> assignments)
        implements Group {

    /** The protocol type of Kafka's consumers. */
    public static final String CONSUMER_PROTOCOL_TYPE = "consumer";

    /** The phases of a group, with Kafka's names. */
    public enum State {
        /** No members. */
        EMPTY,
        /** Waiting for the members to join the next generation. */
        PREPARING_REBALANCE,
        /** Waiting for the leader's assignment. */
        COMPLETING_REBALANCE,
        /** The generation has its assignment. */
        STABLE
    }

    /**
     * The part of a group that is not about single members.
     *
     * @param protocolType such as "consumer" or "connect"; empty if the group never had a member
     * @param protocolName selected for this generation; empty if the generation has no members
     * @param leaderId the member that computes the assignment; empty if there is none
     * @param reason why the last rebalance started
     */
    public record Status(
            State state,
            int generation,
            String protocolType,
            String protocolName,
            String leaderId,
            String reason) {

        /** The status in another phase of the same generation. */
        public Status in(State next, String nextReason) {
            return new Status(next, generation, protocolType, protocolName, leaderId, nextReason);
        }

        /** The status with another leader. */
        public Status ledBy(String memberId) {
            return new Status(state, generation, protocolType, protocolName, memberId, reason);
        }

        /** The status with another protocol type. */
        public Status ofType(String type) {
            return new Status(state, generation, type, protocolName, leaderId, reason);
        }

        /** The status at the start of the next generation. */
        public Status nextGeneration(State first, String protocol, String leader) {
            return new Status(first, generation + 1, protocolType, protocol, leader, reason);
        }
    }

    /** A group that has never had a classic member. */
    public static ClassicGroup empty(String id, int generation) {
        return new ClassicGroup(
                id,
                new Status(State.EMPTY, generation, "", "", "", ""),
                TreePMap.empty(),
                TreePMap.empty());
    }

    public State state() {
        return status.state();
    }

    @Override
    public int epoch() {
        return status.generation();
    }

    @Override
    public String reason() {
        return status.reason();
    }

    @Override
    public int memberCount() {
        return members.size();
    }

    @Override
    public ConsumerGroup asConsumer() {
        return ConsumerGroup.empty(id, epoch());
    }

    @Override
    public ClassicGroup asClassic() {
        return this;
    }

    @Override
    public ShareGroup asShare() {
        throw GroupTypes.mismatch(id, "classic", "share");
    }

    @Override
    public <R> R accept(Visitor<R> visitor) {
        return visitor.onClassic(this);
    }

    public Optional<ClassicMember> member(String memberId) {
        return Optional.ofNullable(members.get(memberId));
    }

    /** The member with this {@code group.instance.id}; none for an empty id. */
    public Optional<ClassicMember> staticMember(String instanceId) {
        return instanceId.isEmpty()
                ? Optional.empty()
                : members.values().stream()
                        .filter(member -> member.instanceId().equals(instanceId))
                        .findFirst();
    }

    /** A member's assignment; empty if it has none. */
    public OpaqueBytes assignment(String memberId) {
        return assignments.getOrDefault(memberId, OpaqueBytes.EMPTY);
    }

    /** The group with another status. A new generation starts without assignments. */
    public ClassicGroup with(Status next) {
        boolean sameGeneration = next.generation() == status.generation();
        return new ClassicGroup(id, next, members, sameGeneration ? assignments : TreePMap.empty());
    }

    /** The group with a new or changed member. */
    public ClassicGroup with(ClassicMember member) {
        return new ClassicGroup(id, status, members.plus(member.id(), member), assignments);
    }

    /** The group with a member's assignment. Has no effect for an unknown member. */
    public ClassicGroup withAssignment(String memberId, OpaqueBytes assignment) {
        if (!members.containsKey(memberId)) {
            return this;
        }
        return new ClassicGroup(
                id,
                status,
                members,
                assignment.isEmpty()
                        ? assignments.minus(memberId)
                        : assignments.plus(memberId, assignment));
    }

    /** The group without a member and its assignment. */
    public ClassicGroup without(String memberId) {
        return new ClassicGroup(id, status, members.minus(memberId), assignments.minus(memberId));
    }
}
