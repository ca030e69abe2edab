package io.kq.metadata.classic;

import io.kq.metadata.classic.ClassicProtocol.Outcome;
import io.kq.metadata.group.ClassicGroup;
import io.kq.metadata.group.ClassicGroup.State;
import io.kq.metadata.group.ClassicGroup.Status;
import io.kq.metadata.group.GroupError;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** The classic protocol with one planted bug, which the simulation must find. */
record FaultyProtocol(Bug bug) implements ClassicProtocol {

    enum Bug {
        COMMIT_IGNORES_THE_GENERATION,
        EVERY_LEADER_SYNC_ASSIGNS,
        FOLLOWERS_DO_NOT_WAIT_FOR_THE_LEADER,
        GENERATION_RESTARTS_WHEN_EMPTY,
        FENCED_REQUESTS_ARE_DROPPED,
        PENDING_IDS_BLOCK_EXPIRY,
        NO_JOIN_BACKOFF
    }

    @Override
    public Outcome join(
            Input input, JoinRequest request, boolean mayAddPending, Consumer<JoinResponse> reply) {
        boolean restarts = bug == Bug.GENERATION_RESTARTS_WHEN_EMPTY && input.group().isEmpty();
        Input seen = restarts ? with(input, ClassicGroup.empty(input.group().id(), 0)) : input;
        Outcome outcome = STRICT.join(seen, request, mayAddPending, reply);
        if (bug != Bug.FENCED_REQUESTS_ARE_DROPPED) {
            return outcome;
        }
        List<Response<?>> kept = new ArrayList<>(outcome.responses());
        kept.removeIf(
                response ->
                        !response.reply().equals(reply)
                                && response.value() instanceof JoinResponse join
                                && join.error() == GroupError.FENCED_INSTANCE_ID);
        return new Outcome(outcome.group(), outcome.sessions(), kept);
    }

    @Override
    public Outcome sync(Input input, SyncRequest request, Consumer<SyncResponse> reply) {
        ClassicGroup group = input.group();
        Status status = group.status();
        boolean fromLeader = status.leaderId().equals(request.member().memberId());
        boolean valid =
                STRICT.checkHeartbeat(group, request.member(), request.generation())
                        == GroupError.NONE;
        if (bug == Bug.EVERY_LEADER_SYNC_ASSIGNS
                && valid
                && fromLeader
                && !request.assignments().isEmpty()) {
            Input reopened = with(input, group.with(status.in(State.COMPLETING_REBALANCE, "")));
            return STRICT.sync(reopened, request, reply);
        }
        if (bug == Bug.FOLLOWERS_DO_NOT_WAIT_FOR_THE_LEADER && valid) {
            return STRICT.sync(
                    fromLeader ? input : with(input, group.with(status.in(State.STABLE, ""))),
                    request,
                    reply);
        }
        return STRICT.sync(input, request, reply);
    }

    private static Input with(Input input, ClassicGroup group) {
        return new Input(group, input.sessions(), input.nowMillis());
    }

    @Override
    public Outcome leave(
            Input input, List<MemberIdentity> members, Consumer<List<GroupError>> reply) {
        return STRICT.leave(input, members, reply);
    }

    @Override
    public Outcome expire(Input input, long dueMillis) {
        Outcome outcome = STRICT.expire(input, dueMillis);
        if (bug == Bug.NO_JOIN_BACKOFF) {
            ClassicSessions soft = outcome.sessions();
            return new Outcome(
                    outcome.group(),
                    new ClassicSessions(
                            soft.expiries(),
                            soft.pending(),
                            soft.joining(),
                            soft.syncing(),
                            soft.unsynced(),
                            soft.phase(),
                            JoinBackoff.NONE),
                    outcome.responses());
        }
        boolean blocked =
                bug == Bug.PENDING_IDS_BLOCK_EXPIRY
                        && outcome.group().isEmpty()
                        && !outcome.sessions().pending().isEmpty();
        return blocked ? new Outcome(input.group(), input.sessions(), List.of()) : outcome;
    }

    @Override
    public GroupError checkHeartbeat(ClassicGroup group, MemberIdentity member, int generation) {
        return STRICT.checkHeartbeat(group, member, generation);
    }

    @Override
    public GroupError checkCommit(ClassicGroup group, MemberIdentity member, int generation) {
        boolean ignores = bug == Bug.COMMIT_IGNORES_THE_GENERATION;
        return STRICT.checkCommit(group, member, ignores ? group.epoch() : generation);
    }
}
