package io.kq.broker.partition.simulation;

import io.kq.broker.partition.core.follower.KnownWatermark;
import io.kq.broker.partition.core.leader.IsrProposal;
import io.kq.metadata.image.PartitionImage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What is true of one partition, as nobody in the cluster can know it: the records that any
 * leader's high watermark has passed. They are taken back only by an unclean election that was
 * ordered or enabled, or when no replica has them any more. Each is where it was, on everybody who
 * may lead.
 */
final class PartitionTruth {

    /** What the disks have. */
    interface Disks {
        /** Null: there is no such replica yet. */
        @Nullable ReplicaLog log(int node, int partition);

        /** Whether the node has lost nothing that the quorum does not know of. */
        boolean isWhole(int node);

        /** Whether an older copy has replaced its volume since the quorum last registered it. */
        default boolean isReplaced(int node) {
            return false;
        }

        /** Of the incarnation that is registered now. */
        long brokerEpoch(int node);
    }

    private final int partition;
    private final Disks disks;

    private final CommittedLog committed;
    private final SimulatedTier tier = new SimulatedTier();

    /** What is before that must never be read again. */
    private long acknowledgedDeletion;

    /** By fenced broker, how much was committed when it was fenced. */
    private final Map<Integer, Long> committedWhenFenced = new HashMap<>();

    private @Nullable PartitionImage newest;

    /** Of the last election that may have lost records, -1: none. */
    private int uncleanEpoch = -1;

    /** Such a one was decided, and its leader has not begun. */
    private boolean resetting;

    /** While {@link #resetting}: the committed records that the winner had when it was elected. */
    private CommittedLog kept = new CommittedLog();

    /** The last election that the metadata records as unclean, whether or not it lost anything. */
    private int recordedEpoch;

    /** What leaders asked for and no controller has judged: each of these may yet be taken. */
    private final List<IsrProposal> open = new ArrayList<>();

    /** Highest high watermark that readers were told, by leader epoch. */
    private final NavigableMap<Integer, Long> told = new TreeMap<>();

    private final NavigableMap<Integer, Integer> leaders = new TreeMap<>();

    PartitionTruth(int partition, Disks disks) {
        this(partition, disks, new CommittedLog());
    }

    PartitionTruth(int partition, Disks disks, CommittedLog committed) {
        this.partition = partition;
        this.disks = disks;
        this.committed = committed;
    }

    /** The same of copies of the disks. */
    PartitionTruth copy(Disks copied) {
        PartitionTruth copy = new PartitionTruth(partition, copied, committed.copy());
        copy.newest = newest;
        copy.uncleanEpoch = uncleanEpoch;
        copy.resetting = resetting;
        copy.kept = kept.copy();
        copy.recordedEpoch = recordedEpoch;
        copy.open.addAll(open);
        copy.told.putAll(told);
        copy.leaders.putAll(leaders);
        return copy;
    }

    /** Of all that later checks depend on. */
    int stateHash() {
        return Objects.hash(committed, uncleanEpoch, resetting, open, told);
    }

    long end() {
        return committed.end();
    }

    SimulatedTier tier() {
        return tier;
    }

    boolean isNewest(int leaderEpoch) {
        return newest != null && newest.leaderEpoch() == leaderEpoch;
    }

    /** Whether what is said in this epoch binds anybody. */
    boolean counts(int epoch) {
        return epoch >= uncleanEpoch && !resetting;
    }

    void fenced(int broker) {
        committedWhenFenced.putIfAbsent(broker, committed.end());
    }

    void unfenced(int broker) {
        committedWhenFenced.remove(broker);
    }

    void deletionAcknowledged(Replica leader, long offset) {
        if (counts(leader.ledEpoch()) && offset > acknowledgedDeletion) {
            acknowledgedDeletion = offset;
            checkMembers();
        }
    }

    /** Whether an election after this epoch may have lost committed records. */
    boolean lostRecordsAfter(int epoch) {
        return uncleanEpoch > epoch;
    }

    /** Whether the last election that may have lost records was in this epoch, and is over. */
    boolean isLastLoss(int epoch) {
        return epoch == uncleanEpoch && !resetting;
    }

    void checkCommitted(String invariant, Replica replica, long from, long to) {
        Violation.check(to <= committed.end(), invariant, () -> "serves " + to + ": " + replica);
        checkSame(replica.nodeId(), replica.log(), from, to);
    }

    /** The quorum committed a state of the partition. */
    void decided(PartitionImage image) {
        newest = image;
        if (image.uncleanElectionEpoch() > recordedEpoch) {
            recordedEpoch = image.uncleanElectionEpoch();
            // The batch may have fenced the winner again, but it remains the only member.
            lose(recordedEpoch, logOf(image.isr().get(0)));
            acknowledgedDeletion = 0;
        }
        checkMembers();
    }

    /** The records that an election has to keep. */
    private CommittedLog protectedRecords() {
        return resetting ? kept : committed;
    }

    private void lose(int epoch, ReplicaLog winner) {
        kept = protectedRecords().copy();
        kept.keepOnly(winner, Long.MAX_VALUE);
        uncleanEpoch = epoch;
        resetting = true;
    }

    /**
     * R17: an election by comparing logs loses a committed record only if no replica has it, apart
     * from one that was fenced before the record was committed. What is lost that way is forgotten
     * as after an unclean election. R18: a deletion is lost only with the replicas that applied it.
     * That the controller records the election as unclean excuses nothing.
     */
    void electedByComparison(PartitionImage now) {
        ReplicaLog winner = logOf(now.leader());
        // A disk that changed after its report: the broker is dead, and never leads in this epoch.
        boolean asReported = disks.isWhole(now.leader());
        long deleted = 0;
        for (int replica : now.replicas()) {
            if (disks.isReplaced(replica)) {
                continue; // Its report was of a disk that is gone.
            }
            ReplicaLog log = logOf(replica);
            long fencedAt = committedWhenFenced.getOrDefault(replica, Long.MAX_VALUE);
            long lost = asReported ? protectedRecords().firstLost(winner, log, fencedAt) : -1;
            Violation.check(
                    lost < 0,
                    "R17",
                    () -> winner + " was elected without record " + lost + " of n" + replica + log);
            if (fencedAt == Long.MAX_VALUE && log.activeEpoch() >= uncleanEpoch) {
                deleted = Math.max(deleted, log.knownDeletion());
            }
        }
        acknowledgedDeletion = Math.min(acknowledgedDeletion, deleted);
        if (resetting || (asReported && !committed.isCompleteIn(winner))) {
            lose(now.leaderEpoch(), winner);
        }
        Violation.check(
                now.uncleanElectionEpoch() == recordedEpoch
                        || recordedEpoch > 0
                        || uncleanEpoch >= 0
                        || !asReported,
                "R17",
                () -> "recorded as unclean although nothing was lost: " + now);
        recordedEpoch = now.uncleanElectionEpoch();
    }

    /**
     * With every volume intact, a comparison decides unless no log visibly has all of the others,
     * and none shows the last unclean election or late commit. Older copies could look the same.
     */
    void checkMayBeUndecidable(PartitionImage image) {
        List<ReplicaLog> logs = image.replicas().stream().map(this::logOf).toList();
        int epoch = Math.max(uncleanEpoch, image.lateCommitEpoch());
        Violation.check(
                epoch > 0
                        && logs.stream().allMatch(log -> log.reachedEpoch() < epoch)
                        && logs.stream().noneMatch(log -> logs.stream().allMatch(log::hasAllOf)),
                "liveness",
                () -> "no comparison decides " + image + " with " + logs);
    }

    private ReplicaLog logOf(int node) {
        return Objects.requireNonNullElseGet(disks.log(node, partition), ReplicaLog::new);
    }

    void began(Replica leader) {
        int epoch = leader.ledEpoch();
        Integer before = leaders.putIfAbsent(epoch, leader.nodeId());
        Violation.check(
                before == null || before == leader.nodeId(),
                "M1",
                () -> "n" + before + " and n" + leader.nodeId() + " led in epoch " + epoch);
        if (resetting && epoch >= uncleanEpoch) {
            resetting = false;
            Leading leading = Objects.requireNonNull(leader.leading());
            // With fsync it does not have what is not on its disk: nobody who may lead need have it
            // either, and until it is committed again the leader may not show it.
            committed.keepOnly(leader.log(), leading.state().ownEndOffset());
            // It goes on with what it knew as committed, perhaps from before another such election.
            committed.extend(leader.log(), leader.highWatermark());
            committedWhenFenced.replaceAll((broker, end) -> Math.min(end, committed.end()));
            told.clear();
            checkMembers();
        }
        if (isNewest(epoch)) {
            checkMember(leader.nodeId(), leader.log(), 0);
            if (leader.highWatermark() > committed.end()) {
                Violation.check(
                        committed.wasOnceCommitted(leader.log(), leader.highWatermark()),
                        "R6",
                        () -> "begins above what was ever committed: " + leader);
                committed.extend(leader.log(), leader.highWatermark());
                checkMembers();
            }
        }
    }

    void trimmed(ReplicaLog log, long oldStart) {
        committed.deleted(log, oldStart);
        if (resetting) {
            kept.deleted(log, oldStart);
        }
    }

    /** R13: who joins has all up to the start of the epoch, and what is committed. */
    void proposed(Replica leader, IsrProposal proposal) {
        open.add(proposal);
        Leading leading = leader.leading();
        for (IsrProposal.Member member : proposal.members()) {
            int id = member.replica();
            boolean joins = leading != null && !leading.state().isr().committed().contains(id);
            if (!joins || disks.brokerEpoch(id) != member.brokerEpoch() || !disks.isWhole(id)) {
                continue;
            }
            ReplicaLog log = disks.log(id, partition);
            long least =
                    Math.max(leader.highWatermark(), leading.state().term().epochStartOffset());
            Violation.check(
                    !counts(leader.ledEpoch())
                            || !mayBeTaken(proposal)
                            || (log != null && log.end() >= least),
                    "R13",
                    () -> "n" + id + " shall join without all up to " + least + ": " + log);
        }
    }

    void judged(IsrProposal proposal) {
        open.remove(proposal);
    }

    private boolean mayBeTaken(IsrProposal proposal) {
        PartitionImage image = newest;
        return image != null
                && proposal.leaderEpoch() == image.leaderEpoch()
                && proposal.partitionEpoch() == image.partitionEpoch();
    }

    /** R9: what may yet be in the ISR holds the high watermark like what is in it. */
    private void checkProposed(Replica leader, long watermark) {
        for (IsrProposal proposal : open) {
            boolean mayBeTaken =
                    proposal.leaderEpoch() == leader.ledEpoch() && mayBeTaken(proposal);
            for (IsrProposal.Member member : proposal.members()) {
                ReplicaLog log = disks.log(member.replica(), partition);
                boolean same = disks.brokerEpoch(member.replica()) == member.brokerEpoch();
                Violation.check(
                        !mayBeTaken
                                || !same
                                || !disks.isWhole(member.replica())
                                || (log != null && log.end() >= watermark),
                        "R9",
                        () -> "moved to " + watermark + " above " + member + " of " + proposal);
            }
        }
    }

    void watermarkMoved(Replica replica, long from, long to) {
        ReplicaLog log = replica.log();
        Violation.check(
                to <= log.end(), "R9", () -> "high watermark above the own end: " + replica);
        Leading leading = replica.leading();
        if (leading == null) {
            Following following = replica.following();
            boolean counts = following != null && counts(following.state().leader().leaderEpoch());
            if (counts && to > from) {
                Violation.check(
                        to <= committed.end(),
                        "R7",
                        () -> "follows above what is committed: " + replica);
                checkSame(replica.nodeId(), log, from, to);
            }
            return;
        }
        Violation.check(to > from, "R5", () -> "high watermark fell from " + from + ": " + replica);
        Violation.check(
                leading.state().isr().isEnough(),
                "R10",
                () -> "moved below the minimum: " + replica);
        if (!counts(replica.ledEpoch())) {
            return;
        }
        checkProposed(replica, to);
        checkSame(replica.nodeId(), log, from, Math.min(to, committed.end()));
        long before = committed.end();
        committed.extend(log, to);
        if (committed.end() > before) {
            checkMembers(before);
        }
    }

    private void checkSame(int node, ReplicaLog log, long from, long to) {
        long first = Math.max(from, Math.max(log.start(), committed.start()));
        for (long offset = first; offset < to; offset++) {
            if (!committed.isIn(log, offset)) {
                throw new Violation(
                        "R7",
                        "n"
                                + node
                                + " has another record at "
                                + offset
                                + ": "
                                + log
                                + ", committed "
                                + committed);
            }
        }
    }

    /** Whether a replica has all that is committed, and nothing else (R7 of whole logs). */
    void checkWhole(Replica replica) {
        checkMember(replica.nodeId(), replica.log(), 0);
        Violation.check(
                replica.log().end() == committed.end(),
                "R7",
                () -> "has more than is committed: " + replica);
    }

    /** R8, R9: everybody who may lead has all that is committed. */
    void checkMembers() {
        checkMembers(0);
    }

    private void checkMembers(long from) {
        PartitionImage image = newest;
        if (image == null || resetting) {
            return;
        }
        List<Integer> members = new ArrayList<>(image.isr());
        members.addAll(image.elr());
        for (int member : members) {
            if (!image.unclean().contains(member) && disks.isWhole(member)) {
                checkMember(member, logOf(member), from);
            }
        }
    }

    private void checkMember(int node, ReplicaLog log, long from) {
        Violation.check(
                log.end() >= committed.end(),
                "R8",
                () ->
                        "n"
                                + node
                                + " may lead without all of "
                                + committed
                                + ": "
                                + log
                                + " in "
                                + newest);
        Violation.check(
                committed.isDeletedBefore(log.start()),
                "R1",
                () -> "n" + node + " begins too late: " + log);
        Violation.check(
                log.start() >= acknowledgedDeletion,
                "R18",
                () ->
                        "n"
                                + node
                                + " may lead with records before "
                                + acknowledgedDeletion
                                + ": "
                                + log);
        checkSame(node, log, from, committed.end());
    }

    void cutting(Replica replica, long end, int epoch, KnownWatermark known) {
        ReplicaLog log = replica.log();
        Violation.check(
                epoch < 0 || end <= log.start() || log.epochAt(end - 1) <= epoch,
                "R14",
                () -> "cut to " + end + " keeps what is not of epoch " + epoch + ": " + replica);
        Violation.check(
                end >= known.offset() || uncleanEpoch > known.epoch(),
                "R14",
                () -> "cut to " + end + " below its high watermark " + known + ": " + replica);
    }

    void acknowledged(Replica replica, Waiting waiting) {
        Violation.check(
                waiting.leaderEpoch() == replica.ledEpoch(),
                "R16",
                () -> waiting + " was answered in another epoch: " + replica);
        if (!counts(waiting.leaderEpoch())) {
            return;
        }
        ReplicaLog log = replica.log();
        if (waiting.duplicate() && waiting.offset() < replica.log().start()) {
            return; // It was written once, and deleted by now.
        }
        long offset = waiting.offset();
        boolean there =
                waiting.all()
                        ? committed.confirms(log, replica.highWatermark(), offset, waiting.value())
                        : log.hasValue(offset, waiting.value());
        Violation.check(
                there, waiting.all() ? "R1" : "R3", () -> waiting + " is not there: " + replica);
    }

    /** A consumer reads all that the leader shows. */
    void read(Replica leader) {
        int epoch = leader.ledEpoch();
        if (!counts(epoch)) {
            return;
        }
        long watermark = leader.highWatermark();
        long before =
                told.headMap(epoch, true).values().stream()
                        .mapToLong(Long::longValue)
                        .max()
                        .orElse(0);
        Violation.check(
                watermark >= before,
                "R5",
                () -> "told " + watermark + " after " + before + " was told: " + leader);
        told.merge(epoch, watermark, Math::max);
        Violation.check(
                watermark <= committed.end(),
                "R6",
                () -> "readable above what is committed: " + leader);
        checkSame(leader.nodeId(), leader.log(), Math.max(0, watermark - 20), watermark);
    }
}
