package io.kq.broker.continuity.core;

import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * What a node tells the voters about itself.
 *
 * @param voting it has passed its start check and takes part in Raft
 * @param allowsRollback it runs with {@code metadata.allow.rollback}
 * @param groups the metadata quorum, then each coordination shard; empty until Raft runs
 */
public record VoterStatus(
        String clusterId,
        int nodeId,
        Voters voters,
        Marks marks,
        boolean voting,
        boolean allowsRollback,
        List<Progress> groups) {

    public VoterStatus {
        groups = List.copyOf(groups);
    }

    /**
     * The voter set as one node knows it.
     *
     * @param names in Raft, by node id
     */
    public record Voters(long version, Map<Integer, UUID> names) {

        public Voters {
            names = Map.copyOf(names);
        }

        /** Whether that node is one of them, with the disk that it has. */
        public boolean include(VoterStatus node) {
            return node.marks().name().equals(names.get(node.nodeId()));
        }

        int majority() {
            return names.size() / 2 + 1;
        }
    }

    /**
     * One Raft group on one node.
     *
     * @param leaderId -1: none known. A node names itself only once it has committed an entry of
     *     its term, because its commit index may be out of date until then
     */
    public record Progress(int leaderId, long committedIndex) {

        /** Of a group that is not open. */
        public static final Progress UNKNOWN = new Progress(-1, -1);
    }

    Progress group(int number) {
        return number < groups.size() ? groups.get(number) : Progress.UNKNOWN;
    }
}
