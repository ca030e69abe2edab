package io.kq.broker.request.transaction;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.kq.broker.request.Change;
import io.kq.broker.request.Operation;
import io.kq.broker.request.RequestContext;
import io.kq.broker.request.Resource;
import io.kq.broker.request.group.GroupLimits;
import io.kq.broker.request.group.GroupOffsets;
import io.kq.broker.request.group.GroupPartitions;
import io.kq.broker.request.group.NamedPartition;
import io.kq.broker.request.group.PartitionOffset;
import io.kq.broker.request.log.LogOperations;
import io.kq.metadata.coordinator.CommitOutcome;
import io.kq.metadata.coordinator.TransactionalOffsets;
import io.kq.metadata.group.GroupError;
import io.kq.metadata.image.BrokerImage;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.transaction.Participants;
import io.kq.metadata.transaction.ProducerEpoch;
import io.kq.metadata.transaction.TransactionRequest;
import io.kq.metadata.transaction.TransactionStatus;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/**
 * The requests of a transactional producer, apart from Produce. Any thread; never blocks. Any
 * method may throw a {@link RejectedException} instead of failing its future.
 */
public final class TransactionWrites {

    private final TransactionRouter router;
    private final GroupOffsets offsets;
    private final int timeoutMillisMax;

    TransactionWrites(TransactionRouter router, GroupOffsets offsets, int timeoutMillisMax) {
        this.router = router;
        this.offsets = offsets;
        this.timeoutMillisMax = timeoutMillisMax;
    }

    /** The broker that coordinates a transactional id. */
    public BrokerImage findCoordinator(RequestContext context, String id) {
        authorize(context, Operation.DESCRIBE_TRANSACTIONS, id);
        router.requireFeature();
        return router.coordinators().brokerOf(router.coordinators().shardOf(id));
    }

    /**
     * Completes when every earlier transaction of the id has ended in all its partitions and
     * groups.
     *
     * @param current the producer's id and epoch if it recovers from an error; empty for a new
     *     instance
     */
    public CompletableFuture<ProducerEpoch> init(
            RequestContext context, String id, int timeoutMillis, Optional<ProducerEpoch> current) {
        authorize(context, Operation.INIT_TRANSACTIONS, id);
        TransactionRequest request =
                new TransactionRequest.Init(
                        TransactionLimits.timeout(timeoutMillis, timeoutMillisMax), current);
        return context.audited(
                Change.of(Operation.INIT_TRANSACTIONS, List.of(Resource.transactionalId(id))),
                () -> router.submit(context, id, request).thenApply(TransactionStatus::producer));
    }

    /**
     * Adds all the partitions or none.
     *
     * @return the partitions that are denied or do not exist; if there are any, none was added
     */
    public CompletableFuture<Map<NamedPartition, RejectedException>> addPartitions(
            RequestContext context,
            TransactionalProducer producer,
            Collection<NamedPartition> named) {
        authorize(context, Operation.WRITE_TRANSACTION, producer.transactionalId());
        MetadataImage image = router.image();
        GroupPartitions topics = new GroupPartitions(() -> image);
        Map<String, Optional<RejectedException>> denials = new HashMap<>();
        Map<NamedPartition, RejectedException> rejected = new HashMap<>();
        List<TopicIdPartition> partitions = new ArrayList<>();
        for (NamedPartition partition : named) {
            Optional<RejectedException> denial =
                    denials.computeIfAbsent(
                            partition.topic(),
                            topic ->
                                    context.check(
                                            Operation.WRITE_TRANSACTION, Resource.topic(topic)));
            try {
                denial.ifPresentOrElse(
                        denied -> rejected.put(partition, denied),
                        () -> {
                            image.topic(partition.topic())
                                    .ifPresent(LogOperations::requireExternal);
                            partitions.add(topics.resolve(partition));
                        });
            } catch (RejectedException unknown) {
                rejected.put(partition, unknown);
            }
        }
        return rejected.isEmpty()
                ? add(context, producer, Participants.of(partitions, image.index()))
                        .thenApply(added -> Map.of())
                : completedFuture(rejected);
    }

    /** Adds a group, whose offsets the producer is about to send. */
    public CompletableFuture<Void> addGroup(
            RequestContext context, TransactionalProducer producer, String groupId) {
        authorize(context, Operation.WRITE_TRANSACTION, producer.transactionalId());
        context.require(Operation.WRITE_TRANSACTION, Resource.group(groupId));
        return add(context, producer, Participants.ofGroup(GroupLimits.groupId(groupId)));
    }

    private CompletableFuture<Void> add(
            RequestContext context, TransactionalProducer producer, Participants participants) {
        return router.submit(
                        context,
                        producer.transactionalId(),
                        new TransactionRequest.Add(producer.epoch(), participants, false))
                .thenAccept(status -> {});
    }

    /** The name of a topic whose offsets are sent by id; empty if this node does not know it. */
    public Optional<String> topicName(UUID topicId) {
        return new GroupPartitions(router::image).topicName(topicId);
    }

    /**
     * Sends offsets that are committed if the transaction is. Runs at the group's coordinator.
     *
     * @param exactErrors see {@link TransactionalOffsets}
     */
    public CompletableFuture<GroupOffsets.Outcome> commitOffsets(
            RequestContext context,
            TransactionalProducer producer,
            GroupOffsets.Requester consumer,
            List<PartitionOffset> sent,
            boolean exactErrors) {
        authorize(context, Operation.SEND_TRANSACTION_OFFSETS, producer.transactionalId());
        return offsets.commitIn(
                in(context, producer, consumer, false, exactErrors),
                context,
                consumer.groupId(),
                sent);
    }

    /**
     * The same for all the offsets or none, under the {@linkplain TransactionalOffsets#strict
     * strict rules}. Fails with UNKNOWN_MEMBER, FENCED_MEMBER_EPOCH or GROUP_NOT_EMPTY if the
     * consumer does not own the partitions.
     */
    public CompletableFuture<Void> commitOwnedOffsets(
            RequestContext context,
            TransactionalProducer producer,
            GroupOffsets.Requester consumer,
            List<PartitionOffset> sent) {
        authorize(context, Operation.SEND_TRANSACTION_OFFSETS, producer.transactionalId());
        return offsets.commitAllIn(
                        in(context, producer, consumer, true, false),
                        context,
                        consumer.groupId(),
                        sent)
                .thenAccept(error -> {
                    if (error != GroupError.NONE) {
                        throw notOwner(consumer, error);
                    }
                });
    }

    private GroupOffsets.InTransaction in(
            RequestContext context,
            TransactionalProducer producer,
            GroupOffsets.Requester consumer,
            boolean strict,
            boolean exactErrors) {
        return commits -> {
            TransactionalOffsets pending =
                    new TransactionalOffsets(
                            producer.transactionalId(),
                            producer.epoch().id(),
                            consumer.groupId(),
                            consumer.member(),
                            consumer.epoch(),
                            commits,
                            strict,
                            exactErrors);
            return router.commitOffsets(
                            context, pending, producer.epoch().epoch(), !producer.bumpsEpoch())
                    .thenApply(error -> new CommitOutcome(error, Map.of()));
        };
    }

    private static RejectedException notOwner(GroupOffsets.Requester consumer, GroupError error) {
        String group = "'" + consumer.groupId() + "'";
        if (consumer.member().memberId().isEmpty()) {
            return new RejectedException(
                    ErrorCode.GROUP_NOT_EMPTY,
                    "Group " + group + " has members, so the offsets must name one.");
        }
        return error == GroupError.UNKNOWN_MEMBER_ID
                ? new RejectedException(
                        ErrorCode.UNKNOWN_MEMBER,
                        "The consumer is no longer a member of group " + group + ".")
                : new RejectedException(
                        ErrorCode.FENCED_MEMBER_EPOCH,
                        "The member of group "
                                + group
                                + " has not owned all these partitions since member epoch "
                                + consumer.epoch()
                                + ".");
    }

    /**
     * Completes when an abort is decided, or when all the markers of a commit are replicated.
     *
     * @return the id and epoch for the next transaction
     */
    public CompletableFuture<ProducerEpoch> end(
            RequestContext context, TransactionalProducer producer, boolean commit) {
        authorize(context, Operation.END_TRANSACTION, producer.transactionalId());
        return router.submit(
                        context,
                        producer.transactionalId(),
                        new TransactionRequest.End(producer.epoch(), commit, producer.bumpsEpoch()))
                .thenApply(TransactionStatus::producer);
    }

    static void authorize(RequestContext context, Operation operation, String id) {
        context.require(operation, Resource.transactionalId(id));
        TransactionLimits.id(id);
    }
}
