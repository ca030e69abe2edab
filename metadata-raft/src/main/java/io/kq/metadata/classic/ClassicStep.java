package io.kq.metadata.classic;

import static io.kq.metadata.classic.ClassicSessions.NEVER;

import io.kq.metadata.classic.ClassicProtocol.Input;
import io.kq.metadata.classic.ClassicProtocol.Outcome;
import io.kq.metadata.classic.ClassicProtocol.Response;
import io.kq.metadata.classic.ClassicSessions.Phase;
import io.kq.metadata.group.ClassicGroup;
import io.kq.metadata.group.ClassicGroup.State;
import io.kq.metadata.group.ClassicGroup.Status;
import io.kq.metadata.group.ClassicMember;
import io.kq.metadata.group.GroupError;
import io.kq.metadata.group.OpaqueBytes;
import io.kq.runtime.Invariant;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.pcollections.PSortedMap;
import org.pcollections.PSortedSet;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/**
 * One transition of a classic group. An event changes members and waiting requests; {@link #finish}
 * then advances the group as far as it can go. No event needs to know which barrier it completes,
 * so none can forget to. Single use.
 */
final class ClassicStep {

    /** A new member may have given up and joined again under another id (rule 11). */
    static final Duration NEW_MEMBER_WAIT_MAX = Duration.ofMinutes(5);

    /**
     * So that the removals fit one log entry, however long the ids are. The next step continues.
     */
    static final int EXPIRED_PER_STEP_MAX = 250;

    private final long nowMillis;
    private final List<Response<?>> responses = new ArrayList<>();
    private ClassicGroup group;
    private PSortedMap<String, Long> expiries;
    private PSortedMap<String, Long> pending;
    private PSortedMap<String, Consumer<JoinResponse>> joining;
    private PSortedMap<String, Consumer<SyncResponse>> syncing;
    private PSortedSet<String> unsynced;
    private Phase phase;
    private JoinBackoff backoff;

    ClassicStep(Input input) {
        this.nowMillis = input.nowMillis();
        this.group = input.group();
        this.expiries = input.sessions().expiries();
        this.pending = input.sessions().pending();
        this.joining = input.sessions().joining();
        this.syncing = input.sessions().syncing();
        this.unsynced = input.sessions().unsynced();
        this.phase = input.sessions().phase();
        this.backoff = input.sessions().backoff();
    }

    ClassicGroup group() {
        return group;
    }

    boolean isPending(String memberId) {
        return pending.containsKey(memberId);
    }

    boolean isJoining(String memberId) {
        return joining.containsKey(memberId);
    }

    int joiningCount() {
        return joining.size();
    }

    <T> void respond(Consumer<T> reply, T value) {
        responses.add(new Response<>(reply, value));
    }

    void addPending(String memberId, int timeoutMillis) {
        pending = pending.plus(memberId, nowMillis + timeoutMillis);
    }

    void removePending(String memberId) {
        pending = pending.minus(memberId);
    }

    /** Adds a member, which waits for the next generation. */
    void add(
            ClassicMember member,
            JoinRequest request,
            String reason,
            Consumer<JoinResponse> reply) {
        boolean first = group.state() == State.EMPTY;
        if (first) {
            group = group.with(group.status().ofType(request.protocolType()).ledBy(member.id()));
        }
        group = group.with(member);
        awaitGeneration(member.id(), reason, reply);
        expiries = expiries.plus(member.id(), nowMillis + NEW_MEMBER_WAIT_MAX.toMillis());
        if (first || phase.isInitial()) {
            phase = phase.delayedUntil(nowMillis + request.settings().initialDelay().toMillis());
        }
    }

    void update(ClassicMember member) {
        group = group.with(member);
    }

    /** The successor inherits the assignment and the leadership; the old id is fenced. */
    void replace(String oldId, ClassicMember successor) {
        OpaqueBytes assignment = group.assignment(oldId);
        boolean leads = group.status().leaderId().equals(oldId);
        forget(oldId, GroupError.FENCED_INSTANCE_ID);
        group = group.with(successor).withAssignment(successor.id(), assignment);
        if (leads) {
            group = group.with(group.status().ledBy(successor.id()));
        }
        restartSession(successor.id());
    }

    /** Removes a member; the others rebalance. */
    void remove(String memberId, String how) {
        forget(memberId, GroupError.UNKNOWN_MEMBER_ID);
        rebalance(memberId + " " + how);
    }

    private void forget(String memberId, GroupError error) {
        failJoin(memberId, error);
        failSync(memberId, error);
        expiries = expiries.minus(memberId);
        unsynced = unsynced.minus(memberId);
        group = group.without(memberId);
        if (group.status().leaderId().equals(memberId)) {
            group = group.with(group.status().ledBy(""));
        }
    }

    /** Parks a member's join, and starts a rebalance if none is being prepared. */
    void awaitGeneration(String memberId, String reason, Consumer<JoinResponse> reply) {
        rebalance(reason);
        failJoin(memberId, GroupError.REBALANCE_IN_PROGRESS);
        joining = joining.plus(memberId, reply);
        expiries = expiries.plus(memberId, NEVER);
    }

    /** Parks a member's sync until the generation has its assignment, which it may have already. */
    void awaitAssignment(String memberId, Consumer<SyncResponse> reply) {
        failSync(memberId, GroupError.REBALANCE_IN_PROGRESS);
        syncing = syncing.plus(memberId, reply);
        unsynced = unsynced.minus(memberId);
        expiries = expiries.plus(memberId, NEVER);
    }

    /** Takes the leader's assignment. A member that it omits gets no bytes. */
    void assign(Map<String, OpaqueBytes> assignments) {
        for (String memberId : group.members().keySet()) {
            group =
                    group.withAssignment(
                            memberId, assignments.getOrDefault(memberId, OpaqueBytes.EMPTY));
        }
        group = group.with(group.status().in(State.STABLE, group.reason()));
    }

    private void failJoin(String memberId, GroupError error) {
        Consumer<JoinResponse> reply = joining.get(memberId);
        if (reply != null) {
            joining = joining.minus(memberId);
            String knownId = error == GroupError.UNKNOWN_MEMBER_ID ? "" : memberId;
            respond(reply, JoinResponse.failed(error, knownId));
        }
    }

    private void failSync(String memberId, GroupError error) {
        Consumer<SyncResponse> reply = syncing.get(memberId);
        if (reply != null) {
            syncing = syncing.minus(memberId);
            respond(reply, SyncResponse.failed(error));
        }
    }

    private void restartSession(String memberId) {
        int timeoutMillis = group.member(memberId).orElseThrow().timeouts().sessionMillis();
        expiries = expiries.plus(memberId, nowMillis + timeoutMillis);
    }

    private void rebalance(String reason) {
        if (group.state() == State.PREPARING_REBALANCE) {
            return;
        }
        for (String memberId : syncing.keySet()) {
            failSync(memberId, GroupError.REBALANCE_IN_PROGRESS);
            restartSession(memberId);
        }
        unsynced = TreePSet.empty();
        group = group.with(group.status().in(State.PREPARING_REBALANCE, reason));
        phase = Phase.starting(group, nowMillis).lastingAtLeast(backoff.waitAt(nowMillis));
    }

    /** Handles one kind of timer; if others are due too, the next step handles them. */
    void expire(long dueMillis) {
        pending = pending.minusAll(due(pending, dueMillis).toList());
        if (removeSome(due(expiries, dueMillis), "timed out")
                || phase.deadlineMillis() > dueMillis) {
            return;
        }
        if (group.state() != State.PREPARING_REBALANCE) {
            removeSome(unsynced.stream(), "did not sync within the rebalance timeout");
            return;
        }
        // A static member keeps its place until its session ends.
        List<ClassicMember> late =
                group.members().values().stream()
                        .filter(member -> !member.isStatic() && !isJoining(member.id()))
                        .toList();
        for (ClassicMember member : late) {
            backoff = backoff.after(member, dueMillis - phase.startMillis(), nowMillis);
        }
        if (removeSome(
                late.stream().map(ClassicMember::id),
                "did not rejoin within the rebalance timeout")) {
            return;
        }
        if (joining.isEmpty()) {
            phase = Phase.starting(group, nowMillis);
        } else {
            startGeneration();
        }
    }

    private static Stream<String> due(Map<String, Long> times, long dueMillis) {
        return times.entrySet().stream()
                .filter(time -> time.getValue() <= dueMillis)
                .map(Map.Entry::getKey);
    }

    private boolean removeSome(Stream<String> memberIds, String how) {
        List<String> removed = memberIds.limit(EXPIRED_PER_STEP_MAX).toList();
        removed.forEach(memberId -> remove(memberId, how));
        return !removed.isEmpty();
    }

    /** Completes whichever barrier is complete, and returns the result. */
    Outcome finish() {
        if (group.state() == State.PREPARING_REBALANCE) {
            if (group.isEmpty()) {
                // Pending ids are not members, and must not keep the group from being empty.
                group = group.with(group.status().nextGeneration(State.EMPTY, "", ""));
                phase = Phase.IDLE;
                backoff = JoinBackoff.NONE;
            } else if (hasEveryoneJoined()) {
                startGeneration();
            }
        } else if (group.state() == State.STABLE) {
            sendAssignments();
        }
        checkInvariants();
        return new Outcome(
                group,
                new ClassicSessions(expiries, pending, joining, syncing, unsynced, phase, backoff),
                responses);
    }

    private boolean hasEveryoneJoined() {
        return joining.size() == group.memberCount()
                && (phase.isInitial()
                        ? phase.initialDelayEndMillis() <= nowMillis
                        : pending.isEmpty());
    }

    private void startGeneration() {
        Status status = group.status();
        String leaderId = isJoining(status.leaderId()) ? status.leaderId() : joining.firstKey();
        String protocol = ProtocolVote.winner(group, leaderId);
        group = group.with(status.nextGeneration(State.COMPLETING_REBALANCE, protocol, leaderId));
        joining.forEach((memberId, reply) -> {
            respond(reply, JoinResponse.of(group, memberId));
            restartSession(memberId);
        });
        joining = TreePMap.empty();
        unsynced = TreePSet.from(group.members().keySet());
        phase = Phase.starting(group, nowMillis);
    }

    private void sendAssignments() {
        Status status = group.status();
        syncing.forEach((memberId, reply) -> {
            respond(
                    reply,
                    new SyncResponse(
                            GroupError.NONE,
                            status.protocolType(),
                            status.protocolName(),
                            group.assignment(memberId)));
            restartSession(memberId);
        });
        syncing = TreePMap.empty();
        if (unsynced.isEmpty()) {
            phase = Phase.IDLE;
        }
    }

    private void checkInvariants() {
        State state = group.state();
        String id = group.id();
        Invariant.check(
                expiries.size() == group.memberCount(), "sessions of %s are not its members'", id);
        Invariant.check(
                group.isEmpty() == (state == State.EMPTY), "size of %s contradicts %s", id, state);
        Invariant.check(
                (joining.isEmpty() || state == State.PREPARING_REBALANCE)
                        && (syncing.isEmpty() || state == State.COMPLETING_REBALANCE),
                "requests to %s wait in state %s",
                id,
                state);
        Invariant.check(
                phase.deadlineMillis() != NEVER || state == State.EMPTY || state == State.STABLE,
                "the rebalance of %s has no deadline",
                id);
    }
}
