package io.kq.cli.nodes;

import io.kq.client.admin.ClusterDescription.Quorum;
import io.kq.client.admin.HealthReport;
import io.kq.client.admin.HealthReport.RaftGroup;
import java.util.List;

/**
 * What partitions on a node come to if it stops now.
 *
 * @param arriving replicas that a reassignment brings to it
 * @param leaving replicas that one takes from it
 * @param offline partitions that nobody could lead then
 * @param readOnly partitions that could be read, and not written with acks=all
 * @param metadata whether a majority of the metadata's voters would be up: else nothing could be
 *     changed, and no leader be elected
 * @param shards the coordination shards that cannot do without it
 * @param known false: the metadata have no leader, and who is up or in sync was true before
 */
record StopEffect(
        int arriving,
        int leaving,
        int offline,
        int readOnly,
        boolean metadata,
        List<Integer> shards,
        boolean known) {

    static StopEffect of(int node, Quorum quorum, HealthReport health, StopCounts counts) {
        boolean known = quorum.leader() >= 0 && !health.stale();
        List<RaftGroup> needing =
                health.raftGroups().stream()
                        .filter(group -> group.requiredNodes().contains(node))
                        .toList();
        // A node of an older version reports no Raft groups: the quorum is all there is to go by.
        boolean majority =
                health.raftGroups().isEmpty()
                        ? keepsMajority(node, quorum)
                        : needing.stream().allMatch(RaftGroup::isShard);
        List<Integer> shards =
                needing.stream().filter(RaftGroup::isShard).map(RaftGroup::shard).toList();
        return new StopEffect(
                counts.arriving(node),
                counts.leaving(node),
                counts.offline(node),
                counts.readOnly(node),
                known && majority,
                shards,
                known);
    }

    private static boolean keepsMajority(int node, Quorum quorum) {
        long votes = quorum.voters().stream().filter(v -> v.up() && v.id() != node).count();
        return votes > quorum.voters().size() / 2;
    }

    /** Whether the metadata quorum and every coordination shard would keep working. */
    boolean keepsRaftGroups() {
        return metadata && shards.isEmpty();
    }
}
