package io.kq.broker.request.log;

import io.kq.broker.partition.PartitionRoute;
import io.kq.broker.partition.RemoteLeader;
import io.kq.broker.request.Operation;
import io.kq.broker.request.RequestContext;
import io.kq.log.PartitionLog;
import io.kq.log.producer.ProducerState;
import io.kq.metadata.image.TopicImage;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * Allocates the ids of idempotent producers, and describes the producer state of this node's
 * partitions. Any thread may call it. Only {@link #openTransactions} blocks.
 */
public final class Producers {

    private final LogResources resources;
    private final ProducerIds ids;
    private final Markers markers;

    Producers(LogResources resources, ProducerIds ids, Markers markers) {
        this.resources = resources;
        this.ids = ids;
        this.markers = markers;
    }

    /**
     * A new producer id, whose epoch is 0. Fails as {@link ProducerIds#next}.
     *
     * @throws RejectedException PERMISSION_DENIED: the caller may not write to any topic
     */
    public CompletableFuture<Long> newId(RequestContext context) {
        context.require(Operation.INIT_PRODUCER);
        return ids.next();
    }

    /**
     * Describes the active producers of this node's replicas, on a lookup thread. The result keeps
     * the order of {@code partitions}, and each list is sorted by producer id.
     *
     * @throws RejectedException INVALID_ARGUMENT: too many partitions; OVERLOADED
     */
    public Map<PartitionRef, CompletableFuture<List<ActiveProducer>>> describe(
            RequestContext context, Set<PartitionRef> partitions) {
        LogOperations.requireFewPartitions(partitions.size());
        PartitionRouter router =
                new PartitionRouter(resources, context, Operation.DESCRIBE_PRODUCERS);
        List<Runnable> lookups = new ArrayList<>();
        Map<PartitionRef, CompletableFuture<List<ActiveProducer>>> results = new LinkedHashMap<>();
        for (PartitionRef partition : partitions) {
            results.put(
                    partition,
                    CompletableFuture.supplyAsync(
                            () -> ActiveProducer.of(replica(router, partition)), lookups::add));
        }
        // Describing a partition's producers waits for the lock of its log, and reads from it.
        resources.reads().lookUp(() -> lookups.forEach(Runnable::run));
        return results;
    }

    /**
     * The open transactions of the partitions that this node leads. Waits for their logs' locks.
     */
    public List<OpenTransaction> openTransactions() {
        List<OpenTransaction> open = new ArrayList<>();
        for (TopicImage topic : resources.metadata().image().topics().values()) {
            for (int index = 0; index < topic.partitions().size(); index++) {
                TopicIdPartition partition = new TopicIdPartition(topic.id(), index);
                resources
                        .registry()
                        .logOf(partition)
                        .filter(log ->
                                !log.transactions().openTransactions().isEmpty()
                                        && leads(partition))
                        .ifPresent(log -> addOpen(log, open));
            }
        }
        return open;
    }

    private boolean leads(TopicIdPartition partition) {
        try {
            return resources.registry().leaderOf(partition).isLeading();
        } catch (RejectedException notLedHere) {
            return false;
        }
    }

    private static void addOpen(PartitionLog log, List<OpenTransaction> open) {
        // Read the producer states before the open transactions. If a transaction ends between the
        // two reads, the reported epochs are then too old for an abort to hit the producer's next
        // transaction.
        Map<Long, ProducerState> states = log.producers();
        log.transactions()
                .openTransactions()
                .forEach((producerId, startOffset) -> {
                    ProducerState state = states.get(producerId);
                    if (state != null) {
                        open.add(
                                new OpenTransaction(
                                        log.partition(),
                                        producerId,
                                        state.epoch(),
                                        state.coordinatorEpoch(),
                                        startOffset));
                    }
                });
    }

    /** Aborts one of {@link #openTransactions}. Completes when the marker is replicated. */
    public CompletableFuture<Void> abort(OpenTransaction transaction) {
        return markers.abort(transaction);
    }

    private PartitionLog replica(PartitionRouter router, PartitionRef ref) {
        PartitionRoute route = router.route(ref);
        return ref.topicIn(resources.metadata().image())
                .flatMap(topic ->
                        resources
                                .registry()
                                .logOf(new TopicIdPartition(topic.id(), ref.partition())))
                .orElseThrow(() ->
                        route instanceof RemoteLeader leader
                                ? leader.notLeader()
                                : new RejectedException(
                                        ErrorCode.NOT_READY, "the log is not open"));
    }
}
