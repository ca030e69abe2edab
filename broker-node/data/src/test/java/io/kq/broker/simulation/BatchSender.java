package io.kq.broker.simulation;

import io.kq.broker.partition.PartitionLeader;
import io.kq.broker.partition.simulation.Violation;
import io.kq.log.PartitionLog;
import io.kq.log.producer.AppendOrigin;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.record.CompressionCodec;
import io.kq.protocol.record.RecordBatchBuilder;
import io.kq.protocol.record.RecordBatchHeader;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Sends a producer's batches in one epoch, and repeats each until it is acknowledged or fenced. */
final class BatchSender {

    private record Batch(
            History history, List<Write> writes, int sequence, @Nullable Transaction transaction) {}

    final short epoch;

    private final Cluster cluster;
    private final Coordinator coordinator;
    private final long producerId;
    private final Map<Topic, Client> leaders = new EnumMap<>(Topic.class);
    private final Map<Topic, Integer> sequences = new EnumMap<>(Topic.class);

    BatchSender(Cluster cluster, Coordinator coordinator, long producerId) {
        this.cluster = cluster;
        this.coordinator = coordinator;
        this.producerId = producerId;
        this.epoch = coordinator.epoch();
    }

    void send(History history, @Nullable Transaction transaction, Runnable onAcknowledged) {
        List<Write> writes = new ArrayList<>();
        for (int i = cluster.random.nextInt(3); i >= 0; i--) {
            writes.add(history.nextWrite(transaction));
        }
        int sequence = sequences.getOrDefault(history.topic, 0);
        sequences.put(history.topic, sequence + writes.size());
        boolean fenced = transaction != null && transaction.marked.contains(history.topic);
        attempt(
                new Batch(history, writes, sequence, transaction),
                outcome -> {
                    String event =
                            history.topic
                                    + " has at "
                                    + outcome.baseOffset()
                                    + " of producer "
                                    + producerId
                                    + " "
                                    + writes;
                    cluster.trace(event);
                    Violation.check(!fenced, "zombie write", () -> event);
                    if (outcome.duplicate()) {
                        cluster.reached(Milestone.DUPLICATE_ACKNOWLEDGED);
                    }
                    for (int i = 0; i < writes.size(); i++) {
                        history.stored(outcome.baseOffset() + i, writes.get(i));
                    }
                    onAcknowledged.run();
                });
    }

    private void attempt(Batch batch, Consumer<PartitionLog.AppendOutcome> onAcknowledged) {
        Client client =
                leaders.computeIfAbsent(
                        batch.history().topic, topic -> Client.atLeader(cluster, topic));
        client.call(
                broker -> append(broker, batch),
                onAcknowledged,
                error -> {
                    if (error.code() == ErrorCode.FENCED_PRODUCER_EPOCH) {
                        cluster.reached(Milestone.PRODUCER_FENCED);
                        checkReplaced(error);
                    } else if (error.code() == ErrorCode.INVALID_TXN_STATE) {
                        checkReplaced(error);
                    } else {
                        attempt(batch, onAcknowledged);
                    }
                });
    }

    private void checkReplaced(RejectedException fatal) {
        Violation.check(epoch < coordinator.epoch(), "wrongly fenced", fatal::toString);
    }

    /** As the request layer does, asks the coordinator before a batch opens a transaction. */
    private CompletableFuture<PartitionLog.AppendOutcome> append(Broker broker, Batch batch) {
        Topic topic = batch.history().topic;
        Transaction transaction = batch.transaction();
        PartitionLeader leader = broker.leaderOf(topic);
        ByteBuffer bytes = encode(batch);
        if (transaction == null
                || !leader.reads().needsEnlisting(RecordBatchHeader.read(bytes, 0))) {
            return broker.produce(leader, bytes, AppendOrigin.PRODUCER);
        }
        boolean acceptsStale = leader.reads().detectsStaleConfirmation(producerId);
        return cluster.wire
                .call(
                        broker.endpoint,
                        cluster.wire.clients,
                        () ->
                                coordinator.enlist(
                                        transaction, topic, leader.leaderEpoch(), acceptsStale))
                .thenApply(
                        number -> new AppendOrigin.Enlisted(number, batch.sequence(), acceptsStale))
                .thenCompose(origin -> broker.produce(leader, bytes, origin));
    }

    private ByteBuffer encode(Batch batch) {
        RecordBatchBuilder builder = new RecordBatchBuilder(0);
        batch.writes().forEach(write -> write.appendTo(builder));
        ByteBuffer bytes =
                builder.build(CompressionCodec.NONE, producerId, epoch, batch.sequence());
        if (batch.transaction() != null) {
            RecordBatchBuilder.markTransactional(bytes);
        }
        return bytes;
    }
}
