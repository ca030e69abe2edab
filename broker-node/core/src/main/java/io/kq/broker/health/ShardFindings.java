package io.kq.broker.health;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Findings about the coordination shards, the Raft groups that store consumer groups. Pure. */
final class ShardFindings {

    private static final String GROUPS_STOP =
            "Consumer groups stored there cannot join, rebalance or commit offsets.";

    private ShardFindings() {}

    /** Shards usually fail together, so those with the same fault share a finding. */
    private record Fault(
            FindingKind kind, List<Integer> voters, List<Integer> down, List<Integer> retired) {}

    static List<Finding> of(RaftGroupHealth quorum, List<RaftGroupHealth> shards) {
        Map<Fault, List<Integer>> faults = new LinkedHashMap<>();
        for (RaftGroupHealth shard : shards) {
            kindOf(shard, quorum)
                    .map(kind -> new Fault(kind, shard.voters(), shard.down(), shard.retired()))
                    .ifPresent(fault ->
                            faults.computeIfAbsent(fault, first -> new ArrayList<>())
                                    .add(shard.group()));
        }
        List<Finding> findings = new ArrayList<>();
        faults.forEach((fault, numbers) -> findings.add(finding(fault, numbers, quorum)));
        return findings;
    }

    private static Optional<FindingKind> kindOf(RaftGroupHealth shard, RaftGroupHealth quorum) {
        if (shard.leaderId() < 0) {
            return Optional.of(
                    shard.hasMajority()
                            ? FindingKind.SHARD_NO_LEADER
                            : FindingKind.SHARD_NO_MAJORITY);
        }
        if (shard.votersDiffer()) {
            return Optional.of(FindingKind.SHARD_VOTERS_DIFFER);
        }
        // A voter that is down in the metadata quorum too is reported there.
        return quorum.down().containsAll(shard.down())
                ? Optional.empty()
                : Optional.of(FindingKind.SHARD_VOTER_DOWN);
    }

    private static Finding finding(Fault fault, List<Integer> shards, RaftGroupHealth quorum) {
        String subject =
                Phrases.numbered("Coordination shard", shards)
                        + (shards.size() == 1 ? " has " : " have ");
        if (fault.kind() == FindingKind.SHARD_NO_MAJORITY) {
            return noMajority(fault, shards.size(), subject);
        }
        if (fault.kind() == FindingKind.SHARD_NO_LEADER) {
            return Finding.of(
                    fault.kind(),
                    shards.size(),
                    subject + "no leader.",
                    GROUPS_STOP + " A majority of the voters is up, so an election is possible.",
                    "check again in a few seconds: an election may be in progress",
                    "if it persists, restart " + Phrases.nodes(fault.voters()) + ", one at a time");
        }
        if (fault.kind() == FindingKind.SHARD_VOTERS_DIFFER) {
            return votersDiffer(fault, shards.size(), subject, quorum);
        }
        return Finding.of(
                fault.kind(),
                shards.size(),
                subject + "a voter down: " + Phrases.nodes(fault.down()) + ".",
                "The shard's leader does not hear from it, although it votes in the metadata"
                        + " quorum. Stopping another voter can stop consumer groups.",
                "read the log of "
                        + Phrases.nodes(fault.down())
                        + "; if this persists, restart it before any other node");
    }

    private static Finding noMajority(Fault fault, int count, String subject) {
        List<Integer> lost = fault.down().stream().filter(fault.retired()::contains).toList();
        List<Integer> stopped = fault.down().stream().filter(id -> !lost.contains(id)).toList();
        List<String> steps = new ArrayList<>();
        if (!stopped.isEmpty()) {
            steps.add(
                    "start "
                            + Phrases.nodes(stopped)
                            + " with the existing data directory; the log of a running node says"
                            + " why it does not open the shard");
        }
        if (!lost.isEmpty()) {
            steps.add("start " + Phrases.nodes(lost) + " with the previous disk, if it exists");
        }
        steps.add("kq server restore --help (if the disks are lost: restore from a backup)");
        int voters = fault.voters().size();
        return new Finding(
                fault.kind(),
                count,
                subject
                        + String.format(
                                Locale.ROOT,
                                "no majority: %s of %s voters up.",
                                voters - fault.down().size(),
                                voters),
                lost.isEmpty()
                        ? GROUPS_STOP
                        : GROUPS_STOP
                                + " The shard still needs the replaced or removed voter on "
                                + Phrases.nodes(lost)
                                + ".",
                steps);
    }

    private static Finding votersDiffer(
            Fault fault, int count, String subject, RaftGroupHealth quorum) {
        Set<Integer> pending = new TreeSet<>(fault.retired());
        quorum.voters().stream().filter(id -> !fault.voters().contains(id)).forEach(pending::add);
        return Finding.of(
                fault.kind(),
                count,
                subject + "different voters than the metadata quorum.",
                "A voter change"
                        + (pending.isEmpty() ? "" : " for " + Phrases.nodes(pending))
                        + " is still in progress. Losing another voter before it completes can"
                        + " lose the committed offsets of consumer groups.",
                "do not stop a voter or replace a disk until this finding is gone",
                "kq cluster health (repeat it: the change takes seconds once the new voter is up)");
    }
}
