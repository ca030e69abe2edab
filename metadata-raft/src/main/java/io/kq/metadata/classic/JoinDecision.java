package io.kq.metadata.classic;

import io.kq.metadata.group.ClassicGroup;
import io.kq.metadata.group.ClassicGroup.State;
import io.kq.metadata.group.ClassicMember;
import io.kq.metadata.group.GroupError;
import java.util.Optional;
import java.util.function.Consumer;

/** Decides one join: who the caller is, whether it fits, and whether the group must rebalance. */
final class JoinDecision {

    private final ClassicStep step;
    private final ClassicGroup group;
    private final JoinRequest request;
    private final ClassicMember caller;
    private final Consumer<JoinResponse> reply;

    JoinDecision(ClassicStep step, JoinRequest request, Consumer<JoinResponse> reply) {
        this.step = step;
        this.group = step.group();
        this.request = request;
        this.caller = request.member();
        this.reply = reply;
    }

    void decide(boolean mayAddPending) {
        if (caller.id().isEmpty()) {
            Optional<ClassicMember> predecessor = group.staticMember(caller.instanceId());
            if (predecessor.isPresent()) {
                replace(predecessor.get());
            } else {
                boolean fetchesId = request.requiresKnownId() && !caller.isStatic();
                add(request.newMemberId(), fetchesId && mayAddPending);
            }
        } else if (step.isPending(caller.id()) && !caller.isStatic()) {
            step.removePending(caller.id());
            add(caller.id(), false);
        } else {
            GroupError error = new MemberIdentity(caller.id(), caller.instanceId()).checkIn(group);
            if (error == GroupError.NONE) {
                rejoin(group.member(caller.id()).orElseThrow());
            } else {
                // Kafka checks the protocols first.
                fail(
                        fits(caller.id()) ? error : GroupError.INCONSISTENT_GROUP_PROTOCOL,
                        caller.id());
            }
        }
    }

    private void add(String memberId, boolean onlyPending) {
        if (isFull()) {
            fail(GroupError.GROUP_MAX_SIZE_REACHED, "");
        } else if (!fits(memberId)) {
            fail(GroupError.INCONSISTENT_GROUP_PROTOCOL, caller.id());
        } else if (onlyPending) {
            step.addPending(memberId, caller.timeouts().sessionMillis());
            fail(GroupError.MEMBER_ID_REQUIRED, memberId);
        } else {
            step.add(caller.withId(memberId), request, reason(memberId, "joined"), reply);
        }
    }

    private void rejoin(ClassicMember known) {
        String id = known.id();
        boolean preparing = group.state() == State.PREPARING_REBALANCE;
        if (!fits(id)) {
            fail(GroupError.INCONSISTENT_GROUP_PROTOCOL, id);
        } else if (preparing && !step.isJoining(id) && isFull()) {
            step.remove(id, "exceeded the maximum group size");
            fail(GroupError.GROUP_MAX_SIZE_REACHED, "");
        } else if (preparing || needsRebalance(known)) {
            step.update(
                    new ClassicMember(
                            id,
                            known.instanceId(),
                            caller.clientId(),
                            caller.clientHost(),
                            caller.timeouts(),
                            caller.protocols()));
            step.awaitGeneration(id, reason(id, "rejoined"), reply);
        } else {
            // The member has lost a response, and can continue in the current generation.
            step.respond(reply, JoinResponse.of(group, id));
        }
    }

    /**
     * A stable group's leader rejoins when it sees changes that the coordinator cannot (rule 4).
     */
    private boolean needsRebalance(ClassicMember known) {
        return !known.protocols().equals(caller.protocols())
                || (group.state() == State.STABLE && isLeader(known));
    }

    /** A static member's new process takes the place of the old one (rule 9). */
    private void replace(ClassicMember predecessor) {
        if (!fits(predecessor.id())) {
            fail(GroupError.INCONSISTENT_GROUP_PROTOCOL, "");
            return;
        }
        String id = request.newMemberId();
        step.replace(predecessor.id(), caller.withId(id));
        ClassicGroup next = step.group();
        // While an assignment is awaited, the leader is computing it for the old member id.
        if (next.state() != State.STABLE || selectsAnotherProtocol(next)) {
            step.awaitGeneration(id, reason(id, "replaced a static member"), reply);
            return;
        }
        JoinResponse response = JoinResponse.of(next, id);
        if (!isLeader(predecessor)) {
            step.respond(reply, response);
        } else if (request.canSkipAssignment()) {
            step.respond(reply, response.skippingAssignment());
        } else {
            step.respond(reply, response.followingLeader(predecessor.id()));
        }
    }

    private static boolean selectsAnotherProtocol(ClassicGroup group) {
        String winner = ProtocolVote.winner(group, group.status().leaderId());
        return !winner.equals(group.status().protocolName());
    }

    private boolean isLeader(ClassicMember member) {
        return group.status().leaderId().equals(member.id());
    }

    /** During a rebalance only those who have joined count: the others may never come back. */
    private boolean isFull() {
        boolean preparing = group.state() == State.PREPARING_REBALANCE;
        int count = preparing ? step.joiningCount() : group.memberCount();
        return count >= request.settings().membersMax();
    }

    private boolean fits(String replacedId) {
        String type = request.protocolType();
        return !type.isEmpty()
                && (group.isEmpty() || type.equals(group.status().protocolType()))
                && !ProtocolVote.candidates(group, caller, replacedId).isEmpty();
    }

    private String reason(String memberId, String event) {
        String given = request.reason();
        return memberId + " " + event + (given.isEmpty() ? "" : " (" + given + ")");
    }

    private void fail(GroupError error, String memberId) {
        step.respond(reply, JoinResponse.failed(error, memberId));
    }
}
