package io.kq.metadata.decision;

import io.kq.metadata.decision.LogSurvey.Answer;
import io.kq.metadata.decision.ReplicaReport.Knowledge;
import io.kq.metadata.image.BrokerImage;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.PartitionImage;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Chooses a leader by comparing logs when every replica that could lead restarted uncleanly (rule
 * 24). Any of them may have lost records, and a replica outside the ISR may be the one that still
 * has them, so the choice is made only when no absent replica could change it. Pure.
 */
public final class LogComparison {

    /** The log start offset breaks ties so that deleted records stay deleted. */
    static final Comparator<Answer> BY_LOG =
            Comparator.comparing(
                    Answer::log,
                    Comparator.comparingInt(ReplicaReport::lastEpoch)
                            .thenComparingLong(ReplicaReport::endOffset)
                            .thenComparingLong(ReplicaReport::startOffset));

    /**
     * A log that is empty after a deletion has no last epoch, and would lose by {@link #BY_LOG}.
     */
    private static final Comparator<Answer> BY_START =
            Comparator.<Answer>comparingLong(answer -> answer.log().startOffset())
                    .thenComparing(BY_LOG);

    private final PartitionImage partition;
    private final List<Answer> answers;
    private final MetadataImage image;

    /** The outcome of a comparison. */
    public sealed interface Verdict {}

    /**
     * This replica leads.
     *
     * @param losesRecords a replica remembers a high watermark that no surviving log reaches, or
     *     the leader's log may skip or reuse offsets
     */
    public record Elect(Answer leader, boolean losesRecords) implements Verdict {}

    /** These replicas have not reported, and may have committed records that the others lack. */
    public record Wait(List<Integer> missing) implements Verdict {}

    /** No readable log is known to have all committed records: an operator has to choose. */
    public record Undecidable() implements Verdict {}

    /** Compares the answers of the brokers that are registered and unfenced in {@code image}. */
    LogComparison(PartitionImage partition, List<Answer> answers, MetadataImage image) {
        this.partition = partition;
        this.answers = answers;
        this.image = image;
    }

    Verdict verdict() {
        List<Integer> missing = partition.replicas().stream().filter(this::isMissing).toList();
        if (!missing.isEmpty()) {
            return new Wait(missing);
        }
        if (answers.stream().noneMatch(answer -> wasEligible(answer) && answer.log().readable())) {
            return new Undecidable();
        }
        // Former ISR and ELR members come first: after mere process crashes they are complete,
        // while another replica may end in uncommitted records of a later epoch (Raft, figure 8).
        Optional<Answer> base =
                best(
                        this::holdsAllKnownCommitted,
                        Comparator.comparing(
                                        (Answer answer) -> wasEligible(answer) && isCurrent(answer))
                                .thenComparing(BY_LOG));
        return base.flatMap(shorter -> best(longer -> continues(longer, shorter), BY_LOG))
                .flatMap(longest -> best(same -> continues(same, longest), BY_START))
                .<Verdict>map(leader -> new Elect(leader, losesRecords(leader)))
                .orElseGet(Undecidable::new);
    }

    /** Among equal logs, the first in the order of the replicas. */
    private Optional<Answer> best(Predicate<Answer> qualifies, Comparator<Answer> order) {
        return answers.stream()
                .filter(answer -> answer.log().readable() && qualifies.test(answer))
                .max(
                        order.thenComparing(
                                answer -> -partition.replicas().indexOf(answer.brokerId())));
    }

    private boolean isMissing(int replica) {
        if (answers.stream().anyMatch(answer -> answer.brokerId() == replica)) {
            return false;
        }
        return partition.unclean().contains(replica)
                || image.broker(replica).filter(this::isOutdated).isEmpty();
    }

    /** Whether another replica still has everything it had when this broker went down. */
    private boolean isOutdated(BrokerImage absent) {
        return answers.stream()
                .flatMap(answer -> answer.log().knowledge().outages().stream())
                .anyMatch(outage -> outage.isOngoing(absent));
    }

    private boolean wasEligible(Answer answer) {
        return partition.unclean().contains(answer.brokerId());
    }

    private boolean holdsAllKnownCommitted(Answer candidate) {
        for (Answer other : answers) {
            ReplicaReport log = other.log();
            // What a readable log has lost is gone. A damaged one may yet be repaired by hand.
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

    /** Whether {@code longer} has all of {@code shorter}, and nothing that was deleted there. */
    private boolean continues(Answer longer, Answer shorter) {
        ReplicaReport log = shorter.log();
        return holdsPrefix(longer, log, log.endOffset())
                && longer.log().startOffset() >= log.startOffset()
                && holdsAllKnownCommitted(longer);
    }

    /**
     * Only committed records are deleted, so a current log has held whatever is committed below its
     * start. A log from before an unclean election may have deleted other records at those offsets.
     */
    private boolean holdsPrefix(Answer candidate, ReplicaReport other, long offset) {
        return switch (candidate.log().comparePrefix(other, offset)) {
            case SAME -> true;
            case DIFFERENT -> false;
            case UNKNOWN -> isCurrent(candidate) || candidate.log().equals(other);
        };
    }

    /**
     * Whether the log belongs to the history that the last unclean election chose. A former ISR or
     * ELR member may have crashed before it saved any sign of that. It is presumed current, unless
     * another log has records written since: then it may be a copy from before the election.
     */
    private boolean isCurrent(Answer answer) {
        int election = partition.uncleanElectionEpoch();
        return answer.log().hasSeen(election)
                || (wasEligible(answer)
                        && answers.stream().allMatch(other -> other.log().lastEpoch() < election));
    }

    private boolean losesRecords(Answer leader) {
        ReplicaReport log = leader.log();
        boolean reusesOffsets =
                answers.stream()
                        .anyMatch(
                                other ->
                                        highWatermark(other) > log.endOffset()
                                                || (wasEligible(other)
                                                        && other.log().startOffset()
                                                                > log.endOffset()));
        boolean skipsOffsets =
                answers.stream()
                        .filter(this::isCurrent)
                        .allMatch(current -> current.log().endOffset() < log.startOffset());
        return reusesOffsets || skipsOffsets;
    }

    /**
     * Only committed records are deleted, so the log start counts too. An unclean election voids
     * what was learned before it (rule 10).
     */
    private long highWatermark(Answer answer) {
        Knowledge knowledge = answer.log().knowledge();
        return Math.max(0, knowledge.watermarkEpoch()) >= partition.uncleanElectionEpoch()
                ? Math.max(knowledge.highWatermark(), answer.log().startOffset())
                : 0;
    }
}
