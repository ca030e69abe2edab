package io.kq.broker.rpc.group;

import io.grpc.stub.ServerCallStreamObserver;
import io.kq.broker.request.InflightBudget;
import io.kq.broker.request.group.GroupPartitions;
import io.kq.broker.request.group.PartitionOffset;
import io.kq.broker.request.group.StreamingMember;
import io.kq.metadata.coordinator.MemberStream;
import io.kq.metadata.group.GroupMember;
import io.kq.metadata.shard.CommittedOffset;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.rpc.RejectionCodec;
import io.kq.runtime.work.PendingRequests;
import io.kq.v1.CommitSession;
import io.kq.v1.FencedMember;
import io.kq.v1.JoinedGroup;
import io.kq.v1.SessionHeartbeat;
import io.kq.v1.SessionRequest;
import io.kq.v1.SessionResponse;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A member whose group is coordinated on this node. It speaks on the call's thread and is told on
 * the coordinator's loop.
 */
final class MemberCall implements SessionPeer, MemberStream {

    /** A member has time to lose two of them. */
    private static final int HEARTBEATS_PER_SESSION = 3;

    /** So often that a coordinator which is silent is noticed before its successor is at work. */
    private static final int HEARTBEAT_MILLIS_MAX = 1_000;

    /** What a commit costs in memory beside its bytes, about. */
    private static final int COMMIT_OVERHEAD_BYTES = 512;

    /** Reading pauses at the second, so that heartbeats pass while one join is being written. */
    private static final int UNANSWERED_JOINS_MAX = 2;

    private static final int UNANSWERED_HEARTBEATS_MAX = 64;

    private final StreamingMember member;
    private final GroupPartitions partitions;
    private final GroupCaller caller;
    private final ServerCallStreamObserver<SessionResponse> client;

    /** Of commits that are not answered yet. */
    private final InflightBudget.Share share;

    private final PendingRequests.Source commits;
    private final Runnable onReady;

    // The coordinator's loop has no bound of its own on what waits for it.
    private final AtomicInteger unansweredJoins = new AtomicInteger();
    private final AtomicInteger unansweredHeartbeats = new AtomicInteger();

    private volatile boolean leaving;

    /** Guarded by the client. */
    private boolean ended;

    MemberCall(
            Function<MemberStream, StreamingMember> session,
            GroupPartitions partitions,
            GroupCaller caller,
            ServerCallStreamObserver<SessionResponse> client,
            InflightBudget.Share share,
            PendingRequests.Source commits,
            Runnable onReady) {
        this.partitions = partitions;
        this.caller = caller;
        this.client = client;
        this.share = share;
        this.commits = commits;
        this.onReady = onReady;
        this.member = session.apply(this);
    }

    @Override
    public void take(SessionRequest message) {
        if (leaving || !isOpen()) {
            return;
        }
        if (message.hasJoin()) {
            unansweredJoins.incrementAndGet();
            member.join(SessionCodec.join(message.getJoin(), caller, !member.hasJoined()));
            return;
        }
        if (!member.hasJoined()) {
            return;
        }
        switch (message.getMessageCase()) {
            case RELEASE -> member.release(message.getRelease().getVersion());
            case COMMIT -> commit(message.getCommit());
            case LEAVE -> leave();
            case HEARTBEAT -> heartbeat();
            case JOIN -> throw new IllegalStateException("taken already");
            case MESSAGE_NOT_SET ->
                    throw new RejectedException(
                            ErrorCode.INVALID_ARGUMENT, "a session message must not be empty");
        }
    }

    private void heartbeat() {
        unansweredHeartbeats.incrementAndGet();
        member.heartbeat();
    }

    private void leave() {
        leaving = true;
        if (!member.leave()) {
            end(null);
        }
    }

    private void commit(CommitSession commit) {
        int bytes = COMMIT_OVERHEAD_BYTES + commit.getSerializedSize();
        long correlationId = commit.getCorrelationId();
        if (!share.tryTake(bytes)) {
            member.active();
            RejectedException full =
                    new RejectedException(
                            ErrorCode.OVERLOADED, "the node has too many commits in flight");
            committed(correlationId, new StreamingMember.Committed(Map.of(), Optional.of(full)));
            return;
        }
        List<PartitionOffset> offsets = GroupCodec.offsetsFromProto(commit.getOffsetsList());
        Object request = new Object();
        commits.begin(request, "Session");
        var _ =
                member.commit(commit.getMemberEpoch(), offsets)
                        .whenComplete((result, failure) -> commits.finish(request, failure != null))
                        .thenAccept(result -> {
                            share.give(bytes);
                            committed(correlationId, result);
                            onReady.run();
                        });
    }

    private void committed(long correlationId, StreamingMember.Committed result) {
        send(
                SessionResponse.newBuilder()
                        .setCommitted(SessionCodec.committed(correlationId, result))
                        .build());
    }

    @Override
    public boolean isReady() {
        return share.hasRoom()
                && unansweredJoins.get() < UNANSWERED_JOINS_MAX
                && unansweredHeartbeats.get() < UNANSWERED_HEARTBEATS_MAX;
    }

    @Override
    public void onClientReady() {}

    @Override
    public void onGone() {
        synchronized (client) {
            ended = true;
        }
        share.close();
        commits.close();
        member.disconnected();
    }

    @Override
    public void onHalfClosed() {
        end(null);
        member.disconnected();
    }

    @Override
    public boolean isOpen() {
        synchronized (client) {
            return !ended;
        }
    }

    @Override
    public void joined(GroupMember state) {
        int session = state.info().timeouts().sessionMillis();
        send(
                SessionResponse.newBuilder()
                        .setJoined(
                                JoinedGroup.newBuilder()
                                        .setMemberId(state.id())
                                        .setMemberEpoch(state.epoch())
                                        .setSessionTimeoutMs(session)
                                        .setHeartbeatIntervalMs(
                                                Math.min(
                                                        session / HEARTBEATS_PER_SESSION,
                                                        HEARTBEAT_MILLIS_MAX)))
                        .build());
        unansweredJoins.decrementAndGet();
        onReady.run();
    }

    @Override
    public void assignment(
            GroupMember state,
            Map<TopicIdPartition, CommittedOffset> committed,
            Set<TopicIdPartition> pending) {
        send(
                SessionResponse.newBuilder()
                        .setAssignment(
                                SessionCodec.assignment(state, committed, pending, partitions))
                        .build());
    }

    @Override
    public void alive() {
        send(
                SessionResponse.newBuilder()
                        .setHeartbeat(SessionHeartbeat.getDefaultInstance())
                        .build());
        unansweredHeartbeats.decrementAndGet();
        onReady.run();
    }

    @Override
    public void fenced(RejectedException why) {
        end(
                leaving
                        ? null
                        : SessionResponse.newBuilder()
                                .setFenced(
                                        FencedMember.newBuilder()
                                                .setError(RejectionCodec.toProto(why)))
                                .build());
    }

    private void send(SessionResponse message) {
        synchronized (client) {
            if (!ended) {
                client.onNext(message);
            }
        }
    }

    private void end(@Nullable SessionResponse last) {
        synchronized (client) {
            if (!ended) {
                ended = true;
                if (last != null) {
                    client.onNext(last);
                }
                client.onCompleted();
            }
        }
        share.close();
        commits.close();
    }
}
