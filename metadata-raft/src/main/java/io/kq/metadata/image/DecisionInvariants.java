package io.kq.metadata.image;

import io.kq.metadata.record.MetadataRecord;
import io.kq.metadata.record.MetadataRecord.TierChanged;
import io.kq.metadata.record.TierFact;
import io.kq.protocol.tier.TierPointer;
import io.kq.runtime.Invariant;
import java.util.List;
import java.util.Optional;

/**
 * Asserts that a controller's decision keeps the image valid. Stateless.
 *
 * <p>A partition has one leader per leader epoch (M1), consistent ISR and ELR (M2), a leader from
 * its ISR (M3), and no replica on a controller-only node (M10). The numbers refer to
 * docs/internals/invariants.md. No decision may lower the recorded epoch of the last unclean
 * election or late commit (a commit of records from an older leader epoch), or move a partition's
 * position in tiered storage (its tier pointer) backwards.
 *
 * <p>These checks run before the records are written, and never when they are replayed. A committed
 * record that failed one would stop every voter at every start.
 */
public final class DecisionInvariants {

    private DecisionInvariants() {}

    /** Checks the records of one decision, whose effect is {@code delta}. */
    public static void check(List<MetadataRecord> records, MetadataDelta delta) {
        for (String name : delta.changedTopics()) {
            checkTopic(delta.after().topic(name).orElseThrow(), delta);
        }
        for (MetadataRecord record : records) {
            if (record instanceof TierChanged changed
                    && changed.fact() instanceof TierFact.Pointer moved) {
                delta.before()
                        .tiers()
                        .pointer(moved.partition())
                        .ifPresent(old -> checkPointer(old, moved));
            }
        }
    }

    private static void checkTopic(TopicImage topic, MetadataDelta delta) {
        List<PartitionImage> before =
                delta.before().topic(topic.id()).map(TopicImage::partitions).orElseGet(List::of);
        for (int i = 0; i < topic.partitions().size(); i++) {
            PartitionImage next = topic.partitions().get(i);
            if (i >= before.size()) {
                checkMembers(next, topic.name(), delta.after());
            } else if (!next.equals(before.get(i))) {
                checkMembers(next, topic.name(), delta.after());
                checkEpochs(before.get(i), next, topic.name());
            }
        }
    }

    private static void checkMembers(PartitionImage partition, String topic, MetadataImage image) {
        Optional<String> problem = partition.problem();
        Invariant.check(problem.isEmpty(), "a partition of %s: %s", topic, problem.orElse(""));
        for (int replica : partition.replicas()) {
            Invariant.check(
                    !image.isControllerOnly(replica),
                    "a partition of %s has a replica on controller-only node %s",
                    topic,
                    replica);
        }
    }

    private static void checkEpochs(PartitionImage old, PartitionImage next, String topic) {
        Invariant.check(
                next.leader() == old.leader() || next.leaderEpoch() > old.leaderEpoch(),
                "the leader changed within its epoch in %s: %s",
                topic,
                next);
        Invariant.checkOrder(
                old.uncleanElectionEpoch(),
                next.uncleanElectionEpoch(),
                "old <= new unclean election epoch",
                topic);
        Invariant.checkOrder(
                old.lateCommitEpoch(),
                next.lateCommitEpoch(),
                "old <= new late commit epoch",
                topic);
    }

    private static void checkPointer(TierPointer old, TierFact.Pointer moved) {
        TierPointer next = moved.pointer();
        Invariant.checkEqual(
                old.generation(), next.generation(), "old == new tier generation", moved);
        Invariant.checkOrder(
                old.sequence(), next.sequence(), "old <= new manifest sequence", moved);
        Invariant.checkOrder(old.startOffset(), next.startOffset(), "old <= new tier start", moved);
        Invariant.checkOrder(old.endOffset(), next.endOffset(), "old <= new tier end", moved);
    }
}
