package io.kq.metadata.decision;

import io.kq.metadata.image.BalancerImage;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.TopicImage;
import io.kq.metadata.record.BalancerPolicy;
import io.kq.metadata.record.BalancerRun;
import io.kq.metadata.record.Capability;
import io.kq.metadata.record.MetadataRecord;
import io.kq.metadata.record.MetadataRecord.BalancerPolicyChanged;
import io.kq.metadata.record.MetadataRecord.BalancerRunChanged;
import io.kq.metadata.record.MetadataRecord.PartitionsPinned;
import io.kq.metadata.record.PartitionMove;
import io.kq.protocol.balance.BalanceCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Decides operators' commands to the partition balancer, and the steps of its runs. A <i>run</i> is
 * one rebalancing of the cluster, and a <i>move</i> is a reassignment that the balancer started. A
 * <i>pinned</i> partition is one that the balancer must not move. Pure.
 */
public final class BalanceDecisions {

    private BalanceDecisions() {}

    /**
     * Checks that every node can read the balancer's records.
     *
     * @throws RejectedException UPGRADE_NEEDED
     */
    public static void requireLevel(MetadataImage image) {
        Capability.BALANCER.require(image.cluster().metadataVersion(), "The balancer");
    }

    static Decision<Integer> control(BalanceCommand command, MetadataImage image, Turn turn) {
        requireLevel(image);
        BalancerPolicy policy = image.balancer().policy();
        BalancerRun run = image.balancer().run();
        return switch (command.action()) {
            case RUN -> set(policy.withPaused(false), run.started(turn.nowMillis()), image);
            case PAUSE -> set(policy.withPaused(true), run, image);
            case RESUME -> set(policy.withPaused(false), run, image);
            case CANCEL -> cancel(image);
            case ENABLE_AUTOMATIC -> set(policy.withAutomatic(true), run, image);
            case DISABLE_AUTOMATIC ->
                    set(policy.withAutomatic(false), run.isRequested() ? run : run.ended(), image);
            case PIN -> pin(command.topic(), true, image);
            case UNPIN -> pin(command.topic(), false, image);
            case EXCLUDE -> {
                command.brokerIds().forEach(id -> DrainDecisions.require(id, image));
                yield set(policy.excluding(command.brokerIds()), run, image);
            }
        };
    }

    static Decision<Integer> advance(BalanceOperation.Advance step, MetadataImage image) {
        requireLevel(image);
        BalancerImage balancer = image.balancer();
        RunEdits edits = new RunEdits(image);
        step.revert().forEach(edits::revert);
        int started = 0;
        // An operator may have paused or cancelled since the step was chosen.
        if (balancer.isEnabled()) {
            for (PartitionMove move : step.start()) {
                started += edits.start(move) ? 1 : 0;
            }
        }
        BalancerRun run = balancer.run();
        run = edits.appliedTo(started > 0 && !run.active() ? run.started(0) : run);
        if (step.finish().equals(Optional.of(run)) && run.moves().isEmpty()) {
            run = run.ended();
        }
        return Decision.of(records(edits.records(), balancer.policy(), run, image), started);
    }

    /**
     * Reverts the moves in progress and ends the run. An automatic balancer is also paused, because
     * it would otherwise start the same moves again.
     */
    private static Decision<Integer> cancel(MetadataImage image) {
        BalancerPolicy policy = image.balancer().policy();
        BalancerRun run = image.balancer().run();
        RunEdits edits = new RunEdits(image);
        int reverted = 0;
        for (PartitionMove move : run.moves()) {
            reverted += edits.revert(move.partition()) ? 1 : 0;
        }
        return Decision.of(
                records(
                        edits.records(),
                        policy.withPaused(policy.automatic()),
                        edits.appliedTo(run).ended(),
                        image),
                reverted);
    }

    private static Decision<Integer> pin(String name, boolean pinned, MetadataImage image) {
        TopicImage topic = image.topic(name).orElseThrow(() -> TopicDecisions.notFound(name));
        IntPredicate isPinned = image.balancer().pinned().of(topic.id());
        List<Integer> changed =
                IntStream.range(0, topic.partitions().size())
                        .filter(index -> isPinned.test(index) != pinned)
                        .boxed()
                        .toList();
        if (changed.isEmpty()) {
            return Decision.nothing(0);
        }
        List<MetadataRecord> records =
                new ArrayList<>(pinned ? revertMoves(topic.id(), image) : List.of());
        records.add(new PartitionsPinned(topic.id(), changed, pinned));
        return Decision.of(records, changed.size());
    }

    /**
     * Reverts the topic's moves. A pinned partition's move would no longer belong to the balancer,
     * so nothing would throttle it or time it out.
     */
    private static List<MetadataRecord> revertMoves(UUID topicId, MetadataImage image) {
        BalancerRun run = image.balancer().run();
        RunEdits edits = new RunEdits(image);
        run.moves().stream()
                .map(PartitionMove::partition)
                .filter(id -> id.topicId().equals(topicId))
                .forEach(edits::revert);
        return records(edits.records(), image.balancer().policy(), edits.appliedTo(run), image);
    }

    /**
     * Returns the record that pins manually assigned partitions, or empty if there is nothing to
     * pin. Below {@code metadata.version} 6 pins are not recorded, which is why the balancer is
     * opt-in after an upgrade.
     */
    static Optional<MetadataRecord> pins(UUID topicId, IntStream partitions, MetadataImage image) {
        if (!image.cluster().supports(Capability.BALANCER)) {
            return Optional.empty();
        }
        List<Integer> added =
                partitions.filter(image.balancer().pinned().of(topicId).negate()).boxed().toList();
        return added.isEmpty()
                ? Optional.empty()
                : Optional.of(new PartitionsPinned(topicId, added, true));
    }

    private static Decision<Integer> set(
            BalancerPolicy policy, BalancerRun run, MetadataImage image) {
        return Decision.of(records(List.of(), policy, run, image), 0);
    }

    private static List<MetadataRecord> records(
            List<MetadataRecord> partitionChanges,
            BalancerPolicy policy,
            BalancerRun run,
            MetadataImage image) {
        List<MetadataRecord> records = new ArrayList<>(partitionChanges);
        if (!policy.equals(image.balancer().policy())) {
            records.add(new BalancerPolicyChanged(policy));
        }
        if (!run.equals(image.balancer().run())) {
            records.add(new BalancerRunChanged(run));
        }
        return records;
    }
}
