package io.kq.broker.request.share;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.CompletableFuture.completedFuture;

import io.kq.broker.config.ShareGroupKeys;
import io.kq.broker.partition.Hold;
import io.kq.broker.partition.HoldStatus;
import io.kq.broker.partition.PartitionLeader;
import io.kq.broker.partition.core.share.AcknowledgeType;
import io.kq.broker.partition.core.share.Acknowledgement;
import io.kq.broker.partition.core.share.AcquiredRange;
import io.kq.broker.partition.core.share.Receipt;
import io.kq.broker.partition.core.share.ShareQueue;
import io.kq.broker.request.Operation;
import io.kq.broker.request.RequestContext;
import io.kq.broker.request.Resource;
import io.kq.broker.request.group.GroupLimits;
import io.kq.broker.request.group.ShareProgress;
import io.kq.broker.request.log.LogOperations;
import io.kq.broker.request.share.PlainShareFetch.Member;
import io.kq.broker.share.Failures;
import io.kq.broker.share.SchedulingLimits;
import io.kq.broker.share.ShareBacklog;
import io.kq.broker.share.ShareDescription;
import io.kq.broker.share.SharePartition;
import io.kq.broker.share.ShareReport;
import io.kq.broker.share.state.ShareKey;
import io.kq.metadata.group.ShareStart;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.record.Capability;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.SharePosition;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.TopicPartition;
import io.kq.runtime.work.WorkAge;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The entry point for fetching and acknowledging the records of share groups, for all listeners.
 * Such a request needs Read on the group and on the topic, and must reach the partition's leader.
 * Administrative queries work on any node, which routes them to the leaders.
 *
 * <p>This class also schedules the periodic clean-up of sessions, share partitions and stored
 * state. Thread-safe; never blocks.
 */
public final class ShareRequests implements AutoCloseable {

    /** The metadata key of the error of {@link #stall}. */
    public static final String STALLED = "stalled";

    private static final Duration CLEAN_UP_INTERVAL = Duration.ofSeconds(30);

    /**
     * The interval of the {@link StateSweep}, which deletes obsolete stored state. Each run costs
     * every group's coordinator one Raft entry.
     */
    private static final Duration SWEEP_INTERVAL = Duration.ofMinutes(2);

    private static final int MEMBER_ID_CHARS_MAX = 512;

    private final ShareHost host;
    private final LocalShares local;
    private final ShareSessions sessions;

    public ShareRequests(ShareHost host) {
        this.host = host;
        this.local = new LocalShares(host);
        this.sessions = local.sessions();
        scheduleCleanUp();
        scheduleSweep();
    }

    /**
     * Opens a session that the caller closes. It replaces the member's earlier one on this node,
     * and takes over its records.
     *
     * @throws RejectedException SHARE_SESSION_LIMIT_REACHED, and as {@link #authorize}
     */
    public ShareSession open(RequestContext context, String groupId, String memberId) {
        authorize(context, groupId, memberId);
        return sessions.replace(new ShareSessions.Key(groupId, memberId), principalOf(context));
    }

    /** The member's session. Throws as {@link #authorize}, also if it is another principal's. */
    public Optional<ShareSession> find(RequestContext context, String groupId, String memberId) {
        authorize(context, groupId, memberId);
        return sessions.find(new ShareSessions.Key(groupId, memberId), principalOf(context));
    }

    /** Throws PERMISSION_DENIED if the member's session is another principal's. */
    private void requireOwner(Member member) {
        var _ = sessions.find(keyOf(member), member.principal());
    }

    private static ShareSessions.Key keyOf(Member member) {
        return new ShareSessions.Key(member.groupId(), member.memberId());
    }

    static String principalOf(RequestContext context) {
        return context.isTrusted() ? "" : context.caller().principal().toString();
    }

    /**
     * The member's session, or else a new one that expires when it is idle. Throws as {@link
     * #open}.
     */
    public ShareSession session(Member member) {
        authorize(member.context(), member.groupId(), member.memberId());
        return sessions.findOrOpen(keyOf(member), member.principal());
    }

    /** Closes the member's session, and releases all that it holds on this node. */
    public void release(Member member) {
        authorize(member.context(), member.groupId(), member.memberId());
        sessions.close(keyOf(member), member.principal());
    }

    /** Undoes the acquisition of records that were not sent, so that no delivery is counted. */
    public void giveBack(
            RequestContext context,
            String groupId,
            String memberId,
            TopicIdPartition partition,
            List<AcquiredRange> acquired) {
        authorize(context, groupId, memberId);
        local.partitions()
                .find(new ShareKey(groupId, partition))
                .ifPresent(share -> share.giveBack(memberId, acquired));
    }

    /**
     * Applies each partition's acknowledgements, all of them or none, and completes when they are
     * stored.
     *
     * @return the error of each partition that has one
     * @throws RejectedException as {@link #authorize}
     */
    public CompletableFuture<Map<TopicIdPartition, RejectedException>> acknowledge(
            RequestContext context,
            String groupId,
            String memberId,
            Map<TopicIdPartition, List<Acknowledgement>> acknowledgements) {
        return acknowledge(new Member(context, groupId, memberId), acknowledgements);
    }

    /** The same for a member whose request another node may have forwarded. */
    public CompletableFuture<Map<TopicIdPartition, RejectedException>> acknowledge(
            Member member, Map<TopicIdPartition, List<Acknowledgement>> acknowledgements) {
        String groupId = member.groupId();
        authorize(member.context(), groupId, member.memberId());
        Optional<ShareSession> session = sessions.find(keyOf(member), member.principal());
        Optional<PendingAcknowledgements> pending =
                session.map(ShareSession::pendingAcknowledgements);
        LogOperations.requireFewPartitions(acknowledgements.size());
        session.ifPresent(open -> open.onAcknowledging(acknowledgements));
        Map<TopicIdPartition, RejectedException> errors = new ConcurrentHashMap<>();
        List<CompletableFuture<?>> stored = new ArrayList<>(acknowledgements.size());
        acknowledgements.forEach((id, ranges) ->
                stored.add(
                        completedFuture(new ShareKey(groupId, id))
                                .thenCompose(key -> acknowledge(member, key, ranges))
                                .exceptionally(failure -> {
                                    errors.put(id, Failures.rejection(failure));
                                    return null;
                                })));
        return CompletableFuture.allOf(stored.toArray(CompletableFuture[]::new))
                .thenApply(done -> {
                    pending.ifPresent(counts ->
                            acknowledgements.forEach((id, ranges) ->
                                    counts.onAcknowledged(id, ranges, !errors.containsKey(id))));
                    return errors;
                });
    }

    private CompletableFuture<Void> acknowledge(
            Member member, ShareKey key, List<Acknowledgement> ranges) {
        String memberId = member.memberId();
        PartitionLeader leader = host.leader(member.context(), key.partition());
        if (ranges.isEmpty()) {
            return completedFuture(null);
        }
        Acknowledgement.requireOrdered(ranges);
        SharePartition loaded = local.partitions().find(key).orElse(null);
        if (loaded != null) {
            return loaded.acknowledge(memberId, ranges);
        }
        if (!host.group(key.groupId()).config().orderedByKey()) {
            throw ShareQueue.notHeld(ranges.get(0).firstOffset());
        }
        // With key order, locks are stored. Load the share partition, because its state may have
        // this member's locks.
        return host.starts()
                .find(key.groupId(), Set.of(key.partition()))
                .thenCompose(
                        starts -> local.partitions().open(key, leader, startOf(key, starts), -1))
                .thenCompose(share -> {
                    requireOwner(member);
                    return share.partition().acknowledge(memberId, ranges);
                });
    }

    /**
     * Checks what every request of a member needs.
     *
     * @throws RejectedException INVALID_ARGUMENT, PERMISSION_DENIED, UPGRADE_NEEDED
     */
    public void authorize(RequestContext context, String groupId, String memberId) {
        context.require(Operation.GROUP_MEMBERSHIP, Resource.group(GroupLimits.groupId(groupId)));
        if (GroupLimits.text("member_id", memberId, MEMBER_ID_CHARS_MAX).isEmpty()) {
            throw GroupLimits.invalid("member_id", "The member id must not be empty.");
        }
        Capability.SHARE_GROUPS.require(image().cluster().metadataVersion(), "A share group");
    }

    /**
     * The owner id for the {@link Receipt}s of records that were just acquired, or 0 if the share
     * partition has ended and their locks are lost.
     */
    public int ownerId(String groupId, TopicIdPartition partition) {
        return local.partitions()
                .find(new ShareKey(groupId, partition))
                .map(SharePartition::ownerId)
                .orElse(0);
    }

    /** The error of the first of these partitions that is stalled at a limit on this node. */
    public Optional<RejectedException> stall(String groupId, List<TopicIdPartition> partitions) {
        return partitions.stream()
                .flatMap(id -> local.partitions().stall(new ShareKey(groupId, id)).stream())
                .findFirst()
                .map(why ->
                        new RejectedException(ErrorCode.LIMIT_EXCEEDED, why).with(STALLED, "true"));
    }

    /**
     * Checks the delay that a member has chosen for a retry.
     *
     * @throws RejectedException INVALID_ARGUMENT, UPGRADE_NEEDED
     */
    public void requireValidDelay(Acknowledgement one) {
        if (one.delayMillis() == Acknowledgement.GROUP_BACKOFF) {
            return;
        }
        Capability.RETRY_DELAYS.require(image().cluster().metadataVersion(), "A retry delay");
        int max = host.settings().get().get(ShareGroupKeys.MAX_BACKOFF);
        if (one.type() != AcknowledgeType.RELEASE) {
            throw GroupLimits.invalid("retry_delay_ms", "Only a release can have a retry delay.");
        }
        if (one.delayMillis() > max) {
            throw GroupLimits.invalid(
                    "retry_delay_ms",
                    "The retry delay of "
                            + one.delayMillis()
                            + " ms is more than "
                            + ShareGroupKeys.MAX_BACKOFF.name()
                            + "="
                            + max
                            + ".");
        }
    }

    /** How long the group's records are locked. */
    public Duration lockDuration(String groupId) {
        return Duration.ofMillis(host.group(groupId).config().lockDurationMillis());
    }

    /**
     * Returns the limits that could keep a job scheduled in this topic from running.
     *
     * @throws RejectedException PERMISSION_DENIED, TOPIC_NOT_FOUND
     */
    public CompletableFuture<SchedulingLimits> schedulingLimits(
            RequestContext context, String topic) {
        context.require(Operation.DESCRIBE_TOPICS, Resource.topic(topic));
        return image().topic(topic)
                .map(found -> local.holds().limitsOf(found, host.partitions().topicSettings()))
                .orElseThrow(() ->
                        new RejectedException(
                                ErrorCode.TOPIC_NOT_FOUND,
                                "Topic '" + topic + "' does not exist."));
    }

    /**
     * Records in the group's topics that it has delayed jobs, so that retention keeps them even if
     * the group's delay config is removed. The caller authorizes the request.
     */
    public CompletableFuture<Void> recordHolds(String groupId) {
        return local.holds().record(groupId);
    }

    /** The group's dead-letter topic, if it has one. */
    public Optional<String> deadLetterTopic(String groupId) {
        return host.group(groupId).config().deadLetters().map(letters -> letters.topic());
    }

    /**
     * Returns the group's backlog in each partition, by asking its coordinator and then the
     * leaders. Works on any node. The caller authorizes the request.
     */
    public CompletableFuture<Map<TopicIdPartition, ShareDescription>> describe(
            String groupId, Set<TopicIdPartition> partitions) {
        return host.starts()
                .find(groupId, partitions)
                .thenCompose(starts -> local.router().describe(groupId, starts))
                .thenApply(found -> {
                    Map<TopicIdPartition, ShareDescription> all = new HashMap<>(found);
                    partitions.forEach(id ->
                            all.computeIfAbsent(
                                    id,
                                    absent ->
                                            ShareDescription.failed(
                                                    notAssigned(new ShareKey(groupId, id)))));
                    return all;
                });
    }

    /**
     * Makes the waiting records due at their leaders, and counts them. The caller authorizes the
     * request.
     */
    public CompletableFuture<Long> endBackoffs(
            String groupId, Map<TopicIdPartition, ShareStart> starts) {
        Capability.RETRY_DELAYS.require(image().cluster().metadataVersion(), "Ending backoffs");
        return local.router()
                .endBackoffs(groupId, starts)
                .thenApply(all -> all.values().stream().mapToLong(ShareRequests::waiting).sum());
    }

    private static long waiting(ShareDescription partition) {
        ShareBacklog known = partition.backlog();
        if (known == null) {
            throw requireNonNull(partition.failure());
        }
        return known.waiting();
    }

    /** Start offsets and lags, for the group's coordinator. */
    public ShareProgress progress() {
        return new ShareProgress() {
            @Override
            public CompletableFuture<Map<TopicIdPartition, ShareProgress.Position>> find(
                    String groupId, Map<TopicIdPartition, ShareStart> starts) {
                return local.router().describe(groupId, starts).thenApply(ShareRequests::positions);
            }

            @Override
            public CompletableFuture<Map<TopicIdPartition, SharePosition>> positions(
                    String groupId, Map<TopicIdPartition, ShareStart> starts) {
                return image().cluster().supports(Capability.FINISHED_JOBS)
                        ? local.router().positions(groupId, starts)
                        : ShareProgress.super.positions(groupId, starts);
            }
        };
    }

    private static Map<TopicIdPartition, ShareProgress.Position> positions(
            Map<TopicIdPartition, ShareDescription> described) {
        Map<TopicIdPartition, ShareProgress.Position> positions = new HashMap<>();
        described.forEach((id, description) -> {
            ShareBacklog known = description.backlog();
            if (known != null) {
                positions.put(
                        id,
                        new ShareProgress.Position(
                                known.startOffset(), known.leaderEpoch(), known.backlog()));
            }
        });
        return positions;
    }

    static ShareStart startOf(ShareKey key, Map<TopicIdPartition, ShareStart> starts) {
        ShareStart start = starts.get(key.partition());
        if (start == null) {
            throw notAssigned(key);
        }
        return start;
    }

    private static RejectedException notAssigned(ShareKey key) {
        return new RejectedException(
                ErrorCode.GROUP_NOT_FOUND,
                "There is no share group '"
                        + key.groupId()
                        + "' that has been assigned partition "
                        + key.partition()
                        + ".");
    }

    /** The share partitions that are loaded on this node. */
    public List<ShareReport> reports() {
        return local.observed().complete(local.partitions().reports());
    }

    /**
     * The claims that currently keep records from retention or compaction in the partitions that
     * this node leads.
     */
    public List<HoldStatus> holds() {
        return host.partitions().holds().status();
    }

    /**
     * The partitions that reject writes because unfinished jobs fill {@code retention.bytes}, each
     * with the hold on those jobs.
     */
    public Map<TopicPartition, Hold> fullPartitions() {
        return local.holds().fullPartitions();
    }

    /**
     * The longest that calls to a partition of the state topic have gone without success; empty if
     * none is pending.
     */
    public Optional<WorkAge> oldestStateCall() {
        return local.router().oldestStateCall();
    }

    /** The service that other nodes call on this one. */
    public ShareNode node() {
        return local;
    }

    /** The newest metadata, by which requests are routed. */
    public MetadataImage image() {
        return host.metadata().image();
    }

    private void scheduleCleanUp() {
        host.timers()
                .schedule(
                        CLEAN_UP_INTERVAL,
                        () -> {
                            cleanUp();
                            scheduleCleanUp();
                        });
    }

    private void scheduleSweep() {
        host.timers()
                .schedule(
                        SWEEP_INTERVAL,
                        () -> {
                            var _ = sweep().whenComplete((done, failure) -> scheduleSweep());
                        });
    }

    /** Frees the memory that is no longer needed. */
    void cleanUp() {
        sessions.expireIdle();
        local.cleanUp();
    }

    CompletableFuture<Void> sweep() {
        return new StateSweep(host, local).run();
    }

    @Override
    public void close() {
        local.close();
    }
}
