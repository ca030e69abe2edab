package io.kq.metadata.decision;

import io.kq.metadata.decision.MetadataOperation.AlterReplicas;
import io.kq.metadata.decision.MetadataOperation.AlterReplicas.Reassignment;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.PartitionImage;
import io.kq.metadata.image.TopicImage;
import io.kq.metadata.placement.BrokerLoads;
import io.kq.metadata.placement.BrokerStates;
import io.kq.metadata.placement.PartitionChange;
import io.kq.metadata.record.MetadataRecord;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.IntStream;

/**
 * Starts and cancels partition reassignments. An operation takes effect for all of its partitions
 * or for none. The old replicas stay until every target replica is in sync, so no committed record
 * is lost (replication rule 32). Pure.
 */
public final class ReassignmentDecisions {

    private final PartitionLimits limits;

    public ReassignmentDecisions(PartitionLimits limits) {
        this.limits = limits;
    }

    /**
     * Applies the operation's reassignments.
     *
     * @return the number of partitions whose replicas changed
     */
    public Decision<Integer> alter(AlterReplicas operation, MetadataImage image) {
        PartitionEdits edits = new PartitionEdits(image);
        BrokerLoads before = BrokerLoads.of(image);
        BrokerLoads after = before.copy();
        int changed = 0;
        for (Reassignment reassignment : operation.reassignments()) {
            TopicPartition id = reassignment.partition();
            TopicImage topic =
                    image.topic(id.topic()).orElseThrow(() -> TopicDecisions.notFound(id.topic()));
            if (id.partition() >= topic.partitions().size()) {
                throw new RejectedException(
                        ErrorCode.PARTITION_NOT_FOUND,
                        "Topic '" + id.topic() + "' has no partition " + id.partition() + ".");
            }
            PartitionImage partition = edits.get(topic, id.partition());
            PartitionChange change = change(reassignment, partition, topic, image);
            if (change.leavesNobody()) {
                throw new RejectedException(
                        ErrorCode.INELIGIBLE_REPLICA,
                        "None of the replicas that "
                                + id
                                + " would have is in sync (in sync now: "
                                + partition.isr()
                                + "): committed records would be lost.");
            }
            PartitionImage next =
                    change.finishReassignment(topic.minIsr(partition))
                            .elect(BrokerStates.of(image))
                            .build();
            if (isDifferent(partition, next)) {
                edits.put(topic, id.partition(), next);
                after.remove(partition.replicas());
                after.add(next.replicas());
                changed++;
            }
        }
        limits.checkBrokers(before, after, image);
        if (operation.validateOnly()) {
            return Decision.nothing(changed);
        }
        Decision<Integer> decision = Decision.of(edits.records(), changed);
        return operation.planned() ? decision : withPins(decision, operation, image);
    }

    private static Decision<Integer> withPins(
            Decision<Integer> decision, AlterReplicas operation, MetadataImage image) {
        Map<UUID, IntStream.Builder> explicit = new TreeMap<>();
        for (Reassignment reassignment : operation.reassignments()) {
            if (reassignment.target().isPresent()) {
                TopicPartition id = reassignment.partition();
                explicit.computeIfAbsent(
                                image.topic(id.topic()).orElseThrow().id(),
                                topic -> IntStream.builder())
                        .add(id.partition());
            }
        }
        List<MetadataRecord> records = new ArrayList<>(decision.records());
        explicit.forEach((topicId, partitions) ->
                BalanceDecisions.pins(topicId, partitions.build(), image).ifPresent(records::add));
        return Decision.of(records, decision.reply());
    }

    private static PartitionChange change(
            Reassignment reassignment,
            PartitionImage partition,
            TopicImage topic,
            MetadataImage image) {
        TopicPartition id = reassignment.partition();
        PartitionChange change = new PartitionChange(partition);
        if (reassignment.target().isEmpty()) {
            if (!partition.isReassigning()) {
                throw new RejectedException(
                        ErrorCode.NO_REASSIGNMENT_IN_PROGRESS,
                        "No reassignment of " + id + " is in progress.");
            }
            return change.cancelReassignment(topic.minIsr(partition));
        }
        List<Integer> target = reassignment.target().get();
        Assignments.checkReplicas(id.toString(), target, image);
        return change.reassign(target, topic.minIsr(partition));
    }

    private static boolean isDifferent(PartitionImage before, PartitionImage after) {
        return !before.replicas().equals(after.replicas())
                || !before.adding().equals(after.adding())
                || !before.removing().equals(after.removing());
    }
}
