package io.kq.broker.health;

import io.kq.broker.partition.Hold;
import io.kq.broker.partition.HoldStatus;
import io.kq.broker.share.QueueHolds;
import io.kq.broker.share.ShareNotice;
import io.kq.broker.share.ShareReport;
import io.kq.protocol.TopicPartition;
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
 * A node's finding about one share group.
 *
 * @param count the waiting dead letters, or else the affected partitions
 * @param reason of one partition
 */
public record QueueProblem(String groupId, FindingKind kind, long count, String reason) {

    /** Bounds the size of a report. */
    private static final int PROBLEMS_MAX = 100;

    private static final Pattern WORD = Pattern.compile("[\\w.-]+");

    private static final Comparator<QueueProblem> ORDER =
            Comparator.comparing(QueueProblem::kind).thenComparing(QueueProblem::groupId);

    /** One of each kind for each such group among the share partitions of a node. */
    public static List<QueueProblem> of(
            List<ShareReport> shares, List<HoldStatus> holds, Map<TopicPartition, Hold> full) {
        List<QueueProblem> found = new ArrayList<>();
        for (HoldStatus status : holds) {
            Hold hold = status.hold();
            if (hold.kind() == Hold.Kind.SHARE_GROUP || hold.kind() == Hold.Kind.UNCLAIMED_JOBS) {
                found.add(
                        new QueueProblem(
                                hold.name(),
                                FindingKind.RETENTION_HELD,
                                1,
                                reason(status.partition(), hold)));
            }
        }
        full.forEach((partition, hold) ->
                found.add(
                        new QueueProblem(
                                hold.name(),
                                FindingKind.JOBS_FILL_PARTITION,
                                1,
                                reason(partition, hold))));
        for (ShareReport one : shares) {
            long waiting = one.backlog().archiving();
            one.deadLetterProblem()
                    .ifPresent(why ->
                            found.add(
                                    new QueueProblem(
                                            one.groupId(),
                                            FindingKind.DEAD_LETTERS_FAILING,
                                            waiting,
                                            why)));
            one.stall()
                    .ifPresent(why ->
                            found.add(
                                    new QueueProblem(
                                            one.groupId(), FindingKind.QUEUE_STALLED, 1, why)));
            for (ShareNotice notice : one.notices()) {
                found.add(new QueueProblem(one.groupId(), kindOf(notice), 1, notice.reason()));
            }
        }
        return merged(found.stream()).limit(PROBLEMS_MAX).toList();
    }

    private static String reason(TopicPartition partition, Hold hold) {
        if (hold.kind() == Hold.Kind.UNCLAIMED_JOBS) {
            return partition
                    + (hold.isKnown()
                            ? " keeps all records from offset "
                                    + hold.offset()
                                    + " on, because no share group with delays has claimed its"
                                    + " jobs."
                            : " keeps all records, because they cannot be searched for jobs.");
        }
        return partition
                + (hold.isKnown()
                        ? " keeps all records from the unfinished job at offset "
                                + hold.offset()
                                + " on."
                        : " keeps all records, because the group's coordinator or state is"
                                + " unavailable.");
    }

    private static FindingKind kindOf(ShareNotice notice) {
        return switch (notice.kind()) {
            case JOBS_AT_RISK -> FindingKind.JOBS_AT_RISK;
            case JOBS_UNREADABLE -> FindingKind.JOBS_UNREADABLE;
            case LOCKS_INHERITED -> FindingKind.LOCKS_INHERITED;
        };
    }

    /** One finding of each kind for each group, however many nodes report it. */
    static List<Finding> findings(Collection<NodeReport> reports) {
        return merged(reports.stream().flatMap(report -> report.queueProblems().stream()))
                .map(QueueProblem::finding)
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
                        .flatMap(word ->
                                Stream.of(
                                        word,
                                        word.replaceFirst("\\.$", ""),
                                        word.replaceFirst("-\\d+\\.?$", "")))
                        .filter(name ->
                                name.equals(deadLetterTopic)
                                        || facts.image().topic(name).isPresent())
                        .filter(name -> !name.isEmpty())
                        .allMatch(facts.topicVisible());
        return isVisible
                ? this
                : new QueueProblem(
                        groupId, kind, count, "the cause names a topic that you may not describe.");
    }

    private static Stream<QueueProblem> merged(Stream<QueueProblem> problems) {
        Map<QueueProblem, QueueProblem> sums = new TreeMap<>(ORDER);
        problems.forEach(one -> sums.merge(one, one, QueueProblem::plus));
        return sums.values().stream();
    }

    private QueueProblem plus(QueueProblem other) {
        return new QueueProblem(groupId, kind, count + other.count, reason);
    }

    private Finding finding() {
        if (groupId.isEmpty()) {
            return unclaimedFinding();
        }
        return switch (kind) {
            case DEAD_LETTERS_FAILING -> deadLetterFinding();
            case JOBS_AT_RISK ->
                    finding(
                            "has scheduled jobs that may never run in",
                            "A job that is removed before its time is lost, unless it becomes a"
                                    + " dead letter first.",
                            "raise the topic's retention, or the node setting "
                                    + QueueHolds.SETTING,
                            "set the group's errors.deadletterqueue.topic.name, with"
                                    + " errors.deadletterqueue.copy.record.enable=true");
            case JOBS_UNREADABLE ->
                    finding(
                            "cannot read some jobs of",
                            "They run once they can be read. Meanwhile they block only the later"
                                    + " jobs of their keys.",
                            "repair the object store or the disk, as the other findings say");
            case RETENTION_HELD ->
                    finding(
                            "holds back the retention or compaction of",
                            "The log grows until that job is finished.",
                            "check that the disks have room, and that the group has workers",
                            "to end the hold, run the command that kq topics --describe shows");
            case JOBS_FILL_PARTITION ->
                    finding(
                            "stops the producers of",
                            "Writes are rejected at retention.bytes, because deleting the oldest"
                                    + " records would lose jobs.",
                            "let the workers finish, or raise the topic's retention.bytes",
                            "set the group's errors.deadletterqueue.topic.name, with"
                                    + " errors.deadletterqueue.copy.record.enable=true");
            case LOCKS_INHERITED ->
                    finding(
                            "has locks from before or just after a leader change in",
                            "Their keys wait until the jobs are acknowledged or the locks expire.",
                            "if no worker is running those jobs, end the locks with kq groups"
                                    + " --retry-now",
                            "if some remain, restart the workers that use Kafka's Java consumer");
            default ->
                    finding(
                            "delivers no new records from",
                            "No record is lost. Delivery resumes when some of the unfinished"
                                    + " records are finished.",
                            "find out why the group's members do not finish them, or raise its"
                                    + " share.partition.max.record.locks");
        };
    }

    private Finding finding(String predicate, String impact, String... nextSteps) {
        String partitions = count + (count == 1 ? " partition: " : " partitions: ");
        return Finding.of(
                kind,
                1,
                (groupId.isEmpty() ? "A scheduled job " : "Share group '" + groupId + "' ")
                        + predicate
                        + " "
                        + partitions
                        + reason,
                impact,
                nextSteps);
    }

    private Finding unclaimedFinding() {
        boolean full = kind == FindingKind.JOBS_FILL_PARTITION;
        return finding(
                full ? "stops the producers of" : "holds back the retention or compaction of",
                full
                        ? "Writes are rejected at retention.bytes, because deleting the oldest"
                                + " records would lose jobs."
                        : "The log grows until a group claims the jobs, or you give them up.",
                "start a worker of a group with share.delivery.delay.ms; if that group has read the"
                        + " topic without delays, reset its offsets",
                "to give the jobs up: kq configs --alter --topic NAME --add-config"
                        + " share.retention.holders=none",
                "if producers keep sending kq.deliver.at to a topic that is no queue, set its"
                        + " share.retention.hold.ms=-1");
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
}
