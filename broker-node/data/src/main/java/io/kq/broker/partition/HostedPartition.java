package io.kq.broker.partition;

import io.kq.broker.partition.core.follower.FollowedLeader;
import io.kq.broker.partition.core.follower.LogEnds;
import io.kq.broker.partition.core.leader.IsrView;
import io.kq.broker.partition.core.leader.LeaderCore;
import io.kq.broker.partition.core.leader.LeaderState;
import io.kq.broker.partition.core.leader.LeaderTerm;
import io.kq.broker.partition.core.memory.ReplicaMemory;
import io.kq.broker.partition.core.role.ReplicaState;
import io.kq.broker.partition.core.role.RoleChange;
import io.kq.broker.partition.core.role.RoleChange.Activity;
import io.kq.broker.partition.follower.FollowerFiles;
import io.kq.broker.partition.follower.LeaderLinks;
import io.kq.broker.partition.follower.PartitionFollower;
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
 * One replica that this node stores, and the role it has. Changed on the registry's loop only;
 * {@link #leader} and {@link #unavailable} are for any thread.
 *
 * <p>Invariants: it never leads and follows at once, and leads only in the epoch in which the image
 * elects this node (R16). {@link #close} and {@link #remember} also run after the loop has ended.
 */
final class HostedPartition {

    private static final Logger LOGGER = LoggerFactory.getLogger(HostedPartition.class);
    private static final Duration REFETCH_INTERVAL = Duration.ofHours(1);

    private final TopicPartition name;
    private final Surroundings around;

    /** Done when no blocking work on this partition's files is under way: the next follows it. */
    private CompletableFuture<?> files;

    /** Null until it is open. */
    private volatile @Nullable PartitionLog log;

    private volatile Flush flush = Flush.OS;

    /** Whether the topic was compacted when the log was opened. */
    private boolean compacted;

    /** As of the last change of roles or checkpoint; see {@link #state()}. */
    private volatile ReplicaState carried;

    private final LeaderPreparation preparation;
    private final PartitionTier tier;
    private final TierAlignment alignment;

    private volatile int leaderEpoch = -1;

    /** Null while this node does not follow. */
    private volatile @Nullable PartitionFollower follower;

    private volatile boolean failed;
    private volatile boolean stopped;
    private long nextRefetchNanos;
    private final FailureReport report;

    private volatile @Nullable PartitionLeader leader;
    private volatile RejectedException unavailable;
    private final StandInReads standIn = new StandInReads(this);

    /**
     * What roles need of the node.
     *
     * @param leaders ways to the leaders of what is followed
     * @param core how leaders judge their followers
     */
    record Surroundings(
            int nodeId,
            Clock clock,
            EventLoop timers,
            LeaderLinks leaders,
            Proposals proposals,
            LeaderCore core) {}

    /** Not open yet; its first work on files follows what {@code files} stands for. */
    HostedPartition(
            TopicPartition name,
            Surroundings around,
            CompletableFuture<?> files,
            ReplicaMemory memory,
            PartitionTier tier) {
        this.carried = ReplicaState.of(memory);
        this.name = name;
        this.around = around;
        this.files = files;
        this.nextRefetchNanos = around.clock().nanoTime();
        this.preparation = new LeaderPreparation(name, around.timers(), around.proposals());
        this.tier = tier;
        this.report = new FailureReport(name, around.leaders(), around.timers());
        this.alignment = new TierAlignment(name, tier, around.timers(), this::restarted);
        this.unavailable = notReady("is opening its log of ");
    }

    private void checkOnLoop() {
        Invariant.checkOnLoop(around.timers(), name);
    }

    private RejectedException notReady(String what) {
        return new RejectedException(
                ErrorCode.NOT_READY, "node " + around.nodeId() + " " + what + name);
    }

    TopicPartition name() {
        return name;
    }

    /** Of the newest image that has given it a role, or -1. Any thread. */
    int leaderEpoch() {
        return leaderEpoch;
    }

    void setLeaderEpoch(int epoch) {
        checkOnLoop();
        leaderEpoch = epoch;
        preparation.setLeaderEpoch(epoch);
        alignment.setLeaderEpoch(epoch);
    }

    PartitionTier tier() {
        return tier;
    }

    /** Whether its log is being truncated or replaced. Any thread. */
    boolean isChangingLog() {
        PartitionFollower following = follower;
        return alignment.isRestarting() || (following != null && following.isCutting());
    }

    private void restarted(PartitionLog begun) {
        checkOnLoop();
        log = begun;
        carried = carried.withoutLog();
    }

    /** The leader, if this node leads now. Any thread. */
    @Nullable PartitionLeader leader() {
        return leader;
    }

    /** Null while this node does not follow. Any thread. */
    @Nullable PartitionFollower follower() {
        return follower;
    }

    /** Its reads in the leader's place. Any thread. */
    StandInReads standIn() {
        return standIn;
    }

    /** Why nobody leads here. Any thread. */
    RejectedException unavailable() {
        return unavailable;
    }

    /** Runs {@code next} when the work on the files that was asked for before is done. */
    CompletableFuture<?> files() {
        return files;
    }

    void filesBusyUntil(CompletableFuture<?> done) {
        checkOnLoop();
        files = done;
    }

    /** Its log is open, perhaps after attempts that a full disk refused. */
    void opened(PartitionLog opened, LogConfig config) {
        checkOnLoop();
        log = opened;
        failed = false;
        report.end();
        flush = config.flush();
        compacted = config.compacted();
        unavailable = notReady("is becoming the leader of ");
    }

    /** With what its present role knows. Any thread. */
    ReplicaState state() {
        PartitionLeader leading = leader;
        PartitionFollower following = follower;
        if (leading != null) {
            return carried.leading(leading.leaderEpoch(), leading.reads().highWatermark());
        }
        return following == null ? carried : carried.following(following.state());
    }

    /** Brings its memory up to date for a checkpoint. */
    ReplicaMemory remember(int nodeId, PartitionImage partition, MetadataImage image) {
        log().ifPresent(
                        open ->
                                carried =
                                        state().checkpointed(
                                                        nodeId,
                                                        open.logEndOffset(),
                                                        partition,
                                                        image));
        return state().remembered();
    }

    /** Whether the topic has {@code flush=fsync}. Any thread. */
    boolean syncsEachWrite() {
        return flush == Flush.FSYNC;
    }

    /** Its log cannot be had. */
    void openFailed(RejectedException reason) {
        checkOnLoop();
        unavailable = reason;
        failed = true;
    }

    /** Whether its log cannot be had: it neither leads nor follows. */
    boolean hasFailed() {
        return failed;
    }

    /** Any thread. */
    ReplicaCondition condition() {
        PartitionFollower following = follower;
        if (following != null && following.isHalted()) {
            return ReplicaCondition.HALTED;
        }
        if (failed) {
            return stopped ? ReplicaCondition.STOPPED : ReplicaCondition.FAILED;
        }
        return log().isPresent() ? ReplicaCondition.OPEN : ReplicaCondition.OPENING;
    }

    /** Tells a leader that counts on this replica that its log cannot be had. */
    FailureReport failureReport() {
        return report;
    }

    /**
     * Gives up its log to fetch it anew; seldom, since what soon fails again is not the log.
     *
     * @return whether it does
     */
    boolean mayBeginAnew() {
        if (stopped || around.clock().nanoTime() - nextRefetchNanos < 0) {
            return false;
        }
        nextRefetchNanos = around.clock().nanoTime() + REFETCH_INTERVAL.toNanos();
        carried = carried.withoutLog();
        failed = false;
        report.end();
        unavailable = notReady("is opening its log of ");
        return true;
    }

    /**
     * What was read turned out to be damaged: a replica that does not lead is as one that could not
     * be opened. One that leads goes on with what is whole, until another one leads. A replica
     * whose breaker has tripped stops at once in any role, and keeps its files.
     */
    void checkDamage() {
        PartitionLog opened = log().orElse(null);
        if (opened == null) {
            return;
        }
        if (opened.breaker().isTripped()) {
            stopped = true;
            opened.breaker().reason().ifPresent(this::fail);
        } else if (leader == null) {
            opened.damage()
                    .filter(damage -> !isChangingLog())
                    .ifPresent(damage -> fail(damage.refusal()));
        }
    }

    private void fail(RejectedException reason) {
        close(reason);
        carried = state();
        follower = null;
        log = null;
        openFailed(reason);
    }

    /** New settings of the topic, which hold from now on. */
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
     * Moves towards the role that the image gives it. Work on {@code roleFiles} may have to end
     * first; the registry then calls again.
     *
     * @param elsewhere for the requests that it does not serve
     */
    void takeRole(
            PartitionImage partition,
            Supplier<IsrView> isr,
            FollowerFiles roleFiles,
            RejectedException elsewhere,
            int metadataVersion) {
        checkOnLoop();
        boolean again = true;
        while (again) {
            PartitionLog opened = log().orElse(null);
            if (opened == null) {
                return;
            }
            LogEnds ends = PartitionFollower.endsOf(opened);
            carried = carried.resumed(ends, partition.history());
            FollowedLeader whom = RoleChange.leaderToFollow(around.nodeId(), partition);
            RoleChange change =
                    RoleChange.next(
                            around.nodeId(), partition, activity(), carried, ends, metadataVersion);
            again =
                    switch (change) {
                        case RESIGN -> {
                            resign(elsewhere);
                            yield true;
                        }
                        case FOLLOW -> {
                            unavailable = elsewhere;
                            followerOf(opened, roleFiles).follow(whom);
                            yield false;
                        }
                        case STOP_FOLLOWING -> stopFollowing(followerOf(opened, roleFiles), whom);
                        case WAIT -> false;
                        case ALIGN_WITH_TIER -> {
                            unavailable = notReady("is becoming the leader of ");
                            alignment.begin(opened, roleFiles);
                            yield false;
                        }
                        case SAVE_MARK -> {
                            unavailable = notReady("is becoming the leader of ");
                            carried = carried.triedMark(partition.leaderEpoch());
                            preparation.saveMark(opened.history(), roleFiles);
                            yield false;
                        }
                        case ANNOUNCE_LATE_COMMIT -> {
                            preparation.announce(
                                    RoleChange.lateCommit(
                                            opened.partition(), partition.leaderEpoch(), isr.get()),
                                    roleFiles);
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
                preparation.isMarking() || alignment.isRestarting(),
                alignment.isNeeded());
    }

    private void lead(PartitionLog opened, PartitionImage partition, IsrView isr) {
        Invariant.check(follower == null, "a follower would lead %s", name);
        Invariant.checkEqual(
                partition.leader(), around.nodeId(), "elected node == this node", name);
        PartitionLeader current = leader;
        if (current == null) {
            alignment.end();
            current = elected(opened, partition.leaderEpoch(), partition.history(), isr);
            current.reads().setTier(tier);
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

    /** False while the follower's files are being changed. */
    private boolean stopFollowing(PartitionFollower following, FollowedLeader nobody) {
        following.follow(nobody);
        if (following.isCutting()) {
            return false;
        }
        carried = state();
        log = following.log();
        follower = null;
        return true;
    }

    private PartitionFollower followerOf(PartitionLog opened, FollowerFiles roleFiles) {
        Invariant.check(leader == null, "a leader would follow %s", name);
        PartitionFollower following = follower;
        if (following == null) {
            following =
                    new PartitionFollower(
                            name,
                            opened,
                            carried.asFollower(
                                    PartitionFollower.endsOf(opened), flush == Flush.FSYNC),
                            around.leaders(),
                            roleFiles,
                            around.clock(),
                            around.timers());
            following.serve(standIn);
            follower = following;
        }
        return following;
    }

    /** Time has passed. */
    void tick() {
        if (leader != null) {
            leader.tick();
        } else if (follower != null) {
            follower.tick();
        }
        standIn.tick();
    }

    /** Whether a controller has answered within a session's length. */
    void controllerReach(boolean lost) {
        if (leader != null) {
            leader.controllerReach(lost);
        }
        standIn.setControllerLost(lost);
    }

    /** Where its log ends; empty while that is not known. Any thread. */
    Optional<PartitionLog> log() {
        PartitionFollower following = follower;
        return Optional.ofNullable(following == null ? log : following.log());
    }

    private PartitionLeader elected(PartitionLog opened, int epoch, History history, IsrView isr) {
        if (isr.replicas().size() == 1 && !compacted) {
            DisplacedRecords.restore(opened, epoch, around.clock().epochMillis());
        }
        LeaderTerm term =
                new LeaderTerm(around.nodeId(), epoch, opened.logEndOffset(), flush == Flush.FSYNC);
        LeaderState state =
                carried.asLeader(
                        term,
                        PartitionFollower.endsOf(opened),
                        history,
                        isr,
                        around.clock().nanoTime());
        return new PartitionLeader(
                name,
                opened,
                around.core(),
                state,
                around.proposals(),
                around.clock(),
                around.timers());
    }

    /** The node stops: ends the role. */
    void close(RejectedException reason) {
        resign(reason);
        report.end();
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
            carried = carried.leading(current.leaderEpoch(), current.reads().highWatermark());
            LOGGER.info(
                    "Resigned partition={} leaderEpoch={} reason={}",
                    name,
                    current.leaderEpoch(),
                    reason.code());
        }
    }
}
