package io.kq.broker.partition;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import java.util.List;
import java.util.Map;

/**
 * A partition's leader on another node.
 *
 * @param clientAddress {@code host:port} of its client listener; empty if unknown
 * @param standIns replicas that a read may go to if the leader is unreachable, in order of
 *     preference. If there are any, {@code nodeId} may be negative, which means that the partition
 *     has no leader
 */
public record RemoteLeader(
        TopicPartition partition,
        int nodeId,
        int leaderEpoch,
        String clientAddress,
        List<Integer> standIns)
        implements PartitionRoute, ReadRoute {

    /** The route to one of the {@link #standIns}, for a read that is forwarded. */
    public RemoteLeader via(int replica) {
        return new RemoteLeader(partition, replica, leaderEpoch, "", List.of());
    }

    /** The error that redirects a client to the leader: NOT_LEADER, or NO_LEADER without one. */
    public RejectedException notLeader() {
        if (nodeId < 0) {
            return Routing.noLeader(partition.topic(), partition.partition());
        }
        return new RejectedException(
                ErrorCode.NOT_LEADER,
                "node " + nodeId + " leads " + partition,
                true,
                Map.of(
                        "leader_id", Integer.toString(nodeId),
                        "leader_address", clientAddress,
                        "epoch", Integer.toString(leaderEpoch)));
    }
}
