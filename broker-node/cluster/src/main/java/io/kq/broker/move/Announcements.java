package io.kq.broker.move;

import io.kq.broker.birth.DirectoryIdentity.Voter;
import io.kq.broker.birth.VoterDirectory.Self;
import io.kq.broker.move.NodeProbe.Announcement;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Where each of the other voters last said it is. Unverified hints. Any thread. */
public final class Announcements {

    private final Map<Integer, Voter> byNodeId = new ConcurrentHashMap<>();

    /** Keeps it if it is from a voter of the cluster that {@code self} is in. */
    public void add(Announcement announcement, Self self) {
        Voter voter = announcement.voter();
        if (announcement.clusterId().equals(self.clusterId())
                && self.voters().stream().anyMatch(voter::isSameVoter)) {
            byNodeId.put(voter.nodeId(), voter);
        }
    }

    Optional<Voter> of(int nodeId) {
        return Optional.ofNullable(byNodeId.get(nodeId));
    }
}
