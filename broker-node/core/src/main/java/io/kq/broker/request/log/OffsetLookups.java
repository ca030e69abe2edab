package io.kq.broker.request.log;

import io.kq.broker.partition.LeaderLog;
import io.kq.broker.partition.ReadOptions;
import io.kq.broker.partition.ReadReplica;
import io.kq.broker.partition.ReadRoute;
import io.kq.broker.partition.ReadSource;
import io.kq.broker.partition.RemoteLeader;
import io.kq.broker.request.Operation;
import io.kq.broker.request.RequestContext;
import io.kq.log.PartitionLog.EpochEnd;
import io.kq.log.PartitionLog.TimestampAndOffset;
import io.kq.log.remote.read.RemoteMissException;
import io.kq.protocol.RejectedException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The offset lookups of one request, such as ListOffsets or OffsetForLeaderEpoch. Add them on one
 * thread, then call {@link #start}. A lookup that cannot block completes immediately. The others
 * run sequentially on a lookup thread, so that a request takes only one slot in that pool's queue.
 */
public final class OffsetLookups {

    private static final TimestampAndOffset NOT_FOUND = new TimestampAndOffset(-1, -1);

    private final LogResources resources;
    private final PartitionRouter router;
    private final List<Runnable> blocking = new ArrayList<>();
    private volatile BooleanSupplier isCancelled = () -> false;

    OffsetLookups(LogResources resources, RequestContext context) {
        this.resources = resources;
        this.router = new PartitionRouter(resources, context, Operation.LIST_OFFSETS);
    }

    /**
     * Finds an offset. The result has the leader's current epoch.
     *
     * @param allowsStale whether a {@link ReadSource#STALE} replica may answer
     */
    public Routed<ListedOffset> find(PartitionRef partition, OffsetSpec spec, boolean allowsStale) {
        try {
            ReadRoute route = router.routeRead(partition, new ReadOptions("", false, allowsStale));
            if (route instanceof ReadReplica replica) {
                return Routed.local(
                        compute(
                                spec.isSearch(),
                                () ->
                                        listed(
                                                search(replica.reads(), spec),
                                                replica.leaderEpoch(),
                                                replica.source())));
            }
            return Routed.remote((RemoteLeader) route);
        } catch (RejectedException rejection) {
            return Routed.local(CompletableFuture.failedFuture(rejection));
        }
    }

    /**
     * Finds an offset on this node. The result has the epoch in which that offset was written, or
     * -1 if there is no such record.
     *
     * @param currentEpoch the leader epoch that the caller knows; negative: none
     */
    public CompletableFuture<ListedOffset> findWithEpoch(
            PartitionRef partition, int currentEpoch, OffsetSpec spec) {
        return onLeader(
                partition,
                currentEpoch,
                log -> {
                    if (spec.isSearch()) {
                        return compute(true, () -> withEpoch(log, search(log, spec)));
                    }
                    TimestampAndOffset found = search(log, spec);
                    boolean blocks = found.offset() >= 0 && !log.isOfThisEpoch(found.offset());
                    return compute(blocks, withBestEffortEpoch(log, found));
                });
    }

    /** Finds where a leader epoch ends on this node, as {@link LeaderLog#endOfEpoch}. */
    public CompletableFuture<EpochEnd> endOfEpoch(
            PartitionRef partition, int currentEpoch, int epoch) {
        return onLeader(
                partition,
                currentEpoch,
                log -> compute(!log.isEpochLookupHot(epoch), () -> log.endOfEpoch(epoch)));
    }

    /**
     * Starts the lookups that may block.
     *
     * @param cancelled once it is true, the remaining ones are skipped and never complete
     * @throws RejectedException OVERLOADED
     */
    public void start(BooleanSupplier cancelled) {
        isCancelled = cancelled;
        if (blocking.isEmpty()) {
            return;
        }
        resources
                .reads()
                .lookUp(() -> {
                    for (int i = 0; i < blocking.size() && !cancelled.getAsBoolean(); i++) {
                        blocking.get(i).run();
                    }
                });
    }

    private <T> CompletableFuture<T> onLeader(
            PartitionRef partition,
            int currentEpoch,
            Function<LeaderLog, CompletableFuture<T>> action) {
        try {
            return action.apply(router.leader(partition, currentEpoch).reads());
        } catch (RejectedException rejection) {
            return CompletableFuture.failedFuture(rejection);
        }
    }

    private <T> CompletableFuture<T> compute(boolean blocks, Supplier<T> lookup) {
        return blocks
                ? retryAfterDownload(CompletableFuture.supplyAsync(lookup, blocking::add), lookup)
                : CompletableFuture.completedFuture(lookup.get());
    }

    /**
     * Retries a lookup that needs a download from remote storage. It holds no thread while it
     * waits.
     */
    private <T> CompletableFuture<T> retryAfterDownload(
            CompletableFuture<T> attempt, Supplier<T> lookup) {
        return attempt.exceptionallyCompose(failure -> {
            if (failure.getCause() instanceof RemoteMissException miss
                    && !isCancelled.getAsBoolean()) {
                Executor threads = resources.reads()::lookUp;
                return retryAfterDownload(
                        miss.ready().thenApplyAsync(ready -> lookup.get(), threads), lookup);
            }
            return CompletableFuture.failedFuture(failure);
        });
    }

    /**
     * Waits for at most one download, and then reports epoch -1. The epoch is optional, so an
     * object store that hangs must not block a lookup of the log start offset.
     */
    private static Supplier<ListedOffset> withBestEffortEpoch(
            LeaderLog log, TimestampAndOffset found) {
        AtomicBoolean waited = new AtomicBoolean();
        return () -> {
            try {
                return withEpoch(log, found);
            } catch (RemoteMissException miss) {
                if (!waited.getAndSet(true)) {
                    throw miss;
                }
                return listed(found, -1, ReadSource.LEADER);
            }
        };
    }

    private static TimestampAndOffset search(LeaderLog log, OffsetSpec spec) {
        return switch (spec.kind()) {
            case EARLIEST -> new TimestampAndOffset(-1, log.earliestOffset());
            case LATEST -> new TimestampAndOffset(-1, log.latestOffset(spec.isolation()));
            case RECORDS_END -> new TimestampAndOffset(-1, log.recordsEnd(spec.isolation()));
            case TIMESTAMP ->
                    log.findByTimestamp(spec.timestampMillis(), spec.isolation()).orElse(NOT_FOUND);
            case MAX_TIMESTAMP -> log.findMaxTimestamp(spec.isolation()).orElse(NOT_FOUND);
            case EARLIEST_LOCAL ->
                    new TimestampAndOffset(
                            -1, Math.max(log.earliestOffset(), log.localStartOffset()));
            case LATEST_TIERED ->
                    log.tier()
                            .filter(tier -> !tier.isEmpty())
                            .map(tier -> new TimestampAndOffset(-1, tier.endOffset() - 1))
                            .orElse(NOT_FOUND);
            case PENDING_UPLOAD ->
                    log.tier()
                            .filter(tier -> tier.sequence() > 0)
                            .map(tier -> new TimestampAndOffset(-1, tier.endOffset()))
                            .orElse(NOT_FOUND);
        };
    }

    private static ListedOffset withEpoch(LeaderLog log, TimestampAndOffset found) {
        return listed(
                found, found.offset() < 0 ? -1 : log.epochAt(found.offset()), ReadSource.LEADER);
    }

    private static ListedOffset listed(
            TimestampAndOffset found, int leaderEpoch, ReadSource source) {
        return new ListedOffset(found.offset(), found.timestampMillis(), leaderEpoch, source);
    }
}
