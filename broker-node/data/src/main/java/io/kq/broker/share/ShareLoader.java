package io.kq.broker.share;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.kq.broker.partition.Isolation;
import io.kq.broker.partition.LeaderLog;
import io.kq.broker.partition.PartitionLeader;
import io.kq.broker.partition.core.share.ShareSnapshot;
import io.kq.broker.share.codec.SnapshotCodec;
import io.kq.broker.share.codec.StoredState;
import io.kq.broker.share.state.ShareKey;
import io.kq.broker.share.state.StateCommand;
import io.kq.log.PartitionLog.EpochEnd;
import io.kq.metadata.group.ShareStart;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.runtime.Backoff;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;

/**
 * Loads one share partition. It claims the stored state, which fences earlier owners. It then
 * chooses the start offset of a new share partition, or truncates an existing one where the log has
 * diverged from it. Any thread may call it, and it never blocks: log lookups run on the disk
 * executor.
 */
final class ShareLoader {

    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final Backoff BACKOFF = Backoff.ofMillis(20, 100);

    private final ShareEnvironment environment;
    private final Executor disk;
    private final SharePartitions.FirstSnapshots firstSnapshots;
    private final ShareKey key;
    private final ShareStart start;
    private final PartitionLeader leader;
    private final GroupRules group;

    /**
     * The offset that {@code latest} resolves to, or -1 if unknown. It is taken when the fetch
     * arrives, so that records appended during the load are delivered.
     */
    private final long firstSeenEnd;

    private final long deadlineNanos;
    private final CompletableFuture<ShareClaim> result = new CompletableFuture<>();
    private volatile boolean mustExist;

    ShareLoader(
            SharePartitions.Host host,
            SharePartitions.FirstSnapshots firstSnapshots,
            ShareKey key,
            ShareStart start,
            PartitionLeader leader,
            GroupRules group,
            long firstSeenEnd) {
        this.environment = host.environment();
        this.disk = host.disk();
        this.firstSnapshots = firstSnapshots;
        this.key = key;
        this.start = start;
        this.leader = leader;
        this.group = group;
        this.firstSeenEnd = firstSeenEnd;
        this.deadlineNanos = environment.clock().nanoTime() + TIMEOUT.toNanos();
    }

    /** Loads the state, retrying while the state topic is being created or its leader changes. */
    CompletableFuture<ShareClaim> load() {
        attempt(0);
        return result;
    }

    /** Like {@link #load}, but fails instead of choosing a start offset if no state is stored. */
    CompletableFuture<ShareClaim> loadExisting() {
        mustExist = true;
        return load();
    }

    /**
     * Adds the finished offsets that lie beyond the snapshot's end. They are not in the stored
     * state, so each owner takes them from the {@link ShareStart} that the coordinator has
     * confirmed.
     */
    CompletableFuture<ShareClaim> withFinished(ShareClaim claim, ShareStart confirmed) {
        long from = claim.snapshot().endOffset();
        if (confirmed.finished().end() <= from
                || confirmed.stateEpoch() != claim.owner().stateEpoch()) {
            return completedFuture(claim);
        }
        DownloadWait download =
                new DownloadWait(
                        environment, disk, environment.clock().nanoTime() + TIMEOUT.toNanos());
        return completedFuture(confirmed.leaderEpoch())
                .thenComposeAsync(
                        epoch ->
                                download.run(
                                        () -> completedFuture(leader.reads().endOfEpoch(epoch))),
                        disk)
                .thenApply(end ->
                        claim.withFinished(confirmed.finished().within(from, end.endOffset())));
    }

    private void attempt(int failures) {
        long sentNanos = environment.clock().nanoTime();
        DownloadWait download = new DownloadWait(environment, disk, deadlineNanos);
        var _ =
                environment
                        .states()
                        .apply(StateCommand.claim(key, start.stateEpoch(), leader.leaderEpoch()))
                        .thenComposeAsync(
                                stored -> download.run(() -> reconcileWithLog(stored, sentNanos)),
                                disk)
                        .whenComplete((claim, failure) -> {
                            if (failure == null) {
                                result.complete(claim);
                            } else {
                                onFailed(Failures.rejection(failure), failures);
                            }
                        });
    }

    private void onFailed(RejectedException error, int earlierFailures) {
        boolean isTransient =
                error.code() != ErrorCode.FENCED_STATE_EPOCH
                        && error.code() != ErrorCode.STORAGE_FAULT
                        && (error.code().isRetriable() || !error.definite());
        if (isTransient
                && leader.isLeading()
                && environment.clock().nanoTime() - deadlineNanos < 0) {
            Duration delay = BACKOFF.delay(earlierFailures, environment.random());
            environment.timers().schedule(delay, () -> attempt(earlierFailures + 1));
        } else if (isTransient || error.code() == ErrorCode.FENCED_STATE_EPOCH) {
            result.completeExceptionally(
                    new RejectedException(
                            ErrorCode.NOT_READY,
                            "The state of the share partition could not be loaded: "
                                    + error.getMessage()));
        } else {
            result.completeExceptionally(error);
        }
    }

    /**
     * Creates the first snapshot, or truncates the stored one to match the log. A changed snapshot
     * is stored before any record is delivered.
     */
    private CompletableFuture<ShareClaim> reconcileWithLog(StoredState stored, long sentNanos) {
        if (mustExist && !stored.isStarted()) {
            throw new RejectedException(ErrorCode.FENCED_STATE_EPOCH, "It has been deleted.");
        }
        long grantedNanos = environment.clock().nanoTime();
        Function<ShareSnapshot, ClaimedState> claimed =
                snapshot ->
                        new ClaimedState(
                                environment.states(), key, stored.owner(), snapshot, List.of());
        return (stored.isStarted()
                        ? withoutLostRecords(
                                claimed.apply(SnapshotCodec.snapshot(stored.snapshot())))
                        : firstSnapshot()
                                .thenCompose(first -> claimed.apply(first).store(Map.of())))
                .thenApply(reconciled ->
                        new ShareClaim(
                                key,
                                reconciled.owner(),
                                sentNanos,
                                grantedNanos,
                                reconciled.snapshot(),
                                reconciled.pages(),
                                stored.isStarted()));
    }

    /**
     * Drops the state of records that an unclean election lost, because other records reuse their
     * offsets.
     */
    private CompletableFuture<ClaimedState> withoutLostRecords(ClaimedState claimed) {
        ShareSnapshot snapshot = claimed.snapshot();
        LeaderLog log = leader.reads();
        long sharedEnd =
                log.divergence(snapshot.coveredEnd(), snapshot.leaderEpoch())
                        .map(EpochEnd::endOffset)
                        .orElse(log.logEndOffset());
        return claimed.withPages(disk).thenCompose(whole -> whole.truncatedTo(sharedEnd));
    }

    private CompletableFuture<ShareSnapshot> firstSnapshot() {
        LeaderLog log = leader.reads();
        long end = log.latestOffset();
        boolean byConfig = start.offset() == ShareStart.BY_CONFIG;
        long wanted = byConfig ? byConfig(log, end) : givenOffset(log, start);
        long offset = Math.max(log.logStartOffset(), Math.min(wanted, end));
        return byConfig
                ? firstSnapshots.at(offset, key, leader)
                : completedFuture(ShareSnapshot.startingAt(offset, leader.leaderEpoch()));
    }

    /**
     * The offset that the coordinator gave, lowered if a restore lost records before it. May block.
     */
    static long givenOffset(LeaderLog log, ShareStart start) {
        return log.divergence(start.offset(), start.leaderEpoch())
                .map(EpochEnd::endOffset)
                .orElse(start.offset());
    }

    private long byConfig(LeaderLog log, long end) {
        OffsetReset reset = group.config().offsetReset();
        long latest = firstSeenEnd < 0 ? end : firstSeenEnd;
        return switch (reset.kind()) {
            case EARLIEST -> 0;
            case LATEST -> latest;
            case BY_DURATION ->
                    log.findByTimestamp(
                                    Math.max(
                                            0,
                                            environment.clock().epochMillis()
                                                    - reset.age().toMillis()),
                                    Isolation.READ_UNCOMMITTED)
                            .map(found -> found.offset())
                            .orElse(latest);
        };
    }
}
