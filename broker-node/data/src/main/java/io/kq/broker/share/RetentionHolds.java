package io.kq.broker.share;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.CompletableFuture.completedFuture;

import io.kq.broker.partition.Hold;
import io.kq.broker.partition.PartitionLeader;
import io.kq.broker.share.HoldingGroups.Group;
import io.kq.broker.share.HoldingGroups.Readers;
import io.kq.broker.share.UnclaimedJobs.Scope;
import io.kq.broker.share.state.ShareKey;
import io.kq.metadata.group.ShareStart;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.TopicImage;
import io.kq.runtime.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the jobs among the expired records of one partition that this node leads. A job is a record
 * that a share group with delivery delays has not finished, or a scheduled record that no group
 * reads yet ("unclaimed"). Jobs that exceed the size limit or the longest hold are dead-lettered if
 * their group is configured for that.
 *
 * <p>Any thread may call it, but only one check may run at a time. It never blocks.
 */
final class RetentionHolds {

    private static final Logger LOG = LoggerFactory.getLogger(RetentionHolds.class);
    private static final Duration DOWNLOAD_TIMEOUT = Duration.ofSeconds(30);

    /**
     * The offsets up to which retention would delete a partition's records.
     *
     * @param end the new log start offset if no jobs were held
     * @param forcedEnd the records before this offset exceed the size limit or the longest hold
     * @param oversizeEnd the records before this offset exceed the size limit
     */
    record Expiry(long end, long forcedEnd, long oversizeEnd) {}

    /**
     * The hold of one group, or that of the unclaimed jobs.
     *
     * @param saves whether jobs that exceed a limit will be dead-lettered, after which they may be
     *     deleted
     */
    private record Claim(Hold hold, boolean saves) {}

    private final PartitionLeader leader;
    private final SharePartitions partitions;
    private final HoldingGroups groups;
    private final HoldRecorder recorder;
    private final Clock clock;
    private final ForcedDeletion deletion = new ForcedDeletion();

    private final UnclaimedJobs unclaimed;
    private final PassedJobs passed;
    private volatile @Nullable Hold overSizeLimit;

    RetentionHolds(
            PartitionLeader leader,
            SharePartitions partitions,
            HoldingGroups groups,
            HoldRecorder recorder) {
        this.leader = leader;
        this.partitions = partitions;
        this.groups = groups;
        this.recorder = recorder;
        this.clock = partitions.host().environment().clock();
        LogPreviews log = new LogPreviews(leader, groups.rules(""), partitions.host().disk());
        ShareEnvironment environment = partitions.host().environment();
        this.unclaimed = new UnclaimedJobs(log::read, environment);
        this.passed = new PassedJobs(leader.log().partition(), log::read, environment, recorder);
    }

    /** The hold that kept the partition above {@code retention.bytes} at the last check. */
    Optional<Hold> overSizeLimit() {
        return Optional.ofNullable(overSizeLimit);
    }

    /**
     * Returns the holds on the expired records. If a group cannot be asked, its hold has an unknown
     * offset, and the future does not fail.
     */
    CompletableFuture<List<Hold>> check(TopicImage topic, HoldPolicy policy, Expiry expiry) {
        return groups.readersOf(leader.log().partition(), policy)
                .thenCompose(readers -> {
                    recorder.update(topic.id(), readers.lookup());
                    return HoldingGroups.all(
                            Stream.concat(
                                    readers.groups().stream()
                                            .map(group -> claimOf(group, policy, expiry)),
                                    Stream.of(
                                            claim(
                                                    Hold.Kind.UNCLAIMED_JOBS,
                                                    "",
                                                    false,
                                                    firstUnclaimed(
                                                            topic, readers, policy, expiry)))));
                })
                .thenApply(claims -> atLimits(claims, policy, expiry));
    }

    /**
     * Builds a claim from the lookup of its offset. A failed lookup may succeed next time, so it
     * counts as a claim that saves its jobs, which does not block producers at once.
     */
    private CompletableFuture<Claim> claim(
            Hold.Kind kind, String name, boolean saves, CompletableFuture<Long> offset) {
        return offset.exceptionally(
                        failure -> {
                            LOG.warn(
                                    "Failed to find out whether a queue needs expired records,"
                                            + " keeping them partition={} group={} reason={}",
                                    leader.partition(),
                                    name,
                                    Failures.rejection(failure).getMessage());
                            return Hold.UNKNOWN;
                        })
                .thenApply(at -> new Claim(new Hold(kind, name, at), saves || at == Hold.UNKNOWN));
    }

    private CompletableFuture<Claim> claimOf(Group group, HoldPolicy policy, Expiry expiry) {
        ShareGroupConfig config = groups.rules(group.id()).config();
        boolean saves =
                policy.strict() ? config.copiesDeadLetters() : config.deadLetters().isPresent();
        return claim(
                Hold.Kind.SHARE_GROUP,
                group.id(),
                saves,
                group.isCurrent()
                        ? firstUnfinished(group, saves ? expiry.forcedEnd() : 0)
                        : completedFuture(Hold.UNKNOWN));
    }

    private CompletableFuture<Long> firstUnfinished(Group group, long deadLetterEnd) {
        ShareKey key = new ShareKey(group.id(), leader.log().partition());
        ShareStart start = requireNonNull(group.starts().get(key.partition()));
        return completedFuture(start)
                .thenCompose(at -> partitions.describe(key, leader, at))
                .thenCompose(backlog ->
                        backlog.startOffset() < 0 && !groups.rules(group.id()).readsEarlierRecords()
                                ? completedFuture(Hold.NO_RECORD)
                                : partitions
                                        .open(key, leader, start, -1)
                                        .thenCompose(share -> share.hold(deadLetterEnd)));
    }

    private CompletableFuture<Long> firstUnclaimed(
            TopicImage topic, Readers readers, HoldPolicy policy, Expiry expiry) {
        if (readers.awaitsGroups(topic, policy, clock.epochMillis())) {
            return completedFuture(leader.reads().logStartOffset());
        }
        MetadataImage image = readers.lookup().image();
        boolean hasJobs = recorder.hasJobs(topic);
        boolean searches = policy.needsSearch(topic, image, leader.partition().partition());
        // Without a strict policy, jobs may exist that the topic does not record.
        boolean mayHaveJobs =
                hasJobs
                        || searches
                        || groups.delaying().stream()
                                .anyMatch(id -> groups.rules(id).readsEarlierRecords());
        long unclaimedEnd = readers.unclaimedEnd(expiry.end());
        if (!mayHaveJobs || (unclaimedEnd == 0 && passed.searchEnd(topic, policy, readers) == 0)) {
            return completedFuture(Hold.NO_RECORD);
        }

        Scope scope =
                !hasJobs && !searches ? Scope.SAMPLE : policy.strict() ? Scope.ALL : Scope.RECENT;
        long overdueEnd = policy.strict() ? 0 : expiry.forcedEnd();
        Supplier<CompletableFuture<Long>> search =
                () -> {
                    long from = Math.max(policy.releasedEnd(topic, leader), overdueEnd);
                    long end =
                            searches && !hasJobs
                                    ? Math.min(unclaimedEnd, policy.searchEnd(topic, image, leader))
                                    : unclaimedEnd;
                    return unclaimed
                            .firstOffset(from, end, scope)
                            .thenCombine(
                                    passed.firstOffset(topic, policy, readers, from, expiry.end()),
                                    Math::min);
                };
        // The end of a leader epoch may be known only in remote storage.
        Executor disk = partitions.host().disk();
        long deadlineNanos = clock.nanoTime() + DOWNLOAD_TIMEOUT.toNanos();
        DownloadWait download =
                new DownloadWait(partitions.host().environment(), disk, deadlineNanos);
        return completedFuture(search)
                .thenComposeAsync(download::run, disk)
                .thenApply(offset -> {
                    if (offset != Hold.NO_RECORD) {
                        recorder.onScheduledJob(topic);
                    }
                    return offset;
                });
    }

    /**
     * Applies the size limit and the longest hold to the claims. A {@linkplain HoldPolicy#strict
     * strict} policy keeps the jobs, and rejects producers at the size limit. Any other policy lets
     * retention delete the jobs beyond a limit, unless they are being dead-lettered.
     */
    private List<Hold> atLimits(List<Claim> claims, HoldPolicy policy, Expiry expiry) {
        List<Hold> holds =
                claims.stream()
                        .map(claim ->
                                claim.saves() || policy.strict()
                                        ? claim.hold()
                                        : claim.hold().notBefore(expiry.forcedEnd()))
                        .toList();
        long logStart = leader.reads().logStartOffset();
        long heldFrom =
                Math.max(logStart, holds.stream().mapToLong(Hold::offset).min().orElseThrow());
        long overdueEnd = deletion.deletableEnd(expiry, heldFrom, clock.nanoTime());
        boolean overdue = overdueEnd > heldFrom;

        overSizeLimit =
                claims.stream()
                        .filter(claim -> policy.strict() && (overdue || !claim.saves()))
                        .map(Claim::hold)
                        .filter(hold -> Math.max(logStart, hold.offset()) < expiry.oversizeEnd())
                        .findFirst()
                        .orElse(null);
        if (!overdue || policy.strict()) {
            return holds;
        }
        LOG.warn(
                "Failed to save any unfinished jobs as dead letters within {} min, deleting"
                        + " them partition={} from={} to={}",
                ForcedDeletion.WAIT_MAX.toMinutes(),
                leader.partition(),
                heldFrom,
                overdueEnd);
        return holds.stream().map(hold -> hold.notBefore(overdueEnd)).toList();
    }
}
