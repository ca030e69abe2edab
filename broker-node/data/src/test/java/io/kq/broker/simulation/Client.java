package io.kq.broker.simulation;

import io.kq.broker.partition.simulation.Violation;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;

/** A client's view of one topic. It stays with a broker until a call fails, even a deposed one. */
final class Client {

    private final Cluster cluster;
    private final Topic topic;
    private int nodeId;

    Client(Cluster cluster, Topic topic) {
        this.cluster = cluster;
        this.topic = topic;
    }

    /** A client that has just fetched the metadata. */
    static Client atLeader(Cluster cluster, Topic topic) {
        Client client = new Client(cluster, topic);
        client.nodeId = topic.in(cluster.quorum.newest()).leader();
        return client;
    }

    <T> void call(
            Function<Broker, CompletableFuture<T>> request,
            Consumer<T> onResponse,
            Runnable onError) {
        call(request, onResponse, error -> onError.run());
    }

    <T> void call(
            Function<Broker, CompletableFuture<T>> request,
            Consumer<T> onResponse,
            Consumer<RejectedException> onError) {
        cluster.await(
                cluster.wire.toBroker(cluster.wire.clients, nodeId, request),
                onResponse,
                error -> {
                    cluster.trace(topic + " at n" + nodeId + ": " + error.code());
                    Violation.check(
                            error.code() != ErrorCode.OUT_OF_ORDER_SEQUENCE,
                            "lost record",
                            () -> topic + ": " + error.getMessage());
                    nodeId = topic.in(cluster.quorum.newest()).leader();
                    cluster.within(200, () -> onError.accept(error));
                });
    }
}
