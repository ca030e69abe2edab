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
 * Replicates a leader's log to one follower, from where that follower says its log ends. Ratis' own
 * appender does not go below the entries that the follower has acknowledged, so a voter restored
 * from an older copy would reject every append until the next election.
 *
 * <p>The match index stays: the entries that it counted for are committed either way, and the
 * follower acknowledges no later entry before it has them again.
 *
 * <p>It also decides when to send: at once, where Ratis' appender keeps all requests a millisecond
 * apart, or as {@link AppendPacing} says.
 */
final class RewindingAppender extends GrpcLogAppender {

    private final AppenderSignal signal = new AppenderSignal(getFollowerId());
    private final boolean paced;

    /** The thread waits for the end of a delay, so new entries need not wake it. */
    private volatile boolean delaying;

    /** Whether the last request has entries. The appender's thread. */
    private boolean sendsEntries;

    /** When entries next carry the commit index. The appender's thread. */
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

    /** Ratis also calls this for every response and commit, when there is nothing to send. */
    @Override
    public void notifyLogAppender() {
        if (!isRunning() || (shouldSendAppendEntries() && !(delaying && delayMillis() > 0))) {
            signal.signal();
        }
    }

    @Override
    public long getWaitTimeMs() {
        // Cleared first: an entry that is appended from here on is either seen below or signalled.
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
     * A follower that is told of each commit wakes a thread to apply one entry. Nobody waits for
     * that, and a commit index that is too low is always safe. Heartbeats carry the current one.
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

    /** Heartbeats stay apart: while a follower's disk stalls, each response causes the next one. */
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

    /** If the result is below the start of the log, Ratis sends a snapshot. */
    @Override
    protected long getNextIndexForInconsistency(long requestFirstIndex, long replyNextIndex) {
        if (replyNextIndex > getFollower().getMatchIndex()) {
            return super.getNextIndexForInconsistency(requestFirstIndex, replyNextIndex);
        }
        // The same request would be rejected again.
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
