package io.kq.client.admin;

import java.util.List;

/**
 * The cluster as one node sees it.
 *
 * @param answeredBy the id of the node that responded
 * @param version the metadata version, which increases with every change
 * @param brokers all registered nodes, including controller-only ones
 * @param controllerOnlyIds the nodes that never host replicas
 */
public record ClusterDescription(
        String clusterId,
        int answeredBy,
        long version,
        List<BrokerDescription> brokers,
        Quorum quorum,
        int topicCount,
        List<Integer> controllerOnlyIds) {

    /** A cluster without controller-only nodes. */
    public ClusterDescription(
            String clusterId,
            int answeredBy,
            long version,
            List<BrokerDescription> brokers,
            Quorum quorum,
            int topicCount) {
        this(clusterId, answeredBy, version, brokers, quorum, topicCount, List.of());
    }

    /** Whether the node has {@code process.roles=controller}. */
    public boolean isControllerOnly(int nodeId) {
        return controllerOnlyIds.contains(nodeId);
    }

    /** The nodes that can host replicas, up or not. */
    public List<BrokerDescription> replicaHosts() {
        return brokers.stream().filter(broker -> !isControllerOnly(broker.id())).toList();
    }

    /** Returns a copy with another view of the quorum. */
    public ClusterDescription with(Quorum other) {
        return new ClusterDescription(
                clusterId, answeredBy, version, brokers, other, topicCount, controllerOnlyIds);
    }

    /**
     * A broker with its replica counts and disk usage.
     *
     * @param draining whether it is up but not elected leader, because it is shutting down or was
     *     drained
     * @param diskUsedBytes -1 if the broker did not respond
     * @param directories its data directories, in their configured order; empty if the broker did
     *     not respond
     */
    public record BrokerDescription(
            int id,
            String address,
            String rack,
            boolean up,
            boolean draining,
            long stateSinceMillis,
            String version,
            int leaderCount,
            int replicaCount,
            int underReplicatedCount,
            long diskUsedBytes,
            List<DirectoryDescription> directories) {

        public NodeState state() {
            return !up ? NodeState.DOWN : draining ? NodeState.DRAINING : NodeState.UP;
        }
    }

    /** The state of a broker. */
    public enum NodeState {
        UP,
        /** Up, but it leads only the partitions that no other replica can lead. */
        DRAINING,
        DOWN
    }

    /**
     * One data directory of a broker.
     *
     * @param problem why the directory rejects writes; empty if it is writable
     * @param quarantinedCount the number of its partitions that are corrupt and not served
     * @param freeBytes the free space of its file system, or -1 if unknown
     * @param totalBytes the size of its file system, or -1 if unknown
     */
    public record DirectoryDescription(
            String path,
            DirectoryState state,
            String problem,
            int partitionCount,
            int quarantinedCount,
            long usedBytes,
            long freeBytes,
            long totalBytes) {}

    /** Whether a data directory accepts writes. */
    public enum DirectoryState {
        /** A newer broker reported a state that this client does not know. */
        UNKNOWN,
        WRITABLE,
        /** Writes fail until there is free space. */
        FULL,
        /** Writes fail until the broker restarts. */
        FAILED,
        /** The directory could not be opened. */
        OFFLINE
    }

    /** The metadata quorum. {@code leader} is -1 if none is known. */
    public record Quorum(int leader, long term, long committedIndex, List<Voter> voters) {}

    /**
     * A voter of the metadata quorum.
     *
     * @param lag how many entries it is behind the leader, or -1 if unknown
     * @param directoryId identifies the Raft log with which the node votes, and changes whenever
     *     the node loses its disk or joins the quorum; empty if unknown
     */
    public record Voter(int id, String address, long lag, boolean up, String directoryId) {}

    /** A summary of the cluster's health. Each problem is one sentence. */
    public record Health(
            boolean healthy,
            List<String> problems,
            int partitionCount,
            int offlineCount,
            int underReplicatedCount,
            int underMinIsrCount) {}
}
