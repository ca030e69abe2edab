package io.kq.broker.share;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.CompletableFuture.completedFuture;

import io.kq.broker.partition.Hold;
import io.kq.broker.share.HoldingGroups.Group;
import io.kq.broker.share.state.ShareKey;
import io.kq.log.PartitionLog;
import io.kq.log.retention.RetentionPolicy;
import io.kq.log.retention.SegmentFacts;
import io.kq.metadata.image.MetadataImage;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import io.kq.runtime.Bugs;
import io.kq.runtime.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Stops compaction at the unfinished jobs of groups with holds. Each replica compacts by itself, so
 * followers ask the leader. The cleaner does not wait: each of its rounds acts on what the one
 * before has asked. Any thread.
 */
final class CompactionHolds {

    /**
     * What is known of one replica.
     *
     * @param committedEnd when the groups were asked; a later record may be a new group's job
     */
    private record Known(long committedEnd, List<Hold> holds) {
        static final Known NOTHING = new Known(0, List.of());
    }

    private record Lookup(Known before, CompletableFuture<Known> result) {}

    private final HoldingGroups groups;
    private final QueueHolds.Directory directory;
    private final Clock clock;
    private final Map<TopicIdPartition, Lookup> lookups = new ConcurrentHashMap<>();

    CompactionHolds(HoldingGroups groups, QueueHolds.Directory directory, Clock clock) {
        this.groups = groups;
        this.directory = directory;
        this.clock = clock;
    }

    /**
     * May block on the disk.
     *
     * @param unclaimed whether the topic has jobs that must stay even if no group reads them
     */
    List<Hold> of(PartitionLog log, long committedEnd, HoldPolicy policy, boolean unclaimed) {
        TopicIdPartition id = log.partition();
        Lookup lookup = lookups.get(id);
        if (lookup == null || lookup.result().isDone()) {
            Known before = lookup == null ? Known.NOTHING : lookup.result().join();
            lookup =
                    new Lookup(
                            before,
                            ask(id, committedEnd).exceptionally(bug -> failed(bug, before)));
            lookups.put(id, lookup);
        }
        Known known = lookup.result().getNow(lookup.before());
        if (known.holds().isEmpty()) {
            return List.of(
                    unclaimed && known.committedEnd() > 0
                            ? new Hold(Hold.Kind.UNCLAIMED_JOBS, "", 0)
                            : new Hold(Hold.Kind.UNCHECKED, "", known.committedEnd()));
        }
        long overdueEnd = policy.strict() ? 0 : olderEnd(log, policy.millis());
        return known.holds().stream()
                .map(hold -> overdueEnd > 0 ? hold.notBefore(overdueEnd) : hold)
                .toList();
    }

    private static Known failed(Throwable failure, Known before) {
        Bugs.reportIfBug("Failed to find the queues of a partition", failure);
        return before;
    }

    private CompletableFuture<Known> ask(TopicIdPartition id, long committedEnd) {
        return groups.find()
                .thenCompose(
                        lookup -> {
                            List<CompletableFuture<Hold>> holds = new ArrayList<>();
                            for (Group group : lookup.holdersOf(id.topicId())) {
                                if (!group.isCurrent() || group.starts().containsKey(id)) {
                                    holds.add(
                                            firstNeeded(group, id, committedEnd)
                                                    .thenApply(
                                                            offset ->
                                                                    new Hold(
                                                                            Hold.Kind.SHARE_GROUP,
                                                                            group.id(),
                                                                            offset)));
                                }
                            }
                            return CompletableFuture.allOf(holds.toArray(CompletableFuture[]::new))
                                    .thenApply(
                                            done ->
                                                    new Known(
                                                            committedEnd,
                                                            holds.stream()
                                                                    .map(CompletableFuture::join)
                                                                    .toList()));
                        });
    }

    private CompletableFuture<Long> firstNeeded(
            Group group, TopicIdPartition id, long committedEnd) {
        if (!group.isCurrent()) {
            return completedFuture(Hold.UNKNOWN);
        }
        long beforeFirstFetch = groups.rules(group.id()).readsEarlierRecords() ? 0 : committedEnd;
        return directory
                .startOffset(new ShareKey(group.id(), id), requireNonNull(group.starts().get(id)))
                .thenApply(offset -> offset >= 0 ? offset : beforeFirstFetch)
                .exceptionally(unavailable -> Hold.UNKNOWN);
    }

    /** The end of the first segments that are older than the longest hold. */
    private long olderEnd(PartitionLog log, long holdMillis) {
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

    void forgetDeleted(MetadataImage image) {
        lookups.keySet().removeIf(id -> image.topic(id.topicId()).isEmpty());
    }
}
