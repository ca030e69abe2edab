package io.kq.metadata.raft;

import io.kq.runtime.Clock;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.grpc.GrpcFactory;
import org.apache.ratis.grpc.server.GrpcLogAppender;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.rpc.RpcFactory;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.RaftLogIOException;
import org.apache.ratis.util.AwaitForSignal;
import org.apache.ratis.util.TimeDuration;
import org.jspecify.annotations.Nullable;

/**
 * Replicates a Raft leader's log to one follower. It changes Ratis' gRPC appender in two ways.
 *
 * <p>First, it rewinds to where the follower says that its log ends, even below entries that the
 * follower has acknowledged. Ratis never does, so a voter whose disk was restored from an older
 * copy would reject every append until the next election. The follower's match index is not
 * lowered. That is safe because the entries that it helped to commit stay committed, and the
 * follower cannot acknowledge a later entry before it has them again.
 *
 * <p>Second, it decides when entries are sent. Ratis keeps all requests a millisecond apart,
 * whereas this class sends entries at once. The exception is a coordination shard's follower that
 * is not needed for the majority, whose entries {@link AppendPacing} delays so that they are sent
 * in batches.
 */
final class RewindingAppender extends GrpcLogAppender {

    private final AppenderSignal signal = new AppenderSignal(getFollowerId());

    /**
     * Whether {@link AppendPacing} applies. It does not to the metadata group, whose followers
     * serve reads and must stay current.
     */
    private final boolean paced;

    /**
     * Whether the appender's thread is waiting out a pacing delay, so that new entries need not
     * wake it.
     */
    private volatile boolean delaying;

    /**
     * Whether the last request had entries, and so was not a heartbeat. Used only on the appender's
     * thread.
     */
    private boolean sendsEntries;

    /**
     * The earliest time at which a request with entries carries the current commit index again.
     * Used only on the appender's thread.
     */
    private long commitDueNanos = Clock.system().nanoTime();

    private RewindingAppender(RaftServer.Division server, LeaderState leader, FollowerInfo to) {
        super(server, leader, to);
        paced =
                server.getStateMachine() instanceof RatisStateMachine machine
                        && !machine.isReadOnFollowers();
    }

    @Override
    public AwaitForSignal getEventAwaitForSignal() {
        return signal;
    }

    /**
     * Wakes the appender's thread only if it has something to send now. Ratis also calls this after
     * every response and commit, when there is usually nothing.
     */
    @Override
    public void notifyLogAppender() {
        if (!isRunning() || (shouldSendAppendEntries() && !(delaying && delayMillis() > 0))) {
            signal.signal();
        }
    }

    @Override
    public long getWaitTimeMs() {
        // Clear the flag before looking for entries. An entry that is appended from here on is then
        // either seen below or wakes the thread.
        delaying = false;
        long delay = delayMillis();
        if (delay == 0 || !hasAppendEntries()) {
            return super.getWaitTimeMs();
        }
        delaying = true;
        return delay;
    }

    @Override
    public @Nullable AppendEntriesRequestProto newAppendEntriesRequest(
            long callId, boolean heartbeat) throws RaftLogIOException {
        if (!heartbeat && delayMillis() > 0 && getHeartbeatWaitTimeMs() > 0) {
            return null;
        }
        AppendEntriesRequestProto request = super.newAppendEntriesRequest(callId, heartbeat);
        sendsEntries = request != null && request.getEntriesCount() > 0;
        return request != null && sendsEntries && paced ? withPacedCommit(request) : request;
    }

    /**
     * Withholds the current commit index from a request, except once per {@link
     * AppendPacing#COMMIT_INTERVAL}. Each new commit index makes the follower wake a thread to
     * apply entries, although no client waits for a shard's follower. A commit index that is too
     * low is always safe, and heartbeats carry the current one.
     */
    private AppendEntriesRequestProto withPacedCommit(AppendEntriesRequestProto request) {
        long nowNanos = Clock.system().nanoTime();
        if (nowNanos - commitDueNanos >= 0) {
            commitDueNanos = nowNanos + AppendPacing.COMMIT_INTERVAL.toNanos();
            return request;
        }
        return request.toBuilder()
                .setLeaderCommit(
                        Math.min(request.getLeaderCommit(), getFollower().getCommitIndex()))
                .clearCommitInfos()
                .build();
    }

    /**
     * Skips Ratis' minimum wait after a request with entries. The wait stays for heartbeats: while
     * a follower's disk stalls, each response triggers the next heartbeat, which would otherwise be
     * a busy loop.
     */
    @Override
    protected TimeDuration getRemainingWaitTime() {
        return sendsEntries ? TimeDuration.ZERO : super.getRemainingWaitTime();
    }

    private long delayMillis() {
        return paced
                ? AppendPacing.delayMillis(
                        getRaftLog().getLastCommittedIndex(),
                        getFollower().getMatchIndex(),
                        getFollower().getLastRpcSendTime().elapsedTimeMs())
                : 0;
    }

    /**
     * Returns the index from which to resend after the follower has rejected an append. If it is
     * below the start of the leader's log, Ratis sends a snapshot.
     */
    @Override
    protected long getNextIndexForInconsistency(long requestFirstIndex, long replyNextIndex) {
        if (replyNextIndex > getFollower().getMatchIndex()) {
            return super.getNextIndexForInconsistency(requestFirstIndex, replyNextIndex);
        }
        // The follower has lost entries that it had acknowledged, so resume where its log ends. If
        // the rejected request already started there, go back one more entry, because the same
        // request would be rejected again.
        return replyNextIndex == requestFirstIndex
                ? Math.max(RaftLog.LEAST_VALID_LOG_INDEX, replyNextIndex - 1)
                : replyNextIndex;
    }

    /** Ratis' gRPC transport with this appender. Ratis instantiates it by its class name. */
    static final class Transport implements RpcType {

        @Override
        public String name() {
            return Transport.class.getName();
        }

        @Override
        public RpcFactory newFactory(Parameters parameters) {
            return new GrpcFactory(parameters) {
                @Override
                public LogAppender newLogAppender(
                        RaftServer.Division server, LeaderState leader, FollowerInfo to) {
                    return new RewindingAppender(server, leader, to);
                }
            };
        }
    }
}
