package io.kq.broker.simulation;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

import io.kq.broker.partition.PartitionLeader;
import io.kq.log.PartitionLog;
import io.kq.log.producer.AppendOrigin;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.record.TransactionMarker;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * A model of one transactional id's coordinator, which never loses its state. Leaders get from it
 * what failovers of the real one cause: repeated and late markers, and stale confirmations.
 */
final class Coordinator {

    private final Cluster cluster;
    private final long producerId;
    private final Map<Topic, Client> leaders = new EnumMap<>(Topic.class);
    private Transaction current = new Transaction(0);
    private short epoch;

    Coordinator(Cluster cluster, long producerId) {
        this.cluster = cluster;
        this.producerId = producerId;
    }

    short epoch() {
        return epoch;
    }

    Transaction begin() {
        current = new Transaction(current.number + 1);
        return current;
    }

    /** Confirms to a leader that its partition is in the transaction, and returns the number. */
    CompletableFuture<Integer> enlist(
            Transaction transaction, Topic topic, int leaderEpoch, boolean acceptsStale) {
        if (transaction.isOpen()) {
            transaction.participants.putIfAbsent(topic, leaderEpoch);
            return completedFuture(transaction.number);
        }
        if (cluster.bug == PlantedBug.PRODUCER_NOT_FENCED) {
            return completedFuture(current.number);
        }
        boolean deposed =
                acceptsStale && transaction.participants.containsKey(topic) && cluster.chance(50);
        return deposed
                ? completedFuture(transaction.number)
                : failedFuture(
                        new RejectedException(ErrorCode.INVALID_TXN_STATE, transaction.toString()));
    }

    /** Decides the current transaction, and continues once all participants have its marker. */
    void end(boolean commit, boolean bumpsEpoch, Runnable onComplete) {
        current.state = commit ? Transaction.State.COMMITTED : Transaction.State.ABORTED;
        cluster.trace("producer " + producerId + " epoch " + epoch + ": " + current);
        boolean fences = bumpsEpoch && cluster.bug != PlantedBug.PRODUCER_NOT_FENCED;
        TransactionMarker marker =
                new TransactionMarker(
                        producerId, (short) (fences ? epoch + 1 : epoch), commit, current.number);
        if (bumpsEpoch) {
            epoch++;
        }
        for (Topic topic : current.participants.keySet()) {
            new Delivery(topic, marker, fences, onComplete).send();
        }
        if (current.participants.isEmpty()) {
            onComplete.run();
        }
    }

    /** A marker on its way to one participant. */
    private final class Delivery {
        private final Transaction transaction = current;
        private final Topic topic;
        private final Client client;
        private final TransactionMarker marker;
        private final AppendOrigin origin;
        private final Runnable onComplete;
        private final Set<Integer> leaderEpochs = new HashSet<>();

        Delivery(Topic topic, TransactionMarker marker, boolean epochBumped, Runnable onComplete) {
            this.topic = topic;
            this.client = leaders.computeIfAbsent(topic, absent -> Client.atLeader(cluster, topic));
            this.marker = marker;
            this.origin = new AppendOrigin.Coordinator(epochBumped);
            this.onComplete = onComplete;
        }

        void send() {
            Runnable onError =
                    cluster.bug == PlantedBug.FAILED_MARKER_CONFIRMED ? this::complete : this::send;
            client.call(broker -> append(broker, marker), this::onAcknowledged, onError);
        }

        private void onAcknowledged(PartitionLog.AppendOutcome outcome) {
            cluster.trace(topic + " has " + marker + " at " + outcome.baseOffset());
            if (outcome.duplicate() && leaderEpochs.size() > 1) {
                cluster.reached(Milestone.MARKER_REPEATED_AT_NEW_LEADER);
            }
            if (!leaderEpochs.contains(transaction.participants.get(topic))) {
                cluster.reached(Milestone.TRANSACTION_SPANS_LEADERS);
            }
            if (cluster.isFaulty() && cluster.chance(30)) {
                cluster.within(
                        2_000, () -> client.call(this::appendLateCopy, ignored -> {}, () -> {}));
            }
            complete();
        }

        private void complete() {
            transaction.marked.add(topic);
            if (transaction.marked.equals(transaction.participants.keySet())) {
                onComplete.run();
            }
        }

        private CompletableFuture<PartitionLog.AppendOutcome> appendLateCopy(Broker broker) {
            cluster.trace(topic + " at n" + broker.id + " gets a late " + marker);
            if (broker.leaderOf(topic)
                    .log()
                    .transactions()
                    .openTransactions()
                    .containsKey(producerId)) {
                cluster.reached(Milestone.LATE_MARKER_IN_NEXT_TRANSACTION);
            }
            return append(
                    broker,
                    cluster.bug == PlantedBug.LATE_MARKER_TAKEN_AS_NEW
                            ? new TransactionMarker(
                                    producerId,
                                    marker.producerEpoch(),
                                    marker.commit(),
                                    current.number)
                            : marker);
        }

        private CompletableFuture<PartitionLog.AppendOutcome> append(
                Broker broker, TransactionMarker copy) {
            PartitionLeader leader = broker.leaderOf(topic);
            leaderEpochs.add(leader.leaderEpoch());
            return broker.append(leader, copy.toBatch(cluster.time.clock().epochMillis()), origin);
        }
    }
}
