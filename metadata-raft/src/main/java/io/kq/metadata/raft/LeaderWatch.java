package io.kq.metadata.raft;

import io.kq.metadata.raft.Succession.Observation;
import io.kq.metadata.raft.Succession.Step;
import io.kq.metadata.record.VoterSet.Voter;
import io.kq.runtime.Backoff;
import io.kq.runtime.Threads;
import java.io.IOException;
import java.lang.reflect.Method;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.IntPredicate;
import org.apache.ratis.proto.RaftProtos.FollowerInfoProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.LifeCycle;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts an election without waiting for a timeout when a leader's process is gone: its stream of
 * appends has ended, and its Raft port refuses connections. The same goes for a leader that has
 * reported a stalled disk. Any thread.
 *
 * <p>The follower forgets the leader, so that it grants pre-votes, and becomes a candidate when its
 * turn comes; {@link Succession} gives the followers different turns so that they do not split the
 * vote. It begins with a pre-vote, which the leader and every follower that still has that leader
 * reject. A follower that is mistaken therefore deposes nobody, and follows again with the next
 * heartbeat.
 */
final class LeaderWatch implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(LeaderWatch.class);

    /**
     * The delays between repeated probes. One probe is not enough, because a killed process may
     * close its streams before its port.
     */
    private static final Backoff PROBE_BACKOFF = Backoff.ofMillis(5, 3_600_000);

    private static final int TURNS_PER_ELECTION_TIMEOUT = 5;

    // Ratis' only public way to start an election skips the pre-vote.
    private final Method getState = RatisMethods.find("RaftServerImpl", "getState");
    private final Method setLeader =
            RatisMethods.find("ServerState", "setLeader", RaftPeerId.class, Object.class);
    private final Method changeToCandidate =
            RatisMethods.find("RaftServerImpl", "changeToCandidate", boolean.class);

    private final ScheduledExecutorService thread = Threads.scheduler("kq-raft-leader-watch");
    private final Duration electionTimeout;
    private final ElectionTimeouts timeouts;

    private volatile @Nullable RaftPeers peers;
    private volatile IntPredicate stalled = nodeId -> false;

    private enum ProbeResult {
        REFUSED,
        /** The connection was accepted, even if it was reset at once. */
        ACCEPTED,
        UNANSWERED
    }

    LeaderWatch(Duration electionTimeout, ElectionTimeouts timeouts) {
        this.electionTimeout = electionTimeout;
        this.timeouts = timeouts;
    }

    /** Must be called before the server starts. */
    void attach(RaftPeers addresses) {
        peers = addresses;
    }

    void setStalled(IntPredicate nodeIds) {
        stalled = nodeIds;
    }

    boolean isStalled(RaftPeerId voter) {
        return stalled.test(RaftNames.nodeId(voter));
    }

    /** A stream on which {@code sender} appended to the group in {@code term} has ended. */
    void onStreamEnded(RaftServer.Division group, RaftPeerId sender, long term) {
        after(Duration.ZERO, () -> check(group, sender, term, 0));
    }

    private void check(RaftServer.Division group, RaftPeerId leader, long term, int earlierProbes) {
        RaftPeer peer = group.getRaftConf().getPeer(leader);
        if (peer == null || !follows(group, leader, term)) {
            return;
        }
        if (isStalled(leader)) {
            replace(group, leader, term, "has a stalled disk");
            return;
        }
        Duration pause = PROBE_BACKOFF.delay(earlierProbes);
        ProbeResult probe = probe(Objects.requireNonNull(peers).voter(peer));
        if (probe == ProbeResult.REFUSED) {
            replace(group, leader, term, "refused a connection");
        } else if (probe == ProbeResult.ACCEPTED && pause.compareTo(electionTimeout) < 0) {
            after(pause, () -> check(group, leader, term, earlierProbes + 1));
        }
    }

    private static boolean follows(RaftServer.Division group, RaftPeerId leader, long term) {
        DivisionInfo info = group.getInfo();
        return isRunningVoter(group)
                && info.isFollower()
                && info.getCurrentTerm() == term
                && leader.equals(info.getLeaderId());
    }

    /**
     * Whether the group is running and its configuration names this node as a voter. Only then may
     * the node start an election, because Ratis closes the group of any other candidate.
     */
    private static boolean isRunningVoter(RaftServer.Division group) {
        return group.getInfo().getLifeCycleState() == LifeCycle.State.RUNNING
                && group.getRaftConf().getCurrentPeers().stream()
                        .anyMatch(peer -> peer.getId().equals(group.getId()));
    }

    private ProbeResult probe(Voter voter) {
        InetSocketAddress address = new InetSocketAddress(voter.host(), voter.port());
        if (address.isUnresolved()) {
            return ProbeResult.UNANSWERED;
        }
        try (Socket socket = new Socket(Proxy.NO_PROXY)) {
            socket.connect(address, Math.toIntExact(electionTimeout.toMillis()));
            return ProbeResult.ACCEPTED;
        } catch (ConnectException refused) {
            return ProbeResult.REFUSED;
        } catch (SocketTimeoutException | NoRouteToHostException silent) {
            return ProbeResult.UNANSWERED;
        } catch (IOException reset) {
            return ProbeResult.ACCEPTED;
        }
    }

    private void replace(RaftServer.Division group, RaftPeerId leader, long term, String reason) {
        Succession succession;
        synchronized (group) {
            if (!follows(group, leader, term)) {
                return;
            }
            RatisMethods.call(
                    setLeader, RatisMethods.call(getState, group), null, "the leader " + reason);
            succession = successionOf(group, leader, term);
        }
        LOG.info(
                "Raft leader {}, starting an election group={} leader={} rank={}",
                reason,
                group.getMemberId().getGroupId(),
                RaftNames.nodeId(leader),
                succession.rank());
        after(succession.turnStart(0), () -> takeTurn(group, succession, 0));
    }

    private Succession successionOf(RaftServer.Division group, RaftPeerId leader, long term) {
        List<String> successors =
                group.getRaftConf().getCurrentPeers().stream()
                        .map(RaftPeer::getId)
                        .filter(id -> !id.equals(leader))
                        .map(RaftPeerId::toString)
                        .toList();
        var id = group.getMemberId().getGroupId();
        Duration turn =
                electionTimeout
                        .multipliedBy(timeouts.factor(id))
                        .dividedBy(TURNS_PER_ELECTION_TIMEOUT);
        return Succession.of(
                term, group.getId().toString(), successors, id.getUuid().hashCode(), turn);
    }

    private void takeTurn(RaftServer.Division group, Succession succession, int round) {
        synchronized (group) {
            Step step = isRunningVoter(group) ? succession.step(round, observe(group)) : Step.END;
            if (step == Step.END) {
                return;
            }
            if (step == Step.STAND) {
                boolean skipPreVote = false;
                RatisMethods.call(changeToCandidate, group, skipPreVote);
            }
        }
        after(
                succession.turnStart(round + 1).minus(succession.turnStart(round)),
                () -> takeTurn(group, succession, round + 1));
    }

    private static Observation observe(RaftServer.Division group) {
        DivisionInfo info = group.getInfo();
        FollowerInfoProto follower = RoleInfos.of(info).getFollowerInfo();
        return new Observation(
                info.getCurrentTerm(),
                info.getLeaderId() != null,
                !info.isFollower() || follower.getOutstandingOp() > 0,
                Duration.ofMillis(follower.getLeaderInfo().getLastRpcElapsedTimeMs()));
    }

    private void after(Duration delay, Runnable task) {
        try {
            var _ = thread.schedule(() -> attempt(task), delay.toNanos(), TimeUnit.NANOSECONDS);
        } catch (RejectedExecutionException closed) {
            LOG.debug("Stopped watching the Raft leaders, the server is closed");
        }
    }

    private static void attempt(Runnable task) {
        try {
            task.run();
        } catch (IllegalStateException e) {
            LOG.warn("Failed to start an election early, waiting for the election timeout", e);
        }
    }

    /** Stops the thread without interrupting it, because it may be inside Ratis. */
    @Override
    public void close() {
        thread.shutdown();
    }
}
