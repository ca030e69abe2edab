package io.kq.broker.continuity.core;

import io.kq.broker.continuity.core.VoterStatus.Progress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Tells when a rolled-back voter may vote again. A leader is not enough: an entry that only the
 * leader and this voter had could still be lost if the leader fails next. So a majority of all
 * voters, not counting this one, must reach the commit index that each group's leader first
 * reported.
 */
final class RecoveryPoint {

    /** By group number. Fixed once known: under load, followers never reach the newest index. */
    private final Map<Integer, Long> indexes = new HashMap<>();

    /**
     * Notes the leaders' commit indexes.
     *
     * @param olderVersions voters that cannot report one, and count as up to date
     */
    void observe(VoterStatus peer, Set<Integer> olderVersions) {
        for (int number = 0; number < peer.groups().size(); number++) {
            Progress group = peer.group(number);
            if (group.leaderId() == peer.nodeId() || olderVersions.contains(group.leaderId())) {
                indexes.putIfAbsent(number, group.committedIndex());
            }
        }
    }

    boolean hasMetadataLeader() {
        return indexes.containsKey(0);
    }

    /** Whether {@code required} of these peers have reached it in every group. */
    boolean isReached(List<VoterStatus> peers, int required) {
        int groups = peers.stream().mapToInt(peer -> peer.groups().size()).max().orElse(0);
        return hasMetadataLeader()
                && IntStream.range(0, groups).allMatch(group -> reached(peers, group, required));
    }

    private boolean reached(List<VoterStatus> peers, int group, int required) {
        Long index = indexes.get(group);
        return index != null
                && peers.stream().filter(p -> p.group(group).committedIndex() >= index).count()
                        >= required;
    }
}
