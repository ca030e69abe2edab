package io.kq.broker.rpc.log;

import io.grpc.Channel;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.kq.broker.partition.RemoteLeader;
import io.kq.broker.request.InflightBudget;
import io.kq.broker.request.LogTraffic;
import io.kq.broker.request.log.LogOperations;
import io.kq.broker.rpc.NodeChannels;
import io.kq.broker.rpc.ReaderSlots;
import io.kq.runtime.Clock;
import io.kq.runtime.work.PendingRequests;

/** The dependencies that all calls of the log service share. */
record LogServiceContext(
        LogOperations operations,
        NodeChannels channels,
        InflightBudget budget,
        ReaderSlots readers,
        PendingRequests batches,
        LogServiceConfig config,
        Clock clock) {

    LogTraffic traffic() {
        return operations.traffic();
    }

    /** Whether a call's requests may be forwarded to the leader's node. */
    boolean mayForward(CallOrigin origin) {
        return config.forwardEnabled() && origin.mayBeForwarded();
    }

    /**
     * The node that a read is forwarded to: the leader or, once a connection to it has failed, the
     * first of its stand-ins for which none has.
     *
     * @throws io.kq.protocol.RejectedException NOT_LEADER or NO_LEADER if it is not forwarded
     */
    RemoteLeader forwardRead(CallOrigin origin, RemoteLeader leader) {
        if (!mayForward(origin)) {
            throw leader.notLeader();
        }
        RemoteLeader target = reachable(leader);
        if (target.nodeId() < 0) {
            // Callers group reads by node: all such partitions would share one error.
            throw leader.notLeader();
        }
        return target;
    }

    private RemoteLeader reachable(RemoteLeader leader) {
        if (leader.standIns().isEmpty() || mayBeReachable(leader.nodeId())) {
            return leader;
        }
        return leader.standIns().stream()
                .filter(this::mayBeReachable)
                .findFirst()
                .map(leader::via)
                .orElse(leader);
    }

    private boolean mayBeReachable(int nodeId) {
        Channel channel = channels.toNode(nodeId).orElse(null);
        return channel instanceof ManagedChannel managed
                ? managed.getState(true) != ConnectivityState.TRANSIENT_FAILURE
                : channel != null;
    }
}
