package io.kq.broker.share;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.CompletableFuture.completedFuture;

import io.kq.broker.partition.Hold;
import io.kq.broker.partition.core.share.Preview;
import io.kq.broker.share.HoldingGroups.Group;
import io.kq.broker.share.HoldingGroups.Readers;
import io.kq.broker.share.state.ShareKey;
import io.kq.log.PartitionLog;
import io.kq.log.retention.RetentionPolicy;
import io.kq.log.retention.SegmentFacts;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.TopicImage;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import io.kq.runtime.Bugs;
import io.kq.runtime.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.IntToLongFunction;

/**
 * Stops the compaction of one replica at its first unfinished job: a record that a share group with
 * delivery delays still needs, or a scheduled record that no group reads yet ("unclaimed").
 *
 * <p>Each replica compacts on its own, so followers ask the leader for the groups' start offsets.
 * The log cleaner does not wait for that lookup: each round uses the latest result and starts the
 * next lookup. An instance serves one leader epoch. Any thread may call it.
 */
final class CompactionHolds {

    /** The offsets at which unclaimed jobs may be. */
    private record Span(long start, long end) {}

    private final PartitionLog log;
    private final HoldingGroups groups;
    private final QueueHolds.Directory directory;
    private final Clock clock;
    private final UnclaimedJobs unclaimed;
    private final PassedJobs passed;

    /** The high watermark at the start of the latest lookup. */
    private volatile long committedEnd;

    // The result of the last completed lookup. Guarded by this.
    private List<Hold> known = List.of(unchecked(0));
    private CompletableFuture<List<Hold>> lookup = completedFuture(known);
    private boolean lookupIsStrict;

    CompactionHolds(
            PartitionLog log,
            HoldingGroups groups,
            HoldRecorder recorder,
            QueueHolds.Directory directory,
            SharePartitions.Host host) {
        this.log = log;
        this.groups = groups;
        this.directory = directory;
        this.clock = host.environment().clock();
        Function<Preview.Request, CompletableFuture<Preview>> reads =
                request -> completedFuture(request).thenApplyAsync(this::read, host.disk());
        this.unclaimed = new UnclaimedJobs(reads, host.environment());
        this.passed = new PassedJobs(log.partition(), reads, host.environment(), recorder);
    }

    private Preview read(Preview.Request request) {
        return LogPreviews.readLocal(log, committedEnd, request, groups.rules("").image());
    }

    /**
     * Returns the hold on the records that are newer than a lookup, which may be jobs that it
     * missed.
     */
    private static Hold unchecked(long committedEnd) {
        return new Hold(Hold.Kind.UNCHECKED, "", committedEnd);
    }

    /**
     * Returns the holds from the latest completed lookup, and starts another if none is running.
     * May block on the disk.
     */
    synchronized List<Hold> holds(
            TopicImage topic, MetadataImage image, HoldPolicy policy, long highWatermark) {
        // A lookup under a weaker policy has not looked for unclaimed jobs.
        boolean outdated = policy.strict() && !lookupIsStrict;
        if (outdated && !lookup.isDone()) {
            return List.of(unchecked(0));
        }
        if (lookup.isDone()) {
            List<Hold> before = outdated ? List.of(unchecked(0)) : lookup.join();
            lookupIsStrict = policy.strict();
            known = before;
            committedEnd = highWatermark;
            Span span = spanToSearch(topic, image, policy);
            lookup =
                    groups.readersOf(log.partition(), policy)
                            .thenCompose(readers ->
                                    ask(readers, firstUnclaimed(topic, readers, policy, span)))
                            .exceptionally(
                                    Bugs.orElse(
                                            "Failed to find the queues of a partition", before));
        }
        long overdueEnd = policy.strict() ? 0 : olderEnd(policy.millis());
        return lookup.getNow(known).stream()
                .map(hold ->
                        overdueEnd > 0 && hold.kind() == Hold.Kind.SHARE_GROUP
                                ? hold.notBefore(overdueEnd)
                                : hold)
                .toList();
    }

    private Span spanToSearch(TopicImage topic, MetadataImage image, HoldPolicy policy) {
        int partition = log.partition().partition();
        IntToLongFunction endOfEpoch = epoch -> log.endOffsetForEpoch(epoch).endOffset();
        try {
            return new Span(
                    policy.releasedEnd(topic, partition, endOfEpoch),
                    policy.searchEnd(topic, image, partition, endOfEpoch));
        } catch (RejectedException unreadable) {
            return new Span(0, Long.MAX_VALUE);
        }
    }

    private CompletableFuture<List<Hold>> ask(
            Readers readers, CompletableFuture<Long> firstUnclaimed) {
        List<CompletableFuture<Hold>> holds = new ArrayList<>();
        for (Group group : readers.groups()) {
            holds.add(hold(Hold.Kind.SHARE_GROUP, group.id(), firstUnfinished(group)));
        }
        holds.add(hold(Hold.Kind.UNCLAIMED_JOBS, "", firstUnclaimed));
        holds.add(completedFuture(unchecked(committedEnd)));
        return HoldingGroups.all(holds.stream());
    }

    private static CompletableFuture<Hold> hold(
            Hold.Kind kind, String name, CompletableFuture<Long> offset) {
        return offset.exceptionally(unavailable -> Hold.UNKNOWN)
                .thenApply(at -> new Hold(kind, name, at));
    }

    private CompletableFuture<Long> firstUnclaimed(
            TopicImage topic, Readers readers, HoldPolicy policy, Span span) {
        if (readers.awaitsGroups(topic, policy, clock.epochMillis())) {
            return completedFuture(0L);
        }
        long end = readers.unclaimedEnd(Math.min(committedEnd, span.end()));
        return unclaimed
                .firstOffset(span.start(), end, UnclaimedJobs.Scope.ALL)
                .thenCombine(
                        passed.firstOffset(topic, policy, readers, span.start(), committedEnd),
                        Math::min);
    }

    private CompletableFuture<Long> firstUnfinished(Group group) {
        if (!group.isCurrent()) {
            return completedFuture(Hold.UNKNOWN);
        }
        TopicIdPartition id = log.partition();
        long beforeFirstFetch = groups.rules(group.id()).readsEarlierRecords() ? 0 : committedEnd;
        return directory
                .startOffset(new ShareKey(group.id(), id), requireNonNull(group.starts().get(id)))
                .thenApply(offset -> offset >= 0 ? offset : beforeFirstFetch);
    }

    /**
     * Returns the end offset of the leading segments that are older than {@code holdMillis}, or 0
     * if there are none.
     */
    private long olderEnd(long holdMillis) {
        try {
            List<SegmentFacts> segments = log.tiering().segments();
            int count =
                    new RetentionPolicy(holdMillis, -1)
                            .countToDelete(segments, 0, Long.MAX_VALUE, clock.epochMillis());
            return count == 0 ? 0 : segments.get(count - 1).endOffset();
        } catch (RejectedException unreadable) {
            return 0;
        }
    }
}
