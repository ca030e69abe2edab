package io.kq.metadata.classic;

import io.kq.metadata.group.ClassicGroup;
import io.kq.metadata.group.ClassicGroup.State;
import io.kq.metadata.group.ClassicGroup.Status;
import io.kq.metadata.group.ClassicMember;
import io.kq.metadata.group.GroupError;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The transitions and checks of the classic protocol. Pure: a transition never calls a {@code
 * reply}. It stores it in the sessions while the request waits, and returns it as a {@link
 * Response}, to be sent once the new group is committed. Each request is validated, and then
 * becomes a {@link ClassicStep}.
 */
public final class ClassicProtocol {

    private ClassicProtocol() {}

    /** A group with its soft state, at a time on the clock of that soft state. */
    public record Input(ClassicGroup group, ClassicSessions sessions, long nowMillis) {}

    /** The state after a transition, and the responses that it completes. */
    public record Outcome(
            ClassicGroup group, ClassicSessions sessions, List<Response<?>> responses) {
        public Outcome {
            responses = List.copyOf(responses);
        }
    }

    /** A response and its recipient. */
    public record Response<T>(Consumer<T> reply, T value) {
        public void send() {
            reply.accept(value);
        }
    }

    /**
     * A member joins, or joins again.
     *
     * @param mayAddPending false makes a new member join at once, without fetching its id first
     */
    public static Outcome join(
            Input input, JoinRequest request, boolean mayAddPending, Consumer<JoinResponse> reply) {
        ClassicStep step = new ClassicStep(input);
        new JoinDecision(step, request, reply).decide(mayAddPending);
        return step.finish();
    }

    /** A member asks for its assignment; the leader also brings those of all members. */
    public static Outcome sync(Input input, SyncRequest request, Consumer<SyncResponse> reply) {
        ClassicStep step = new ClassicStep(input);
        GroupError error = checkSync(input.group(), request);
        if (error != GroupError.NONE) {
            step.respond(reply, SyncResponse.failed(error));
            return step.finish();
        }
        String memberId = request.member().memberId();
        step.awaitAssignment(memberId, reply);
        // Only the leader's first sync counts, so a generation has one assignment (rule 7).
        if (input.group().state() == State.COMPLETING_REBALANCE
                && input.group().status().leaderId().equals(memberId)) {
            step.assign(request.assignments());
        }
        return step.finish();
    }

    private static GroupError checkSync(ClassicGroup group, SyncRequest request) {
        GroupError error = checkGeneration(group, request.member(), request.generation());
        if (error != GroupError.NONE) {
            return error;
        }
        Status status = group.status();
        boolean consistent =
                !contradicts(request.protocolType(), status.protocolType())
                        && !contradicts(request.protocolName(), status.protocolName());
        return consistent
                ? rejectDuring(State.PREPARING_REBALANCE, group)
                : GroupError.INCONSISTENT_GROUP_PROTOCOL;
    }

    private static boolean contradicts(String requested, String actual) {
        return !requested.isEmpty() && !requested.equals(actual);
    }

    /** Members leave, or an administrator removes them. The reply has one result for each. */
    public static Outcome leave(
            Input input, List<MemberIdentity> members, Consumer<List<GroupError>> reply) {
        ClassicStep step = new ClassicStep(input);
        List<GroupError> results = new ArrayList<>();
        for (MemberIdentity member : members) {
            results.add(leave(step, member));
        }
        step.respond(reply, List.copyOf(results));
        return step.finish();
    }

    private static GroupError leave(ClassicStep step, MemberIdentity member) {
        if (member.memberId().isEmpty()) {
            // An administrator names a static member by its instance id alone.
            Optional<ClassicMember> named = step.group().staticMember(member.instanceId());
            named.ifPresent(found -> step.remove(found.id(), "was removed by an administrator"));
            return named.isPresent() ? GroupError.NONE : GroupError.UNKNOWN_MEMBER_ID;
        }
        if (step.isPending(member.memberId())) {
            step.removePending(member.memberId());
            return GroupError.NONE;
        }
        GroupError error = member.checkIn(step.group());
        if (error == GroupError.NONE) {
            step.remove(member.memberId(), "left");
        }
        return error;
    }

    /**
     * Handles the timers that ran out by {@code dueMillis}, which is not after the input's time.
     */
    public static Outcome expire(Input input, long dueMillis) {
        ClassicStep step = new ClassicStep(input);
        step.expire(dueMillis);
        return step.finish();
    }

    /** The response to a heartbeat. */
    public static GroupError checkHeartbeat(
            ClassicGroup group, MemberIdentity member, int generation) {
        GroupError error = checkGeneration(group, member, generation);
        return error != GroupError.NONE ? error : rejectDuring(State.PREPARING_REBALANCE, group);
    }

    /**
     * Whether a member may commit offsets. Members commit before they rejoin, so a commit is valid
     * while a rebalance is prepared.
     */
    public static GroupError checkCommit(
            ClassicGroup group, MemberIdentity member, int generation) {
        GroupError error = checkGeneration(group, member, generation);
        return error != GroupError.NONE ? error : rejectDuring(State.COMPLETING_REBALANCE, group);
    }

    private static GroupError checkGeneration(
            ClassicGroup group, MemberIdentity member, int generation) {
        GroupError error = member.checkIn(group);
        return error == GroupError.NONE && generation != group.epoch()
                ? GroupError.ILLEGAL_GENERATION
                : error;
    }

    private static GroupError rejectDuring(State state, ClassicGroup group) {
        return group.state() == state ? GroupError.REBALANCE_IN_PROGRESS : GroupError.NONE;
    }
}
