package io.kq.broker.share;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.kq.broker.fetch.PartitionPoll;
import io.kq.broker.partition.PartitionWatcher;
import io.kq.broker.partition.ReadReplica;
import io.kq.broker.partition.core.share.AcquireRequest;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The read side of one share fetch, which a {@link PartitionPoll} repeats until it has a result or
 * times out. Each attempt acquires records from the fetch's share partitions, some of which may
 * still be loading. It has a result as soon as a partition has records or an error.
 */
public final class SharePass implements PartitionPoll.Pass<List<SharePass.Taken>> {

    /** One partition of the fetch. */
    public record Source(TopicIdPartition partition, CompletableFuture<LedShare> share) {

        /** Null while it is loading, and after a failure. */
        @Nullable LedShare loaded() {
            return share.isDone() && !share.isCompletedExceptionally() ? share.join() : null;
        }

        @Nullable RejectedException failure() {
            if (share.isCompletedExceptionally()) {
                return share.handle((none, failure) -> Failures.rejection(failure)).join();
            }
            LedShare loaded = loaded();
            return loaded == null ? null : loaded.partition().ended();
        }
    }

    /**
     * The records acquired from one partition. The acquisition can still be undone.
     *
     * @param from the share partition; null after a failure
     * @param aged whether another leader may have had time to deliver some of the records
     */
    public record Taken(
            ShareRead read, String memberId, @Nullable SharePartition from, boolean aged) {

        /** Closes the slice and undoes the acquisition. */
        public void giveBack() {
            read.slice().close();
            if (from != null) {
                from.giveBack(memberId, read.acquired());
            }
        }

        /**
         * Completes when it is known that no other leader had confirmed an accept of these records
         * by {@code nowNanos}.
         */
        public CompletableFuture<Void> confirmed(long nowNanos) {
            return from != null && aged ? from.confirmOwner(nowNanos) : completedFuture(null);
        }
    }

    private final List<Source> sources;
    private final AcquireRequest wanted;
    private final int bytesMin;
    private final int bytesMax;

    /** When the fetch began, if its client fetches from all leaders at once. */
    private final OptionalLong fannedOutNanos;

    /** The log end offset of each source when the fetch began. */
    private final long[] logEnds;

    /** Guarded by this. Not null while the poll waits. */
    private @Nullable PartitionWatcher watcher;

    /**
     * With a {@code recordsMax} of 0, the pass acquires nothing, and completes as soon as it could
     * acquire a record.
     */
    public SharePass(List<Source> sources, AcquireRequest wanted, int bytesMin, int bytesMax) {
        this(sources, wanted, bytesMin, bytesMax, OptionalLong.empty());
    }

    public SharePass(
            List<Source> sources,
            AcquireRequest wanted,
            int bytesMin,
            int bytesMax,
            OptionalLong fannedOutNanos) {
        this.fannedOutNanos = fannedOutNanos;
        this.sources = sources;
        this.wanted = wanted;
        this.bytesMin = Math.min(bytesMin, bytesMax);
        this.bytesMax = bytesMax;
        this.logEnds = new long[sources.size()];
        for (int i = 0; i < logEnds.length; i++) {
            LedShare share = sources.get(i).loaded();
            logEnds[i] = share == null ? Long.MAX_VALUE : share.logEndOffset();
        }
    }

    /** Empty, because the share partitions forward the wake-ups of their logs. */
    @Override
    public List<ReadReplica> replicas() {
        return List.of();
    }

    @Override
    public void watch(PartitionWatcher poll) {
        synchronized (this) {
            watcher = poll;
        }
        for (Source source : sources) {
            LedShare loaded = source.loaded();
            if (loaded != null) {
                attach(loaded);
            } else {
                var _ =
                        source.share()
                                .whenComplete((share, failure) -> {
                                    if (failure == null) {
                                        attach(share);
                                    }
                                    poll.onAdvanced();
                                });
            }
        }
    }

    private synchronized void attach(LedShare share) {
        if (watcher != null) {
            share.partition().addWatcher(watcher);
        }
    }

    @Override
    public synchronized void unwatch(PartitionWatcher poll) {
        watcher = null;
        for (Source source : sources) {
            LedShare share = source.loaded();
            if (share != null) {
                share.partition().removeWatcher(poll);
            }
        }
    }

    @Override
    public boolean hasRecordsOrError() {
        for (Source source : sources) {
            if (isWorthRereading(source)) {
                return true;
            }
        }
        return false;
    }

    @Override
    public boolean mayBlock(boolean waitExpired) {
        for (Source source : sources) {
            LedShare share = source.loaded();
            if (share != null && wanted.recordsMax() > 0 && share.needsDisk(wanted)) {
                return true;
            }
        }
        return false;
    }

    @Override
    public Optional<List<Taken>> read(boolean waitExpired, boolean inBackground) {
        if (wanted.recordsMax() == 0) {
            return waitExpired || hasRecordsOrError() ? Optional.of(List.of()) : Optional.empty();
        }
        if (!waitExpired && bytesMin > 1 && !hasEnoughBytes(inBackground)) {
            return Optional.empty();
        }
        if (isStale()) {
            return Optional.of(List.of());
        }
        List<Taken> taken = acquire(inBackground);
        if (!taken.isEmpty() || waitExpired) {
            return Optional.of(taken);
        }
        // The read found only offsets to skip, or needs another thread.
        PartitionWatcher poll = currentWatcher();
        if (poll != null && hasRecordsOrError()) {
            poll.onAdvanced();
        }
        return Optional.empty();
    }

    /**
     * Whether new records would go to a member that may be busy by now. It gets an empty response
     * instead, and fetches again at once if it is still idle.
     */
    private boolean isStale() {
        if (fannedOutNanos.isEmpty() || bytesMin > 1 || currentWatcher() == null) {
            return false;
        }
        for (int i = 0; i < logEnds.length; i++) {
            LedShare share = sources.get(i).loaded();
            if (share != null
                    && share.logEndOffset() > logEnds[i]
                    && share.partition().isStale(fannedOutNanos.getAsLong())
                    && share.nextOffset(wanted) >= 0) {
                return true;
            }
        }
        return false;
    }

    private boolean isWorthRereading(Source source) {
        LedShare share = source.loaded();
        return source.failure() != null || (share != null && share.isWorthRereading(wanted));
    }

    private synchronized @Nullable PartitionWatcher currentWatcher() {
        return watcher;
    }

    private boolean hasEnoughBytes(boolean inBackground) {
        long bytes = 0;
        for (Source source : sources) {
            LedShare share = source.loaded();
            try {
                bytes += share == null ? 0 : share.availableBytes(wanted, bytesMax, inBackground);
            } catch (RejectedException reportedByTheRead) {
                return true;
            }
            if (source.failure() != null || bytes >= bytesMin) {
                return true;
            }
        }
        return false;
    }

    private List<Taken> acquire(boolean inBackground) {
        List<Taken> taken = new ArrayList<>(1);
        long records = 0;
        int bytes = 0;
        long isolatedBefore = wanted.workload().isolatedFetches();
        for (int i : leastRecentlyServedFirst()) {
            Source source = sources.get(i);
            LedShare share = source.loaded();
            RejectedException failure = source.failure();
            boolean hasRoom =
                    records == 0
                            || (records < wanted.recordsMax()
                                    && bytes < bytesMax
                                    && wanted.workload().isolatedFetches() == isolatedBefore);
            if (failure == null && share != null && hasRoom) {
                AcquireRequest rest = wanted.after(records);
                try {
                    ShareRead read =
                            share.acquire(rest, bytesMax - bytes, records == 0, inBackground);
                    if (read != null) {
                        records += read.recordCount();
                        bytes += read.slice().sizeBytes();
                        boolean aged = share.partition().looksAhead() || isAged(read, logEnds[i]);
                        taken.add(new Taken(read, wanted.memberId(), share.partition(), aged));
                    }
                } catch (RejectedException rejection) {
                    failure = rejection;
                }
            }
            if (failure != null) {
                taken.add(
                        new Taken(ShareRead.failed(source.partition(), failure), "", null, false));
            }
        }
        return taken;
    }

    /**
     * The indexes of the sources, the least recently served first. With fair delivery, a response
     * often has room for only one partition, and round robin would skip some whenever a fetch stays
     * empty or a member is new.
     */
    private int[] leastRecentlyServedFirst() {
        int count = sources.size();
        long[] ranks = new long[count];
        for (int i = 0; i < count; i++) {
            LedShare share = sources.get(i).loaded();
            ranks[i] = (share == null ? 0 : share.lastTurn()) * count + i;
        }
        Arrays.sort(ranks);
        int[] indexes = new int[count];
        Arrays.setAll(indexes, i -> (int) (ranks[i] % count));
        return indexes;
    }

    /**
     * Whether another leader may have had time to deliver the records. It is false only for new
     * records that ended the fetch's wait as soon as they were committed.
     */
    private boolean isAged(ShareRead read, long logEndAtStart) {
        return bytesMin > 1
                || read.acquired().get(0).firstOffset() < logEndAtStart
                || read.acquired().stream().anyMatch(range -> range.deliveryCount() > 1);
    }

    @Override
    public void discard(List<Taken> taken) {
        taken.forEach(Taken::giveBack);
    }
}
