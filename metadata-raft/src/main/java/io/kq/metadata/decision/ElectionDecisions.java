package io.kq.metadata.decision;

import io.kq.metadata.decision.LogComparison.Elect;
import io.kq.metadata.decision.LogComparison.Verdict;
import io.kq.metadata.decision.LogSurvey.Answer;
import io.kq.metadata.image.BrokerImage;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.PartitionImage;
import io.kq.metadata.image.TopicImage;
import io.kq.metadata.placement.BrokerStates;
import io.kq.metadata.placement.Demotion;
import io.kq.metadata.placement.PartitionChange;
import io.kq.metadata.record.Capability;
import io.kq.protocol.TopicIdPartition;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Decides the elections that no fencing or unfencing triggers: by log comparison after unclean
 * restarts, unclean, and preferred (rules 24 to 26 in docs/internals/replication.md). The first two
 * take a {@link LogSurvey} as input, which has the replicas' reports about their logs. Pure.
 */
public final class ElectionDecisions {

    private ElectionDecisions() {}

    /** The verdict on a partition that had no leader in {@code leaderEpoch}. */
    public record Compared(String topic, TopicIdPartition id, int leaderEpoch, Verdict verdict) {}

    /**
     * Whether the partition is leaderless and every ISR and ELR member has restarted uncleanly. Any
     * of them may have lost committed records, so their logs must be compared (rule 24).
     */
    public static boolean waitsForUnclean(PartitionImage partition) {
        return !partition.hasLeader()
                && !partition.unclean().isEmpty()
                && partition.unclean().containsAll(partition.isr())
                && partition.unclean().containsAll(partition.elr());
    }

    /**
     * Elects leaders by {@link LogComparison}. A survey is ignored if the partition has changed
     * since, and a report if its broker has restarted since.
     */
    public static Decision<List<Compared>> electByComparison(
            List<LogSurvey> surveys, MetadataImage image) {
        PartitionEdits edits = new PartitionEdits(image);
        List<Compared> compared = new ArrayList<>();
        for (LogSurvey survey : surveys) {
            TopicImage topic = topicOf(survey.partition(), image).orElse(null);
            if (topic == null) {
                continue;
            }
            int partitionIndex = survey.partition().partition();
            PartitionImage partition = edits.get(topic, partitionIndex);
            if (partition.partitionEpoch() != survey.partitionEpoch()
                    || !waitsForUnclean(partition)) {
                continue;
            }
            Verdict verdict =
                    new LogComparison(partition, current(survey, partition, image), image)
                            .verdict();
            if (verdict instanceof Elect elect) {
                PartitionChange change =
                        startElection(partition, elect.leader(), image)
                                .electByComparison(
                                        elect.leader().brokerId(),
                                        elect.losesRecords(),
                                        topic.minIsr(partition));
                edits.put(topic, partitionIndex, change.build());
            }
            compared.add(
                    new Compared(
                            topic.name(), survey.partition(), partition.leaderEpoch(), verdict));
        }
        return Decision.of(edits.records(), compared);
    }

    /**
     * Elects the preferred leaders of these partitions where possible, and returns the count (rule
     * 26).
     */
    public static Decision<Integer> restorePreferred(
            List<TopicIdPartition> due, MetadataImage image) {
        PartitionEdits edits = new PartitionEdits(image);
        int restored = 0;
        for (TopicIdPartition id : due) {
            Optional<TopicImage> topic = topicOf(id, image);
            if (topic.isEmpty()) {
                continue;
            }
            Optional<PartitionImage> next =
                    preferred(edits.get(topic.get(), id.partition()), image);
            if (next.isPresent()) {
                edits.put(topic.get(), id.partition(), next.get());
                restored++;
            }
        }
        return Decision.of(edits.records(), restored);
    }

    /**
     * Returns the partition with its preferred leader elected, or empty if that replica already
     * leads or is not eligible.
     */
    public static Optional<PartitionImage> preferred(
            PartitionImage partition, MetadataImage image) {
        return partition.leader() == partition.preferredLeader()
                        || Demotion.isDemoted(partition.preferredLeader(), image)
                ? Optional.empty()
                : new PartitionChange(partition).electPreferred(BrokerStates.of(image)).ifChanged();
    }

    static Optional<TopicImage> topicOf(TopicIdPartition id, MetadataImage image) {
        return image.topic(id.topicId()).filter(t -> id.partition() < t.partitions().size());
    }

    static PartitionImage ledUncleanly(
            PartitionImage partition, Answer leader, MetadataImage image) {
        return startElection(partition, leader, image).electUncleanly(leader.brokerId()).build();
    }

    /**
     * Starts the change that elects the winner. The winner's log start may be <i>inferred</i>:
     * taken from its oldest segment, so that earlier records may have been lost and not deleted.
     * The partition then records that offset, because no log shows the doubt once the winner leads
     * (rule 48).
     */
    private static PartitionChange startElection(
            PartitionImage partition, Answer winner, MetadataImage image) {
        ReplicaReport log = winner.log();
        PartitionChange change = new PartitionChange(partition);
        return log.deletedTo() < log.startOffset()
                        && image.cluster().supports(Capability.INFERRED_LOG_STARTS)
                ? change.mayHaveLostBefore(log.startOffset())
                : change;
    }

    /** Returns the reports of brokers that are unfenced and have not registered again since. */
    static List<Answer> present(LogSurvey survey, MetadataImage image) {
        return survey.answers().stream()
                .filter(report -> {
                    BrokerImage broker = image.brokers().get(report.brokerId());
                    return broker != null
                            && !broker.fenced()
                            && broker.brokerEpoch() == report.brokerEpoch();
                })
                .toList();
    }

    /**
     * Returns the {@link #present} reports that were made in the partition's current leader epoch.
     * A broker with older metadata may yet learn that its replica was once removed, and then delete
     * the log that it has reported (rule 34).
     */
    static List<Answer> current(LogSurvey survey, PartitionImage partition, MetadataImage image) {
        int epoch = partition.leaderEpoch();
        return present(survey, image).stream()
                .filter(answer -> answer.log().leaderEpoch().orElse(epoch) >= epoch)
                .toList();
    }

    /**
     * Returns the largest readable log. A tie goes to the first in replica order. A log that
     * diverges from it wins instead if it has led or followed in a later epoch, in which its
     * records may have been committed (rule 46).
     */
    static Optional<Answer> largest(List<Answer> reports, PartitionImage partition) {
        List<Answer> largestFirst =
                partition.replicas().stream()
                        .flatMap(id -> reports.stream().filter(report -> report.brokerId() == id))
                        .map(report -> report.judgedBy(partition.history()))
                        .filter(report -> report.log().readable())
                        .sorted(LogComparison.BY_LOG.reversed())
                        .toList();
        return largestFirst.stream()
                .reduce((best, next) -> supersedes(next.log(), best.log()) ? next : best);
    }

    private static boolean supersedes(ReplicaReport log, ReplicaReport other) {
        return log.divergesFrom(other)
                && log.evidence().acceptedEpoch() > other.evidence().acceptedEpoch();
    }
}
