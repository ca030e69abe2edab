package io.kq.metadata.decision;

import io.kq.metadata.decision.LogSurvey.Answer;
import io.kq.metadata.decision.ReplicaReport.Knowledge;
import io.kq.metadata.decision.ReplicaReport.Prefix;
import io.kq.metadata.image.BrokerImage;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.PartitionImage;
import io.kq.metadata.record.Capability;
import io.kq.metadata.record.ChangedDefault;
import io.kq.protocol.history.History;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Chooses a leader by comparing logs when every replica that could lead restarted uncleanly. Any of
 * them may have lost records, and a replica outside the ISR may be the one that still has them, so
 * the choice is made only when no absent replica could change it.
 *
 * <p>The winner must have every record of every other log, apart from records that are proven not
 * to be committed. If no replica qualifies, nobody is elected. Pure.
 *
 * <p>An unclean election starts a new {@link History}, which may have other records at the same
 * offsets. A replica saves a <i>mark</i> beside its log: two leader epochs that say how far the log
 * is known to match its leaders' logs. The mark proves which history the log belongs to, and a log
 * of the latest history is <i>current</i>. A <i>member</i> was in the ISR or ELR when it restarted.
 * A <i>late commit</i> is a leader's commit of records from an older leader epoch.
 *
 * <p>"Comparing logs" in docs/internals/replication.md explains the algorithm, and has the numbered
 * rules that the comments cite.
 */
public final class LogComparison {

    /**
     * Orders logs by last epoch and end offset. Ties prefer the later known deletion, so that
     * deleted records stay deleted, and then the earlier start, so that other records are kept.
     */
    static final Comparator<Answer> BY_LOG =
            Comparator.comparing(
                    Answer::log,
                    Comparator.comparingInt(ReplicaReport::lastEpoch)
                            .thenComparingLong(ReplicaReport::endOffset)
                            .thenComparingLong(ReplicaReport::deletedTo)
                            .thenComparingLong(log -> -log.startOffset()));

    /**
     * The {@link #rank} of a member that is assumed to have all committed records. It is used only
     * while some broker saves no marks.
     */
    private static final int PRESUMED_COMPLETE = Integer.MAX_VALUE;

    private final PartitionImage partition;
    private final List<Answer> answers;
    private final MetadataImage image;
    private final History history;

    /** The outcome of a comparison. */
    public sealed interface Verdict {}

    /**
     * Elect this replica.
     *
     * @param losesRecords a replica remembers a high watermark that no surviving log reaches, no
     *     log of the current history survives, or the leader's log may skip or reuse offsets
     */
    public record Elect(Answer leader, boolean losesRecords) implements Verdict {}

    /**
     * This replica will be elected once it reports that it has deleted the records before {@code
     * startOffset}. Another replica has deleted them already, and deleted records must not
     * reappear.
     */
    public record DeleteFirst(Answer leader, long startOffset) implements Verdict {}

    /** These replicas have not reported, and may have committed records that the others lack. */
    public record Wait(List<Integer> missing) implements Verdict {}

    /** No readable log is known to have all committed records: an operator has to choose. */
    public record Undecidable() implements Verdict {}

    /** Compares the answers of the brokers that are registered and unfenced in {@code image}. */
    LogComparison(PartitionImage partition, List<Answer> answers, MetadataImage image) {
        this.partition = partition;
        this.image = image;
        this.history = partition.history();
        this.answers = answers.stream().map(answer -> answer.judgedBy(history)).toList();
    }

    Verdict verdict() {
        List<Integer> missing = partition.replicas().stream().filter(this::isMissing).toList();
        if (!missing.isEmpty()) {
            return new Wait(missing);
        }
        if (answers.stream().noneMatch(answer -> wasEligible(answer) && answer.log().readable())) {
            return new Undecidable();
        }
        List<Answer> contenders = contenders();
        return contenders.stream()
                .filter(this::holdsAllKnownCommitted)
                .filter(candidate -> !lacksOldestRecords(candidate))
                .filter(candidate -> contenders.stream().allMatch(log -> holdsAll(candidate, log)))
                .max(
                        Comparator.comparing(this::isCurrent)
                                .thenComparingLong(answer -> answer.log().endOffset())
                                .thenComparingLong(answer -> answer.log().deletedTo())
                                .thenComparing(byReplicaOrder()))
                .or(() ->
                        contenders.stream()
                                .filter(log ->
                                        rank(log) == PRESUMED_COMPLETE && !lacksOldestRecords(log))
                                .findFirst())
                .filter(candidate -> !mayRestoreDeletedRecords(candidate))
                .map(this::elect)
                .orElseGet(Undecidable::new);
    }

    private Comparator<Answer> byReplicaOrder() {
        return Comparator.comparingInt(answer -> -partition.replicas().indexOf(answer.brokerId()));
    }

    /**
     * Elects the winner, after it has applied the deletions that it missed if its broker supports
     * that.
     */
    private Verdict elect(Answer leader) {
        long start = startFor(leader);
        boolean deletes = start > leader.log().startOffset() && leader.log().mark().isPresent();
        return deletes ? new DeleteFirst(leader, start) : new Elect(leader, losesRecords(leader));
    }

    /**
     * Returns the offset before which the candidate has to delete its records, so that deleted
     * records do not reappear. Deletions by logs of the current history always apply.
     *
     * <p>If the candidate's log has no evidence of the last unclean election, that election may
     * have chosen another log. That log's deletion then applies too, where the leader epochs prove
     * that it deleted the same records. This is safe because the guarantee to keep committed
     * records does not cover records that a leader has deleted, in any history.
     */
    private long startFor(Answer candidate) {
        if (marksMissing() || isCurrent(candidate)) {
            return deletedTo();
        }
        ReplicaReport log = candidate.log();
        return answers.stream()
                .map(Answer::log)
                .filter(ReplicaReport::readable)
                .filter(other -> log.comparePrefix(other, other.deletedTo()) == Prefix.SAME)
                .mapToLong(ReplicaReport::deletedTo)
                .reduce(deletedTo(), Math::max);
    }

    /**
     * Whether electing the candidate might bring back deleted records. That is so if a log that
     * followed a later leader has deleted offsets at which the candidate may have other records,
     * and neither log has evidence of the last unclean election. That election may have chosen
     * either log, so the candidate's records can be neither served nor deleted safely.
     */
    private boolean mayRestoreDeletedRecords(Answer candidate) {
        ReplicaReport log = candidate.log();
        long start = Math.max(log.startOffset(), startFor(candidate));
        return !marksMissing()
                && !isCurrent(candidate)
                && start < log.endOffset()
                && answers.stream()
                        .map(Answer::log)
                        .filter(other -> other.readable() && other.deletedTo() > start)
                        .anyMatch(other ->
                                other.evidence().acceptedEpoch() > log.evidence().acceptedEpoch());
    }

    /**
     * The highest offset before which a log of the current history has deliberately deleted
     * records.
     */
    private long deletedTo() {
        return answers.stream()
                .map(Answer::log)
                .filter(log -> log.readable() && history.includes(log.evidence()))
                .mapToLong(ReplicaReport::deletedTo)
                .max()
                .orElse(0);
    }

    /**
     * Returns the offset before which records are known to be deleted on purpose. If the log starts
     * later, it may have lost the segments in between (rule 48).
     */
    private long knownDeletion(ReplicaReport log) {
        return Math.max(log.deletedTo(), deletedTo());
    }

    /** Whether another log has records that this one may have lost with its segments (rule 48). */
    private boolean lacksOldestRecords(Answer candidate) {
        ReplicaReport log = candidate.log();
        long deleted = knownDeletion(log);
        return answers.stream()
                .map(Answer::log)
                .anyMatch(other ->
                        Math.max(deleted, other.startOffset())
                                < Math.min(log.startOffset(), other.endOffset()));
    }

    /** The readable logs whose last record may be committed, those of later leaders first. */
    private List<Answer> contenders() {
        List<Answer> ranked =
                answers.stream()
                        .filter(answer -> answer.log().readable())
                        .filter(answer -> !wouldUndoADeletion(answer))
                        .sorted(
                                Comparator.comparingInt(this::rank)
                                        .thenComparing(BY_LOG)
                                        .thenComparing(byReplicaOrder())
                                        .reversed())
                        .toList();
        List<Answer> contenders = new ArrayList<>();
        for (Answer answer : ranked) {
            if (contenders.stream().noneMatch(witness -> refutes(witness, answer))) {
                contenders.add(answer);
            }
        }
        return contenders;
    }

    /**
     * Whether electing this replica would bring back deleted records although a better candidate
     * exists. A broker before version 0.3.0, which saves no mark, cannot be told to delete records.
     * A member that has applied the deletion and has all records known to be committed is preferred
     * to it.
     */
    private boolean wouldUndoADeletion(Answer answer) {
        return answer.log().mark().isEmpty()
                && answers.stream()
                        .filter(member -> wasEligible(member) && isCurrent(member))
                        .filter(member -> member.log().deletedTo() > answer.log().startOffset())
                        .anyMatch(this::holdsAllKnownCommitted);
    }

    /**
     * Returns the epoch of the latest leader whose log this one is known to agree with. If some
     * broker saves no marks, that epoch may be too low, so members get the highest rank instead:
     * after a crash without data loss they have all committed records.
     */
    private int rank(Answer answer) {
        return marksMissing()
                        && wasEligible(answer)
                        && isCurrent(answer)
                        && holdsAllKnownCommitted(answer)
                ? PRESUMED_COMPLETE
                : answer.log().evidence().acceptedEpoch();
    }

    private boolean marksMissing() {
        return answers.stream().anyMatch(answer -> answer.log().readable() && lacksMark(answer));
    }

    /**
     * Whether {@code witness} proves that the records that only {@code other} has are not
     * committed.
     */
    private boolean refutes(Answer witness, Answer other) {
        ReplicaReport log = witness.log();

        boolean lateCommitsKept = areLateCommitsKept();
        if (!lateCommitsKept && rank(witness) < partition.lateCommitEpoch()) {
            return false;
        }
        boolean diverges = log.divergesFrom(other.log());
        if (!isCurrent(other)) {
            return answers.stream().anyMatch(answer -> rank(answer) == PRESUMED_COMPLETE)
                    ? isComplete(witness) || !holdsPrefix(other, log, log.endOffset())
                    : (isComplete(witness) && lateCommitsKept) || (isCurrent(witness) && diverges);
        }
        return isCurrent(witness)
                && diverges
                && (log.divergesFrom(other.log(), highWatermark(witness))
                        || outranks(witness, other));
    }

    /**
     * Whether some log has all the records that the last late commit can have covered (rule 47). If
     * none has, any log may be the one with those records, so no log from before that epoch can
     * prove another's records uncommitted.
     */
    private boolean areLateCommitsKept() {
        int epoch = partition.lateCommitEpoch();
        return epoch == 0
                || answers.stream()
                        .anyMatch(answer -> answer.log().evidence().completeEpoch() >= epoch);
    }

    /**
     * Whether the witness followed a later leader than the other log did. That leader had all
     * committed records, so the records that it lacked were not committed at that time. A still
     * later leader may have committed them (Raft, figure 8). Its replicas' marks show that, unless
     * their volumes were rolled back. After a sign of a rollback, only the metadata can rule it
     * out. After a cluster restore nothing can: those replicas may no longer be the partition's.
     */
    private boolean outranks(Answer witness, Answer other) {
        int rank = rank(witness);
        boolean rolledBack =
                answers.stream()
                        .filter(answer -> answer.log().readable() && wasEligible(answer))
                        .anyMatch(member -> !holdsAllKnownCommitted(member));
        return rank == PRESUMED_COMPLETE
                || (rank > rank(other)
                        && !wasRestoredSince(rank)
                        && (!rolledBack || rulesOutLateCommitsAfter(rank)));
    }

    /**
     * A restore from a backup skips leader epochs, so that they outnumber the partition's changes.
     * So does a mirror that adopts a topic, which is treated the same.
     */
    private boolean wasRestoredSince(int epoch) {
        return partition.leaderEpoch() - epoch > partition.partitionEpoch();
    }

    /**
     * Whether the metadata shows that no leader after this epoch made a late commit: there was no
     * such leader, or none recorded one (rule 47). Late commits can be missing in a cluster that
     * has run below {@code metadata.version} 7.
     */
    private boolean rulesOutLateCommitsAfter(int epoch) {
        return partition.leaderEpoch() - epoch <= 1
                || (image.cluster().hasDefault(ChangedDefault.ALL_LATE_COMMITS_RECORDED)
                        && partition.lateCommitEpoch() <= epoch);
    }

    /** Whether the election must wait for this replica's report. */
    private boolean isMissing(int replica) {
        if (answers.stream().anyMatch(answer -> answer.brokerId() == replica)) {
            return false;
        }
        return partition.unclean().contains(replica)
                || image.broker(replica).filter(this::isOutdated).isEmpty();
    }

    /**
     * Whether the absent broker cannot matter, because a replica that has reported still has every
     * committed record that the broker had when it went down.
     */
    private boolean isOutdated(BrokerImage absent) {
        return answers.stream()
                .map(Answer::log)
                .filter(witness -> witness.startOffset() <= knownDeletion(witness))
                .flatMap(witness -> witness.knowledge().outages().stream())
                .anyMatch(outage -> outage.isOngoing(absent));
    }

    /** Whether the replica is a member: it was in the ISR or ELR when it restarted. */
    private boolean wasEligible(Answer answer) {
        return partition.unclean().contains(answer.brokerId());
    }

    private boolean holdsAllKnownCommitted(Answer candidate) {
        for (Answer other : answers) {
            ReplicaReport log = other.log();
            // Records that a readable log has lost are gone, but a damaged log may yet be repaired.
            long known =
                    log.readable()
                            ? Math.min(highWatermark(other), log.endOffset())
                            : highWatermark(other);
            if (!holdsPrefix(candidate, log, known)) {
                return false;
            }
        }
        return true;
    }

    private boolean holdsAll(Answer candidate, Answer other) {
        ReplicaReport log = other.log();
        return log.isEmpty() || holdsPrefix(candidate, log, log.endOffset());
    }

    /**
     * Whether the candidate has the other log's records below {@code offset}. Only committed
     * records are deleted, so a current log once had every committed record below its start. A log
     * from before an unclean election may have deleted other records at those offsets.
     */
    private boolean holdsPrefix(Answer candidate, ReplicaReport other, long offset) {

        return switch (candidate.log().comparePrefix(other, offset)) {
            case SAME -> true;
            case DIFFERENT -> false;
            case UNKNOWN -> isCurrent(candidate) || candidate.log().equals(other);
        };
    }

    /**
     * Whether the log's mark may be missing. Until the cluster is upgraded, a version without marks
     * may have been the last to use it.
     */
    private boolean lacksMark(Answer answer) {
        return answer.log().mark().isEmpty() || !image.cluster().supports(Capability.LOG_HISTORIES);
    }

    /**
     * Whether the log belongs to the current history. A member without a mark may have crashed
     * before it stored any evidence of the last unclean election. It is presumed current, unless
     * another log is {@linkplain #isComplete complete}: then the member's log may be a copy from
     * before that election.
     */
    private boolean isCurrent(Answer answer) {
        return history.includes(answer.log().evidence())
                || (lacksMark(answer)
                        && wasEligible(answer)
                        && answers.stream()
                                .noneMatch(other -> history.isCompleteIn(other.log().evidence())));
    }

    /** Whether the log is current and has all the records that the last unclean election kept. */
    private boolean isComplete(Answer answer) {
        return history.isCompleteIn(answer.log().evidence());
    }

    private boolean losesRecords(Answer leader) {
        ReplicaReport log = leader.log();
        boolean reusesOffsets =
                answers.stream()
                        .anyMatch(other ->
                                highWatermark(other) > log.endOffset()
                                        || (wasEligible(other)
                                                && other.log().deletedTo() > log.endOffset()));
        // This is also true if no current log is left.
        boolean skipsOffsets =
                answers.stream()
                        .filter(this::isCurrent)
                        .allMatch(current -> current.log().endOffset() < log.startOffset());
        return reusesOffsets || skipsOffsets;
    }

    /**
     * The offset below which this replica knows the records to be committed. Only committed records
     * are deleted, so the log start counts too. An unclean election voids what was learned before
     * it (rule 10).
     */
    private long highWatermark(Answer answer) {
        ReplicaReport log = answer.log();
        Knowledge knowledge = log.knowledge();
        return Math.max(
                history.includes(knowledge.watermarkEpoch()) ? knowledge.highWatermark() : 0,
                history.includes(log.evidence()) ? log.deletedTo() : 0);
    }
}
