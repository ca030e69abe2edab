package io.kq.broker.request.log;

import io.kq.broker.partition.PartitionLeader;
import io.kq.broker.partition.PartitionRoute;
import io.kq.broker.partition.RemoteLeader;
import io.kq.broker.request.Operation;
import io.kq.broker.request.Permit;
import io.kq.broker.request.RequestContext;
import io.kq.broker.request.Resource;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import io.kq.runtime.heap.RequestHeap;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Routes the batches of one gRPC produce stream to one partition. It caches the authorization and
 * the local leader, so that most batches cost only two comparisons. It is confined to the stream's
 * event loop.
 */
public final class ProduceRoute {

    private final LogResources resources;
    private final RequestContext context;
    private final TopicPartition partition;
    private final Permit permit;

    private @Nullable PartitionLeader leader;

    /**
     * The batches that wait for validation on a worker thread, and those queued behind them. Null
     * until the first batch has to wait.
     */
    private @Nullable HeldBatches held;

    /** The transactional id of the last transactional batch, with its cached authorization. */
    private @Nullable Authorized transaction;

    private record Authorized(TransactionClaim claim, Permit permit) {}

    ProduceRoute(LogResources resources, RequestContext context, TopicPartition partition) {
        this.resources = resources;
        this.context = context;
        this.partition = partition;
        this.permit = context.permit(Operation.PRODUCE, Resource.topic(partition.topic()));
    }

    /**
     * Authorizes and routes the next batch.
     *
     * @param topicId the id that the topic must have; null accepts any
     * @return the leader if it is another node. If empty, pass this route to {@link
     *     BatchAppender#add}.
     * @throws RejectedException the caller is denied, or there is no such partition or leader
     */
    public Optional<RemoteLeader> resolve(@Nullable UUID topicId) {
        permit.require();
        context.origin().activity().produces(partition.topic());
        PartitionLeader known = leader;
        if (known != null
                && known.isLeading()
                && (topicId == null || topicId.equals(known.topicId()))) {
            return Optional.empty();
        }
        PartitionRef ref = new PartitionRef(partition.topic(), topicId, partition.partition());
        PartitionRoute route = PartitionRouter.locate(resources, context, partition.topic(), ref);
        if (route instanceof PartitionLeader local) {
            leader = local;
            return Optional.empty();
        }
        return Optional.of((RemoteLeader) route);
    }

    /**
     * Authorizes the transactional id of the next batch, before it is appended or forwarded.
     *
     * @throws RejectedException the caller is denied; INVALID_ARGUMENT, UPGRADE_NEEDED
     */
    public TransactionClaim authorize(String transactionalId) {
        // Limit the id's length, because it is cached for the life of the stream and is not charged
        // to any memory budget.
        if (transactionalId.length() > TransactionClaim.ID_CHARS_MAX) {
            throw new RejectedException(
                            ErrorCode.INVALID_ARGUMENT,
                            "transactional_id is "
                                    + transactionalId.length()
                                    + " characters long; the maximum is "
                                    + TransactionClaim.ID_CHARS_MAX)
                    .with("limit", Integer.toString(TransactionClaim.ID_CHARS_MAX));
        }
        Authorized known = transaction;
        if (known == null || !known.claim().transactionalId().equals(transactionalId)) {
            known =
                    new Authorized(
                            new TransactionClaim(transactionalId, false),
                            context.permit(
                                    Operation.WRITE_TRANSACTION,
                                    Resource.transactionalId(transactionalId)));
            transaction = known;
        }
        known.permit().require();
        resources.requireTransactions();
        return known.claim();
    }

    /**
     * Whether earlier batches are waiting for validation on a worker thread, so that a new batch
     * must queue behind them.
     */
    boolean isHolding() {
        return held != null && !held.isEmpty();
    }

    void hold(Append append, TransactionGate transactions) {
        if (held == null) {
            held = new HeldBatches(resources, transactions, RequestHeap.PROCESS);
        }
        held.add(leader(), append, leader().validator().isSlow(append.batch()));
    }

    PartitionLeader leader() {
        return Objects.requireNonNull(leader, "the route is not resolved to this node");
    }
}
