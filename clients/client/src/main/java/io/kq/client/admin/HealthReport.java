package io.kq.client.admin;

import io.kq.client.admin.ClusterDescription.Health;
import java.util.Comparator;
import java.util.List;

/**
 * The health of the cluster, with the cause of each problem and what to do about it.
 *
 * @param findings most severe first: one for each problem of the summary, then notes
 * @param raftGroups the metadata quorum, then the coordination shards whose state is known; empty
 *     if an older node responded
 * @param stale whether the responding node has no contact with an active controller, so that its
 *     metadata may be out of date
 */
public record HealthReport(
        Health summary, List<Finding> findings, List<RaftGroup> raftGroups, boolean stale) {

    public HealthReport {
        findings = List.copyOf(findings);
        raftGroups = List.copyOf(raftGroups);
    }

    /** The report of a node of an older version, which sends only the summary. */
    public static HealthReport of(Health summary) {
        List<Finding> findings =
                summary.problems().stream()
                        .map(OlderProblems::classify)
                        .sorted(Comparator.comparing(Finding::severity))
                        .toList();
        boolean stale = findings.stream().anyMatch(one -> one.code().equals("no_controller"));
        return new HealthReport(summary, findings, List.of(), stale);
    }

    /** The severity of a finding, most severe first. */
    public enum Severity {
        /** Something cannot be read, written or changed. */
        CRITICAL,
        /** Everything works, with less redundancy or speed than configured. */
        WARNING,
        /** Advice. The cluster is still healthy. */
        NOTE
    }

    /**
     * One thing that is wrong.
     *
     * @param code a stable name such as {@code shard_no_leader}; later versions add more
     * @param area {@code quorum}, {@code shards}, {@code nodes}, {@code partitions} or {@code
     *     disks}
     * @param problem one sentence
     * @param impact the cause, where it is known, and what it means for clients
     * @param nextSteps most useful first; a step that starts with {@code kq} is a command
     */
    public record Finding(
            String code,
            Severity severity,
            String area,
            String problem,
            String impact,
            List<String> nextSteps) {

        public Finding {
            nextSteps = List.copyOf(nextSteps);
        }
    }

    /**
     * The metadata quorum, or one of the coordination shards that store consumer groups.
     *
     * @param shard -1 for the metadata quorum
     * @param leader -1 if it has no leader with a majority
     * @param requiredNodes must not be stopped now: the group needs each of them for a majority,
     *     has no leader, or is changing its voters
     */
    public record RaftGroup(
            int shard,
            int leader,
            List<Integer> voters,
            List<Integer> upVoters,
            List<Integer> requiredNodes) {

        public RaftGroup {
            voters = List.copyOf(voters);
            upVoters = List.copyOf(upVoters);
            requiredNodes = List.copyOf(requiredNodes);
        }

        public boolean isShard() {
            return shard >= 0;
        }
    }
}
