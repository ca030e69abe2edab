package io.kq.broker.request.log;

import io.kq.broker.partition.PartitionLeader;
import io.kq.broker.request.Operation;
import io.kq.broker.request.RequestContext;
import io.kq.broker.request.Retries;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.record.BatchBytes;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Appends the requests of one connection in arrival order, by {@link ProduceRules#KAFKA} and with
 * every record validated. For that connection's event loop.
 *
 * <p>The requests of one socket read are appended in one turn on the event loop. Only a batch that
 * takes long to validate goes to a worker thread, and the batches behind it wait (ADR 61).
 */
public final class ProducePipeline {

    /** After so long the event loop serves its other connections, however small the batches are. */
    private static final long TURN_NANOS_MAX = Duration.ofMillis(5).toNanos();

    /** Below the request timeout of clients, and short, since the request's memory stays taken. */
    private static final Duration FIRST_DELAY_MAX = Duration.ofSeconds(10);

    private final LogResources resources;
    private final RejectedSequences rejected;
    private final ScheduledExecutorService loop;
    private final Executor workers;

    /** Used by the event loop, or by the worker that it waits for. */
    private final BatchAppender appender;

    /** Requests whose bytes are in use, oldest first. */
    private final Deque<PendingProduce> queue = new ArrayDeque<>();

    /** Whether a turn is scheduled or running, or a worker has a batch. */
    private boolean busy;

    private boolean first = true;

    /** A routed batch that is left to a worker. */
    private record Deferred(PendingProduce request, PartitionLeader leader, Append append) {}

    ProducePipeline(
            LogResources resources,
            RejectedSequences rejected,
            BatchAppender appender,
            ScheduledExecutorService loop,
            Executor workers) {
        this.resources = resources;
        this.rejected = rejected;
        this.loop = loop;
        this.workers = workers;
        this.appender = appender;
    }

    /**
     * Charges the request to the caller's quota, and queues its batches. The first request waits
     * for what the caller already owes, so that reconnecting does not end a throttle.
     */
    public PendingProduce submit(RequestContext context, ProduceCommand command) {
        Duration owed = first ? context.charge(Operation.PRODUCE, 0) : Duration.ZERO;
        Duration delay = owed.compareTo(FIRST_DELAY_MAX) < 0 ? owed : FIRST_DELAY_MAX;
        first = false;
        PendingProduce request = new PendingProduce(resources, rejected, context, command, delay);
        queue.add(request);
        if (!delay.isZero()) {
            Future<?> unused = loop.schedule(this::turn, delay.toNanos(), TimeUnit.NANOSECONDS);
        } else if (!busy) {
            loop.execute(this::turn);
        }
        busy = true;
        return request;
    }

    private void turn() {
        // Completing a request can submit another one, so the queue itself is not iterated.
        List<PendingProduce> requests = List.copyOf(queue);
        Deferred deferred = null;
        try {
            deferred = append(requests);
        } catch (RuntimeException bug) {
            requests.forEach(request -> request.results().completeExceptionally(bug));
        }
        for (PendingProduce request : requests) {
            if (deferred != null && deferred.request() == request) {
                break;
            }
            queue.remove().release();
        }
        if (deferred != null) {
            defer(deferred);
        } else if (queue.isEmpty()) {
            busy = false;
        } else {
            loop.execute(this::turn);
        }
    }

    /** Appends up to the first batch that needs a worker, which it returns. */
    private @Nullable Deferred append(List<PendingProduce> requests) {
        appender.begin();
        try {
            for (PendingProduce request : requests) {
                while (request.hasNext()) {
                    Deferred deferred = appendNext(request);
                    if (deferred != null) {
                        return deferred;
                    }
                }
            }
            return null;
        } finally {
            appender.end();
        }
    }

    private @Nullable Deferred appendNext(PendingProduce request) {
        PendingProduce.Batch batch = request.next();
        try {
            PartitionLeader leader = batch.leader();
            Append append = batch.toAppend();
            Optional<BatchBytes> stored =
                    resources.clock().nanoTime() - appender.nowNanos() > TURN_NANOS_MAX
                            ? Optional.empty()
                            : leader.validator()
                                    .validateIfSmall(append.batch(), appender.nowMillis());
            if (stored.isEmpty() || !resources.gate().passes(leader, stored.get())) {
                return new Deferred(request, leader, append);
            }
            appender.add(leader, append, stored.get());
        } catch (RejectedException rejection) {
            batch.onRejected(rejection);
        }
        return null;
    }

    private void defer(Deferred deferred) {
        boolean slow = deferred.leader().validator().isSlow(deferred.append().batch());
        Executor threads = slow ? resources.gate()::executeCostly : workers;
        try {
            threads.execute(() -> appendOnWorker(deferred));
        } catch (RejectedExecutionException | RejectedException full) {
            deferred.append()
                    .listener()
                    .onRejected(
                            new RejectedException(
                                    ErrorCode.OVERLOADED,
                                    "too many batches are waiting to be validated"));
            loop.execute(this::turn);
        }
    }

    private void appendOnWorker(Deferred deferred) {
        var unused =
                CompletableFuture.completedFuture(deferred)
                        .thenCompose(this::checkAndAppend)
                        .whenComplete((done, failure) -> resume(deferred, failure));
    }

    private CompletableFuture<Void> checkAndAppend(Deferred deferred) {
        Append append = deferred.append();
        BatchBytes stored =
                deferred.leader()
                        .validator()
                        .validate(append.batch(), resources.clock().epochMillis());
        return resources
                .gate()
                .admit(deferred.leader(), stored)
                .thenRun(
                        () -> {
                            appender.begin();
                            appender.add(deferred.leader(), append, stored);
                            appender.end();
                        });
    }

    private void resume(Deferred deferred, @Nullable Throwable failure) {
        if (failure != null) {
            Retries.rejection(failure)
                    .ifPresentOrElse(
                            deferred.append().listener()::onRejected,
                            () -> deferred.request().results().completeExceptionally(failure));
        }
        try {
            loop.execute(this::turn);
        } catch (RejectedExecutionException stopped) {
            // The node is stopping, and the connection has ended with its event loop.
        }
    }
}
