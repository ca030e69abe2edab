package io.kq.broker;

import io.kq.broker.admin.ShareMetrics;
import io.kq.broker.feature.NodeFeature;
import io.kq.broker.feature.StopSequence;
import io.kq.broker.health.QueueProblem;
import io.kq.broker.kafka.share.ShareApis;
import io.kq.broker.request.group.GroupRequests;
import io.kq.broker.request.log.LogOperations;
import io.kq.broker.request.redrive.DeadLetterRequests;
import io.kq.broker.request.share.BacklogPoll;
import io.kq.broker.request.share.PlainShareFetch;
import io.kq.broker.request.share.ShareRequests;
import io.kq.broker.rpc.GrpcServices;
import io.kq.broker.rpc.share.DelegatedLog;
import io.kq.broker.rpc.share.ShareGroupService;
import io.kq.broker.rpc.share.ShareLeaderService;
import io.kq.broker.rpc.share.ShareServices;
import io.kq.broker.rpc.sharestate.ShareStateService;
import io.kq.runtime.RandomSource;
import java.util.List;

/** Wires up what clients and operators see of share groups. */
final class NodeQueues {

    private NodeQueues() {}

    static NodeFeature feature(
            NodeContext node,
            GroupRequests groups,
            ShareRequests shares,
            LogOperations logs,
            StopSequence stop) {
        PlainShareFetch fetches = new PlainShareFetch(shares, logs.reads());
        DeadLetterRequests deadLetters =
                new DeadLetterRequests(
                        shares::deadLetterTopic,
                        groups.share(),
                        caller -> new DelegatedLog(node.server().inner(), caller, node.clock()),
                        node.clock(),
                        node.environment().random());
        stop.add(StopSequence.Stage.LEAVE, "redrives", deadLetters);
        ShareGroupService service =
                new ShareGroupService(
                        new ShareServices(
                                node.nodeId(),
                                groups,
                                fetches,
                                node.channels(),
                                node.config().serving().forwards(),
                                logs.timers(),
                                node.clock(),
                                RandomSource.secure()),
                        deadLetters);
        stop.add(StopSequence.Stage.LEAVE, "share group members", service);
        new BacklogPoll(node::coordination, shares.progress(), logs.timers()).start();
        GrpcServices grpc =
                new GrpcServices(
                        List.of(service),
                        List.of(
                                new ShareLeaderService(fetches),
                                new ShareStateService(shares.node())));
        return NodeFeature.serving(grpc, ShareApis.handlers(shares))
                .withMeters(ShareMetrics.of(shares::reports))
                .withHealth(report ->
                        report.withQueueProblems(
                                QueueProblem.of(
                                        shares.reports(),
                                        shares.holds(),
                                        shares.fullPartitions())));
    }
}
