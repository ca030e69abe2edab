package io.kq.broker.health;

import java.util.List;

/**
 * The output of the health model.
 *
 * @param findings worst first
 * @param raftGroups the metadata quorum, then each coordination shard of which anything is known
 * @param stale the node that gathered the facts has no contact with an active controller, so its
 *     metadata may be out of date
 */
public record Assessment(
        List<Finding> findings,
        List<RaftGroupHealth> raftGroups,
        PartitionCounts partitions,
        boolean stale) {

    public Assessment {
        findings = List.copyOf(findings);
        raftGroups = List.copyOf(raftGroups);
    }

    /** Partitions of the whole cluster. One can be counted in several ways. */
    public record PartitionCounts(int total, int offline, int underReplicated, int underMinIsr) {}

    /** The findings that make the cluster unhealthy. */
    public List<Finding> problems() {
        return findings.stream().filter(Finding::isProblem).toList();
    }

    /** Whether there are problems, and all of them are of kinds that routinely last a moment. */
    public boolean mayBeSettling() {
        List<Finding> problems = problems();
        return !problems.isEmpty() && problems.stream().allMatch(one -> one.kind().isOftenBrief());
    }
}
