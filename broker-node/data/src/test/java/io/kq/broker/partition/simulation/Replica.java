package io.kq.broker.partition.simulation;

import io.kq.broker.partition.core.follower.FollowedLeader;
import io.kq.broker.partition.core.follower.FollowerCore;
import io.kq.broker.partition.core.follower.FollowerInput;
import io.kq.broker.partition.core.follower.FollowerState;
import io.kq.broker.partition.core.follower.KnownWatermark;
import io.kq.broker.partition.core.leader.IsrProposal.Outcome;
import io.kq.broker.partition.core.leader.LeaderCore;
import io.kq.broker.partition.core.leader.LeaderInput;
import io.kq.broker.partition.core.leader.LeaderState;
import io.kq.broker.partition.core.leader.LeaderTerm;
import io.kq.broker.partition.core.leader.Refusal;
import io.kq.broker.partition.core.memory.CheckpointEntry;
import io.kq.broker.partition.core.role.ReplicaState;
import io.kq.broker.partition.core.role.RoleChange;
import io.kq.broker.partition.core.role.RoleChange.Activity;
import io.kq.broker.partition.core.role.TierMatch;
import io.kq.broker.partition.simulation.Message.Refused;
import io.kq.broker.partition.simulation.Message.Subscribe;
import io.kq.metadata.decision.ReplicaReport;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.PartitionImage;
import io.kq.protocol.history.HistoryMark;
import io.kq.protocol.tier.TierPointer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One partition on one running process, in the role that the image gives it: the thin shell around
 * the deciding code, on a list instead of files. Lives as long as the process; its log outlives it.
 */
public final class Replica {

    /** The deciding code, with the policies of this cluster. */
    public record Cores(LeaderCore leader, FollowerCore follower, boolean fsync, Rules shell) {}

    private final int nodeId;
    private final int partition;
    private final Cores cores;
    private final ReplicaLog log;
    private final ReplicaPorts ports;

    /** Producers that wait, in the order of the log. */
    private final List<Waiting> waiting = new ArrayList<>();

    private @Nullable Leading leading;
    private @Nullable Following following;

    private ReplicaState carried;
    private boolean marking;
    private boolean aligning;
    private int alignedIn = -1;

    /** The partition epoch of the late commit that it has announced, or -1. */
    private int announcedAt = -1;

    /** What the image showed last. */
    private @Nullable PartitionView shown;

    public Replica(
            int nodeId,
            int partition,
            Cores cores,
            ReplicaLog log,
            ReplicaPorts ports,
            CheckpointEntry saved) {
        this.nodeId = nodeId;
        this.partition = partition;
        this.cores = cores;
        this.log = log;
        this.ports = ports;
        this.carried = ReplicaState.of(saved);
    }

    /** The same on a copy of the log, among others. */
    public Replica copy(ReplicaLog copied, ReplicaPorts others) {
        Replica copy = new Replica(nodeId, partition, cores, copied, others, CheckpointEntry.NONE);
        copy.waiting.addAll(waiting);
        copy.leading = leading == null ? null : leading.copy(copy);
        copy.following = following == null ? null : following.copy(copy);
        copy.carried = carried;
        copy.marking = marking;
        copy.shown = shown;
        return copy;
    }

    public int nodeId() {
        return nodeId;
    }

    public int partition() {
        return partition;
    }

    public ReplicaLog log() {
        return log;
    }

    public boolean fsync() {
        return cores.fsync();
    }

    ReplicaPorts ports() {
        return ports;
    }

    List<Waiting> waiting() {
        return waiting;
    }

    /** Where this node leads; null: it does not. */
    public @Nullable Leading leading() {
        return leading;
    }

    public @Nullable Following following() {
        return following;
    }

    /** Of the epoch that this node leads in; -1: it does not lead. */
    public int ledEpoch() {
        return leading == null ? -1 : leading.state().term().leaderEpoch();
    }

    public long highWatermark() {
        return knownWatermark().offset();
    }

    KnownWatermark knownWatermark() {
        return state().watermark();
    }

    private ReplicaState state() {
        if (leading != null) {
            return carried.leading(ledEpoch(), leading.state().highWatermark());
        }
        return following == null ? carried : carried.following(following.state());
    }

    /** What it saves in a checkpoint. */
    CheckpointEntry remember(PartitionImage image, MetadataImage metadata) {
        carried = state().checkpointed(nodeId, log.end(), image, metadata);
        return carried.memory();
    }

    /** Empty while its log is being changed. */
    Optional<ReplicaReport> report() {
        if (aligning
                || (following != null
                        && following.state().phase() == FollowerState.Phase.TRUNCATING)) {
            return Optional.empty();
        }
        if (cores.fsync()) {
            becameDurable(log.end());
        }
        int leaderEpoch = Objects.requireNonNull(shown).partition().leaderEpoch();
        return Optional.of(
                state().report(log.reportedEnds(), log.epochStarts()).madeIn(leaderEpoch));
    }

    /** What a follower may acknowledge. A wrong shell forgets about the disk. */
    long acknowledged(long decided) {
        return cores.shell().acknowledgesDurable() ? decided : log.end();
    }

    /** Moves towards the role that the image gives. */
    public void show(PartitionView view) {
        shown = view;
        boolean again = true;
        while (again) {
            again = takeStep(view);
        }
    }

    /** Returns whether another step may follow at once. */
    private boolean takeStep(PartitionView view) {
        PartitionImage image = view.partition();
        carried = carried.resumed(log.ends(), image.history());
        Optional<TierPointer> tier = ports.tier(partition, image.leaderEpoch());
        boolean unchecked = tier.isPresent() && alignedIn != image.leaderEpoch();
        Activity activity =
                new Activity(ledEpoch(), following != null, marking || aligning, unchecked);
        FollowedLeader whom = RoleChange.leaderToFollow(nodeId, image);
        return switch (RoleChange.next(
                nodeId, image, activity, carried, log.ends(), view.metadataVersion())) {
            case RESIGN -> {
                resign();
                yield true;
            }
            case FOLLOW -> {
                follower().input(new FollowerInput.LeaderChanged(whom));
                yield false;
            }
            case STOP_FOLLOWING -> stopFollowing(whom);
            case WAIT -> false;
            case ALIGN_WITH_TIER -> align(tier.orElseThrow(), image.leaderEpoch());
            case SAVE_HISTORY_MARK -> {
                saveMark(image.leaderEpoch());
                yield false;
            }
            case ANNOUNCE_LATE_COMMIT -> {
                announce(view);
                yield false;
            }
            case LEAD -> {
                lead(view);
                yield false;
            }
            case KEEP_LEADING -> {
                Objects.requireNonNull(leading).input(new LeaderInput.ViewChanged(view.isr()));
                yield false;
            }
        };
    }

    /** Like the registry, it looks at its role again when work on its files has ended. */
    void changeFiles(Runnable work) {
        ports.changeFiles(
                this,
                () -> {
                    work.run();
                    show(Objects.requireNonNull(shown));
                });
    }

    private Following follower() {
        if (following == null) {
            following =
                    new Following(
                            this, cores.follower(), carried.asFollower(log.ends(), cores.fsync()));
            if (!ports.takesWrites()) {
                following.input(new FollowerInput.StorageHealth(true));
            }
            if (cores.fsync()) {
                ports.flush(this);
            }
        }
        return following;
    }

    private boolean stopFollowing(FollowedLeader nobody) {
        Following ending = follower();
        ending.input(new FollowerInput.LeaderChanged(nobody));
        if (ending.state().phase() == FollowerState.Phase.TRUNCATING) {
            return false;
        }
        carried = state();
        following = null;
        return true;
    }

    /** Returns whether the log continues the tier as it is. */
    private boolean align(TierPointer tier, int leaderEpoch) {
        alignedIn = leaderEpoch;
        ReplicaLog.EpochEnd own = log.endOf(tier.lastEpoch());
        if (TierMatch.continues(
                tier, log.ends(), () -> own.epoch() == tier.lastEpoch() ? own.endOffset() : -1)) {
            return true;
        }
        aligning = true;
        changeFiles(() -> {
            log.restart(tier.endOffset());
            log.mark(HistoryMark.reaching(leaderEpoch));
            carried = carried.withoutLog();
            aligning = false;
            ports.restartedAtTier(this);
        });
        return false;
    }

    private void saveMark(int leaderEpoch) {
        marking = true;
        carried = carried.triedMark(leaderEpoch);
        changeFiles(() -> {
            tryToMark(leaderEpoch);
            marking = false;
        });
    }

    private void tryToMark(int leaderEpoch) {
        if (!ports.takesWrites()) {
            ports.markFailed(() -> changeFiles(() -> retryMark(leaderEpoch)));
        } else {
            log.mark(HistoryMark.reaching(leaderEpoch));
        }
    }

    private void retryMark(int leaderEpoch) {
        if (Objects.requireNonNull(shown).partition().leaderEpoch() == leaderEpoch) {
            tryToMark(leaderEpoch);
            if (cores.fsync()) {
                becameDurable(log.durableEnd());
            }
        }
    }

    /** Whether a deletion that its followers have applied is acknowledged. */
    boolean confirmsDeletions() {
        return Objects.requireNonNull(shown).partition().history().includes(log.ends().mark());
    }

    private void announce(PartitionView view) {
        int partitionEpoch = view.partition().partitionEpoch();
        if (announcedAt != partitionEpoch) {
            announcedAt = partitionEpoch;
            ports.announce(
                    this,
                    view,
                    () -> {
                        if (announcedAt == partitionEpoch) {
                            announcedAt = -1;
                            changeFiles(() -> {});
                        }
                    });
        }
    }

    private void lead(PartitionView view) {
        PartitionImage image = view.partition();
        LeaderTerm term = new LeaderTerm(nodeId, image.leaderEpoch(), log.end(), cores.fsync());
        LeaderState elected =
                carried.asLeader(term, log.ends(), image.history(), view.isr(), ports.nowNanos());
        leading = new Leading(this, cores.leader(), elected);
        log.activeIn(image.leaderEpoch());
        ports.began(this);
        if (!ports.takesWrites()) {
            leading.input(new LeaderInput.StorageHealth(true));
        }
        leading.input(new LeaderInput.Ticked());
        if (cores.fsync()) {
            ports.flush(this);
        }
    }

    private void resign() {
        Objects.requireNonNull(leading).input(new LeaderInput.Resigned());
        carried = state();
        leading = null;
    }

    /** The image does not have this replica any more, or the process ends in good order. */
    public void close() {
        if (leading != null) {
            resign();
        }
    }

    /** A message that came over a connection. */
    public void receive(int from, int connection, Message message) {
        boolean forLeader =
                message instanceof Subscribe
                        || message instanceof Message.Progress
                        || message instanceof Message.Unsubscribe;
        if (!forLeader) {
            if (following != null) {
                following.receive(from, connection, message);
            }
        } else if (leading != null) {
            leading.receive(from, connection, message);
        } else if (message instanceof Subscribe asked) {
            ports.send(
                    connection,
                    from,
                    new Refused(partition, asked.generation(), Refusal.NEWER_EPOCH));
        }
    }

    /** A connection broke, as this node sees it. */
    public void disconnected(int connection) {
        if (leading != null) {
            leading.disconnected(connection);
        }
        if (following != null) {
            following.disconnected(connection);
        }
    }

    /** What became of a proposal that was made in a leader epoch. */
    public void proposalAnswered(int leaderEpoch, long number, Outcome outcome) {
        if (leading != null && ledEpoch() == leaderEpoch) {
            leading.answered(number, outcome);
        }
    }

    /** Time has passed. */
    public void tick(boolean controllerLost) {
        if (leading != null) {
            if (leading.state().controllerLost() != controllerLost) {
                leading.input(new LeaderInput.ControllerReach(controllerLost));
            }
            leading.tick();
        }
    }

    public void tickFollower() {
        if (following != null) {
            following.input(new FollowerInput.Ticked());
        }
    }

    /** The disk has the log up to there. */
    public void becameDurable(long end) {
        log.flush(end);
        if (leading != null) {
            leading.input(new LeaderInput.BecameDurable(log.durableEnd()));
        } else if (following != null) {
            following.input(new FollowerInput.BecameDurable(log.durableEnd()));
        }
    }

    /** The disk takes no more writes, or does again. */
    public void storageHealth(boolean failed) {
        if (leading != null) {
            leading.input(new LeaderInput.StorageHealth(failed));
        } else if (following != null) {
            following.input(new FollowerInput.StorageHealth(failed));
        }
    }

    /** Deletes old records of a leader, up to its high watermark at most. */
    public void trim(long offset) {
        if (leading != null) {
            long before = log.start();
            log.trim(Math.min(offset, leading.state().highWatermark()));
            ports.trimmed(this, before);
            leading.input(new LeaderInput.StartAdvanced(log.start()));
        }
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Replica that
                && nodeId == that.nodeId
                && partition == that.partition
                && carried.equals(that.carried)
                && marking == that.marking
                && waiting.equals(that.waiting)
                && Objects.equals(leading, that.leading)
                && Objects.equals(following, that.following);
    }

    @Override
    public int hashCode() {
        return Objects.hash(nodeId, partition, carried, marking, waiting, leading, following);
    }

    @Override
    public String toString() {
        String role =
                leading != null
                        ? "leads e" + ledEpoch() + " hw " + highWatermark()
                        : following != null
                                ? following.state().phase()
                                        + " of "
                                        + following.state().leader().nodeId()
                                        + " e"
                                        + following.state().leader().leaderEpoch()
                                        + " hw "
                                        + highWatermark()
                                : "no role";
        return "n" + nodeId + "/p" + partition + " " + role + " " + log;
    }
}
