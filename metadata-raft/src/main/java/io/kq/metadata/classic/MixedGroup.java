package io.kq.metadata.classic;

import io.kq.metadata.classic.ClassicProtocol.Input;
import io.kq.metadata.classic.ConsumerProtocol.MemberSubscription;
import io.kq.metadata.group.ClassicGroup;
import io.kq.metadata.group.ClassicMember;
import io.kq.metadata.group.ClassicMember.Protocol;
import io.kq.metadata.group.ConsumerGroup;
import io.kq.metadata.group.GroupChange;
import io.kq.metadata.group.GroupError;
import io.kq.metadata.group.GroupMember;
import io.kq.metadata.group.TopicIndex;
import io.kq.protocol.TopicIdPartition;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Serves the classic protocol to members of a consumer group (rule 18). The coordinator assigns, so
 * each of them is a follower whose generation is its member epoch, and no request waits. Pure.
 */
public final class MixedGroup {

    private final ConsumerGroup group;
    private final TopicIndex topics;

    public MixedGroup(ConsumerGroup group, TopicIndex topics) {
        this.group = group;
        this.topics = topics;
    }

    /**
     * The state after a request, and its response.
     *
     * @param sessions only holds the group's pending ids
     */
    public record Step<T>(ConsumerGroup group, ClassicSessions sessions, T response) {}

    /** See {@link ClassicProtocol#join}. */
    public Step<JoinResponse> join(Input input, JoinRequest request, boolean mayAddPending) {
        ClassicSessions sessions = input.sessions();
        ClassicMember caller = request.member();
        boolean pending = sessions.pending().containsKey(caller.id()) && !caller.isStatic();
        Optional<GroupMember> known =
                caller.id().isEmpty()
                        ? staticMember(caller.instanceId())
                        : group.member(caller.id());
        Optional<MemberSubscription> subscription = subscription(request, known);
        GroupError error =
                caller.id().isEmpty() || pending
                        ? GroupError.NONE
                        : check(new MemberIdentity(caller.id(), caller.instanceId()));
        if (error != GroupError.NONE) {
            return failed(sessions, error, caller.id());
        }
        if (subscription.isEmpty() || group.streams().isPresent()) {
            return failed(sessions, GroupError.INCONSISTENT_GROUP_PROTOCOL, caller.id());
        }
        if (known.isEmpty() && group.memberCount() >= request.settings().membersMax()) {
            return failed(
                    sessions.withoutPending(caller.id()), GroupError.GROUP_MAX_SIZE_REACHED, "");
        }
        String id = caller.id().isEmpty() ? request.newMemberId() : caller.id();
        if (caller.id().isEmpty()
                && !caller.isStatic()
                && request.requiresKnownId()
                && mayAddPending) {
            long expiry = input.nowMillis() + caller.timeouts().sessionMillis();
            return failed(sessions.withPending(id, expiry), GroupError.MEMBER_ID_REQUIRED, id);
        }
        ConsumerGroup after = admit(caller.withId(id), subscription.get());
        JoinResponse response =
                new JoinResponse(
                        GroupError.NONE,
                        id,
                        after.member(id).orElseThrow().epoch(),
                        request.protocolType(),
                        caller.protocols().get(0).name(),
                        "",
                        false,
                        List.of());
        return new Step<>(after, sessions.withoutPending(id), response);
    }

    /** A member joins after it has stopped consuming all that it does not list as owned. */
    private ConsumerGroup admit(ClassicMember member, MemberSubscription subscription) {
        GroupChange change =
                new GroupChange(group).join(member.id(), GroupMigration.info(member, subscription));
        GroupMember before = group.members().get(member.id());
        Set<TopicIdPartition> owned = GroupMigration.withIds(subscription.owned(), topics);
        if (before != null && Collections.disjoint(before.revoking().keySet(), owned)) {
            change.released(member.id(), before.version());
        }
        return change.done(topics);
    }

    /** The classic members must keep a common protocol, for when they are alone again. */
    private Optional<MemberSubscription> subscription(
            JoinRequest request, Optional<GroupMember> replaced) {
        List<Protocol> common = new ArrayList<>(request.member().protocols());
        String replacedId = replaced.map(GroupMember::id).orElse("");
        for (GroupMember other : group.members().values()) {
            List<Protocol> supported = other.info().classicProtocols();
            if (!supported.isEmpty() && !other.id().equals(replacedId)) {
                common.removeIf(
                        own -> supported.stream().noneMatch(its -> its.name().equals(own.name())));
            }
        }
        return common.isEmpty()
                        || !request.protocolType().equals(ClassicGroup.CONSUMER_PROTOCOL_TYPE)
                ? Optional.empty()
                : ConsumerProtocol.parseSubscription(common.get(0).metadata());
    }

    private Step<JoinResponse> failed(ClassicSessions sessions, GroupError error, String memberId) {
        return new Step<>(group, sessions, JoinResponse.failed(error, memberId));
    }

    /** The member's current assignment, if its generation is still its epoch. */
    public SyncResponse sync(SyncRequest request) {
        GroupError error = checkGeneration(request.member(), request.generation());
        if (error != GroupError.NONE) {
            return SyncResponse.failed(error);
        }
        GroupMember member = group.member(request.member().memberId()).orElseThrow();
        // A member that joined just before the upgrade names the protocol that was selected then.
        String protocol =
                request.protocolName().isEmpty()
                        ? member.info().classicProtocols().get(0).name()
                        : request.protocolName();
        return new SyncResponse(
                GroupError.NONE,
                ClassicGroup.CONSUMER_PROTOCOL_TYPE,
                protocol,
                GroupMigration.assignment(member, topics));
    }

    /**
     * Tells a member to rejoin until it has released all it must, and knows all it has.
     *
     * @param hasSynced whether a sync has told a member of its current assignment
     */
    public GroupError checkHeartbeat(
            MemberIdentity identity, int generation, Predicate<GroupMember> hasSynced) {
        GroupError error = checkGeneration(identity, generation);
        if (error != GroupError.NONE) {
            return error;
        }
        GroupMember member = group.member(identity.memberId()).orElseThrow();
        return member.revoking().isEmpty() && hasSynced.test(member)
                ? GroupError.NONE
                : GroupError.REBALANCE_IN_PROGRESS;
    }

    /** Removes members of either protocol, because administrators use the same request for both. */
    public Step<List<GroupError>> leave(ClassicSessions sessions, List<MemberIdentity> members) {
        GroupChange change = new GroupChange(group);
        ClassicSessions remaining = sessions;
        List<GroupError> results = new ArrayList<>();
        for (MemberIdentity named : members) {
            String id =
                    named.memberId().isEmpty()
                            ? staticMember(named.instanceId()).map(GroupMember::id).orElse("")
                            : named.memberId();
            GroupError error = checkIdentity(new MemberIdentity(id, named.instanceId()));
            if (remaining.pending().containsKey(id)) {
                remaining = remaining.withoutPending(id);
                error = GroupError.NONE;
            } else if (error == GroupError.NONE && !change.has(id)) {
                error = GroupError.UNKNOWN_MEMBER_ID;
            } else if (error == GroupError.NONE) {
                change.leave(id, "left");
            }
            results.add(error);
        }
        return new Step<>(change.done(topics), remaining, List.copyOf(results));
    }

    private GroupError checkGeneration(MemberIdentity identity, int generation) {
        GroupError error = check(identity);
        if (error != GroupError.NONE) {
            return error;
        }
        int epoch = group.member(identity.memberId()).orElseThrow().epoch();
        if (generation > epoch) {
            return GroupError.ILLEGAL_GENERATION;
        }
        return generation < epoch ? GroupError.REBALANCE_IN_PROGRESS : GroupError.NONE;
    }

    /** NONE for a current member that speaks the classic protocol. */
    private GroupError check(MemberIdentity identity) {
        GroupError error = checkIdentity(identity);
        return error == GroupError.NONE
                        && !group.member(identity.memberId()).orElseThrow().info().isClassic()
                ? GroupError.UNKNOWN_MEMBER_ID
                : error;
    }

    private GroupError checkIdentity(MemberIdentity identity) {
        GroupMember member = group.members().get(identity.memberId());
        String instanceId = identity.instanceId();
        if (member != null
                && (instanceId.isEmpty() || instanceId.equals(member.info().instanceId()))) {
            return GroupError.NONE;
        }
        return staticMember(instanceId).isPresent()
                ? GroupError.FENCED_INSTANCE_ID
                : GroupError.UNKNOWN_MEMBER_ID;
    }

    private Optional<GroupMember> staticMember(String instanceId) {
        return instanceId.isEmpty()
                ? Optional.empty()
                : group.members().values().stream()
                        .filter(member -> member.info().instanceId().equals(instanceId))
                        .findFirst();
    }
}
