package io.kq.broker.share;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.CompletableFuture.completedFuture;

import io.kq.broker.partition.Hold;
import io.kq.broker.partition.PartitionLeader;
import io.kq.broker.share.HoldingGroups.Group;
import io.kq.broker.share.state.ShareKey;
import io.kq.metadata.group.ShareStart;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.TopicImage;
import io.kq.runtime.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the jobs among the expired records of one led partition, and has those at a limit saved as
 * dead letters. Any thread, but one check at a time; never blocks.
 */
final class RetentionHolds {

    private static final Logger LOG = LoggerFactory.getLogger(RetentionHolds.class);

    /** {@code saves}: whether dead letters will free the records that are at a limit. */
    private record Claim(Hold hold, boolean saves) {}

    private final PartitionLeader leader;
    private final SharePartitions partitions;
    private final HoldingGroups groups;
    private final HoldRecorder recorder;
    private final Clock clock;
    private final ForcedDeletion deletion = new ForcedDeletion();

    /** No record before it is an unclaimed job. */
    private volatile long searchedEnd;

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
    }

    /** The hold that kept the partition above {@code retention.bytes} at the last check. */
    Optional<Hold> overSizeLimit() {
        return Optional.ofNullable(overSizeLimit);
    }

    /** Never fails: a holder that cannot be asked has an unknown offset. */
    CompletableFuture<List<Hold>> check(TopicImage topic, HoldPolicy policy, Expiry expiry) {
        return groups.find()
                .thenCompose(
                        lookup -> {
                            recorder.update(topic.id(), lookup);
                            List<CompletableFuture<Claim>> claims = new ArrayList<>();
                            for (Group group : lookup.holdersOf(topic.id())) {
                                if (!group.isCurrent()
                                        || group.starts().containsKey(leader.log().partition())) {
                                    claims.add(claimOf(group, policy, expiry));
                                }
                            }
                            if (claims.isEmpty()) {
                                claims.add(unclaimed(topic, lookup.image(), policy, expiry));
                            }
                            return CompletableFuture.allOf(claims.toArray(CompletableFuture[]::new))
                                    .thenApply(
                                            done ->
                                                    claims.stream()
                                                            .map(CompletableFuture::join)
                                                            .toList());
                        })
                .thenApply(claims -> atLimits(claims, policy, expiry));
    }

    private CompletableFuture<Claim> claimOf(Group group, HoldPolicy policy, Expiry expiry) {
        Claim unknown = new Claim(new Hold(Hold.Kind.SHARE_GROUP, group.id(), Hold.UNKNOWN), true);
        if (!group.isCurrent()) {
            return completedFuture(unknown);
        }
        ShareKey key = new ShareKey(group.id(), leader.log().partition());
        ShareStart start = requireNonNull(group.starts().get(key.partition()));
        GroupRules rules = groups.rules(group.id());
        boolean saves =
                policy.strict()
                        ? rules.config().copiesDeadLetters()
                        : rules.config().deadLetters().isPresent();
        return completedFuture(start)
                .thenCompose(at -> partitions.describe(key, leader, at))
                .thenCompose(
                        backlog ->
                                backlog.startOffset() < 0 && !rules.readsEarlierRecords()
                                        ? completedFuture(Hold.NO_RECORD)
                                        : partitions
                                                .open(key, leader, start, -1)
                                                .thenCompose(
                                                        share ->
                                                                share.hold(
                                                                        saves
                                                                                ? expiry.forcedEnd()
                                                                                : 0)))
                .thenApply(
                        offset ->
                                new Claim(
                                        new Hold(Hold.Kind.SHARE_GROUP, group.id(), offset), saves))
                .exceptionally(failure -> failed(unknown, failure));
    }

    private Claim failed(Claim unknown, Throwable failure) {
        LOG.warn(
                "Failed to find out whether a queue needs expired records, keeping them"
                        + " partition={} group={} reason={}",
                leader.partition(),
                unknown.hold().name(),
                Failures.rejection(failure).getMessage());
        return unknown;
    }

    /** Completes with the claim of the jobs that no group reads yet. */
    private CompletableFuture<Claim> unclaimed(
            TopicImage topic, MetadataImage image, HoldPolicy policy, Expiry expiry) {
        long logStart = leader.reads().logStartOffset();
        if (policy.awaitsGroups(topic, image, clock.epochMillis())) {
            return completedFuture(unclaimedFrom(logStart));
        }
        boolean hasJobs = recorder.hasJobs(topic);
        // Earlier releases did not search batches on append, and a copy may have their records.
        boolean mayHaveJobs =
                HoldPolicy.storedText(topic).isEmpty()
                        && groups.delaying().stream()
                                .anyMatch(id -> groups.rules(id).readsEarlierRecords());
        if (!(hasJobs || mayHaveJobs) || QueueHolds.hasDeadLetters(topic)) {
            return completedFuture(unclaimedFrom(Hold.NO_RECORD));
        }

        long from = Math.max(searchedEnd, policy.strict() ? logStart : expiry.forcedEnd());
        boolean strict = policy.keepsUnclaimed(topic) && hasJobs;
        Previews log = new LogPreviews(leader, groups.rules(""), partitions.host().disk());
        return new UnclaimedJobs(log, partitions.host().environment(), expiry.end(), strict)
                .firstOffset(from, !hasJobs)
                .thenApply(
                        offset -> {
                            if (hasJobs) {
                                searchedEnd = offset;
                            } else if (offset < expiry.end()) {
                                recorder.onScheduledJob(topic);
                            }
                            return unclaimedFrom(offset < expiry.end() ? offset : Hold.NO_RECORD);
                        })
                .exceptionally(
                        failure ->
                                failed(
                                        new Claim(
                                                new Hold(
                                                        Hold.Kind.UNCLAIMED_JOBS, "", Hold.UNKNOWN),
                                                true),
                                        failure));
    }

    private static Claim unclaimedFrom(long offset) {
        return new Claim(new Hold(Hold.Kind.UNCLAIMED_JOBS, "", offset), false);
    }

    /** A strict policy stops the producers at the size limit. Any other gives the jobs up. */
    private List<Hold> atLimits(List<Claim> claims, HoldPolicy policy, Expiry expiry) {
        List<Hold> holds =
                claims.stream()
                        .map(
                                claim ->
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
