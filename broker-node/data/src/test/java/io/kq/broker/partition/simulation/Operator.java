package io.kq.broker.partition.simulation;

import io.kq.metadata.decision.ElectionDecisions;
import io.kq.metadata.decision.MetadataOperation;
import io.kq.metadata.decision.MetadataOperation.ElectLeaders;
import io.kq.metadata.image.PartitionImage;
import io.kq.protocol.TopicPartition;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/** Sends requests to the controller, and decides what a comparison of logs cannot (rule 24). */
final class Operator {

    /** Several times what the controller needs for a comparison and a deletion before it. */
    private static final int PATIENCE_MILLIS = 9_000;

    private final World world;

    private final Map<UUID, ElectLeaders> uncleanElections = new HashMap<>();

    Operator(World world) {
        this.world = world;
    }

    void operate(MetadataOperation<?> operation) {
        if (world.trace().isOn()) {
            world.trace().add("operator: " + operation);
        }
        // With an id, the batch that has the election also records the request.
        Optional<UUID> requestId = Optional.empty();
        if (operation instanceof ElectLeaders elect && elect.unclean()) {
            requestId = Optional.of(new UUID(0, uncleanElections.size() + 1L));
            uncleanElections.put(requestId.get(), elect);
        }
        SimulatedQuorum quorum = world.quorum();
        CompletableFuture<?> _ =
                quorum.voter(quorum.active()).controller.submit(requestId, operation);
        quorum.run();
    }

    /** Whether this request was for an unclean election in the partition. */
    boolean hasOrdered(UUID requestId, int partition) {
        ElectLeaders order = uncleanElections.get(requestId);
        return order != null
                && (order.partitions().isEmpty()
                        || order.partitions().contains(new TopicPartition(World.TOPIC, partition)));
    }

    /** Once all faults have ended: elects uncleanly where a partition stays offline. */
    void watchOfflinePartitions() {
        for (int p = 0; p < world.options().partitions(); p++) {
            watch(p, -1);
        }
    }

    private void watch(int partition, int earlierEpoch) {
        PartitionImage image = world.partition(partition);
        if (image.leaderEpoch() == earlierEpoch && ElectionDecisions.waitsForUnclean(image)) {
            if (image.replicas().stream().noneMatch(id -> world.node(id).hasGoneBack())) {
                world.truth(partition).checkMayBeUndecidable(image);
            }
            world.sometimes(Sometimes.LEFT_TO_THE_OPERATOR);
            TopicPartition name = new TopicPartition(World.TOPIC, partition);
            operate(new ElectLeaders(true, List.of(name), List.of()));
        }
        world.time().after(PATIENCE_MILLIS, () -> watch(partition, image.leaderEpoch()));
    }
}
