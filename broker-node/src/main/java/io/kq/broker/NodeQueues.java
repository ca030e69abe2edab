package io.kq.broker;

import io.kq.broker.request.group.GroupRequests;
import io.kq.broker.request.log.LogOperations;
import io.kq.broker.request.redrive.DeadLetterRequests;
import io.kq.broker.request.share.PlainShareFetch;
import io.kq.broker.request.share.ShareRequests;
import io.kq.broker.rpc.share.DelegatedLog;
import io.kq.broker.rpc.share.ShareGroupService;
import io.kq.broker.rpc.share.ShareLeaderService;
import io.kq.broker.rpc.share.ShareServices;
import io.kq.runtime.RandomSource;

/** Wires up share groups over gRPC. */
final class NodeQueues {

    private NodeQueues() {}

    static ShareGroupService service(
            NodeServices node,
            GroupRequests groups,
            ShareRequests shares,
            LogOperations logs,
            StopSequence stop) {
        PlainShareFetch fetches = new PlainShareFetch(shares, logs.reads());
        node.born().server().serveNodesEarly(new ShareLeaderService(fetches));
        DeadLetterRequests deadLetters =
                new DeadLetterRequests(
                        shares::deadLetterTopic,
                        groups.share().membership(),
                        caller -> new DelegatedLog(node.born().server().inner(), caller),
                        node.environment().clock());
        stop.add(StopSequence.Stage.LEAVE, "redrives", deadLetters);
        ShareGroupService service =
                new ShareGroupService(
                        new ShareServices(
                                node.config().nodeId(),
                                groups,
                                fetches,
                                node.channels(),
                                node.config().serving().forwards(),
                                logs.timers(),
                                node.environment().clock(),
                                RandomSource.secure()),
                        deadLetters);
        stop.add(StopSequence.Stage.LEAVE, "share group members", service);
        return service;
    }
}
