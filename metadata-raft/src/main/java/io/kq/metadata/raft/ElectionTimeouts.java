package io.kq.metadata.raft;

import io.kq.metadata.raft.ElectionBackoff.State;
import io.kq.runtime.Clock;
import java.io.IOException;
import java.lang.reflect.Field;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.ProtoUtils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies an {@link ElectionBackoff} to each Raft group of a server. Any thread.
 *
 * <p>The backoff multiplies only Ratis' maximum election timeout. That timeout limits a follower's
 * wait and each round of votes, and a leader steps down if it hears from no majority for that long.
 * The minimum stays unchanged because it sets the heartbeat interval, on which voters that have not
 * backed off rely.
 */
final class ElectionTimeouts {

    private static final Logger LOG = LoggerFactory.getLogger(ElectionTimeouts.class);

    private final RaftConfig config;
    private final Clock clock;

    // Ratis has no API to change a running group's timeouts. The field is looked up whenever a
    // voter starts, so tests fail at once if a new Ratis version renames it.
    private final Field timeoutMax = timeoutMaxField();

    /** Each value is guarded by its own lock. */
    private final Map<RaftGroupId, ElectionBackoff> groups = new ConcurrentHashMap<>();

    /** The factor that was last applied to each group. Only {@link #adapt} uses it. */
    private final Map<RaftGroupId, Integer> applied = new HashMap<>();

    ElectionTimeouts(RaftConfig config, Clock clock) {
        this.config = config;
        this.clock = clock;
    }

    /** By what factor the group's longest election timeout is extended. */
    int factor(RaftGroupId group) {
        ElectionBackoff backoff = groups.get(group);
        if (backoff == null) {
            return 1;
        }
        synchronized (backoff) {
            return backoff.factor();
        }
    }

    /**
     * Returns the longest extended election timeout of any group, or zero if no group has backed
     * off.
     */
    Duration backedOffRound() {
        int factor = largestFactor();
        return factor == 1 ? Duration.ZERO : config.electionTimeoutMax().multipliedBy(factor);
    }

    private int largestFactor() {
        return groups.keySet().stream().mapToInt(this::factor).max().orElse(1);
    }

    void onVoteRequest(RaftRpcRequestProto request) {
        RaftGroupId group;
        try {
            group = ProtoUtils.toRaftGroupId(request.getRaftGroupId());
        } catch (IllegalArgumentException malformed) {
            // Ratis responds with the error.
            return;
        }
        ElectionBackoff backoff = groups.get(group);
        if (backoff != null) {
            synchronized (backoff) {
                backoff.onVoteRequest(request.getRequestorId().toStringUtf8(), clock.nanoTime());
            }
        }
    }

    /**
     * Updates the timeout of every group. Called by one thread, once per minimum election timeout.
     */
    void adapt(RaftServer server) {
        for (RaftGroupId id : server.getGroupIds()) {
            try {
                adapt(server.getDivision(id), id, server.getProperties());
            } catch (IOException closed) {
                LOG.debug("Skipped a Raft group that is not open group={}", id, closed);
            }
        }
    }

    private void adapt(RaftServer.Division group, RaftGroupId id, RaftProperties properties) {
        DivisionInfo info = group.getInfo();
        int voterCount = group.getRaftConf().getCurrentPeers().size();
        // A group that is being opened has no role, and one that is being joined has no voters.
        if (info.getCurrentRole() == null || voterCount < 2) {
            return;
        }
        ElectionBackoff backoff =
                groups.computeIfAbsent(id, key -> new ElectionBackoff(config.electionTimeoutMax()));
        int factor;
        synchronized (backoff) {
            State state = stateOf(info, voterCount, backoff.isSettled());
            backoff.observe(state, info.getCurrentTerm(), voterCount, clock.nanoTime());
            factor = backoff.factor();
        }
        int before = applied.getOrDefault(id, 1);
        if (factor != before) {
            applied.put(id, factor);
            Duration max = config.electionTimeoutMax().multipliedBy(factor);
            // Small factors are not logged, because a voter that is cut off alternates between them
            // indefinitely.
            if (Math.max(factor, before) > ElectionBackoff.FACTOR_UNHEARD) {
                LOG.info(
                        "Changed the longest election timeout group={} timeoutMs={}",
                        id,
                        max.toMillis());
            }
            setTimeoutMax(group, max);
            RaftSettings.firstElection(properties, config, largestFactor());
        }
    }

    private State stateOf(DivisionInfo info, int voterCount, boolean settled) {
        if (info.isCandidate()) {
            return State.CANDIDATE;
        }
        if (info.isLeader() ? !info.isLeaderReady() : info.getLeaderId() == null) {
            return State.WAITING;
        }
        return settled || isInContact(info, voterCount) ? State.IN_CONTACT : State.LATE;
    }

    private boolean isInContact(DivisionInfo info, int voterCount) {
        long limitMillis = config.electionTimeoutMin().toMillis();
        var role = RoleInfos.of(info);
        if (role.hasFollowerInfo()) {
            return role.getFollowerInfo().getLeaderInfo().getLastRpcElapsedTimeMs() < limitMillis;
        }
        long followers =
                role.getLeaderInfo().getFollowerInfoList().stream()
                        .filter(follower -> follower.getLastRpcElapsedTimeMs() < limitMillis)
                        .count();
        return 1 + followers > voterCount / 2;
    }

    private void setTimeoutMax(RaftServer.Division group, Duration max) {
        try {
            timeoutMax.set(group.properties(), RaftSettings.millis(max));
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("cannot change the election timeout of " + group, e);
        }
    }

    private static Field timeoutMaxField() {
        try {
            Field field =
                    Class.forName("org.apache.ratis.server.impl.DivisionPropertiesImpl")
                            .getDeclaredField("rpcTimeoutMax");
            field.setAccessible(true);
            return field;
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(
                    "this Ratis version stores its timeouts differently", e);
        }
    }
}
