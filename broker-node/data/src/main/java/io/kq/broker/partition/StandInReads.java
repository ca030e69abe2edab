package io.kq.broker.partition;

import io.kq.broker.partition.core.follower.FollowerState;
import io.kq.broker.partition.follower.FollowerConsumers;
import io.kq.broker.partition.follower.PartitionFollower;
import io.kq.log.PartitionLog;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Serves consumers from one replica in the leader's place, either as an in-sync follower (KIP-392)
 * or as a stale replica, which is one without controller contact. While there are no such
 * consumers, it costs each replication step only one volatile read.
 *
 * <p>Any thread may call it. Its monitor is never held together with a partition's lock or while
 * consumers are woken.
 */
final class StandInReads implements FollowerConsumers {

    /**
     * After this many ticks without a consumer, the leader stops sending high watermarks at once.
     */
    private static final int IDLE_TICKS_MAX = 20;

    /** A {@link ReadReplica} lasts for as long as all of these stay the same. */
    private record Role(ReadSource source, int leaderEpoch, PartitionLog log) {}

    private record Servable(Role role, long end, long leaderHighWatermark) {}

    private record Served(Role role, ReadReplica replica) {}

    private final HostedPartition hosted;
    private volatile boolean inIsr;
    private volatile boolean controllerLost;

    /** Written under the monitor. */
    private volatile @Nullable Served served;

    /** The watermarks when consumers were last woken. Guarded by this. */
    private @Nullable Watermarks published;

    /** Guarded by this. */
    private int idleTicks;

    StandInReads(HostedPartition hosted) {
        this.hosted = hosted;
    }

    void setInIsr(boolean member) {
        inIsr = member;
        refresh();
    }

    void setControllerLost(boolean lost) {
        controllerLost = lost;
        refresh();
    }

    /** The replica, if it can serve consumers as {@code source} now. */
    @Nullable ReadReplica open(ReadSource source) {
        Served opened;
        synchronized (this) {
            opened = served == null ? begin(source) : served;
            idleTicks = 0;
        }
        // A replication step that ran before `served` was set has not refreshed the watermarks.
        refresh();
        return opened != null && opened.equals(served) && opened.role().source() == source
                ? opened.replica()
                : null;
    }

    private @Nullable Served begin(ReadSource source) {
        Servable readable = readable();
        if (readable == null || readable.role().source() != source) {
            return null;
        }
        Role role = readable.role();
        LeaderLog reads =
                LeaderLog.standingIn(hosted.name(), role.leaderEpoch(), role.log(), source);
        reads.setTier(hosted.tier());
        served = new Served(role, new ReadReplica(hosted.name(), role.leaderEpoch(), reads));
        published = null;
        return served;
    }

    @Override
    public boolean exist() {
        return served != null;
    }

    @Override
    public void refresh() {
        if (served != null) {
            update().run();
        }
    }

    /** Counts the ticks without a consumer, and ends the reads after too many. */
    void tick() {
        Served current = served;
        if (current != null) {
            synchronized (this) {
                idleTicks = current.replica().isWatched() ? 0 : idleTicks + 1;
            }
            refresh();
        }
    }

    /** Publishes what may be read now, or ends the reads. The result notifies the watchers. */
    private synchronized Runnable update() {
        Served current = served;
        if (current == null) {
            return () -> {};
        }
        ReadReplica replica = current.replica();
        Servable readable = readable();
        if (readable == null
                || !readable.role().equals(current.role())
                || idleTicks > IDLE_TICKS_MAX) {
            RejectedException reason =
                    new RejectedException(
                            ErrorCode.NOT_LEADER,
                            "this replica no longer serves "
                                    + hosted.name()
                                    + " in the leader's place");
            List<PartitionWatcher> watchers = replica.end(reason);
            served = null;
            return () -> watchers.forEach(watcher -> watcher.onResigned(reason));
        }
        replica.setLeaderHighWatermark(readable.leaderHighWatermark());
        replica.reads().publish(readable.end(), true, replica.source() == ReadSource.STALE);
        Watermarks before = published;
        published = replica.reads().watermarks();
        return published.equals(before) ? () -> {} : replica::wake;
    }

    private @Nullable Servable readable() {
        PartitionLeader leader = hosted.leader();
        if (leader != null) {
            return asLeader(leader);
        }
        PartitionFollower follower = hosted.follower();
        return follower == null ? null : asFollower(follower);
    }

    /**
     * A new leader hides its high watermark until it reaches the start of its epoch (rule 15),
     * which may take until the quorum is back. Meanwhile it serves as a stale replica.
     */
    private @Nullable Servable asLeader(PartitionLeader leader) {
        PartitionLog log = hosted.log().orElse(null);
        if (log == null || !controllerLost || leader.reads().readableEnd() >= 0) {
            return null;
        }
        long end = leader.reads().highWatermark();
        return new Servable(new Role(ReadSource.STALE, leader.leaderEpoch(), log), end, end);
    }

    private @Nullable Servable asFollower(PartitionFollower follower) {
        FollowerState state = follower.lastState();
        long end = PartitionFollower.readableEnd(state);
        boolean subscribed = state.phase() == FollowerState.Phase.FOLLOWING;
        boolean serves = subscribed ? inIsr && !controllerLost : controllerLost;
        if (end < 0 || !serves) {
            return null;
        }
        ReadSource source = subscribed ? ReadSource.FOLLOWER : ReadSource.STALE;
        return new Servable(
                new Role(source, state.leader().leaderEpoch(), follower.log()),
                end,
                state.watermark().told());
    }
}
