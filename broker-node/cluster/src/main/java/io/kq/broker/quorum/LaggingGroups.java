package io.kq.broker.quorum;

import io.kq.metadata.MetadataQuorum.Memberships;
import io.kq.metadata.raft.GroupMembership;
import io.kq.metadata.record.VoterSet.Voter;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Finds the Raft groups that have not followed a voter change yet. Pure.
 *
 * <p>That a majority has committed the change is not enough. A voter without the new configuration
 * refuses its vote to the new voter, and a new voter without it does not vote at all, so the loss
 * of one more node would leave the group without a leader. Every voter that is up must have it.
 *
 * @param voters of the metadata quorum
 * @param upIds the voters that the metadata leader hears
 */
record LaggingGroups(Memberships groups, List<Voter> voters, Set<Integer> upIds) {

    /** The groups that keep a change of this node from being finished, by name. */
    List<String> after(int nodeId) {
        Set<Integer> required = new HashSet<>();
        for (Voter voter : voters) {
            if (voter.nodeId() == nodeId || upIds.contains(voter.nodeId())) {
                required.add(voter.nodeId());
            }
        }
        return failing(group ->
                group.previous().isEmpty()
                        && GroupMembership.sameVoters(group.voters(), voters)
                        && group.committedBy().containsAll(required));
    }

    /**
     * The groups that keep a change of this node from being started, by name. What they lack of an
     * earlier change of the same node does not count: if a new voter fails before the shards have
     * followed, replacing or removing it is the only way on.
     */
    List<String> before(int nodeId) {
        List<Voter> others = without(voters, nodeId);
        Set<Integer> required = new HashSet<>(upIds);
        required.remove(nodeId);
        Predicate<List<Voter>> fits =
                some -> GroupMembership.sameVoters(without(some, nodeId), others);
        return failing(group ->
                fits.test(group.voters())
                        && (group.previous().isEmpty() || fits.test(group.previous()))
                        && group.committedBy().containsAll(required));
    }

    private static List<Voter> without(List<Voter> some, int nodeId) {
        return some.stream().filter(voter -> voter.nodeId() != nodeId).toList();
    }

    private List<String> failing(Predicate<GroupMembership> hasFollowed) {
        List<String> names = new ArrayList<>();
        if (!hasFollowed.test(groups.metadata())) {
            names.add("the metadata quorum");
        }
        for (int shard = 0; shard < groups.shards().size(); shard++) {
            if (!hasFollowed.test(groups.shards().get(shard))) {
                names.add("coordination shard " + shard);
            }
        }
        return names;
    }
}
