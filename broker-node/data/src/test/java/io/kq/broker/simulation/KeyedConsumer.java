package io.kq.broker.simulation;

import io.kq.broker.partition.Isolation;
import io.kq.protocol.record.BatchRecord;
import java.util.ArrayList;
import java.util.List;

/** A consumer at one isolation level, which enters each response in the history. */
final class KeyedConsumer {

    private final Cluster cluster;
    private final History history;
    private final Isolation isolation;
    private final List<Long> consumed = new ArrayList<>();
    private long position;

    KeyedConsumer(Cluster cluster, History history, Isolation isolation) {
        this.cluster = cluster;
        this.history = history;
        this.isolation = isolation;
    }

    /**
     * Reads from any replica during the faults, and often seeks to the tail or to an old offset.
     */
    void browse() {
        if (cluster.isFaulty()) {
            if (cluster.chance(60)) {
                int end = (int) history.ledger.end();
                int distanceMax = cluster.chance(50) ? Math.min(end, 20) : end;
                position = (long) end - cluster.random.nextInt(distanceMax + 1);
            }
            fetch(cluster.random.nextInt(Cluster.NODES), () -> cluster.within(200, this::browse));
        }
    }

    /** Reads a range from one replica, and returns the offsets of its records. */
    List<Long> scan(int nodeId, long from, long to) {
        position = from;
        fetchUntil(nodeId, to);
        cluster.runUntil(history.topic + " is read from n" + nodeId, () -> position >= to);
        return consumed;
    }

    private void fetchUntil(int nodeId, long end) {
        if (position < end) {
            fetch(nodeId, () -> fetchUntil(nodeId, end));
        }
    }

    private void fetch(int nodeId, Runnable next) {
        Fetch fetch = new Fetch(cluster, history.topic, nodeId, position, isolation);
        String event =
                isolation + " " + history.topic + " at " + position + " from n" + nodeId + ": ";
        cluster.await(
                cluster.wire.toBroker(cluster.wire.clients, nodeId, fetch::from),
                result -> {
                    List<Long> offsets =
                            result.records().stream().map(BatchRecord::offset).toList();
                    cluster.trace(event + offsets + ", next " + result.nextOffset());
                    history.read(isolation, position, result.nextOffset(), result.records());
                    consumed.addAll(offsets);
                    position = result.nextOffset();
                    next.run();
                },
                error -> {
                    cluster.trace(event + error.code());
                    cluster.within(50, next);
                });
    }
}
