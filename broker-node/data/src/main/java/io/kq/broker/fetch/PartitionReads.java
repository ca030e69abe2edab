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
 * All ways to read the partitions of this node, and the background threads for what may have to
 * come from the disk. Any thread; never blocks.
 */
public final class PartitionReads implements AutoCloseable {

    /** Of one client's stream. */
    public static final int SUBSCRIPTIONS_MAX = 10_000;

    private static final int THREADS = 4;
    private static final int QUEUE_MAX = 10_000;

    /** Whoever looks for something in logs must not keep those waiting who read them. */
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

    /** Decides whether a subscription may be opened, and for how long it lasts. */
    public interface Guard {
        /** Opens {@code source}, or throws a {@link RejectedException}. */
        CreditedSource open(FetchTarget target, Supplier<CreditedSource> source);
    }

    /** A stream for one reader. The caller closes it. */
    public CreditedSession<FetchTarget> open(FetchSink sink, Guard guard) {
        return new CreditedSession<>(
                (target, wake) -> guard.open(target, () -> charged(target, sink, wake)),
                sink,
                SUBSCRIPTIONS_MAX,
                background);
    }

    private CreditedSource charged(FetchTarget target, FetchSink sink, Runnable wake) {
        return subscriptions.open(() -> source(target, sink, wake));
    }

    private CreditedSource source(FetchTarget target, FetchSink sink, Runnable wake) {
        ReadRoute route = route(target);
        if (!(route instanceof ReadReplica replica)) {
            return sink.remote(target, (RemoteLeader) route, wake);
        }
        ReadStep step = new LocalRead(target, replica).step();
        Supplier<CreditedSource> source =
                () ->
                        redirecting(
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
     * Where a fetch goes, as {@link ReadRouting#route(String, int, java.util.UUID, ReadOptions,
     * long)}.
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

    /** A consumer at the leader moves to its rack's follower once that is back in sync. */
    private CreditedSource redirecting(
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
     * One answer with all of {@code reads}, in their order, as soon as one of them has data or an
     * error, at the latest after {@code waitMax}. Cancelling it ends the wait.
     *
     * @param bytesMax over all; the first that has any gives at least one batch
     */
    public CompletableFuture<List<PartitionRead>> poll(
            List<LocalRead> reads, long bytesMax, Duration waitMax) {
        return poll(new RecordPass(List.copyOf(reads), bytesMax, budget), waitMax);
    }

    /** Repeats a pass on the threads that wake it. Cancelling the result ends the wait. */
    public <R> CompletableFuture<R> poll(PartitionPoll.Pass<R> pass, Duration waitMax) {
        return PartitionPoll.run(pass, waitMax, registry.timers(), coldReads);
    }

    /** Runs work that reads and decompresses batches on a background thread. */
    public <T> CompletableFuture<T> unpack(Function<UnpackBudget, T> work) {
        return CompletableFuture.completedFuture(budget).thenApplyAsync(work, coldReads);
    }

    /** A poll for slices, not yet started, that belongs to {@code loop}. */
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
     * Runs what takes its time in logs, such as a search by time. All that one request wants is one
     * piece of work: it waits for its turn as a whole.
     *
     * @throws RejectedException OVERLOADED: too many wait already
     */
    public void lookUp(Runnable work) {
        try {
            lookups.execute(work);
        } catch (RejectedExecutionException full) {
            throw new RejectedException(
                    ErrorCode.OVERLOADED, "too many concurrent log lookups on this node");
        }
    }

    /** Deletes a partition's records before an offset, -1: all committed; answers the new start. */
    public CompletableFuture<Long> deleteRecords(PartitionLeader leader, long beforeOffset) {
        return CompletableFuture.completedFuture(beforeOffset)
                .thenComposeAsync(leader::deleteRecords, this::lookUp);
    }

    /** The read that has waited longest for the disk, or for a thread. */
    public Optional<WorkAge> oldestRead() {
        return coldReads.oldest();
    }

    /** Ends the background threads. Streams that are still open get no cold data any more. */
    @Override
    public void close() {
        background.shutdown();
        lookups.shutdown();
        unpackers.shutdown();
    }
}
