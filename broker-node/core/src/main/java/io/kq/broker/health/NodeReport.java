package io.kq.broker.health;

import io.kq.broker.capacity.Store;
import io.kq.log.disk.DiskHealth;
import io.kq.metadata.balancer.StalledMove;
import io.kq.metadata.controller.Unreachable;
import io.kq.protocol.SortedCopy;
import io.kq.protocol.TopicPartition;
import io.kq.runtime.Usage;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What one node says about itself.
 *
 * @param details empty if the node runs a version that reports its directories only
 * @param stores how full its bounded stores are; empty if its version does not report them
 * @param findings what the node judges without facts of other nodes
 */
public record NodeReport(
        int nodeId,
        List<Directory> directories,
        Optional<Details> details,
        Map<Store, Usage> stores,
        List<QueueProblem> queueProblems,
        RemoteReport remote,
        List<Finding> findings) {

    public NodeReport {
        directories = List.copyOf(directories);
        stores = Map.copyOf(stores);
        queueProblems = List.copyOf(queueProblems);
        findings = List.copyOf(findings);
    }

    /** A report without problems of share groups. */
    public NodeReport(
            int nodeId,
            List<Directory> directories,
            Optional<Details> details,
            Map<Store, Usage> stores) {
        this(nodeId, directories, details, stores, List.of());
    }

    /** Of a node without remote storage. */
    public NodeReport(
            int nodeId,
            List<Directory> directories,
            Optional<Details> details,
            Map<Store, Usage> stores,
            List<QueueProblem> queueProblems) {
        this(nodeId, directories, details, stores, queueProblems, RemoteReport.NONE, List.of());
    }

    /** A report without stores. */
    public NodeReport(int nodeId, List<Directory> directories, Optional<Details> details) {
        this(nodeId, directories, details, Map.of());
    }

    public NodeReport withQueueProblems(List<QueueProblem> problems) {
        return new NodeReport(nodeId, directories, details, stores, problems, remote, findings);
    }

    public NodeReport withRemote(RemoteReport report) {
        return new NodeReport(
                nodeId, directories, details, stores, queueProblems, report, findings);
    }

    /** Keeps the findings that it has. */
    public NodeReport withFindings(List<Finding> more) {
        List<Finding> all = Stream.concat(findings.stream(), more.stream()).toList();
        return new NodeReport(nodeId, directories, details, stores, queueProblems, remote, all);
    }

    /**
     * One data directory.
     *
     * @param problem why it is not writable; empty if it is
     * @param indexMissing the node knows that the directory's RocksDB index is not open
     */
    public record Directory(
            String path,
            DiskHealth state,
            String problem,
            int quarantinedCount,
            boolean indexMissing) {}

    /**
     * The state of the process.
     *
     * @param controllerId -1 if the node has no contact with an active controller
     * @param raftGroups the Raft groups that run on the node; none if it is not a voter
     * @param brokenCodecs why a compression codec does not work, by its name
     * @param haltedReplicas followers that stopped rather than truncate committed records
     * @param stalledMoves none unless the node is the active controller
     * @param unreachable the nodes that it keeps fenced despite heartbeats, likewise
     */
    public record Details(
            int controllerId,
            List<RaftView> raftGroups,
            Map<String, String> brokenCodecs,
            int openingLogCount,
            List<TopicPartition> haltedReplicas,
            List<StalledMove> stalledMoves,
            Map<Integer, Unreachable> unreachable) {

        public Details {
            raftGroups = List.copyOf(raftGroups);
            brokenCodecs = SortedCopy.of(brokenCodecs);
            haltedReplicas = List.copyOf(haltedReplicas);
            stalledMoves = List.copyOf(stalledMoves);
            unreachable = Map.copyOf(unreachable);
        }

        /** Of a node that is not the active controller. */
        public Details(
                int controllerId,
                List<RaftView> raftGroups,
                Map<String, String> brokenCodecs,
                int openingLogCount,
                List<TopicPartition> haltedReplicas) {
            this(
                    controllerId,
                    raftGroups,
                    brokenCodecs,
                    openingLogCount,
                    haltedReplicas,
                    List.of(),
                    Map.of());
        }
    }

    /** The node's view of a shard, or of {@link RaftView#METADATA}. */
    Optional<RaftView> view(int group) {
        return details.stream()
                .flatMap(known -> known.raftGroups().stream())
                .filter(view -> view.group() == group)
                .findFirst();
    }

    Usage usage(Store store) {
        return stores.getOrDefault(store, Usage.NONE);
    }
}
