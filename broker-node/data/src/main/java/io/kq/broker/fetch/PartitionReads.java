package io.kq.broker.fetch;

import io.kq.broker.partition.PartitionLeader;
import io.kq.broker.partition.PartitionRegistry;
import io.kq.broker.partition.ReadOptions;
import io.kq.broker.partition.ReadReplica;
import io.kq.broker.partition.ReadRoute;
import io.kq.broker.partition.ReadRouting;
import io.kq.broker.partition.RemoteLeader;
import io.kq.broker.stream.CreditedSession;
import io.kq.broker.stream.CreditedSource;
import io.kq.broker.stream.GuardedSource;
import io.kq.broker.stream.SubscriptionMemory;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.record.UnpackBudget;
import io.kq.runtime.Clock;
import io.kq.runtime.Processors;
import io.kq.runtime.ThreadSource;
import io.kq.runtime.heap.MemoryPlan;
import io.kq.runtime.heap.RequestHeap;
import io.kq.runtime.work.WorkAge;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The entry point for reading this node's partitions: fetch streams, long polls and lookups. It
 * owns three thread pools, for reads that may reach the disk, for lookups, and for decompressing
 * large batches.
 *
 * <p>Any thread may call it, and no method blocks unless the queue of disk reads is full. The
 * submitting thread then runs the read itself.
 */
public final class PartitionReads implements AutoCloseable {

    /** The most subscriptions in one client's stream. */
    public static final int SUBSCRIPTIONS_MAX = 10_000;

    private static final int THREADS = 4;
    private static final int QUEUE_MAX = 10_000;

    /** Lookups have their own pool, so that they do not delay fetches. */
    private static final int LOOKUP_THREADS = 2;

    /** Decompressing large batches for consumers may take half of the processors. */
    private static final int UNPACK_THREADS = Math.max(1, Processors.usable() / 2);

    private final PartitionRegistry registry;
    private final ExecutorService background;
    private final ReadThreads coldReads;
    private final ExecutorService lookups;
    private final ExecutorService unpackers;
    private final SubscriptionMemory subscriptions = new SubscriptionMemory(RequestHeap.PROCESS);
    private final UnpackBudget budget;

    public PartitionReads(PartitionRegistry registry, ThreadSource threads, MemoryPlan memory) {
        this.budget = UnpackBudget.forReading(memory.heapBytes(), PlainCursor.BATCH_BYTES_MAX);
        this.registry = registry;
        this.background = threads.bounded("kq-cold-read", THREADS, QUEUE_MAX);
        this.coldReads = new ReadThreads(background, Clock.system());
        this.lookups = threads.refusing("kq-lookup", LOOKUP_THREADS, QUEUE_MAX);
        this.unpackers = threads.refusing("kq-unpack", UNPACK_THREADS, QUEUE_MAX);
    }

    /** Authorizes a subscription. It may wrap the source to end the subscription later. */
    public interface Guard {
        /** Opens {@code source}, or throws a {@link RejectedException}. */
        CreditedSource open(FetchTarget target, Supplier<CreditedSource> source);
    }

    /** Opens a fetch stream for one consumer. The caller closes it. */
    public CreditedSession<FetchTarget> open(FetchSink sink, Guard guard) {
        return new CreditedSession<>(
                (target, wake) ->
                        guard.open(target, () -> openWithinMemoryLimit(target, sink, wake)),
                sink,
                SUBSCRIPTIONS_MAX,
                background);
    }

    private CreditedSource openWithinMemoryLimit(
            FetchTarget target, FetchSink sink, Runnable wake) {
        return subscriptions.open(() -> openSource(target, sink, wake));
    }

    private CreditedSource openSource(FetchTarget target, FetchSink sink, Runnable wake) {
        ReadRoute route = route(target);
        if (!(route instanceof ReadReplica replica)) {
            return sink.remote(target, (RemoteLeader) route, wake);
        }
        ReadStep step = new LocalRead(target, replica).step();
        Supplier<CreditedSource> source =
                () ->
                        withRackRedirect(
                                replica,
                                target.options(),
                                LocalFetchSource.open(
                                        replica, target, sink, wake, coldReads, budget, unpackers));
        if (step.isCheckInMemory()) {
            step.checkNotDiverged();
            return source.get();
        }
        return coldReads.start(
                done -> new CheckedSource(step::checkNotDiverged, source, done), wake);
    }

    /**
     * Finds the local replica that serves a fetch, or the remote leader. See {@link
     * ReadRouting#route(String, int, java.util.UUID, ReadOptions, long)} for the rules.
     */
    public ReadRoute route(FetchTarget target) {
        return registry.readRouting()
                .route(
                        target.topic(),
                        target.partition(),
                        target.topicId(),
                        target.options(),
                        target.offset());
    }

    /** Redirects a consumer from the leader to its rack's follower once that is back in sync. */
    private CreditedSource withRackRedirect(
            ReadReplica replica, ReadOptions options, CreditedSource source) {
        if (!options.isRedirectable()) {
            return source;
        }
        ReadRouting routing = registry.readRouting();
        return new GuardedSource(
                source,
                () -> routing.redirect(replica, options.rack(), replica.reads().highWatermark()));
    }

    /**
     * Starts a long poll that returns one result for each of {@code reads}, in order. It completes
     * as soon as one has data or an error, or else after {@code waitMax}. Cancelling the future
     * ends the wait.
     *
     * @param bytesMax the limit for all partitions together. The first partition with data returns
     *     at least one batch.
     */
    public CompletableFuture<List<PartitionRead>> poll(
            List<LocalRead> reads, long bytesMax, Duration waitMax) {
        return poll(new RecordPass(List.copyOf(reads), bytesMax, budget), waitMax);
    }

    /**
     * Starts a long poll that repeats {@code pass}, a read of all its partitions, whenever one of
     * them changes. Cancelling the result ends the wait.
     */
    public <R> CompletableFuture<R> poll(PartitionPoll.Pass<R> pass, Duration waitMax) {
        return PartitionPoll.run(pass, waitMax, registry.timers(), coldReads);
    }

    /** Runs work that reads and decompresses batches on a background thread. */
    public <T> CompletableFuture<T> unpack(Function<UnpackBudget, T> work) {
        return CompletableFuture.completedFuture(budget).thenApplyAsync(work, coldReads);
    }

    /** Creates a poll for slices that runs on {@code loop}. The caller starts it. */
    public PartitionPoll<List<SliceRead>> pollSlices(
            List<SliceRequest> requests,
            PollLimits limits,
            ScheduledExecutorService loop,
            ReadAhead ahead) {
        SlicePass pass = new SlicePass(requests, limits, ahead);
        return PartitionPoll.on(loop, pass, limits.waitMax(), coldReads);
    }

    /** The read-ahead for the polls of one connection, which runs on {@code loop}. */
    public ReadAhead readAhead(ScheduledExecutorService loop) {
        return new ReadAhead(loop, coldReads);
    }

    /**
     * Runs slow work on logs, such as a search by timestamp, on a lookup thread. Submit all lookups
     * of a request as one task, so that the request is queued as a whole.
     *
     * @throws RejectedException OVERLOADED if the queue is full
     */
    public void lookUp(Runnable work) {
        try {
            lookups.execute(work);
        } catch (RejectedExecutionException full) {
            throw new RejectedException(
                    ErrorCode.OVERLOADED, "too many concurrent log lookups on this node");
        }
    }

    /**
     * Deletes a partition's records before an offset, where -1 stands for the high watermark.
     * Completes with the new log start offset.
     */
    public CompletableFuture<Long> deleteRecords(PartitionLeader leader, long beforeOffset) {
        return CompletableFuture.completedFuture(beforeOffset)
                .thenComposeAsync(leader::deleteRecords, this::lookUp);
    }

    /** The read that has waited longest for the disk, or for a thread. */
    public Optional<WorkAge> oldestRead() {
        return coldReads.oldest();
    }

    /** Stops the background threads. Streams that are still open get no further cold data. */
    @Override
    public void close() {
        background.shutdown();
        lookups.shutdown();
        unpackers.shutdown();
    }
}
