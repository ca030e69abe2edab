package io.kq.broker.health;

import io.kq.broker.share.ShareReport;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A share group whose dead letters a node keeps failing to write, or that is stalled at a limit.
 *
 * @param count the waiting dead letters, or the stalled partitions
 * @param reason of one partition
 */
public record QueueProblem(String groupId, boolean stalled, long count, String reason) {

    /** Bounds the size of a report. */
    private static final int PROBLEMS_MAX = 100;

    private static final Pattern WORD = Pattern.compile("[\\w.-]+");

    private static final Comparator<QueueProblem> ORDER =
            Comparator.comparing(QueueProblem::stalled).thenComparing(QueueProblem::groupId);

    /** One of each kind for each such group among the share partitions of a node. */
    public static List<QueueProblem> of(List<ShareReport> shares) {
        List<QueueProblem> found = new ArrayList<>();
        for (ShareReport one : shares) {
            long waiting = one.backlog().archiving();
            one.deadLetterProblem()
                    .ifPresent(
                            why -> found.add(new QueueProblem(one.groupId(), false, waiting, why)));
            one.stall().ifPresent(why -> found.add(new QueueProblem(one.groupId(), true, 1, why)));
        }
        return merged(found.stream()).limit(PROBLEMS_MAX).toList();
    }

    /** One finding of each kind for each group, however many nodes report it. */
    static List<Finding> findings(Collection<NodeReport> reports) {
        return merged(reports.stream().flatMap(report -> report.queueProblems().stream()))
                .map(one -> one.stalled ? one.stallFinding() : one.deadLetterFinding())
                .toList();
    }

    /** The same without the reasons that name a topic which the caller may not describe. */
    static List<Finding> findings(HealthFacts facts) {
        List<NodeReport> reports = new ArrayList<>();
        for (NodeReport report : facts.reports().values()) {
            reports.add(
                    report.withQueueProblems(
                            report.queueProblems().stream()
                                    .map(one -> one.redacted(facts))
                                    .toList()));
        }
        return findings(reports);
    }

    /** A reason is free text, also from older nodes. A dead-letter topic need not exist. */
    private QueueProblem redacted(HealthFacts facts) {
        String deadLetterTopic =
                facts.image()
                        .groupConfigs()
                        .of(groupId)
                        .getOrDefault("errors.deadletterqueue.topic.name", "");
        boolean isVisible =
                WORD.matcher(reason)
                        .results()
                        .map(MatchResult::group)
                        .flatMap(
                                word ->
                                        Stream.of(
                                                word,
                                                word.replaceFirst("\\.$", ""),
                                                word.replaceFirst("-\\d+\\.?$", "")))
                        .filter(
                                name ->
                                        name.equals(deadLetterTopic)
                                                || facts.image().topic(name).isPresent())
                        .filter(name -> !name.isEmpty())
                        .allMatch(facts.topicVisible());
        return isVisible
                ? this
                : new QueueProblem(
                        groupId,
                        stalled,
                        count,
                        "the cause names a topic that you may not describe.");
    }

    private static Stream<QueueProblem> merged(Stream<QueueProblem> problems) {
        Map<QueueProblem, QueueProblem> sums = new TreeMap<>(ORDER);
        problems.forEach(one -> sums.merge(one, one, QueueProblem::plus));
        return sums.values().stream();
    }

    private QueueProblem plus(QueueProblem other) {
        return new QueueProblem(groupId, stalled, count + other.count, reason);
    }

    private Finding deadLetterFinding() {
        return Finding.of(
                FindingKind.DEAD_LETTERS_FAILING,
                1,
                "The dead letters of share group '"
                        + groupId
                        + "' cannot be written ("
                        + count
                        + " waiting): "
                        + reason,
                "No record is dropped, and the writes are retried. The waiting records count"
                    + " towards share.partition.max.record.locks, at which their partition delivers"
                    + " no new records.",
                "create or repair the topic that the group's errors.deadletterqueue.topic.name"
                        + " names");
    }

    private Finding stallFinding() {
        return Finding.of(
                FindingKind.QUEUE_STALLED,
                1,
                "Share group '"
                        + groupId
                        + "' delivers no new records from "
                        + count
                        + (count == 1 ? " partition: " : " partitions: ")
                        + reason,
                "No record is lost. Delivery resumes when some of the unfinished records are"
                        + " finished.",
                "find out why the group's members do not finish them, or raise its"
                        + " share.partition.max.record.locks");
    }
}
