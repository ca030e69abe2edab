package io.kq.broker.simulation;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

import io.kq.metadata.controller.ControllerLoop;
import io.kq.metadata.decision.MetadataOperation;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** Unary calls over a network that delays and loses requests and responses. */
final class Wire {

    static final int CONTROLLER = Cluster.NODES;
    static final int CLIENTS = CONTROLLER + 1;

    private static final int TIMEOUT_MILLIS = 1_500;

    /** One end of a call. An ended process neither sends nor runs anything. */
    record Endpoint(int id, BooleanSupplier alive, Executor thread) {}

    final Endpoint clients = new Endpoint(CLIENTS, () -> true, Runnable::run);
    final Endpoint controller;

    private final Cluster cluster;
    private final long[][] cutUntil = new long[CLIENTS + 1][CLIENTS + 1];
    private long slowUntil;

    Wire(Cluster cluster) {
        this.cluster = cluster;
        this.controller =
                new Endpoint(
                        CONTROLLER,
                        () -> true,
                        task -> {
                            task.run();
                            cluster.quorum.run();
                        });
    }

    void cut(int from, int to, int millis) {
        cutUntil[from][to] = cluster.time.millis() + millis;
    }

    void slowDown(int millis) {
        slowUntil = cluster.time.millis() + millis;
    }

    boolean isCut(int from, int to) {
        return from != to && cluster.time.millis() < cutUntil[from][to];
    }

    int delayMillis() {
        return 1 + cluster.random.nextInt(cluster.time.millis() < slowUntil ? 300 : 8);
    }

    <T> CompletableFuture<T> toController(
            Endpoint from, Function<ControllerLoop, CompletableFuture<T>> handler) {
        ControllerLoop active = cluster.quorum.controller();
        return call(from, controller, () -> handler.apply(active));
    }

    <T> CompletableFuture<T> submit(Endpoint from, MetadataOperation<T> operation) {
        return toController(from, active -> active.submit(Optional.empty(), operation));
    }

    <T> CompletableFuture<T> toBroker(
            Endpoint from, int nodeId, Function<Broker, CompletableFuture<T>> handler) {
        Broker broker = nodeId < 0 ? null : cluster.machines.get(nodeId).broker();
        return broker == null
                ? call(from, from, () -> failedFuture(unreachable()))
                : call(from, broker.endpoint, () -> handler.apply(broker));
    }

    <T> CompletableFuture<T> call(
            Endpoint from, Endpoint to, Supplier<CompletableFuture<T>> handler) {
        CompletableFuture<T> result = new CompletableFuture<>();
        Consumer<RejectedException> fail = result::completeExceptionally;
        Runnable timeOut =
                () -> {
                    if (!result.isDone()) {
                        fail.accept(unreachable());
                    }
                };
        cluster.time.after(TIMEOUT_MILLIS, () -> from.thread().execute(timeOut));
        Runnable serve =
                () ->
                        cluster.await(
                                completedFuture(handler).thenCompose(Supplier::get),
                                value -> send(to, from, () -> result.complete(value)),
                                error -> send(to, from, () -> fail.accept(error)));
        send(from, to, serve);
        return result;
    }

    private void send(Endpoint from, Endpoint to, Runnable arrival) {
        if (from.alive().getAsBoolean() && !isCut(from.id(), to.id())) {
            cluster.time.after(delayMillis(), () -> to.thread().execute(arrival));
        }
    }

    static RejectedException unreachable() {
        return new RejectedException(ErrorCode.UNREACHABLE, "no response").indefinite();
    }
}
