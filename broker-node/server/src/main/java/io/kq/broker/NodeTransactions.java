package io.kq.broker;

import io.kq.broker.config.TransactionKeys;
import io.kq.broker.feature.StopSequence;
import io.kq.broker.feature.StopSequence.Stage;
import io.kq.broker.request.group.GroupRequests;
import io.kq.broker.request.log.LogOperations;
import io.kq.broker.request.log.MarkerWriter;
import io.kq.broker.request.log.ProducerIds;
import io.kq.broker.request.transaction.ClusterPorts;
import io.kq.broker.request.transaction.CommitSearch;
import io.kq.broker.request.transaction.OrphanedTransactions;
import io.kq.broker.request.transaction.TransactionRequests;
import io.kq.broker.request.transaction.TransactionRouter;
import io.kq.broker.request.transaction.UploadedOutcomes;
import io.kq.broker.rpc.log.GrpcRemoteMarkers;
import io.kq.broker.rpc.log.MarkerService;
import io.kq.broker.rpc.server.NodeServer;
import io.kq.broker.rpc.transaction.GrpcRemoteTransactions;
import io.kq.broker.rpc.transaction.TransactionCoordinatorService;
import io.kq.metadata.completion.TransactionLink;
import io.kq.runtime.Clock;
import io.kq.runtime.EventLoop;
import io.kq.runtime.Threads;
import io.kq.runtime.work.PendingWork;
import io.kq.runtime.work.WorkKind;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;

/** Composes a node's part in transactions. */
record NodeTransactions(
        TransactionRouter router, TransactionRequests requests, ExecutorService matcher) {

    private static final int PATTERN_LISTINGS_MAX = 16;

    /**
     * The operations over this node's coordinators and, through the node's channels, the others'.
     */
    static NodeTransactions of(NodeContext node, GroupRequests groups) {
        Clock clock = node.clock();
        TransactionRouter router =
                new TransactionRouter(
                        groups.coordinators(),
                        new GrpcRemoteTransactions(node.nodeId(), node.channels()),
                        node.metadata()::image,
                        clock);
        int timeoutMillisMax = node.config().settings().get(TransactionKeys.MAX_TIMEOUT);
        ExecutorService matcher =
                Threads.refusing("kq-transaction-patterns", 1, PATTERN_LISTINGS_MAX);
        return new NodeTransactions(
                router,
                TransactionRequests.of(router, groups.offsets(), timeoutMillisMax, clock, matcher),
                matcher);
    }

    /**
     * Lets this node's coordinators write markers, and other nodes reach its coordinators and
     * partitions.
     */
    void connect(
            NodeContext node,
            TransactionLink link,
            LogOperations log,
            ProducerIds producerIds,
            StopSequence stop) {
        stop.add(Stage.LEAVE, "transaction patterns", matcher::shutdown);
        GrpcRemoteMarkers remote = new GrpcRemoteMarkers(node.channels());
        MarkerWriter markers = log.markers(remote);
        PendingWork pending = node.work().track(WorkKind.TRANSACTION_MARKER);
        link.connect(new ClusterPorts(router, markers, producerIds, pending));
        TransactionCoordinatorService coordinators =
                new TransactionCoordinatorService(router, node.clock());
        MarkerService partitions = new MarkerService(log);
        NodeServer server = node.server();
        server.serveNodesEarly(coordinators);
        server.serveNodesEarly(partitions);
        server.serveMultiplexed(
                List.of(coordinators.multiplexed(), partitions.multiplexed()), node.clock());
    }

    /** Ends the transactions that a restore, or the loss of a tiered log, has left open. */
    static void endOrphans(
            NodeContext node, LogOperations log, NodeTiering tiered, StopSequence stop) {
        GrpcRemoteMarkers remote = new GrpcRemoteMarkers(node.channels());
        EventLoop loop = EventLoop.start("kq-orphaned-transactions", node.environment().faults());
        stop.add(Stage.LEAVE, "orphaned transactions", loop);
        CommitSearch search =
                new CommitSearch((nodeId, partitions, producers) ->
                        nodeId == node.nodeId()
                                ? log.lastCommits().find(partitions, producers)
                                : remote.findCommits(nodeId, partitions, producers));
        Optional<UploadedOutcomes> uploaded =
                tiered.remote().map(configured -> tiered.tiering()::outcomeOf);
        new OrphanedTransactions(log, search, uploaded, loop).start();
    }
}
