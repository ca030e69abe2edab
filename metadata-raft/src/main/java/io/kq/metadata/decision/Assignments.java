package io.kq.metadata.decision;

import io.kq.metadata.image.BrokerImage;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.placement.BrokerLoads;
import io.kq.metadata.placement.TopicPlacer;
import io.kq.metadata.record.PartitionState;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;

/** Chooses the replicas of new partitions, and validates manual replica assignments. Pure. */
final class Assignments {

    /** Limited because a partition's state is written as one record and is scanned often. */
    private static final int REPLICATION_FACTOR_MAX = 100;

    private Assignments() {}

    /** How many partitions to place, and with what replication settings. */
    record Shape(int partitionCount, int replicationFactor, int minIsr) {}

    /**
     * Places partitions on active brokers that have capacity. If there are fewer active brokers
     * than the replication factor, but enough for the min ISR, inactive ones are used too and catch
     * up later. Topics can thus be created while a broker restarts.
     *
     * @param topicLoads the replicas that the topic already has
     * @param loads the replicas of the whole cluster, which this method does not modify
     * @throws RejectedException INVALID_REPLICATION_FACTOR, INSUFFICIENT_BROKERS, LIMIT_EXCEEDED
     */
    static List<List<Integer>> place(
            MetadataImage image,
            BrokerLoads topicLoads,
            BrokerLoads loads,
            Shape shape,
            PartitionLimits limits) {
        int replicationFactor = shape.replicationFactor();
        List<BrokerImage> hosts = image.replicaHosts();
        checkReplicationFactor(replicationFactor, hosts.size(), image);
        List<BrokerImage> active = new ArrayList<>();
        List<BrokerImage> inactive = new ArrayList<>();
        for (BrokerImage broker : hosts) {
            (image.isActive(broker.id()) ? active : inactive).add(broker);
        }
        if (active.size() < Math.min(replicationFactor, Math.max(1, shape.minIsr()))) {
            throw new RejectedException(
                    ErrorCode.INSUFFICIENT_BROKERS,
                    "Unable to replicate the partition "
                            + replicationFactor
                            + " time(s): only "
                            + active.size()
                            + " of "
                            + hosts.size()
                            + " registered broker(s) are up and not drained.");
        }
        limits.checkCluster(shape.partitionCount(), replicationFactor, loads, image);
        // Inactive brokers are used only if there are too few active ones, and never because an
        // active one is full.
        int replicasOnActive = Math.min(replicationFactor, active.size());
        BrokerLoads placed = loads.copy();
        Candidates activeCandidates = new Candidates(active, placed, limits);
        Candidates inactiveCandidates = new Candidates(inactive, placed, limits);
        if (!activeCandidates.canHost(shape.partitionCount(), replicasOnActive)) {
            throw activeCandidates.noCapacity(shape, loads);
        }
        TopicPlacer placer =
                new TopicPlacer(
                        active,
                        inactive,
                        topicLoads,
                        placed,
                        replicationFactor,
                        id -> limits.freeReplicas(id, placed) > 0);
        return placer.place(
                shape.partitionCount(),
                left -> {
                    if (placer.activeWithRoom() < replicasOnActive) {
                        throw activeCandidates.noCapacity(shape, loads);
                    }
                    if (replicasOnActive < replicationFactor
                            && !inactiveCandidates.canHost(
                                    left, replicationFactor - replicasOnActive)) {
                        throw inactiveCandidates.noCapacity(shape, loads);
                    }
                });
    }

    /** Brokers that may get replicas, with the loads that they have so far. */
    private record Candidates(
            List<BrokerImage> brokers, BrokerLoads loads, PartitionLimits limits) {

        private int free(BrokerImage broker) {
            return limits.freeReplicas(broker.id(), loads);
        }

        /**
         * Whether these brokers have room, given that each hosts at most one replica of a
         * partition.
         */
        boolean canHost(int partitionCount, int replicasEach) {
            long free = 0;
            for (BrokerImage broker : brokers) {
                free += Math.min(partitionCount, free(broker));
            }
            return free >= (long) partitionCount * replicasEach;
        }

        RejectedException noCapacity(Shape shape, BrokerLoads currentLoads) {
            BrokerImage fullest = Collections.min(brokers, Comparator.comparingInt(this::free));
            return limits.noCapacity(
                    shape.partitionCount(), shape.replicationFactor(), fullest.id(), currentLoads);
        }
    }

    /**
     * Checks that the brokers can host the assigned replicas in addition to {@code loads}.
     *
     * @throws RejectedException LIMIT_EXCEEDED
     */
    static void checkCapacity(
            List<List<Integer>> assignments,
            MetadataImage image,
            BrokerLoads loads,
            PartitionLimits limits) {
        int replicationFactor = assignments.stream().mapToInt(List::size).max().orElse(0);
        limits.checkCluster(assignments.size(), replicationFactor, loads, image);
        BrokerLoads after = loads.copy();
        assignments.forEach(after::add);
        limits.checkBrokers(loads, after, image);
    }

    /**
     * Validates a manual replica assignment.
     *
     * @param firstPartition the index of the first assigned partition, for error messages
     * @throws RejectedException INVALID_REPLICA_ASSIGNMENT
     */
    static void check(
            List<List<Integer>> assignments,
            int firstPartition,
            int replicationFactor,
            MetadataImage image) {
        for (int i = 0; i < assignments.size(); i++) {
            int partition = firstPartition + i;
            List<Integer> replicas = assignments.get(i);
            checkReplicas("partition " + partition, replicas, image);
            if (replicas.size() != replicationFactor) {
                throw invalidAssignment(
                        "partition " + partition,
                        "has "
                                + replicas.size()
                                + " replica(s), partition 0 has "
                                + replicationFactor);
            }
            if (replicas.stream().noneMatch(image::isUp)) {
                throw invalidAssignment(
                        "partition " + partition, "has only brokers that are not up: " + replicas);
            }
        }
    }

    /**
     * Validates the replica list of one partition.
     *
     * @throws RejectedException INVALID_REPLICA_ASSIGNMENT
     */
    static void checkReplicas(String partition, List<Integer> replicas, MetadataImage image) {
        if (replicas.isEmpty()) {
            throw invalidAssignment(partition, "has no broker");
        }
        if (new HashSet<>(replicas).size() != replicas.size()) {
            throw invalidAssignment(partition, "names a broker twice: " + replicas);
        }
        for (Integer id : replicas) {
            if (image.broker(id).isEmpty()) {
                throw invalidAssignment(
                        partition,
                        "names broker "
                                + id
                                + ", which is not registered; registered are "
                                + hostIds(image));
            }
            if (image.isControllerOnly(id)) {
                throw invalidAssignment(
                        partition,
                        "names node "
                                + id
                                + ", which is controller-only and hosts no replicas; the brokers"
                                + " are "
                                + hostIds(image));
            }
        }
    }

    private static List<Integer> hostIds(MetadataImage image) {
        return image.replicaHosts().stream().map(BrokerImage::id).toList();
    }

    /**
     * Returns a new partition's state. Its ISR is the active replicas or, if there are none, the
     * first replica that is up.
     */
    static PartitionState firstState(List<Integer> replicas, MetadataImage image) {
        List<Integer> isr = replicas.stream().filter(image::isActive).toList();
        if (isr.isEmpty()) {
            isr = replicas.stream().filter(image::isUp).limit(1).toList();
        }
        return new PartitionState(replicas, isr, List.of(), isr.get(0), 0, 0);
    }

    private static void checkReplicationFactor(
            int replicationFactor, int registered, MetadataImage image) {
        if (replicationFactor < 1 || replicationFactor > REPLICATION_FACTOR_MAX) {
            throw new RejectedException(
                    ErrorCode.INVALID_REPLICATION_FACTOR,
                    "A partition must have 1 to "
                            + REPLICATION_FACTOR_MAX
                            + " replicas, not "
                            + replicationFactor
                            + ".");
        }
        if (replicationFactor > registered) {
            throw new RejectedException(
                    ErrorCode.INSUFFICIENT_BROKERS,
                    "Unable to replicate the partition "
                            + replicationFactor
                            + " time(s): only "
                            + registered
                            + " broker(s) are registered."
                            + (registered < image.brokers().size()
                                    ? " Controller-only nodes host no replicas."
                                    : ""));
        }
    }

    private static RejectedException invalidAssignment(String partition, String problem) {
        return new RejectedException(
                ErrorCode.INVALID_REPLICA_ASSIGNMENT,
                "The assignment of " + partition + " " + problem + ".");
    }
}
