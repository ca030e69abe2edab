package io.kq.broker.kafka.transaction;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.kq.broker.kafka.ApiHandler;
import io.kq.broker.kafka.group.GroupApis;
import io.kq.broker.request.TestPolicy;
import io.kq.broker.request.group.GroupRequests;
import io.kq.broker.request.group.InMemoryGroups;
import io.kq.broker.request.log.MarkerWriter;
import io.kq.broker.request.log.ProducerIds;
import io.kq.broker.request.transaction.ClusterPorts;
import io.kq.broker.request.transaction.TransactionRequests;
import io.kq.broker.request.transaction.TransactionRouter;
import io.kq.broker.rpc.NodeChannels;
import io.kq.broker.rpc.transaction.GrpcRemoteTransactions;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.record.TransactionMarker;
import io.kq.runtime.Clock;
import io.kq.runtime.work.PendingWork;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Node 0 of {@link InMemoryGroups} with its transaction and group handlers. Partitions only record
 * their markers.
 */
final class TransactionNode implements AutoCloseable {

    static final int TIMEOUT_MILLIS_MAX = 600_000;

    final InMemoryGroups shard = new InMemoryGroups();
    final TestPolicy policy = new TestPolicy();
    final Map<TopicIdPartition, TransactionMarker> lastMarkers = new ConcurrentHashMap<>();
    final TransactionRouter router;
    volatile ProducerIds producerIds;
    volatile Executor matcher = Runnable::run;

    private final GroupRequests groups = shard.requests();
    private final TransactionRequests requests;

    TransactionNode() {
        AtomicLong next = new AtomicLong();
        producerIds = () -> completedFuture(next.getAndIncrement());
        router = router(groups, nodeId -> Optional.empty());
        requests =
                TransactionRequests.of(
                        router,
                        groups.offsets(),
                        TIMEOUT_MILLIS_MAX,
                        Clock.system(),
                        page -> matcher.execute(page));
        MarkerWriter partitions =
                (partition, marker, epochBumped) -> {
                    lastMarkers.put(partition, marker);
                    return completedFuture(null);
                };
        shard.transactionLink()
                .connect(
                        new ClusterPorts(
                                router,
                                partitions,
                                () -> producerIds.next(),
                                new PendingWork(Clock.system())));
    }

    private TransactionRouter router(GroupRequests of, NodeChannels channels) {
        int nodeId = of.coordinators().nodeId();
        return new TransactionRouter(
                of.coordinators(),
                new GrpcRemoteTransactions(nodeId, channels),
                shard::image,
                Clock.system());
    }

    /** The router of a broker that reaches node 0 through {@code channels}. */
    TransactionRouter routerElsewhere(NodeChannels channels) {
        return router(shard.requestsOn(1), channels);
    }

    TransactionRequests requests() {
        return requests;
    }

    /** Calls as the super user. */
    TransactionWire wire() {
        return wire(TestPolicy.ROOT);
    }

    TransactionWire wire(String user) {
        return wire(groups, requests, user);
    }

    /** Calls a broker that is not the coordinator. */
    TransactionWire elsewhere() {
        GroupRequests other = shard.requestsOn(1);
        TransactionRouter routed = router(other, nodeId -> Optional.empty());
        return wire(
                other,
                TransactionRequests.of(
                        routed,
                        other.offsets(),
                        TIMEOUT_MILLIS_MAX,
                        Clock.system(),
                        page -> matcher.execute(page)),
                TestPolicy.ROOT);
    }

    private TransactionWire wire(GroupRequests of, TransactionRequests transactions, String user) {
        List<ApiHandler<?>> handlers =
                new ArrayList<>(GroupApis.handlers(of, transactions.writes()::findCoordinator));
        handlers.addAll(TransactionApis.handlers(transactions, context -> producerIds.next()));
        return new TransactionWire(handlers, policy.context(user));
    }

    @Override
    public void close() {
        shard.close();
    }
}
