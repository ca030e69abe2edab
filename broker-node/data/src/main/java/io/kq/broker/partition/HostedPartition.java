package io.kq.broker.partition;

import io.kq.broker.partition.core.follower.FollowedLeader;
import io.kq.broker.partition.core.follower.LogEnds;
import io.kq.broker.partition.core.leader.IsrView;
import io.kq.broker.partition.core.leader.LeaderCore;
import io.kq.broker.partition.core.leader.LeaderState;
import io.kq.broker.partition.core.leader.LeaderTerm;
import io.kq.broker.partition.core.memory.CheckpointEntry;
import io.kq.broker.partition.core.role.ReplicaState;
import io.kq.broker.partition.core.role.RoleChange;
import io.kq.broker.partition.core.role.RoleChange.Activity;
import io.kq.broker.partition.follower.LeaderLinks;
import io.kq.broker.partition.follower.PartitionFollower;
import io.kq.broker.partition.follower.ReplicaIo;
import io.kq.broker.partition.isr.Proposals;
import io.kq.log.DisplacedRecords;
import io.kq.log.LogConfig;
import io.kq.log.LogConfig.Flush;
import io.kq.log.PartitionLog;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.PartitionImage;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import io.kq.protocol.history.History;
import io.kq.runtime.Clock;
import io.kq.runtime.EventLoop;
import io.kq.runtime.Invariant;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One replica on this node: its log, and its {@link PartitionLeader} or {@link PartitionFollower}.
 * It executes the role changes that {@link RoleChange} decides.
 *
 * <p>Blocking disk I/O, such as opening or truncating the log, runs on other threads, one task at a
 * time. After each task the {@link PartitionRegistry} calls {@link #takeRole} again, so a role
 * change proceeds in steps.
 *
 * <p>Only the registry's event loop modifies it; {@link #close} and {@link #updateCheckpointEntry}
 * also run after that loop has ended. Getters such as {@link #leader} may be called from any
 * thread.
 *
 * <p>Invariants: it never leads and follows at once, and leads only in the epoch in which the image
 * elects this node (invariant R16 in docs/internals/invariants.md).
 */
final class HostedPartition {

    private static final Logger LOGGER = LoggerFactory.getLogger(HostedPartition.class);
    private static final Duration REFETCH_INTERVAL = Duration.ofHours(1);

    private final TopicPartition name;
    private final Services context;

    /** Completes when all queued disk I/O has finished. New work is chained to it. */
    private CompletableFuture<?> pendingIo;

    /** Null until it is open. */
    private volatile @Nullable PartitionLog log;

    private volatile Flush flush = Flush.OS;

    /** Whether the topic was compacted when the log was opened. */
    private boolean compacted;

    /** The state as of the last role change or checkpoint. {@link #state()} is current. */
    private volatile ReplicaState savedState;

    /** Makes the durable writes that must precede leading. */
    private final LeaderPreparation preparation;

    /** The partition's records in the object store, if it has any. */
    private final PartitionTier tier;

    /** Before this replica leads, makes its log agree with the records in the object store. */
    private final TierAlignment tierAlignment;

    /** Marks the records that the log receives before the object store has been checked. */
    private final StartConfirmation startConfirmation;

    private volatile int leaderEpoch = -1;

    /** Null while this node does not follow. */
    private volatile @Nullable PartitionFollower follower;

    /** Whether the log failed to open, is damaged, or has hit a bug. */
    private volatile boolean failed;

    /** Whether the failure was a bug. The replica then stays out of service until a restart. */
    private volatile boolean stoppedByBug;

    private long nextRefetchNanos;
    private final FailureReport failureReport;

    private volatile @Nullable PartitionLeader leader;
    private volatile RejectedException unavailable;
    private final StandInReads standIn = new StandInReads(this);

    /**
     * The node's services that leaders and followers use.
     *
     * @param leaders the replication streams to other nodes
     * @param core the leaders' state machine
     */
    record Services(
            int nodeId,
            Clock clock,
            EventLoop timers,
            LeaderLinks leaders,
            Proposals proposals,
            LeaderCore core) {}

    /**
     * Creates a replica without an open log. Its disk I/O starts when {@code pendingIo} completes.
     */
    HostedPartition(
            TopicPartition name,
            Services context,
            CompletableFuture<?> pendingIo,
            CheckpointEntry checkpointed,
            PartitionTier tier) {
        this.savedState = ReplicaState.of(checkpointed);
        this.name = name;
        this.context = context;
        this.pendingIo = pendingIo;
        this.nextRefetchNanos = context.clock().nanoTime();
        this.preparation = new LeaderPreparation(name, context.timers(), context.proposals());
        this.tier = tier;
        this.failureReport = new FailureReport(name, context.leaders(), context.timers());
        this.startConfirmation = new StartConfirmation(name, tier);
        this.tierAlignment =
                new TierAlignment(
                        name, tier, context.timers(), this::onLogRestarted, startConfirmation);
        this.unavailable = notReady("is opening its log of ");
    }

    private void checkOnLoop() {
        Invariant.checkOnLoop(context.timers(), name);
    }

    private RejectedException notReady(String status) {
        return new RejectedException(
                ErrorCode.NOT_READY, "node " + context.nodeId() + " " + status + name);
    }

    TopicPartition name() {
        return name;
    }

    /** The leader epoch in the last image that gave it a role, or -1. Any thread. */
    int leaderEpoch() {
        return leaderEpoch;
    }

    void setLeaderEpoch(int epoch) {
        checkOnLoop();
        leaderEpoch = epoch;
        preparation.setLeaderEpoch(epoch);
        tierAlignment.setLeaderEpoch(epoch);
    }

    PartitionTier tier() {
        return tier;
    }

    StartConfirmation startConfirmation() {
        return startConfirmation;
    }

    /** Whether its log is being truncated or replaced. Any thread. */
    boolean isChangingLog() {
        PartitionFollower following = follower;
        return tierAlignment.isRestarting() || (following != null && following.isChangingFiles());
    }

    private void onLogRestarted(PartitionLog newLog) {
        checkOnLoop();
        log = newLog;
        savedState = savedState.withoutLog();
    }

    /** The leader, if this node leads now. Any thread. */
    @Nullable PartitionLeader leader() {
        return leader;
    }

    /** Null while this node does not follow. Any thread. */
    @Nullable PartitionFollower follower() {
        return follower;
    }

    /**
     * The reads that this replica serves in the leader's place, as an in-sync follower or without
     * controller contact. Any thread.
     */
    StandInReads standIn() {
        return standIn;
    }

    /** The error for requests while {@link #leader} is null. Any thread. */
    RejectedException unavailable() {
        return unavailable;
    }

    /** Completes when the disk I/O that was queued so far has finished. */
    CompletableFuture<?> pendingIo() {
        return pendingIo;
    }

    /**
     * Makes later disk I/O wait for {@code done}, which the caller has chained to {@link
     * #pendingIo()}.
     */
    void setPendingIo(CompletableFuture<?> done) {
        checkOnLoop();
        pendingIo = done;
    }

    /** Records that the log is open, possibly after attempts that failed on a full disk. */
    void opened(PartitionLog opened, LogConfig config) {
        checkOnLoop();
        log = opened;
        failed = false;
        failureReport.end();
        flush = config.flush();
        compacted = config.compacted();
        unavailable = notReady("is becoming the leader of ");
    }

    /** The replica's state, including the current role's high watermark. Any thread. */
    ReplicaState state() {
        PartitionLeader leading = leader;
        PartitionFollower following = follower;
        if (leading != null) {
            return savedState.leading(leading.leaderEpoch(), leading.reads().highWatermark());
        }
        return following == null ? savedState : savedState.following(following.state());
    }

    /**
     * Updates and returns the replica's entry in the replication checkpoint file: its high
     * watermark, and the outages of other replicas that it has seen.
     */
    CheckpointEntry updateCheckpointEntry(
            int nodeId, PartitionImage partition, MetadataImage image) {
        log().ifPresent(open ->
                savedState = state().checkpointed(nodeId, open.logEndOffset(), partition, image));
        return state().remembered();
    }

    /** Whether the topic has {@code flush=fsync}. Any thread. */
    boolean syncsEachWrite() {
        return flush == Flush.FSYNC;
    }

    /** Marks the replica as failed. Requests get {@code reason}. */
    void openFailed(RejectedException reason) {
        checkOnLoop();
        unavailable = reason;
        failed = true;
    }

    /** Whether its log is unusable, so that it neither leads nor follows. */
    boolean hasFailed() {
        return failed;
    }

    /**
     * Whether the log is opening, open or out of service. HALTED means that following the leader
     * would truncate committed records, and STOPPED that the replica has hit a bug. Any thread.
     */
    ReplicaCondition condition() {
        PartitionFollower following = follower;
        if (following != null && following.isHalted()) {
            return ReplicaCondition.HALTED;
        }
        if (failed) {
            return stoppedByBug ? ReplicaCondition.STOPPED : ReplicaCondition.FAILED;
        }
        return log().isPresent() ? ReplicaCondition.OPEN : ReplicaCondition.OPENING;
    }

    /** Reports this replica's failure to its leader. */
    FailureReport failureReport() {
        return failureReport;
    }

    /**
     * Resets a failed replica so that its log can be fetched again. This happens at most once per
     * {@link #REFETCH_INTERVAL}, since a failure that soon recurs is not caused by the log, and
     * never after a bug has stopped the replica.
     *
     * @return whether it was reset
     */
    boolean tryResetForRefetch() {
        if (stoppedByBug || context.clock().nanoTime() - nextRefetchNanos < 0) {
            return false;
        }
        nextRefetchNanos = context.clock().nanoTime() + REFETCH_INTERVAL.toNanos();
        savedState = savedState.withoutLog();
        failed = false;
        failureReport.end();
        unavailable = notReady("is opening its log of ");
        return true;
    }

    /**
     * Fails the replica if a read has found its log damaged. A leader instead keeps serving the
     * intact records until another replica leads. A replica that has hit a bug, which trips its
     * log's breaker, stops at once in any role, and keeps its files.
     */
    void checkDamage() {
        PartitionLog opened = log().orElse(null);
        if (opened == null) {
            return;
        }
        if (opened.breaker().isTripped()) {
            stoppedByBug = true;
            opened.breaker().reason().ifPresent(this::fail);
        } else if (leader == null) {
            opened.damage()
                    .filter(damage -> !isChangingLog())
                    .ifPresent(damage -> fail(damage.refusal()));
        }
    }

    private void fail(RejectedException reason) {
        close(reason);
        savedState = state();
        follower = null;
        log = null;
        openFailed(reason);
    }

    /** Applies the topic's current configs to the log and to the role. */
    void configure(LogConfig config) {
        checkOnLoop();
        PartitionLog opened = log().orElse(null);
        if (opened == null) {
            return;
        }
        opened.configure(config);
        boolean flushChanged = flush != config.flush();
        flush = config.flush();
        if (leader != null && flushChanged) {
            leader.flushChanged(flush == Flush.FSYNC);
        }
        if (follower != null) {
            follower.flushChanged(flush == Flush.FSYNC);
        }
    }

    /**
     * Moves the replica towards the role that the image gives it. If disk I/O must finish first,
     * this returns early, and the registry calls it again afterwards.
     *
     * @param notLeader the error for requests while this replica does not lead
     */
    void takeRole(
            PartitionImage partition,
            Supplier<IsrView> isr,
            ReplicaIo io,
            RejectedException notLeader,
            int metadataVersion) {
        checkOnLoop();
        boolean again = true;
        while (again) {
            PartitionLog opened = log().orElse(null);
            if (opened == null || !startConfirmation.tryRecord(opened, io)) {
                return;
            }
            LogEnds ends = PartitionFollower.endsOf(opened);
            savedState = savedState.resumed(ends, partition.history());
            FollowedLeader leaderToFollow = RoleChange.leaderToFollow(context.nodeId(), partition);
            RoleChange change =
                    RoleChange.next(
                            context.nodeId(),
                            partition,
                            activity(),
                            savedState,
                            ends,
                            metadataVersion);
            again =
                    switch (change) {
                        case RESIGN -> {
                            resign(notLeader);
                            yield true;
                        }
                        case FOLLOW -> {
                            unavailable = notLeader;
                            tierAlignment.checkStoreAsFollower();
                            followerOf(opened, io).follow(leaderToFollow);
                            yield false;
                        }
                        case STOP_FOLLOWING ->
                                stopFollowing(followerOf(opened, io), leaderToFollow);
                        case WAIT -> false;
                        case ALIGN_WITH_TIER -> {
                            unavailable = notReady("is becoming the leader of ");
                            tierAlignment.begin(opened, io);
                            yield false;
                        }
                        case SAVE_HISTORY_MARK -> {
                            unavailable = notReady("is becoming the leader of ");
                            savedState = savedState.triedMark(partition.leaderEpoch());
                            preparation.saveMark(opened.history(), io);
                            yield false;
                        }
                        case ANNOUNCE_LATE_COMMIT -> {
                            preparation.announce(
                                    RoleChange.lateCommit(
                                            opened.partition(), partition.leaderEpoch(), isr.get()),
                                    io);
                            yield false;
                        }
                        case LEAD, KEEP_LEADING -> {
                            lead(opened, partition, isr.get());
                            yield false;
                        }
                    };
        }
    }

    private Activity activity() {
        return new Activity(
                leader == null ? -1 : leader.leaderEpoch(),
                follower != null,
                preparation.isMarking() || tierAlignment.isRestarting(),
                tierAlignment.isNeeded());
    }

    private void lead(PartitionLog opened, PartitionImage partition, IsrView isr) {
        Invariant.check(follower == null, "a follower would lead %s", name);
        Invariant.checkEqual(
                partition.leader(), context.nodeId(), "elected node == this node", name);
        PartitionLeader current = leader;
        if (current == null) {
            tierAlignment.end();
            current = createLeader(opened, partition.leaderEpoch(), partition.history(), isr);
            current.reads().setTier(tier);
            current.setWriteBlock(tierAlignment.writeBlock());
            LOGGER.info(
                    "Became leader partition={} leaderEpoch={} logEndOffset={}",
                    name,
                    partition.leaderEpoch(),
                    opened.logEndOffset());
        }
        Invariant.checkEqual(
                current.leaderEpoch(), partition.leaderEpoch(), "led epoch == elected epoch", name);
        current.isrChanged(isr);
        current.makeDurable();
        leader = current;
    }

    /** Drops the follower. Returns false if it is still changing its log. */
    private boolean stopFollowing(PartitionFollower following, FollowedLeader nobody) {
        following.follow(nobody);
        if (following.isChangingFiles()) {
            return false;
        }
        savedState = state();
        log = following.log();
        follower = null;
        return true;
    }

    private PartitionFollower followerOf(PartitionLog opened, ReplicaIo io) {
        Invariant.check(leader == null, "a leader would follow %s", name);
        PartitionFollower following = follower;
        if (following == null) {
            following =
                    new PartitionFollower(
                            name,
                            opened,
                            savedState.asFollower(
                                    PartitionFollower.endsOf(opened), flush == Flush.FSYNC),
                            context.leaders(),
                            io,
                            context.clock(),
                            context.timers());
            following.serve(standIn);
            follower = following;
        }
        return following;
    }

    /** Runs the periodic checks of the current role. */
    void tick() {
        if (leader != null) {
            leader.tick();
        } else if (follower != null) {
            follower.tick();
        }
        standIn.tick();
    }

    /** Tells the replica whether this node has had no controller contact for a session timeout. */
    void updateControllerLost(boolean lost) {
        if (leader != null) {
            leader.updateControllerLost(lost);
        }
        standIn.setControllerLost(lost);
    }

    /** The log, which a follower may have replaced. Empty unless it is open. Any thread. */
    Optional<PartitionLog> log() {
        PartitionFollower following = follower;
        return Optional.ofNullable(following == null ? log : following.log());
    }

    private PartitionLeader createLeader(
            PartitionLog opened, int epoch, History history, IsrView isr) {
        if (isr.replicas().size() == 1 && !compacted) {
            DisplacedRecords.restore(opened, epoch, context.clock().epochMillis());
        }
        LeaderTerm term =
                new LeaderTerm(
                        context.nodeId(), epoch, opened.logEndOffset(), flush == Flush.FSYNC);
        LeaderState state =
                savedState.asLeader(
                        term,
                        PartitionFollower.endsOf(opened),
                        history,
                        isr,
                        context.clock().nanoTime());
        return new PartitionLeader(
                name,
                opened,
                context.core(),
                state,
                context.proposals(),
                context.clock(),
                context.timers());
    }

    /** Ends the current role, because the replica is removed or has failed, or the node stops. */
    void close(RejectedException reason) {
        resign(reason);
        failureReport.end();
        PartitionFollower following = follower;
        if (following != null) {
            following.close();
        }
    }

    /** Ends the leadership, if there is one. */
    void resign(RejectedException reason) {
        PartitionLeader current = leader;
        if (current != null) {
            leader = null;
            current.resign(reason);
            standIn.refresh();
            savedState = savedState.leading(current.leaderEpoch(), current.reads().highWatermark());
            LOGGER.info(
                    "Resigned partition={} leaderEpoch={} reason={}",
                    name,
                    current.leaderEpoch(),
                    reason.code());
        }
    }
}
