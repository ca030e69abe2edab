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
 * Appends the produce requests of one Kafka connection in arrival order. It applies {@link
 * ProduceRules#KAFKA} and validates every record. The pipeline is confined to the connection's
 * event loop.
 *
 * <p>All requests from one socket read are appended in one iteration of that loop. Only a batch
 * that is expensive to validate goes to a worker thread, and the batches behind it wait (ADR 61).
 * The loop and the worker therefore never use the appender at the same time.
 */
public final class ProducePipeline {

    /**
     * After this time the next batch goes to a worker, however small it is, so that the event loop
     * can serve its other connections.
     */
    private static final long ITERATION_NANOS_MAX = Duration.ofMillis(5).toNanos();

    /**
     * Limits the throttling of a connection's first request. It is below the request timeout of
     * clients, and short because the request holds its memory meanwhile.
     */
    private static final Duration FIRST_DELAY_MAX = Duration.ofSeconds(10);

    private final LogResources resources;
    private final RejectedSequences rejectedSequences;
    private final ScheduledExecutorService loop;
    private final Executor workers;

    /** Used by the event loop, or by a worker while the pipeline waits for it. */
    private final BatchAppender appender;

    /** Requests whose bytes are in use, oldest first. */
    private final Deque<PendingProduce> queue = new ArrayDeque<>();

    /** Whether {@link #processQueue} is scheduled or running, or a worker has a batch. */
    private boolean busy;

    private boolean firstRequest = true;

    /** A routed batch that a worker must validate and append. */
    private record Deferred(PendingProduce request, PartitionLeader leader, Append append) {}

    ProducePipeline(
            LogResources resources,
            RejectedSequences rejectedSequences,
            BatchAppender appender,
            ScheduledExecutorService loop,
            Executor workers) {
        this.resources = resources;
        this.rejectedSequences = rejectedSequences;
        this.loop = loop;
        this.workers = workers;
        this.appender = appender;
    }

    /**
     * Charges the request to the client's quota, and queues its batches. A connection's first
     * request waits out the client's current throttle time, so that reconnecting does not evade it.
     */
    public PendingProduce submit(RequestContext context, ProduceCommand command) {
        Duration throttleTime = firstRequest ? context.charge(Operation.PRODUCE, 0) : Duration.ZERO;
        Duration delay =
                throttleTime.compareTo(FIRST_DELAY_MAX) < 0 ? throttleTime : FIRST_DELAY_MAX;
        firstRequest = false;
        PendingProduce request =
                new PendingProduce(resources, rejectedSequences, context, command, delay);
        queue.add(request);
        if (!delay.isZero()) {
            Future<?> _ = loop.schedule(this::processQueue, delay.toNanos(), TimeUnit.NANOSECONDS);
        } else if (!busy) {
            loop.execute(this::processQueue);
        }
        busy = true;
        return request;
    }

    private void processQueue() {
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
            loop.execute(this::processQueue);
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
                    resources.clock().nanoTime() - appender.nowNanos() > ITERATION_NANOS_MAX
                            ? Optional.empty()
                            : leader.validator()
                                    .validateIfSmall(append.batch(), appender.nowMillis());
            if (stored.isEmpty()
                    || !resources.gate().passes(leader, stored.get())
                    || !leader.reads().holds().isPrepared(leader, stored.get())) {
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
            loop.execute(this::processQueue);
        }
    }

    private void appendOnWorker(Deferred deferred) {
        var _ =
                CompletableFuture.completedFuture(deferred)
                        .thenCompose(next -> appender.checkAndAppend(next.leader(), next.append()))
                        .whenComplete((done, failure) -> resume(deferred, failure));
    }

    private void resume(Deferred deferred, @Nullable Throwable failure) {
        if (failure != null) {
            Retries.rejection(failure)
                    .ifPresentOrElse(
                            deferred.append().listener()::onRejected,
                            () -> deferred.request().results().completeExceptionally(failure));
        }
        try {
            loop.execute(this::processQueue);
        } catch (RejectedExecutionException stopped) {
            // The node is stopping, and the connection has ended with its event loop.
        }
    }
}
