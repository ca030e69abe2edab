package io.kq.broker.simulation;

import io.kq.log.PartitionLog;
import io.kq.log.producer.AppendOrigin;
import io.kq.protocol.record.CompressionCodec;
import io.kq.protocol.record.RecordBatchBuilder;
import java.nio.ByteBuffer;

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
                broker ->
                        broker.produce(broker.leaderOf(ledger.topic), batch, AppendOrigin.PRODUCER),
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
}
