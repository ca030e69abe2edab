package io.kq.metadata.raft;

import org.apache.ratis.conf.Parameters;
import org.apache.ratis.grpc.GrpcFactory;
import org.apache.ratis.grpc.server.GrpcLogAppender;
import org.apache.ratis.rpc.RpcFactory;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.server.raftlog.RaftLog;

/**
 * Replicates a leader's log to one follower, from where that follower says its log ends. Ratis' own
 * appender does not go below the entries that the follower has acknowledged, so a voter restored
 * from an older copy would reject every append until the next election.
 *
 * <p>The match index stays: the entries that it counted for are committed either way, and the
 * follower acknowledges no later entry before it has them again.
 */
final class RewindingAppender extends GrpcLogAppender {

    private RewindingAppender(RaftServer.Division server, LeaderState leader, FollowerInfo to) {
        super(server, leader, to);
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
