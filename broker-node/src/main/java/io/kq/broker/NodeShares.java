package io.kq.broker;

import io.kq.broker.partition.PartitionRegistry;
import io.kq.broker.request.admin.AdminOperations;
import io.kq.broker.request.group.GroupRequests;
import io.kq.broker.request.log.LogOperations;
import io.kq.broker.request.share.ShareHost;
import io.kq.broker.request.share.ShareRequests;
import io.kq.broker.rpc.sharestate.GrpcShareNode;
import io.kq.broker.rpc.sharestate.ShareStateService;
import io.kq.runtime.RandomSource;

/** Wires up the records of a node's share groups. */
final class NodeShares {

    private NodeShares() {}

    static ShareRequests start(
            NodeServices node,
            PartitionRegistry partitions,
            LogOperations logs,
            AdminOperations admin,
            GroupRequests groups,
            StopSequence stop) {
        ShareRequests requests =
                new ShareRequests(
                        new ShareHost(
                                node.config().nodeId(),
                                node.knowledge().source(),
                                partitions,
                                logs,
                                admin,
                                groups.share().starts(),
                                nodeId -> new GrpcShareNode(node.channels(), nodeId),
                                node.settings()::now,
                                node.born().stores(),
                                node.environment().clock(),
                                RandomSource.secure()));

        groups.share().offsets().useProgress(requests.progress());
        stop.add(StopSequence.Stage.REST, "share partitions", requests);
        node.born().server().serveNodesEarly(new ShareStateService(requests.node()));
        return requests;
    }
}
