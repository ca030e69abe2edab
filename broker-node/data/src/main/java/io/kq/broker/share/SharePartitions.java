package io.kq.broker.share;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

import io.kq.broker.capacity.StoreBudget;
import io.kq.broker.partition.Isolation;
import io.kq.broker.partition.PartitionLeader;
import io.kq.broker.partition.core.share.Deferred;
import io.kq.broker.partition.core.share.ShareQueue;
import io.kq.broker.partition.core.share.ShareSnapshot;
import io.kq.broker.partition.core.share.ShareTotals;
import io.kq.broker.share.codec.SnapshotCodec;
import io.kq.broker.share.codec.StoredState;
import io.kq.broker.share.state.ShareKey;
import io.kq.broker.share.state.StateCommand;
import io.kq.metadata.group.ShareStart;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import io.kq.runtime.Bugs;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The registry of the share partitions that are loaded on this node. A share partition is loaded on
 * first use, and dropped when its leader epoch or state epoch ends or it becomes idle. Each group
 * has at most one per partition, and a higher state epoch replaces it. Thread-safe; never blocks.
 */
public final class SharePartitions {

    /** The heap of a share partition with its guaranteed records. */
    private static final int PARTITION_BYTES = 4096;

    private static final Duration IDLE_MAX = Duration.ofMinutes(5);

    /**
     * How long a description waits for a download. It is shorter than the calling node's timeout.
     */
    private static final Duration DESCRIBE_WAIT_MAX = Duration.ofSeconds(4);

    /**
     * What the share partitions need from their node.
     *
     * @param memory the budget for loaded share partitions, in bytes
     * @param disk runs what may block
     */
    public record Host(
            ShareEnvironment environment,
            Function<String, GroupRules> groups,
            DeadLetterTopics deadLetterTopics,
            StoreBudget memory,
            Executor disk,
            Executor deadLetterThread) {}

    /**
     * A share partition that is loading or loaded. {@code confirmed} completes when the group's
     * coordinator has confirmed the state epoch, which grows with each offset reset.
     */
    private record Slot(
            ShareKey key,
            PartitionLeader leader,
            long stateEpoch,
            CompletableFuture<ShareStart> confirmed,
            CompletableFuture<LedShare> share) {

        @Nullable LedShare loaded() {
            return share.isDone() && !share.isCompletedExceptionally() ? share.join() : null;
        }

        boolean isOver() {
            LedShare loaded = loaded();
            return !leader.isLeading()
                    || share.isCompletedExceptionally()
                    || (loaded != null && loaded.partition().ended() != null);
        }
    }

    /** Starts a group at the offset that {@code share.auto.offset.reset} chose. May block. */
    @FunctionalInterface
    interface FirstSnapshots {
        CompletableFuture<ShareSnapshot> at(long offset, ShareKey key, PartitionLeader leader);
    }

    private final Host host;
    private final AtomicLong responseCounter = new AtomicLong();

    /** By group. Changed only under the lock of this. */
    private final Map<String, Map<TopicIdPartition, Slot>> slots = new ConcurrentHashMap<>();

    /**
     * Sends the records that were locked here but never delivered to the partition's next leader.
     */
    private volatile Consumer<UnsentRecords> nextOwners = unsent -> {};

    private volatile FirstSnapshots firstSnapshots =
            (offset, key, leader) ->
                    completedFuture(ShareSnapshot.startingAt(offset, leader.leaderEpoch()));

    public SharePartitions(Host host) {
        this.host = host;
    }

    void useFirstSnapshots(FirstSnapshots withUnclaimedJobs) {
        firstSnapshots = withUnclaimedJobs;
    }

    /**
     * Sets the callback that routes unsent records to the {@link InheritedLocks} of their next
     * owner.
     */
    public void passUnsentTo(Consumer<UnsentRecords> router) {
        nextOwners = router;
    }

    Host host() {
        return host;
    }

    /**
     * Returns the share partition, and loads it unless it is already open at this state epoch or a
     * later one.
     *
     * @param firstSeenEnd the high watermark when the fetch arrived; -1: not known
     */
    public CompletableFuture<LedShare> open(
            ShareKey key, PartitionLeader leader, ShareStart start, long firstSeenEnd) {
        return open(key, leader, start, firstSeenEnd, true);
    }

    private CompletableFuture<LedShare> open(
            ShareKey key,
            PartitionLeader leader,
            ShareStart start,
            long firstSeenEnd,
            boolean confirmed) {
        Slot slot =
                new Slot(
                        key,
                        leader,
                        start.stateEpoch(),
                        confirmed ? completedFuture(start) : new CompletableFuture<>(),
                        new CompletableFuture<>());
        Slot old;
        synchronized (this) {
            old = slot(key);
            if (!leader.isLeading()) {
                return failedFuture(
                        new RejectedException(
                                ErrorCode.NOT_LEADER,
                                "This node no longer leads " + leader.partition() + "."));
            }
            if (old != null && !old.isOver() && old.stateEpoch() >= start.stateEpoch()) {
                if (confirmed) {
                    old.confirmed().complete(start);
                }
                return old.share();
            }
            if (old == null && !host.memory().tryAdd(PARTITION_BYTES)) {
                return failedFuture(host.memory().exceeded());
            }
            slots.computeIfAbsent(key.groupId(), group -> new ConcurrentHashMap<>())
                    .put(key.partition(), slot);
        }
        if (old != null) {
            end(old);
        }
        GroupRules group = host.groups().apply(key.groupId());
        ShareLoader loader =
                new ShareLoader(host, firstSnapshots, key, start, leader, group, firstSeenEnd);
        CompletableFuture<ShareClaim> claimed =
                confirmed
                        ? loader.load()
                        : loader.loadExisting().thenCompose(claim -> onceConfirmed(slot, claim));
        var _ =
                claimed.thenCompose(claim -> loader.withFinished(claim, slot.confirmed().join()))
                        .thenApply(claim -> start(claim, leader, group))
                        .whenComplete((share, failure) -> {
                            if (failure == null) {
                                slot.share().complete(share);
                            } else {
                                drop(slot);
                                slot.share().completeExceptionally(failure);
                            }
                        });
        return slot.share();
    }

    private CompletableFuture<ShareClaim> onceConfirmed(Slot slot, ShareClaim claim) {
        return slot.confirmed().thenApplyAsync(done -> claim, host.disk());
    }

    /**
     * Starts to load a share partition that has pages of waiting records while the coordinator is
     * still being asked for the state epoch. That can be slow, because the coordinator may have
     * failed together with the last leader. The stored state may be obsolete, so the share
     * partition starts only after an {@link #open} confirms its epoch.
     */
    public void preload(ShareKey key, PartitionLeader leader) {
        Slot slot = slot(key);
        if (slot != null && !slot.isOver()) {
            return;
        }
        var _ =
                completedFuture(StateCommand.read(key))
                        .thenCompose(host.environment().states()::apply)
                        .thenAccept(stored -> {
                            if (hasPages(stored)) {
                                ShareStart start =
                                        new ShareStart(
                                                stored.owner().stateEpoch(), ShareStart.BY_CONFIG);
                                var unusedShare = open(key, leader, start, -1, false);
                            }
                        })
                        .exceptionally(Bugs.orSkip("Failed to preload a share partition"));
    }

    private static boolean hasPages(StoredState stored) {
        return stored.isStarted() && SnapshotCodec.snapshot(stored.snapshot()).parked() > 0;
    }

    private LedShare start(ShareClaim claim, PartitionLeader leader, GroupRules group) {
        DeadLetterWriter deadLetters =
                new DeadLetterCopier(
                        claim.key(),
                        leader,
                        group,
                        host.deadLetterTopics(),
                        host.deadLetterThread(),
                        host.environment());
        Previews log = new LogPreviews(leader, group, host.disk());
        SharePartition partition =
                new SharePartition(
                        host.environment(),
                        claim,
                        () -> group.rules(leader.topicId()),
                        deadLetters,
                        log);
        ShareKey key = claim.key();
        partition.passUnsentTo((memberId, ranges) ->
                nextOwners.accept(new UnsentRecords(key, leader.leaderEpoch(), memberId, ranges)));
        LedShare share =
                new LedShare(
                        claim, partition, leader, group, responseCounter, host.environment(), log);
        leader.readReplica().addWatcher(share);
        partition.advance();
        return share;
    }

    private @Nullable Slot slot(ShareKey key) {
        return slots.getOrDefault(key.groupId(), Map.of()).get(key.partition());
    }

    /** The share partition, if it is loaded and has not ended. */
    public Optional<SharePartition> find(ShareKey key) {
        return loaded(key).map(LedShare::partition);
    }

    Optional<LedShare> loaded(ShareKey key) {
        return Optional.ofNullable(slot(key)).filter(slot -> !slot.isOver()).map(Slot::loaded);
    }

    /** The loaded share partitions of all groups in one partition. */
    List<LedShare> loadedIn(TopicIdPartition partition) {
        return slots.keySet().stream()
                .flatMap(id -> loaded(new ShareKey(id, partition)).stream())
                .toList();
    }

    /** The principal of the member's locks from an earlier leader; empty: none is known. */
    public String lockOwner(String groupId, String memberId) {
        for (Slot slot : slots.getOrDefault(groupId, Map.of()).values()) {
            LedShare share = slot.loaded();
            String owner =
                    share == null ? null : share.partition().inheritedHolders().get(memberId);
            if (owner != null && !slot.isOver()) {
                return owner;
            }
        }
        return "";
    }

    /** Releases all that a member holds on this node. */
    public void releaseAll(String groupId, String memberId) {
        for (Slot slot : slots.getOrDefault(groupId, Map.of()).values()) {
            LedShare share = slot.loaded();
            if (share != null) {
                share.partition().releaseAll(memberId);
            }
        }
    }

    /**
     * Returns the backlog of a share partition. One that is not loaded is described from its stored
     * snapshot, and is loaded only if it has pages, delays or key order, finished offsets ahead of
     * it, or dead letters to write.
     */
    public CompletableFuture<ShareBacklog> describe(
            ShareKey key, PartitionLeader leader, ShareStart start) {
        long end = leader.reads().recordsEnd(Isolation.READ_UNCOMMITTED);
        Slot slot = slot(key);
        LedShare share =
                slot == null || slot.isOver() || slot.stateEpoch() < start.stateEpoch()
                        ? null
                        : slot.loaded();
        if (share != null) {
            return completedFuture(share.backlog());
        }
        long deadlineNanos = host.environment().clock().nanoTime() + DESCRIBE_WAIT_MAX.toNanos();
        DownloadWait download = new DownloadWait(host.environment(), host.disk(), deadlineNanos);
        Function<StoredState, ShareBacklog> toBacklog =
                stored -> describeStored(key, leader, start, stored, end);
        return host.environment()
                .states()
                .apply(StateCommand.read(key))
                .thenComposeAsync(
                        stored ->
                                needsLoading(key, leader, stored, start)
                                        ? open(key, leader, start, -1).thenApply(LedShare::backlog)
                                        : download.run(
                                                () -> completedFuture(toBacklog.apply(stored))),
                        start.leaderEpoch() == ShareStart.ANY_EPOCH ? Runnable::run : host.disk());
    }

    private boolean needsLoading(
            ShareKey key, PartitionLeader leader, StoredState stored, ShareStart start) {
        boolean started = stored.isStarted() && stored.owner().stateEpoch() >= start.stateEpoch();
        if (host.groups().apply(key.groupId()).deferral(leader.topicId()).looksAhead()) {
            return started || start.offset() != ShareStart.BY_CONFIG;
        }
        if (!start.finished().isEmpty()
                && (!started
                        || SnapshotCodec.snapshot(stored.snapshot()).endOffset()
                                < start.finished().end())) {
            return true;
        }
        return started && hasPages(stored);
    }

    /**
     * Ends the backoffs of a share partition, and returns its backlog from before that. Locks that
     * an earlier leader granted end too, and count as waiting.
     */
    public CompletableFuture<ShareBacklog> endBackoffs(
            ShareKey key, PartitionLeader leader, ShareStart start) {
        return describe(key, leader, start)
                .thenCompose(before ->
                        before.waiting() + before.acquired() == 0
                                ? completedFuture(before)
                                : open(key, leader, start, -1)
                                        .thenCompose(share -> retryNow(share.partition(), before)));
    }

    /**
     * Also drops the inherited locks, because a failed leader may have stored locks whose records
     * it never sent.
     */
    private static CompletableFuture<ShareBacklog> retryNow(
            SharePartition partition, ShareBacklog before) {
        long count = before.waiting() + partition.inheritedCount();
        partition.inheritedHolders().keySet().forEach(partition::dropInheritedLocks);
        return partition.endBackoffs().thenApply(stored -> before.withWaiting(count));
    }

    private ShareBacklog describeStored(
            ShareKey key, PartitionLeader leader, ShareStart start, StoredState stored, long end) {
        boolean started = stored.isStarted() && stored.owner().stateEpoch() >= start.stateEpoch();
        if (!started && start.offset() == ShareStart.BY_CONFIG) {
            return new ShareBacklog(
                    -1,
                    end,
                    leader.leaderEpoch(),
                    -1,
                    0,
                    0,
                    0,
                    ShareTotals.ZERO,
                    -1,
                    Deferred.NONE);
        }
        long logStart = leader.reads().logStartOffset();
        ShareQueue queue =
                new ShareQueue(
                        started
                                ? SnapshotCodec.snapshot(stored.snapshot())
                                : ShareSnapshot.startingAt(
                                        Math.max(
                                                logStart,
                                                ShareLoader.givenOffset(leader.reads(), start)),
                                        leader.leaderEpoch()),
                        host.environment().random());
        queue.advance(
                host.groups().apply(key.groupId()).rules(leader.topicId()),
                host.environment().clock().epochMillis());
        queue.trim(logStart);
        if (queue.status().archiving() > 0) {
            var _ = open(key, leader, start, -1);
        }
        return ShareBacklog.of(queue.status(), end, leader.leaderEpoch());
    }

    /** Why the share partition delivers no new records, if it is loaded and at its limit. */
    public Optional<String> stall(ShareKey key) {
        return loaded(key).flatMap(LedShare::stall);
    }

    /** Reports on the share partitions that are loaded now. */
    public List<ShareReport> reports() {
        return slots.values().stream()
                .flatMap(group -> group.values().stream())
                .filter(slot -> !slot.isOver())
                .flatMap(slot -> Stream.ofNullable(slot.loaded()))
                .map(LedShare::report)
                .toList();
    }

    /**
     * Drops the share partitions that have ended or are idle, and those whose offsets were reset or
     * deleted.
     *
     * @param starts asks a group's coordinator
     */
    public void cleanUp(
            BiFunction<
                            String,
                            Set<TopicIdPartition>,
                            CompletableFuture<Map<TopicIdPartition, ShareStart>>>
                    starts) {
        slots.forEach((groupId, group) -> {
            group.values().stream().filter(SharePartitions::isUnused).forEach(this::drop);
            Map<TopicIdPartition, Slot> before = Map.copyOf(group);
            if (!before.isEmpty()) {
                var _ =
                        starts.apply(groupId, before.keySet())
                                .thenAccept(now -> dropStale(before.values(), now));
            }
        });
    }

    /**
     * Releases the inherited locks of members that have left their groups. Such a member has no
     * session on this node whose closing would release them.
     *
     * @param members asks a group's coordinator
     */
    public void releaseDeparted(Function<String, CompletableFuture<Set<String>>> members) {
        for (Slot slot :
                slots.values().stream().flatMap(group -> group.values().stream()).toList()) {
            LedShare share = slot.loaded();
            if (share != null && !share.partition().inheritedHolders().isEmpty()) {
                var _ =
                        completedFuture(slot.key().groupId())
                                .thenCompose(members)
                                .thenAccept(current -> releaseOthers(share.partition(), current));
            }
        }
    }

    private static void releaseOthers(SharePartition partition, Set<String> members) {
        partition.inheritedHolders().keySet().stream()
                .filter(holder -> !members.contains(holder))
                .forEach(partition::releaseAll);
    }

    private static boolean isUnused(Slot slot) {
        LedShare share = slot.loaded();
        return slot.isOver()
                || !slot.confirmed().isDone()
                || (share != null && share.partition().isIdleFor(IDLE_MAX));
    }

    private void dropStale(Collection<Slot> candidates, Map<TopicIdPartition, ShareStart> starts) {
        for (Slot slot : candidates) {
            ShareStart start = starts.get(slot.key().partition());
            if (start == null || start.stateEpoch() > slot.stateEpoch()) {
                drop(slot);
            }
        }
    }

    private void drop(Slot slot) {
        synchronized (this) {
            Map<TopicIdPartition, Slot> group = slots.get(slot.key().groupId());
            if (group == null || !group.remove(slot.key().partition(), slot)) {
                return;
            }
            host.memory().add(-PARTITION_BYTES);
            if (group.isEmpty()) {
                slots.remove(slot.key().groupId());
            }
        }
        end(slot);
    }

    private static void end(Slot slot) {
        RejectedException reason =
                new RejectedException(
                        ErrorCode.NOT_READY, "The share partition is being reloaded.");
        slot.confirmed().completeExceptionally(reason);
        var _ =
                slot.share()
                        .thenAccept(share -> {
                            slot.leader().readReplica().removeWatcher(share);
                            share.partition().end(reason);
                        });
    }
}
