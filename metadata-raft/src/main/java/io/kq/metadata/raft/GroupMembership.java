package io.kq.metadata.raft;

import io.kq.metadata.record.VoterSet.Voter;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The newest configuration of one Raft group in this node's log, committed or not.
 *
 * @param voters empty if this node has not received a configuration of the group yet
 * @param previous the voters before the change, during joint consensus; otherwise empty
 * @param committedBy ids of the voters that are known to have committed this configuration
 */
public record GroupMembership(List<Voter> voters, List<Voter> previous, Set<Integer> committedBy) {

    /** The membership of a group that is not open on this node. */
    public static final GroupMembership UNKNOWN =
            new GroupMembership(List.of(), List.of(), Set.of());

    public GroupMembership {
        voters = List.copyOf(voters);
        previous = List.copyOf(previous);
        committedBy = Set.copyOf(committedBy);
    }

    /**
     * Whether both collections have the same voters by node id and directory id. Addresses are
     * ignored.
     */
    public static boolean sameVoters(Collection<Voter> some, Collection<Voter> others) {
        return names(some).equals(names(others));
    }

    private static Set<String> names(Collection<Voter> voters) {
        return voters.stream()
                .map(voter -> voter.nodeId() + "-" + voter.directoryId())
                .collect(Collectors.toSet());
    }

    /** Whether the group may need this node's vote. */
    public boolean includes(int nodeId) {
        return voters.stream().anyMatch(voter -> voter.nodeId() == nodeId)
                || previous.stream().anyMatch(voter -> voter.nodeId() == nodeId);
    }
}
