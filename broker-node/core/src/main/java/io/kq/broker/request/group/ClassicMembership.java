package io.kq.broker.request.group;

import io.kq.broker.request.Operation;
import io.kq.broker.request.RequestContext;
import io.kq.broker.request.Resource;
import io.kq.broker.request.Retries;
import io.kq.metadata.classic.JoinRequest;
import io.kq.metadata.classic.JoinResponse;
import io.kq.metadata.classic.MemberIdentity;
import io.kq.metadata.classic.SyncRequest;
import io.kq.metadata.classic.SyncResponse;
import io.kq.metadata.coordinator.CoordinatorLoop;
import io.kq.metadata.group.ClassicMember;
import io.kq.metadata.group.GroupError;
import io.kq.metadata.group.MemberInfo.Timeouts;
import io.kq.metadata.heartbeat.MemberHeartbeat;
import io.kq.protocol.RejectedException;
import io.kq.runtime.Clock;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Authorizes and validates the JoinGroup, SyncGroup, Heartbeat and LeaveGroup requests of Kafka's
 * classic group protocol, and passes them to the coordinator. Every method throws a {@link
 * RejectedException} if the request is denied or invalid, or if this node is not the coordinator.
 * Any thread.
 */
public final class ClassicMembership {

    private static final int PROTOCOLS_MAX = 100;

    /** Limited because the coordinator searches the whole group for each instance id. */
    private static final int LEAVING_MAX = 10_000;

    private final Coordinators coordinators;
    private final MemberIds memberIds;
    private final GroupSettings settings;

    /** The response to a join has no field for a message, so only the log can name the cause. */
    private final JoinWarnings warnings;

    /**
     * A JoinGroup request, not yet validated.
     *
     * @param version the API version, which determines the responses that the client understands
     */
    public record Join(
            String groupId,
            MemberIdentity member,
            String protocolType,
            List<ClassicMember.Protocol> protocols,
            Timeouts timeouts,
            int version,
            String reason) {}

    ClassicMembership(
            Coordinators coordinators, MemberIds memberIds, GroupSettings settings, Clock clock) {
        this.coordinators = coordinators;
        this.memberIds = memberIds;
        this.settings = settings;
        this.warnings = new JoinWarnings("classic", clock);
    }

    /**
     * Completes when the member has joined the group's next generation, which may take the
     * rebalance timeout.
     */
    public CompletableFuture<JoinResponse> join(RequestContext context, Join join) {
        CoordinatorLoop coordinator = coordinator(context, join.groupId());
        CompletableFuture<JoinResponse> response;
        try {
            response = coordinator.classic().join(validate(context, join));
        } catch (RejectedException invalid) {
            response = CompletableFuture.failedFuture(invalid);
        }
        return response.whenComplete((joined, failure) -> {
            if (failure != null) {
                Retries.rejection(failure)
                        .ifPresent(why -> warnings.rejected(context, join.groupId(), why));
            }
        });
    }

    private JoinRequest validate(RequestContext context, Join join) {
        if (join.protocols().size() > PROTOCOLS_MAX) {
            throw GroupLimits.invalid(
                    "protocols",
                    join.protocols().size() + " protocols; the maximum is " + PROTOCOLS_MAX);
        }
        join.protocols().forEach(protocol -> GroupLimits.name("protocol", protocol.name()));
        Timeouts timeouts =
                new Timeouts(
                        GroupLimits.timeout(
                                GroupLimits.SESSION_TIMEOUT,
                                join.timeouts().sessionMillis(),
                                settings.sessionMillisMin(),
                                settings.sessionMillisMax()),
                        Math.max(0, join.timeouts().rebalanceMillis()));
        MemberHeartbeat.Client client = GroupMembership.client(context);
        ClassicMember member =
                new ClassicMember(
                        GroupLimits.memberId(join.member().memberId()),
                        GroupLimits.name("instance_id", join.member().instanceId()),
                        client.id(),
                        client.host(),
                        timeouts,
                        join.protocols());
        return new JoinRequest(
                join.groupId(),
                GroupLimits.name("protocol_type", join.protocolType()),
                member,
                memberIds.next(member.isStatic() ? member.instanceId() : client.id()),
                join.version(),
                GroupLimits.displayable(join.reason()),
                settings.classic());
    }

    /** Completes when the leader's assignment is committed. */
    public CompletableFuture<SyncResponse> sync(RequestContext context, SyncRequest request) {
        return coordinator(context, request.groupId()).classic().sync(request);
    }

    public CompletableFuture<GroupError> heartbeat(
            RequestContext context, String groupId, MemberIdentity member, int generation) {
        return coordinator(context, groupId).classic().heartbeat(groupId, member, generation);
    }

    /**
     * Removes members. Administrators also remove the members of consumer groups this way.
     *
     * @return one outcome for each member, in order
     */
    public CompletableFuture<List<GroupError>> leave(
            RequestContext context, String groupId, List<MemberIdentity> members) {
        CoordinatorLoop coordinator = coordinator(context, groupId);
        if (members.size() > LEAVING_MAX) {
            throw GroupLimits.invalid(
                    "members", members.size() + " members; the maximum is " + LEAVING_MAX);
        }
        return coordinator.classic().leave(groupId, members);
    }

    private CoordinatorLoop coordinator(RequestContext context, String groupId) {
        context.require(Operation.GROUP_MEMBERSHIP, Resource.group(groupId));
        return coordinators.requireLocal(groupId);
    }
}
