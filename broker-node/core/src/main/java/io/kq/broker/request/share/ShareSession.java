package io.kq.broker.request.share;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

import io.kq.broker.partition.PartitionLeader;
import io.kq.broker.partition.core.share.Acknowledgement;
import io.kq.broker.partition.core.share.AcquireRequest;
import io.kq.broker.partition.core.share.Workload;
import io.kq.broker.request.Operation;
import io.kq.broker.request.RequestContext;
import io.kq.broker.request.Resource;
import io.kq.broker.request.log.LogOperations;
import io.kq.broker.share.Failures;
import io.kq.broker.share.GroupRules;
import io.kq.broker.share.InheritedLocks;
import io.kq.broker.share.LedShare;
import io.kq.broker.share.MemberReservation;
import io.kq.broker.share.SharePass;
import io.kq.broker.share.ShareRead;
import io.kq.broker.share.state.ShareKey;
import io.kq.metadata.group.ShareStart;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.OffsetRanges;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One member's share session on this node: its partitions, its session epoch, and its fetches in
 * progress.
 *
 * <p>The session asks the group's coordinator for the state epoch of each partition that it adds,
 * which grows with each offset reset, and caches the share partition. A group's offsets change only
 * while it is empty, so that lookup is how a leader learns of a reset. Thread-safe; never blocks.
 */
public final class ShareSession {

    /** The heap for each of its partitions. */
    private static final int PARTITION_BYTES = 192;

    /**
     * How long the error of a failed lookup is delayed, so that a client that retries at once
     * cannot flood the coordinator.
     */
    private static final Duration FAILURE_DELAY = Duration.ofMillis(200);

    /**
     * Clients and load balancers close a connection that is idle for about this long, or longer.
     */
    private static final Duration IDLE_DISCONNECT = Duration.ofMinutes(4);

    /** A placeholder for a share partition that the next fetch must look up. */
    private static final CompletableFuture<LedShare> UNKNOWN = new CompletableFuture<>();

    private final ShareHost host;
    private final LocalShares local;
    private final ShareSessions.Key key;
    private final String principal;

    /**
     * Keeps the member free of other records while it gets one that has repeatedly gone
     * unacknowledged.
     */
    private final MemberReservation reservation;

    private final GroupRules group;
    private final Consumer<ShareSession> onClose;

    /** Counts the records sent to the member that it has not yet tried to acknowledge. */
    private final PendingAcknowledgements pending = new PendingAcknowledgements();

    /** Finds the records whose acknowledgements Kafka's Java consumer has dropped. */
    private final UnacknowledgedRecords unacknowledged = new UnacknowledgedRecords();

    /** The fetches in progress. */
    private final Queue<PendingFetch> pendingFetches = new ConcurrentLinkedQueue<>();

    // Guarded by this.
    private final Map<TopicIdPartition, CompletableFuture<LedShare>> partitions =
            new LinkedHashMap<>();
    private int nextEpoch = 1;

    /** The connection of the last fetch; null for a gRPC member, and after a disconnect. */
    private @Nullable Object connection;

    private volatile long usedNanos;
    private volatile boolean ended;
    private volatile boolean repeatsInherited;

    /** A partition whose start must be looked up. */
    private record Lookup(
            PartitionLeader leader, long highWatermark, CompletableFuture<LedShare> share) {}

    private record PendingFetch(CompletableFuture<?> result) {}

    ShareSession(
            ShareHost host,
            LocalShares local,
            ShareSessions.Key key,
            String principal,
            MemberReservation reservation,
            Consumer<ShareSession> onClose) {
        this.host = host;
        this.local = local;
        this.key = key;
        this.principal = principal;
        this.reservation = reservation;
        reservation.workload().ownedBy(principal);
        this.group = host.group(key.groupId());
        this.onClose = onClose;
        this.usedNanos = host.clock().nanoTime();
    }

    ShareSessions.Key key() {
        return key;
    }

    Workload workload() {
        return reservation.workload();
    }

    MemberReservation reservation() {
        return reservation;
    }

    /** The principal that opened the session; empty if unknown. */
    String principal() {
        return principal;
    }

    /**
     * Returns whether this is the expected session epoch, and if so, increments the expected one.
     */
    public synchronized boolean advanceEpoch(int epoch) {
        if (epoch != nextEpoch) {
            return false;
        }
        nextEpoch = epoch == Integer.MAX_VALUE ? 1 : epoch + 1;
        usedNanos = host.clock().nanoTime();
        return true;
    }

    /** Ties the session to this connection, so that only its disconnect closes the session. */
    public synchronized void fetchesOn(Object current) {
        connection = current;
    }

    /**
     * Closes the session if it last fetched on this connection. A connection that was long idle
     * says nothing about its member, which may be in the middle of a job, so that session is left
     * to expire.
     */
    public void onDisconnected(Object closed) {
        synchronized (this) {
            if (!closed.equals(connection)) {
                return;
            }
            connection = null;
        }
        if (!isIdleFor(IDLE_DISCONNECT)) {
            close();
        }
    }

    /**
     * Enables redelivery to the lock holder, for a client that acknowledges a record only to the
     * node that sent it, and finishes one poll before the next. With key order, the member then
     * receives again the records that it holds from an earlier leader, and those whose
     * acknowledgements it has dropped.
     */
    public void repeatInheritedRecords() {
        repeatsInherited = true;
    }

    PendingAcknowledgements pendingAcknowledgements() {
        return pending;
    }

    void onAcknowledging(Map<TopicIdPartition, List<Acknowledgement>> acknowledgements) {
        acknowledgements.forEach(unacknowledged::onAcknowledging);
    }

    private boolean repeats() {
        return repeatsInherited && group.config().orderedByKey();
    }

    private void onSent(List<ShareRead> reads) {
        reads.forEach(read -> pending.onSent(key.memberId(), read));
        if (repeats()) {
            unacknowledged.onSent(reads, host.clock().nanoTime());
        }
    }

    synchronized boolean isConnected() {
        return connection != null;
    }

    /** False once it is closed, or another session of the member has replaced it. */
    public boolean isOpen() {
        return !ended;
    }

    /** How long the group's records are locked. */
    public Duration lockDuration() {
        return Duration.ofMillis(group.config().lockDurationMillis());
    }

    /**
     * Applies an incremental fetch's added and removed partitions, and returns all partitions of
     * the session.
     *
     * @throws RejectedException SHARE_SESSION_LIMIT_REACHED
     */
    public synchronized List<TopicIdPartition> update(
            Collection<TopicIdPartition> added, Collection<TopicIdPartition> removed) {
        for (TopicIdPartition id : removed) {
            if (partitions.remove(id) != null) {
                pending.forget(id);
                local.memory().add(-PARTITION_BYTES);
            }
        }
        try {
            for (TopicIdPartition id : added) {
                var _ = add(id);
            }
        } catch (RejectedException full) {
            throw new RejectedException(ErrorCode.SHARE_SESSION_LIMIT_REACHED, full.getMessage());
        }
        return List.copyOf(partitions.keySet());
    }

    private CompletableFuture<LedShare> add(TopicIdPartition id) {
        CompletableFuture<LedShare> known = partitions.get(id);
        if (known != null) {
            return known;
        }
        if (ended) {
            throw closed();
        }
        LogOperations.requireFewPartitions(partitions.size() + 1);
        if (!local.memory().tryAdd(PARTITION_BYTES)) {
            throw local.memory().exceeded();
        }
        partitions.put(id, UNKNOWN);
        return UNKNOWN;
    }

    /**
     * Acquires records from partitions that this node leads. Cancelling the result ends the wait
     * and gives back what was acquired.
     *
     * @throws RejectedException the caller may not read the group, or names too many partitions
     */
    public CompletableFuture<ShareFetchResult> fetch(
            RequestContext context, List<TopicIdPartition> ids, ShareFetchLimits limits) {
        ShareFetch fetch = new ShareFetch(host, context, key.groupId(), lockDuration());
        context.require(Operation.GROUP_MEMBERSHIP, Resource.group(key.groupId()));
        // A throttled consumer gets no records, or it could escape its throttle by reconnecting.
        boolean empty = limits.recordsMax() < 1 || !context.charge(Operation.FETCH, 0).isZero();
        SharePass pass =
                new SharePass(
                        empty ? List.of() : sources(context, ids),
                        request(
                                Math.max(0, limits.recordsMax()),
                                limits.exact(),
                                limits.acquiresMarkers()),
                        limits.bytesMin(),
                        Math.max(1, Math.min(limits.bytesMax(), context.fetchBytesMax())),
                        limits.fannedOut()
                                ? OptionalLong.of(host.clock().nanoTime())
                                : OptionalLong.empty());
        CompletableFuture<ShareFetchResult> result =
                fetch.start(pass, empty ? Duration.ZERO : limits.waitMax(), this::onSent);
        var _ = result.thenAccept(fetched -> forgetFailed(fetched.reads()));
        return tracked(result);
    }

    /**
     * Waits until a fetch would get records or an error, and acquires nothing. Cancelling the
     * result ends the wait.
     *
     * @return false if the time was up first
     */
    public CompletableFuture<Boolean> awaitRecords(
            RequestContext context, List<TopicIdPartition> ids, Duration waitMax) {
        context.require(Operation.GROUP_MEMBERSHIP, Resource.group(key.groupId()));
        SharePass pass = new SharePass(sources(context, ids), request(0, true, false), 1, 1);
        CompletableFuture<?> poll = host.logs().reads().poll(pass, waitMax);
        CompletableFuture<Boolean> result = poll.thenApply(none -> pass.hasRecordsOrError());
        var _ = result.whenComplete((done, failure) -> poll.cancel(false));
        return tracked(result);
    }

    private AcquireRequest request(int recordsMax, boolean exact, boolean acquiresMarkers) {
        long pacedMax = group.isFair() ? workload().window() : Long.MAX_VALUE;
        return new AcquireRequest(
                key.memberId(), recordsMax, exact, acquiresMarkers, workload(), pacedMax, 0);
    }

    private <T> CompletableFuture<T> tracked(CompletableFuture<T> wait) {
        PendingFetch entry = new PendingFetch(wait);
        pendingFetches.add(entry);
        var _ =
                wait.whenComplete((done, failure) -> {
                    usedNanos = host.clock().nanoTime();
                    pendingFetches.remove(entry);
                });
        if (ended) {
            wait.completeExceptionally(closed());
        }
        return wait;
    }

    private List<SharePass.Source> sources(RequestContext context, List<TopicIdPartition> ids) {
        LogOperations.requireFewPartitions(ids.size());
        List<SharePass.Source> sources = new ArrayList<>(ids.size());
        Map<TopicIdPartition, Lookup> lookups = new HashMap<>();
        synchronized (this) {
            if (ended) {
                throw closed();
            }
            for (TopicIdPartition id : ids) {
                sources.add(new SharePass.Source(id, share(context, id, lookups)));
            }
        }
        if (!lookups.isEmpty()) {
            CompletableFuture<Map<TopicIdPartition, ShareStart>> starts =
                    completedFuture(lookups.keySet())
                            .thenCompose(asked -> host.starts().find(key.groupId(), asked));
            lookups.forEach((id, lookup) -> open(id, lookup, starts));
        }
        if (repeats()) {
            long nowNanos = host.clock().nanoTime();
            unacknowledged.onFetch(lockDuration(), nowNanos).forEach(this::repeat);
            sources.replaceAll(source -> afterHandover(source, nowNanos));
        }
        return sources;
    }

    private void repeat(TopicIdPartition id, OffsetRanges offsets) {
        pending.onDropped(id, offsets.lengths().sum());
        local.partitions()
                .find(new ShareKey(key.groupId(), id))
                .ifPresent(partition -> partition.repeat(key.memberId(), offsets));
    }

    private SharePass.Source afterHandover(SharePass.Source source, long fetchNanos) {
        return new SharePass.Source(
                source.partition(),
                source.share()
                        .thenCompose(share -> {
                            InheritedLocks locks = share.inheritedLocks();
                            if (pending.onFetch(source.partition(), share)) {
                                locks.repeatFor(key.memberId());
                            }
                            return locks.admit(fetchNanos).thenApply(done -> share);
                        }));
    }

    private CompletableFuture<LedShare> share(
            RequestContext context, TopicIdPartition id, Map<TopicIdPartition, Lookup> lookups) {
        try {
            PartitionLeader leader = host.leader(context, id);
            CompletableFuture<LedShare> known = add(id);
            boolean loaded = known.isDone() && !known.isCompletedExceptionally();
            if (known != UNKNOWN && !(loaded && known.join().partition().ended() != null)) {
                return known;
            }
            Lookup lookup =
                    new Lookup(leader, leader.reads().readableEnd(), new CompletableFuture<>());
            lookups.put(id, lookup);
            partitions.put(id, lookup.share());
            return lookup.share();
        } catch (RejectedException rejection) {
            return failedFuture(rejection);
        }
    }

    private void open(
            TopicIdPartition id,
            Lookup lookup,
            CompletableFuture<Map<TopicIdPartition, ShareStart>> starts) {
        ShareKey shareKey = new ShareKey(key.groupId(), id);
        if (!starts.isDone()) {
            local.partitions().preload(shareKey, lookup.leader());
        }
        var _ =
                starts.thenCompose(found ->
                                local.partitions()
                                        .open(
                                                shareKey,
                                                lookup.leader(),
                                                ShareRequests.startOf(shareKey, found),
                                                lookup.highWatermark()))
                        .whenComplete((share, failure) -> {
                            if (failure == null) {
                                lookup.share().complete(share);
                            } else {
                                RejectedException error = Failures.rejection(failure);
                                host.timers()
                                        .schedule(
                                                FAILURE_DELAY,
                                                () -> lookup.share().completeExceptionally(error));
                            }
                        });
    }

    /**
     * Resets the partitions whose error a fetch has reported, so that the next fetch looks them up
     * again.
     */
    private synchronized void forgetFailed(List<ShareRead> reads) {
        for (ShareRead read : reads) {
            if (read.failure() != null) {
                partitions.replace(read.partition(), UNKNOWN);
            }
        }
    }

    boolean isIdleFor(Duration time) {
        return pendingFetches.isEmpty() && host.clock().nanoTime() - usedNanos >= time.toNanos();
    }

    /** Ends its fetches and releases all that the member holds, unless it has been replaced. */
    public void close() {
        onClose.accept(this);
    }

    /** Ends its fetches. The member keeps its records. */
    void end() {
        synchronized (this) {
            ended = true;
            local.memory().add(-(long) PARTITION_BYTES * partitions.size());
            partitions.clear();
        }
        pendingFetches.forEach(wait -> wait.result().completeExceptionally(closed()));
    }

    private static RejectedException closed() {
        return new RejectedException(
                ErrorCode.NOT_READY, "The member's share session has been closed or replaced.");
    }
}
