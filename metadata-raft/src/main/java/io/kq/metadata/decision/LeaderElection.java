package io.kq.metadata.decision;

import io.kq.metadata.decision.LogSurvey.Answer;
import io.kq.metadata.decision.MetadataOperation.ElectLeaders;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.PartitionImage;
import io.kq.metadata.image.TopicImage;
import io.kq.metadata.placement.BrokerStates;
import io.kq.metadata.placement.LeaderElectionPolicy;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.TopicPartition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Decides one ElectLeaders request, for unclean or preferred elections (replication rules 25 and
 * 26), over as many batches as it needs. It remembers its results between batches, because the
 * image does not show which leaders this request elected. Used only on the controller's event loop.
 */
public final class LeaderElection implements Decision.Decider<List<ElectionResult>> {

    private final ElectLeaders operation;
    private final LeaderElectionPolicy elections;
    private final int partitionsPerBatchMax;
    private final Map<TopicIdPartition, LogSurvey> surveys = new HashMap<>();

    /** The partition states that this request has produced, so that a later batch skips them. */
    private final Map<TopicPartition, PartitionImage> elected = new LinkedHashMap<>();

    private final Map<TopicPartition, ElectionResult> results = new LinkedHashMap<>();

    LeaderElection(
            ElectLeaders operation, LeaderElectionPolicy elections, int partitionsPerBatchMax) {
        this.operation = operation;
        this.elections = elections;
        this.partitionsPerBatchMax = partitionsPerBatchMax;
        operation.surveys().forEach(survey -> surveys.put(survey.partition(), survey));
    }

    @Override
    public Decision<List<ElectionResult>> decide(MetadataImage image, Turn turn) {
        PartitionEdits edits = new PartitionEdits(image);
        boolean allPartitions = operation.partitions().isEmpty();
        int changed = 0;
        for (TopicPartition id : allPartitions ? displaced(image) : operation.partitions()) {
            Optional<TopicImage> topic = image.topic(id.topic());
            PartitionImage partition =
                    topic.filter(t -> id.partition() < t.partitions().size())
                            .map(t -> edits.get(t, id.partition()))
                            .orElse(null);
            if (topic.isEmpty() || partition == null) {
                results.put(id, ElectionResult.refused(id, unknown(id, topic.isPresent())));
            } else if (!partition.equals(elected.get(id))) {
                if (changed == partitionsPerBatchMax) {
                    return new Decision<>(edits.records(), List.of(), false);
                }
                changed += elect(id, topic.get(), partition, edits, image) ? 1 : 0;
            }
        }
        return Decision.of(
                edits.records(),
                results.values().stream()
                        .filter(result -> !allPartitions || !result.isNothing())
                        .toList());
    }

    /** Runs the election for one partition, and returns whether it elected a leader. */
    private boolean elect(
            TopicPartition id,
            TopicImage topic,
            PartitionImage partition,
            PartitionEdits edits,
            MetadataImage image) {
        boolean needed =
                operation.unclean()
                        ? !partition.hasLeader()
                        : partition.leader() != partition.preferredLeader();
        if (!needed) {
            results.put(id, ElectionResult.notNeeded(id, partition.leader()));
            return false;
        }
        Optional<PartitionImage> next =
                operation.unclean()
                        ? electUnclean(id, topic, partition, image)
                        : ElectionDecisions.preferred(partition, image);
        if (next.isEmpty()) {
            results.put(id, ElectionResult.refused(id, unavailable(id, partition)));
            return false;
        }
        if (!operation.unclean()) {
            results.put(id, ElectionResult.elected(id, next.get().leader()));
        }
        edits.put(topic, id.partition(), next.get());
        elected.put(id, next.get());
        return true;
    }

    /**
     * Elects the replica with the newest log, unless a clean election has become possible
     * meanwhile.
     */
    private Optional<PartitionImage> electUnclean(
            TopicPartition id, TopicImage topic, PartitionImage partition, MetadataImage image) {
        Optional<PartitionImage> cleanElection =
                elections.withLeader(partition, BrokerStates.of(image));
        if (cleanElection.isPresent()) {
            results.put(id, ElectionResult.elected(id, cleanElection.get().leader()));
            return cleanElection;
        }
        LogSurvey survey = surveys.get(new TopicIdPartition(topic.id(), id.partition()));
        if (survey == null) {
            return Optional.empty();
        }
        List<Answer> present = ElectionDecisions.present(survey, image);
        Optional<Answer> largest = ElectionDecisions.largest(present, partition);
        largest.ifPresent(leader ->
                results.put(
                        id,
                        ElectionResult.uncleanly(id, leader, hadAll(partition))
                                .withRunningLogs(present)));
        return largest.map(leader -> ElectionDecisions.ledUncleanly(partition, leader, image));
    }

    /**
     * Returns the ISR and ELR: the replicas that had all committed records when they were last
     * seen.
     */
    static List<Integer> hadAll(PartitionImage partition) {
        List<Integer> members = new ArrayList<>(partition.isr());
        members.addAll(partition.elr());
        return members;
    }

    private RejectedException unavailable(TopicPartition id, PartitionImage partition) {
        return operation.unclean()
                ? new RejectedException(
                        ErrorCode.ELIGIBLE_LEADERS_NOT_AVAILABLE,
                        "No replica of "
                                + id
                                + " is up and has reported its log end offset: replicas "
                                + partition.replicas())
                : new RejectedException(
                        ErrorCode.PREFERRED_LEADER_NOT_AVAILABLE,
                        "Broker "
                                + partition.preferredLeader()
                                + " cannot lead "
                                + id
                                + ": it is not in the ISR "
                                + partition.isr()
                                + ", down, demoted, or shutting down");
    }

    private static RejectedException unknown(TopicPartition id, boolean topicKnown) {
        return topicKnown
                ? new RejectedException(
                        ErrorCode.PARTITION_NOT_FOUND,
                        "Topic '" + id.topic() + "' has no partition " + id.partition() + ".")
                : new RejectedException(
                        ErrorCode.TOPIC_NOT_FOUND, "Topic '" + id.topic() + "' does not exist.");
    }

    /**
     * Returns the partitions without their preferred leader. No other needs an election of either
     * kind.
     */
    private static List<TopicPartition> displaced(MetadataImage image) {
        return image.displacedPartitions()
                .map(ref -> new TopicPartition(ref.topic().name(), ref.index()))
                .toList();
    }
}
