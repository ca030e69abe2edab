package io.kq.broker.simulation;

import static java.util.concurrent.TimeUnit.SECONDS;

import io.kq.broker.partition.PartitionLeader;
import io.kq.broker.partition.Turn;
import io.kq.broker.partition.ack.AckListener;
import io.kq.broker.partition.ack.Acks;
import io.kq.broker.partition.ack.Offer;
import io.kq.log.PartitionLog;
import io.kq.protocol.RejectedException;
import io.kq.protocol.record.BatchBytes;
import io.kq.protocol.record.CompressionCodec;
import io.kq.protocol.record.RecordBatchBuilder;
import io.kq.runtime.Clock;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** An idempotent producer that repeats each batch until it is acknowledged by all replicas. */
final class Producer {

    private final Cluster cluster;
    private final Ledger ledger;
    private final Client client;
    private final long id;
    private int sequence;
    private boolean done;

    Producer(Cluster cluster, Ledger ledger, long id) {
        this.cluster = cluster;
        this.ledger = ledger;
        this.client = new Client(cluster, ledger.topic);
        this.id = id;
    }

    boolean isDone() {
        return done;
    }

    /** Sends at least one batch, and goes on while there are faults. */
    void start() {
        done = false;
        send(1 + cluster.random.nextInt(3), Long.BYTES + cluster.random.nextInt(400));
    }

    private long recordId(int index) {
        return id * 1_000_000 + sequence + index;
    }

    private void send(int count, int valueBytes) {
        RecordBatchBuilder builder = new RecordBatchBuilder(0);
        for (int i = 0; i < count; i++) {
            builder.append(
                    cluster.time.clock().epochMillis(),
                    cluster.deferredJobs && ledger.topic == Topic.JOBS
                            ? new byte[] {Workers.key(recordId(i))}
                            : null,
                    ByteBuffer.allocate(valueBytes).putLong(recordId(i)).array());
        }
        ByteBuffer batch = builder.build(CompressionCodec.NONE, id, (short) 0, sequence);
        client.call(
                broker -> append(broker.leaderOf(ledger.topic), batch),
                outcome -> onAcknowledged(outcome, count),
                () -> send(count, valueBytes));
    }

    private void onAcknowledged(PartitionLog.AppendOutcome outcome, int count) {
        cluster.trace(ledger.topic + " has " + recordId(0) + " at " + outcome.baseOffset());
        if (outcome.duplicate()) {
            cluster.reached(Milestone.DUPLICATE_ACKNOWLEDGED);
        }
        for (int i = 0; i < count; i++) {
            ledger.saw(outcome.baseOffset() + i, recordId(i));
        }
        sequence += count;
        done = !cluster.isFaulty();
        if (!done) {
            cluster.within(200, this::start);
        }
    }

    private CompletableFuture<PartitionLog.AppendOutcome> append(
            PartitionLeader leader, ByteBuffer batch) {
        Clock clock = cluster.time.clock();
        BatchBytes valid = leader.validator().validate(BatchBytes.of(batch), clock.epochMillis());
        Response response = new Response(new CompletableFuture<>());
        Turn turn = new Turn(clock);
        turn.begin();
        try {
            leader.append(List.of(new Offer(valid, Acks.ALL, SECONDS.toNanos(1), response)), turn);
        } finally {
            turn.end();
        }
        return response.result();
    }

    private record Response(CompletableFuture<PartitionLog.AppendOutcome> result)
            implements AckListener {
        @Override
        public void onAcknowledged(PartitionLog.AppendOutcome outcome, long logStartOffset) {
            result.complete(outcome);
        }

        @Override
        public void onAbandoned(RejectedException reason) {
            result.completeExceptionally(reason);
        }

        @Override
        public void onTurnEnd() {}
    }
}
