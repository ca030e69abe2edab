package io.kq.metadata.decision;

import io.kq.metadata.decision.LogSurvey.Answer;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.PartitionImage;
import io.kq.metadata.image.TopicImage;
import io.kq.metadata.record.Capability;
import io.kq.metadata.record.MetadataRecord.BrokerConfigChanged;
import io.kq.protocol.TopicPartition;
import io.kq.protocol.config.TopicConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Decides the unclean elections that {@code unclean.leader.election.enable} allows (replication
 * rule 25). They can lose committed records, so each condition is checked again against the image
 * at the time of the decision. Pure.
 */
public final class UncleanElectionPolicy {

    private static final TopicConfig CONFIG = TopicConfig.UNCLEAN_LEADER_ELECTION_ENABLE;

    private final boolean staticDefault;

    /**
     * Creates the policy.
     *
     * @param staticDefault applies where neither the topic nor the cluster sets the config
     */
    public UncleanElectionPolicy(boolean staticDefault) {
        this.staticDefault = staticDefault;
    }

    /**
     * Whether the topic allows unclean elections. Always false below {@code metadata.version} 3,
     * where the result would depend on the active controller's version.
     */
    public boolean isEnabled(TopicImage topic, MetadataImage image) {
        if (!image.cluster().supports(Capability.UNCLEAN_ELECTIONS)) {
            return false;
        }
        if (topic.configs().containsKey(CONFIG.key())) {
            return CONFIG.flag(topic.configs());
        }
        String clusterDefault = image.brokerConfigs().of(BrokerConfigChanged.ALL).get(CONFIG.key());
        return clusterDefault == null ? staticDefault : Boolean.parseBoolean(clusterDefault);
    }

    /** Whether the partition is offline, and its live replicas may all lack committed records. */
    public static boolean hasOnlyUncleanCandidates(PartitionImage partition, MetadataImage image) {
        if (partition.hasLeader()) {
            return false;
        }
        List<Integer> live = liveReplicas(partition, image);
        return !live.isEmpty() && live.stream().noneMatch(id -> isCleanCandidate(id, partition));
    }

    /**
     * Elects the replica with the newest log in each surveyed partition for which no election
     * without data loss is possible.
     */
    public Decision<List<ElectionResult>> elect(List<LogSurvey> surveys, MetadataImage image) {
        PartitionEdits edits = new PartitionEdits(image);
        List<ElectionResult> results = new ArrayList<>();
        for (LogSurvey survey : surveys) {
            TopicImage topic = ElectionDecisions.topicOf(survey.partition(), image).orElse(null);
            if (topic == null || !isEnabled(topic, image)) {
                continue;
            }
            int number = survey.partition().partition();
            PartitionImage partition = edits.get(topic, number);
            Optional<Answer> leader = choose(partition, survey, image);
            if (leader.isPresent()) {
                edits.put(
                        topic,
                        number,
                        ElectionDecisions.ledUncleanly(partition, leader.get(), image));
                results.add(
                        ElectionResult.uncleanly(
                                new TopicPartition(topic.name(), number),
                                leader.get(),
                                LeaderElection.hadAll(partition)));
            }
        }
        return Decision.of(edits.records(), results);
    }

    private static Optional<Answer> choose(
            PartitionImage partition, LogSurvey survey, MetadataImage image) {
        if (partition.partitionEpoch() != survey.partitionEpoch()
                || !hasOnlyUncleanCandidates(partition, image)) {
            return Optional.empty();
        }
        List<Answer> reports = ElectionDecisions.current(survey, partition, image);
        // A live replica that has not reported yet may have the newest log.
        boolean allReported =
                reports.stream()
                        .map(Answer::brokerId)
                        .toList()
                        .containsAll(liveReplicas(partition, image));
        return allReported && !isDecidedByComparison(partition, reports, image)
                ? ElectionDecisions.largest(reports, partition)
                : Optional.empty();
    }

    /**
     * Whether a {@link LogComparison} can choose the leader. That takes precedence, because it
     * keeps every committed record that any replica still has.
     */
    private static boolean isDecidedByComparison(
            PartitionImage partition, List<Answer> reports, MetadataImage image) {
        if (!ElectionDecisions.waitsForUnclean(partition)) {
            return false;
        }
        LogComparison.Verdict verdict = new LogComparison(partition, reports, image).verdict();
        return verdict instanceof LogComparison.Elect
                || verdict instanceof LogComparison.DeleteFirst;
    }

    private static boolean isCleanCandidate(int replica, PartitionImage partition) {
        return (partition.isr().contains(replica) || partition.elr().contains(replica))
                && !partition.unclean().contains(replica);
    }

    private static List<Integer> liveReplicas(PartitionImage partition, MetadataImage image) {
        return partition.replicas().stream().filter(image::isUp).toList();
    }
}
