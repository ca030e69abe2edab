package io.kq.broker.request.log;

import io.kq.broker.partition.PartitionLeader;
import io.kq.broker.partition.PartitionRoute;
import io.kq.broker.partition.RemoteLeader;
import io.kq.broker.partition.Turn;
import io.kq.broker.partition.ack.AckListener;
import io.kq.broker.partition.ack.Acks;
import io.kq.broker.partition.ack.PendingAppend;
import io.kq.broker.request.Change;
import io.kq.broker.request.Operation;
import io.kq.broker.request.RequestContext;
import io.kq.broker.request.Resource;
import io.kq.log.PartitionLog.AppendOutcome;
import io.kq.log.producer.AppendOrigin;
import io.kq.log.remote.format.UploadedOutcome;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.record.TransactionMarker;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Writes transaction markers, like Kafka's WriteTxnMarkers: for the transaction coordinator, for an
 * operator who aborts a hanging transaction, and for the node itself. Markers are appended with
 * acks=all on the calling thread, which may be any thread.
 */
public final class Markers {
    /** How long the leader waits for a marker to be replicated. */
    private static final Duration ACK_TIMEOUT = Duration.ofSeconds(5);

    private static final Duration CALL_TIMEOUT = ACK_TIMEOUT.plusSeconds(1);

    private final LogResources resources;

    Markers(LogResources resources) {
        this.resources = resources;
    }

    /**
     * Writes a marker on the partition's leader, locally or through {@code remote}. The contract is
     * that of {@link MarkerWriter#write}.
     */
    CompletableFuture<Void> write(
            TopicIdPartition partition,
            TransactionMarker marker,
            boolean epochBumped,
            RemoteMarkers remote) {
        try {
            PartitionRoute route = route(partition);
            return route instanceof PartitionLeader leader
                    ? append(leader, marker, new AppendOrigin.Coordinator(epochBumped))
                    : remote.write(
                            ((RemoteLeader) route).nodeId(),
                            partition,
                            marker,
                            epochBumped,
                            CALL_TIMEOUT);
        } catch (RejectedException rejection) {
            return CompletableFuture.failedFuture(rejection);
        }
    }

    /**
     * Writes a marker for a coordinator on another node. Fails with NOT_LEADER if another node
     * leads the partition, and otherwise follows {@link MarkerWriter#write}.
     */
    public CompletableFuture<Void> writeLocally(
            TopicIdPartition partition, TransactionMarker marker, boolean epochBumped) {
        return appendIfLeader(partition, marker, new AppendOrigin.Coordinator(epochBumped));
    }

    /**
     * Rewrites a lost marker in a partition that this node leads, with the outcome that an upload
     * to the remote tier recorded. Fails with INVALID_TXN_STATE if the producer has written to the
     * partition in a later leader epoch than the upload's. May block on the disk.
     */
    public CompletableFuture<Void> endAsUploaded(OpenTransaction open, UploadedOutcome outcome) {
        long endOffset =
                resources
                        .registry()
                        .leaderOf(open.partition())
                        .log()
                        .endOffsetForEpoch(outcome.leaderEpoch())
                        .endOffset();
        // Keep the producer epoch. CommitSearch takes a marker with a bumped epoch as proof that
        // the transaction committed in all partitions. The coordinator epoch is at most that of the
        // lost marker, so later markers are still accepted.
        TransactionMarker marker =
                new TransactionMarker(
                        open.producerId(),
                        open.producerEpoch(),
                        outcome.committed(),
                        open.coordinatorEpoch() + 1);
        return appendIfLeader(open.partition(), marker, new AppendOrigin.Tier(endOffset));
    }

    /** Aborts a transaction in a partition that this node leads, for the node itself. */
    CompletableFuture<Void> abort(OpenTransaction open) {
        TransactionMarker marker =
                new TransactionMarker(
                        open.producerId(), open.producerEpoch(), false, open.coordinatorEpoch());
        return appendIfLeader(open.partition(), marker, AppendOrigin.OPERATOR);
    }

    /**
     * Aborts a hanging transaction in one partition, without its coordinator (KIP-664). Succeeds if
     * none is open. The abort is audited.
     *
     * @param marker with the epochs that {@link Producers#describe} has returned
     * @throws RejectedException PERMISSION_DENIED
     */
    public Routed<Void> abort(RequestContext context, PartitionRef ref, TransactionMarker marker) {
        context.require(Operation.ALTER_CLUSTER);

        String topic = String.valueOf(ref.topic());
        Routed<Void> result;
        try {
            if (marker.commit()) {
                throw new RejectedException(
                        ErrorCode.INVALID_ARGUMENT,
                        "only the coordinator can commit a transaction");
            }
            PartitionRoute route = PartitionRouter.locate(resources, context, topic, ref);
            result =
                    route instanceof PartitionLeader leader
                            ? Routed.local(append(leader, marker, AppendOrigin.OPERATOR))
                            : Routed.remote((RemoteLeader) route);
        } catch (RejectedException rejection) {
            result = Routed.local(CompletableFuture.failedFuture(rejection));
        }
        Change change =
                new Change(
                        Operation.ALTER_CLUSTER,
                        List.of(Resource.CLUSTER),
                        () ->
                                "abort the transaction of producer "
                                        + marker.producerId()
                                        + " epoch "
                                        + marker.producerEpoch()
                                        + " in "
                                        + topic
                                        + "-"
                                        + ref.partition(),
                        false);
        CompletableFuture<?> _ = context.audited(change, result::withoutForwarding);
        return result;
    }

    private CompletableFuture<Void> appendIfLeader(
            TopicIdPartition partition, TransactionMarker marker, AppendOrigin origin) {
        try {
            PartitionRoute route = route(partition);
            return route instanceof PartitionLeader leader
                    ? append(leader, marker, origin)
                    : CompletableFuture.failedFuture(((RemoteLeader) route).notLeader());
        } catch (RejectedException rejection) {
            // The caller knows that the partition exists, so this node's metadata may be stale.
            boolean unknown = rejection.code().isUnknownPartition();
            return CompletableFuture.failedFuture(unknown ? notReady(rejection) : rejection);
        }
    }

    private static RejectedException notReady(RejectedException cause) {
        return new RejectedException(ErrorCode.NOT_READY, cause.getMessage());
    }

    private PartitionRoute route(TopicIdPartition partition) {
        String topic = resources.metadata().image().topicNames().get(partition.topicId());
        if (topic == null) {
            throw new RejectedException(
                    ErrorCode.TOPIC_NOT_FOUND,
                    "there is no topic with the id " + partition.topicId());
        }
        return resources.registry().route(topic, partition.partition(), partition.topicId());
    }

    private CompletableFuture<Void> append(
            PartitionLeader leader, TransactionMarker marker, AppendOrigin origin) {
        resources.requireTransactions();
        if (marker.producerId() < 0 || marker.producerEpoch() < 0) {
            throw new RejectedException(
                    ErrorCode.INVALID_ARGUMENT,
                    "invalid producer: id "
                            + marker.producerId()
                            + ", epoch "
                            + marker.producerEpoch());
        }
        MarkerAck ack = new MarkerAck(new CompletableFuture<>());
        Turn turn = new Turn(resources.clock());
        turn.begin();
        try {
            PendingAppend offer =
                    new PendingAppend(
                            marker.toBatch(turn.nowMillis()),
                            Acks.ALL,
                            ACK_TIMEOUT.toNanos(),
                            ack,
                            true,
                            origin);
            leader.append(List.of(offer), turn);
        } finally {
            turn.end();
        }
        return ack.result();
    }

    private record MarkerAck(CompletableFuture<Void> result) implements AckListener {
        @Override
        public void onAcknowledged(AppendOutcome outcome, long logStartOffset) {
            result.complete(null);
        }

        @Override
        public void onAbandoned(RejectedException reason) {
            result.completeExceptionally(reason);
        }

        @Override
        public void onTurnEnd() {}
    }
}
