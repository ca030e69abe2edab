package io.kq.metadata.decision;

import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.PartitionImage;
import io.kq.metadata.image.TopicImage;
import io.kq.metadata.placement.BrokerStates;
import io.kq.metadata.placement.MoveRules;
import io.kq.metadata.placement.PartitionChange;
import io.kq.metadata.record.BalancerRun;
import io.kq.metadata.record.MetadataRecord;
import io.kq.metadata.record.PartitionMove;
import io.kq.protocol.TopicIdPartition;
import io.kq.runtime.Invariant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Collects the changes that one operation makes to a run of the partition balancer: the
 * reassignments (moves) that it starts, reverts, or finds completed. Not thread-safe, and used for
 * one operation only.
 */
final class RunEdits {

    private final MetadataImage image;
    private final PartitionEdits partitions;
    private final Map<TopicIdPartition, PartitionMove> inProgress = new LinkedHashMap<>();
    private final List<PartitionMove> completed = new ArrayList<>();

    /** Each partition changes at most once, because the rules are checked against the image. */
    private final Set<TopicIdPartition> edited = new HashSet<>();

    RunEdits(MetadataImage image) {
        this.image = image;
        this.partitions = new PartitionEdits(image);
        for (PartitionMove move : image.balancer().run().moves()) {
            if (MoveRules.isInProgress(move, image)) {
                inProgress.put(move.partition(), move);
            } else if (image.partition(move.partition())
                    .filter(now -> now.replicas().equals(move.after()))
                    .isPresent()) {
                completed.add(move);
            }
        }
    }

    /**
     * Starts a move, or redirects the partition's move in progress. Returns false, and changes
     * nothing, if the move is not safe.
     */
    boolean start(PartitionMove move) {
        Invariant.check(
                move.after().size() == move.before().size(),
                "a move changes the replication factor: %s",
                move);
        PartitionMove redirected = inProgress.get(move.partition());
        if (!MoveRules.canStart(move, redirected != null, image) || !edited.add(move.partition())) {
            return false;
        }
        PartitionMove whole = redirected == null ? move : move.from(redirected.before());
        if (reassign(move.partition(), move.after()).isReassigning()) {
            inProgress.put(move.partition(), whole);
        } else {
            inProgress.remove(move.partition());
            completed.add(whole);
        }
        return true;
    }

    /**
     * Reverts a partition's move. Returns false, and lets the move continue, unless {@link
     * MoveRules#canRevert} allows it.
     */
    boolean revert(TopicIdPartition id) {
        PartitionMove move = inProgress.get(id);
        if (move == null
                || !MoveRules.canRevert(image.partition(id).orElseThrow())
                || !edited.add(id)) {
            return false;
        }
        PartitionImage reverted = reassign(id, move.before());
        Invariant.check(!reverted.isReassigning(), "%s was not reverted: %s", move, reverted);
        inProgress.remove(id);
        return true;
    }

    private PartitionImage reassign(TopicIdPartition id, List<Integer> target) {
        TopicImage topic = image.topic(id.topicId()).orElseThrow();
        PartitionImage partition = topic.partitions().get(id.partition());
        int minIsr = topic.minIsr(partition);
        PartitionImage next =
                new PartitionChange(partition)
                        .reassign(target, minIsr)
                        .finishReassignment(minIsr)
                        .elect(BrokerStates.of(image))
                        .build();
        partitions.put(topic, id.partition(), next);
        return next;
    }

    BalancerRun appliedTo(BalancerRun run) {
        return run.with(inProgress.values(), completed);
    }

    List<MetadataRecord> records() {
        return partitions.records();
    }
}
