package io.kq.broker.simulation;

import java.util.List;

/**
 * Writes values and tombstones to a workload's topics, one batch at a time, while there are faults.
 */
final class KeyedProducer {

    enum Mode {
        IDEMPOTENT,
        /** Transactions, each of which bumps the epoch (KIP-890). */
        EPOCH_PER_TRANSACTION,
        /** Transactions as older clients run them. */
        EPOCH_PER_INSTANCE
    }

    private final Cluster cluster;
    private final List<History> histories;
    private final long id;
    private final Mode mode;
    private final Coordinator coordinator;
    private BatchSender sender;
    private boolean done;

    KeyedProducer(Cluster cluster, List<History> histories, long id, Mode mode) {
        this.cluster = cluster;
        this.histories = histories;
        this.id = id;
        this.mode = mode;
        this.coordinator = new Coordinator(cluster, id);
        this.sender = new BatchSender(cluster, coordinator, id);
    }

    boolean isDone() {
        return done;
    }

    void start() {
        done = !cluster.isFaulty();
        if (!done) {
            cluster.within(150, mode == Mode.IDEMPOTENT ? this::sendBatch : this::beginTransaction);
        }
    }

    private void sendBatch() {
        sender.send(cluster.anyOf(histories), null, this::start);
    }

    private void beginTransaction() {
        if (sender.epoch != coordinator.epoch()) {
            sender = new BatchSender(cluster, coordinator, id);
        }
        Transaction transaction = coordinator.begin();
        continueTransaction(sender, transaction);
        if (cluster.chance(30)) {
            cluster.within(300, () -> fence(transaction));
        }
    }

    /** A new instance takes over. The old one does not know, and goes on writing. */
    private void fence(Transaction transaction) {
        if (transaction.isOpen()) {
            coordinator.end(false, true, this::start);
        }
    }

    private void continueTransaction(BatchSender instance, Transaction transaction) {
        Runnable next =
                cluster.chance(60)
                        ? () -> continueTransaction(instance, transaction)
                        : () -> endTransaction(transaction);
        // Some stay open while segments are rolled, uploaded and compacted.
        int pauseMillisMax = cluster.chance(5) ? 1_500 : 80;
        instance.send(
                cluster.anyOf(histories), transaction, () -> cluster.within(pauseMillisMax, next));
    }

    private void endTransaction(Transaction transaction) {
        if (transaction.isOpen()) {
            coordinator.end(cluster.chance(70), mode == Mode.EPOCH_PER_TRANSACTION, this::start);
        }
    }
}
