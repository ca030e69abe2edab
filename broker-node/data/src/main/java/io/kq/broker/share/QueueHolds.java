package io.kq.broker.share;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.kq.broker.partition.Hold;
import io.kq.broker.partition.Holder;
import io.kq.broker.partition.PartitionLeader;
import io.kq.broker.partition.TopicSettings;
import io.kq.broker.partition.core.share.ShareSnapshot;
import io.kq.broker.partition.core.share.ShareSnapshot.Skipped;
import io.kq.broker.share.HoldingGroups.Group;
import io.kq.broker.share.RetentionHolds.Expiry;
import io.kq.broker.share.state.ShareKey;
import io.kq.log.BatchValidator;
import io.kq.log.PartitionLog;
import io.kq.log.retention.RetentionPolicy;
import io.kq.metadata.decision.MetadataOperation.AlterTopicConfigs;
import io.kq.metadata.group.ShareStart;
import io.kq.metadata.image.JobHoldSettings;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.PartitionImage;
import io.kq.metadata.image.TopicImage;
import io.kq.metadata.record.Capability;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.TopicPartition;
import io.kq.protocol.config.JobHolders;
import io.kq.protocol.config.TopicConfig;
import io.kq.protocol.record.BatchBytes;
import io.kq.runtime.Bugs;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Keeps retention and compaction from deleting jobs. A job is a record that a share group with
 * delivery delays has not finished, or a scheduled record that no group reads yet ("unclaimed").
 *
 * <p>A topic config lists the groups that hold the topic's jobs ({@link HoldRecorder}). The held
 * offsets are not stored: the leader asks those groups before each deletion, so a new leader needs
 * no handover, and followers take their log start offset from the leader. Any thread may call it.
 */
public final class QueueHolds implements Holder {

    /** The node setting for how much longer than its retention a job may be kept. */
    public static final String SETTING = "group.share.retention.hold.ms";

    /** The value of {@link #SETTING} that disables holds. */
    public static final long OFF = -1;

    /** The default of {@link #SETTING} in a new cluster. */
    public static final long DEFAULT_MILLIS = Duration.ofDays(90).toMillis();

    /** How often a partition that rejects writes checks whether its jobs are finished. */
    private static final Duration RECHECK_INTERVAL = Duration.ofSeconds(2);

    /**
     * The least time between two calls of {@link Directory#controllerIndex}. Each is a metadata
     * write, and a busy log cleaner asks for one after every pass.
     */
    private static final Duration METADATA_CHECK_PAUSE = Duration.ofSeconds(1);

    /**
     * The calls to group coordinators, partition leaders and the controller. None blocks, and each
     * ends within a timeout.
     */
    public interface Directory {
        /**
         * Asks the group's coordinator for its start offsets. They are empty if there is no such
         * share group.
         */
        CompletableFuture<Map<TopicIdPartition, ShareStart>> startsOf(String groupId);

        /** Asks the partition's leader for the group's current {@link ShareBacklog#startOffset}. */
        CompletableFuture<Long> startOffset(ShareKey key, ShareStart start);

        /** Changes a topic's configs with the node's identity. */
        CompletableFuture<?> configure(AlterTopicConfigs change);

        /** The index of the active controller's metadata. */
        CompletableFuture<Long> controllerIndex();
    }

    /**
     * The state of a partition that rejects writes because held jobs keep it above {@code
     * retention.bytes}, with the topic configs and the expiry that the check used.
     */
    private record Full(Hold hold, Map<String, String> configs, Expiry expiry) {}

    /**
     * A log in one leader epoch. Results are cached per epoch, because a leader change can truncate
     * the log.
     */
    private record Replica(PartitionLog log, int leaderEpoch) {

        static Replica of(PartitionLog log, MetadataImage image) {
            return new Replica(
                    log,
                    image.partition(log.partition()).map(PartitionImage::leaderEpoch).orElse(-1));
        }
    }

    private final SharePartitions partitions;
    private final Supplier<MetadataImage> metadata;
    private final LongSupplier setting;
    private final ShareEnvironment environment;
    private final HoldingGroups groups;
    private final HoldRecorder recorder;
    private final Directory directory;
    private final Map<Replica, CompactionHolds> compacting = new ConcurrentHashMap<>();

    private final Map<Replica, CheckedEnd> following = new ConcurrentHashMap<>();
    private final SharedLookups<Long> controllerIndex;

    /** The retention checks of the partitions that have expired records. */
    private final Map<PartitionLeader, RetentionHolds> expiring = new ConcurrentHashMap<>();

    private final Set<PartitionLeader> asking = ConcurrentHashMap.newKeySet();
    private final Map<PartitionLeader, Full> full = new ConcurrentHashMap<>();

    /**
     * @param setting supplies the value of {@link #SETTING}
     */
    public QueueHolds(
            SharePartitions partitions,
            Directory directory,
            Supplier<MetadataImage> metadata,
            LongSupplier setting) {
        this.partitions = partitions;
        this.metadata = metadata;
        this.setting = setting;
        this.environment = partitions.host().environment();
        this.groups = new HoldingGroups(metadata, partitions.host(), directory);
        this.recorder = new HoldRecorder(groups, directory, metadata, setting, environment.clock());
        this.directory = directory;
        this.controllerIndex = new SharedLookups<>(directory::controllerIndex, this::pauseChecks);
        partitions.useFirstSnapshots(this::firstSnapshot);
    }

    private CompletableFuture<Void> pauseChecks() {
        CompletableFuture<Void> pause = new CompletableFuture<>();
        environment.timers().schedule(METADATA_CHECK_PAUSE, () -> pause.complete(null));
        return pause;
    }

    /**
     * Returns a group's initial state in a partition, which normally starts at {@code offset}. If
     * there may be unclaimed jobs before that offset, a group with delays starts before them
     * instead, and skips only the other records. Any other group records that it has skipped them:
     * in its snapshot, and in the topic's config, which restored and mirrored copies inherit. A
     * policy that is not strict can become so, and therefore needs the snapshot's record too.
     */
    private CompletableFuture<ShareSnapshot> firstSnapshot(
            long offset, ShareKey key, PartitionLeader leader) {
        int epoch = leader.leaderEpoch();
        MetadataImage image = metadata.get();
        TopicImage topic = image.topic(leader.topicId()).orElse(null);
        if (topic == null || !image.cluster().supports(Capability.RECORDED_JOB_HOLDS)) {
            return completedFuture(ShareSnapshot.startingAt(offset, epoch));
        }
        HoldPolicy policy = policyOf(topic);
        boolean delays = groups.rules(key.groupId()).delays();
        if (delays && !policy.groups().contains(key.groupId())) {
            recorder.recordInBackground(topic.id());
        }
        ShareSnapshot behindJobs = ShareSnapshot.startingAt(offset, epoch, Skipped.before(offset));
        if (!policy.strict()) {
            return completedFuture(behindJobs);
        }
        long from = policy.releasedEnd(topic, leader);
        if (from >= Math.min(offset, policy.searchEnd(topic, image, leader))) {
            return completedFuture(ShareSnapshot.startingAt(offset, epoch, Skipped.NO_JOBS));
        }

        int partition = key.partition().partition();
        return groups.readersOf(key.partition(), policy)
                .thenCompose(readers -> {
                    long unclaimedEnd = Math.min(offset, readers.claimedFrom());
                    if (unclaimedEnd <= from) {
                        return completedFuture(behindJobs);
                    }
                    if (delays) {
                        return completedFuture(
                                ShareSnapshot.startingAt(from, epoch, new Skipped(offset, true)));
                    }
                    // A read-only copy gets its holders config only from its source.
                    boolean recordable = policy.stored().isPresent() || !topic.isReadOnly();
                    return !recordable || unclaimedEnd <= policy.skippedEnd(partition)
                            ? completedFuture(behindJobs)
                            : recorder.recordSkip(topic, partition, unclaimedEnd)
                                    .thenApply(stored -> behindJobs);
                });
    }

    private HoldPolicy policyOf(TopicImage topic) {
        return HoldPolicy.of(topic, metadata.get(), setting.getAsLong());
    }

    @Override
    public void admit(PartitionLeader leader, BatchBytes batch) {
        Full state = full.get(leader);
        // Admit the retry of a batch that the log already has. A rejection would tell the producer
        // that it was not written.
        if (state != null && !leader.log().hasBatch(batch.header())) {
            throw rejection(leader.partition(), state.hold());
        }
    }

    /**
     * Retention and compaction rely on the topic's holders config to know that it has jobs. So
     * under a {@linkplain HoldPolicy#strict strict} policy, a batch must be searched for scheduled
     * records before it is appended, and the first job must wait until that config is committed. A
     * cluster that is strict by default always does so, because a policy can become strict later.
     */
    @Override
    public boolean isPrepared(PartitionLeader leader, BatchBytes batch) {
        if (!batch.mayHaveDeliveryTime()) {
            return true;
        }
        TopicImage topic = metadata.get().topic(leader.topicId()).orElse(null);
        if (topic == null || topic.internal() || JobHolders.isHeld(HoldPolicy.storedText(topic))) {
            return true;
        }
        HoldPolicy policy = policyOf(topic);
        if (policy.strict() || JobHoldSettings.isStrictByDefault(metadata.get())) {
            return !BatchValidator.findsDeliveryTime(batch).orElse(true);
        }

        // Without a strict policy, search batches that are not validated yet only if some group
        // uses delays, because that costs an extra read.
        if (policy.millis() != OFF
                && (batch.isValidated() || !groups.delaying().isEmpty())
                && !recorder.hasJobs(topic)
                && BatchValidator.findsDeliveryTime(batch).orElse(false)) {
            recorder.onScheduledJob(topic);
        }
        return true;
    }

    @Override
    public CompletableFuture<Void> prepare(PartitionLeader leader) {
        return recorder.recordJob(leader.topicId())
                .exceptionally(failure -> {
                    throw new RejectedException(
                            ErrorCode.NOT_READY,
                            "Topic '"
                                    + leader.partition().topic()
                                    + "' must record its first scheduled job in"
                                    + " share.retention.holders, which failed: "
                                    + Failures.rejection(failure).getMessage());
                });
    }

    /**
     * The error for a write to a full partition. It names no group, because the producer may not be
     * allowed to describe it.
     */
    private static RejectedException rejection(TopicPartition partition, Hold hold) {
        return new RejectedException(
                        ErrorCode.LIMIT_EXCEEDED,
                        partition
                                + " is at retention.bytes, and deleting its oldest records would"
                                + (hold.isKnown()
                                        ? " lose the unfinished job at offset " + hold.offset()
                                        : " risk unfinished jobs")
                                + (hold.kind() == Hold.Kind.UNCLAIMED_JOBS
                                        ? ". Start a share group with share.delivery.delay.ms, or"
                                                + " raise retention.bytes."
                                        : ". Let the workers finish, raise retention.bytes, or give"
                                                + " the share group a dead-letter topic.")
                                + " To give the jobs up, set the topic's share.retention.hold.ms to"
                                + " -1.")
                .with("setting", TopicConfig.RETENTION_BYTES.key());
    }

    private long holdMillis(TopicIdPartition id) {
        MetadataImage image = metadata.get();
        return image.topic(id.topicId())
                .filter(topic ->
                        !groups.delaying().isEmpty()
                                || recorder.hasJobs(topic)
                                || policyOf(topic).needsSearch(topic, image, id.partition()))
                .map(topic -> policyOf(topic).millis())
                .orElse(OFF);
    }

    @Override
    public <E extends Exception> CompletableFuture<List<Hold>> onRetention(
            PartitionLeader leader, RetentionPolicy policy, long expiredEnd, Search<E> search)
            throws E {
        metadata.get()
                .topic(leader.topicId())
                .ifPresent(topic -> recorder.recordEarlierSkips(topic, policyOf(topic), leader));
        long holdMillis = holdMillis(leader.log().partition());
        if (holdMillis == OFF || expiredEnd <= leader.reads().logStartOffset()) {
            full.remove(leader);
            if (expiring.remove(leader) != null) {
                partitions.loadedIn(leader.log().partition()).forEach(LedShare::endHold);
            }
            return completedFuture(List.of());
        }
        long forcedEnd = search.retainedFrom(policy.extendedBy(holdMillis));
        long oversizeEnd = search.retainedFrom(new RetentionPolicy(-1, policy.retentionBytes()));
        return check(
                leader,
                new Expiry(
                        expiredEnd,
                        Math.min(expiredEnd, forcedEnd),
                        Math.min(expiredEnd, oversizeEnd)));
    }

    private CompletableFuture<List<Hold>> check(PartitionLeader leader, Expiry expiry) {
        List<Hold> unchecked = List.of(new Hold(Hold.Kind.UNCHECKED, "", Hold.UNKNOWN));
        TopicImage topic = metadata.get().topic(leader.topicId()).orElse(null);
        if (topic == null || !asking.add(leader)) {
            return completedFuture(unchecked);
        }

        RetentionHolds check =
                expiring.computeIfAbsent(
                        leader, first -> new RetentionHolds(leader, partitions, groups, recorder));
        return check.check(topic, policyOf(topic), expiry)
                .thenApply(holds -> {
                    setFull(
                            leader,
                            check.overSizeLimit()
                                    .map(hold -> new Full(hold, topic.configs(), expiry)));
                    return holds;
                })
                .exceptionally(
                        Bugs.orElse("Failed to check the holds on expired records", unchecked))
                .whenComplete((holds, failure) -> asking.remove(leader));
    }

    private void setFull(PartitionLeader leader, Optional<Full> state) {
        if (state.isEmpty()) {
            full.remove(leader);
        } else if (full.put(leader, state.get()) == null) {
            environment.timers().schedule(RECHECK_INTERVAL, () -> recheck(leader));
        }
    }

    /**
     * Checks a full partition again. Retention runs only every few minutes, which is too long to
     * keep rejecting producers.
     */
    private void recheck(PartitionLeader leader) {
        Full state = full.get(leader);
        if (state == null) {
            return;
        }
        // If the configs have changed, the saved expiry is out of date, and using it could
        // dead-letter jobs that should stay.
        if (!leader.isLeading()
                || holdMillis(leader.log().partition()) == OFF
                || metadata.get()
                        .topic(leader.topicId())
                        .filter(topic -> topic.configs().equals(state.configs()))
                        .isEmpty()) {
            full.remove(leader);
            return;
        }
        var _ = check(leader, state.expiry());
        environment.timers().schedule(RECHECK_INTERVAL, () -> recheck(leader));
    }

    /**
     * Completes when the group is in the holders config of its topics, so that its jobs stay held
     * even if its delay is removed. Fails with NOT_READY while its coordinator is unavailable.
     */
    public CompletableFuture<Void> record(String groupId) {
        return recorder.record(groupId);
    }

    /** The partitions that reject writes, and the holds that fill them. */
    public Map<TopicPartition, Hold> fullPartitions() {
        Map<TopicPartition, Hold> found = new HashMap<>();
        full.forEach((leader, state) -> found.put(leader.partition(), state.hold()));
        return found;
    }

    @Override
    public List<Hold> onCompaction(PartitionLog log, long committedEnd) {
        MetadataImage image = metadata.get();
        TopicImage topic = image.topic(log.partition().topicId()).orElse(null);
        if (topic == null || holdMillis(log.partition()) == OFF) {
            return List.of();
        }
        HoldPolicy policy = policyOf(topic);
        if (policy.millis() == 0 && !policy.strict()) {
            return List.of();
        }
        List<Hold> holds =
                compacting
                        .computeIfAbsent(
                                Replica.of(log, image),
                                first ->
                                        new CompactionHolds(
                                                log,
                                                groups,
                                                recorder,
                                                directory,
                                                partitions.host()))
                        .holds(topic, image, policy, committedEnd);
        // Only a recorded hold travels with copies and can be released.
        if (holds.stream().anyMatch(QueueHolds::isUnclaimedJob)) {
            recorder.onScheduledJob(topic);
        }
        return holds;
    }

    private static boolean isUnclaimedJob(Hold hold) {
        return hold.kind() == Hold.Kind.UNCLAIMED_JOBS
                && hold.isKnown()
                && hold.offset() != Hold.NO_RECORD;
    }

    @Override
    public List<Hold> onFollowerCompaction(PartitionLog log, long committedEnd) {
        MetadataImage image = metadata.get();
        if (image.topic(log.partition().topicId()).filter(TopicImage::internal).isPresent()) {
            return List.of();
        }
        long end =
                following
                        .computeIfAbsent(
                                Replica.of(log, image),
                                first -> new CheckedEnd(controllerIndex::next))
                        .advance(committedEnd, image.index());
        return Stream.concat(
                        Stream.of(new Hold(Hold.Kind.UNCHECKED, "", end)),
                        onCompaction(log, end).stream())
                .toList();
    }

    /**
     * Returns the limits on scheduling jobs in a topic, for its producers. Any node can serve this.
     */
    public CompletableFuture<SchedulingLimits> limitsOf(TopicImage topic, TopicSettings settings) {
        return groups.find()
                .thenApply(lookup -> {
                    List<ShareGroupConfig> readers = readersOf(topic, lookup);
                    HoldPolicy policy = policyOf(topic);
                    boolean hasGroup = !readers.isEmpty();
                    JobLifetime lifetime =
                            JobLifetime.of(
                                    topic,
                                    settings,
                                    hasGroup || policy.strict() ? policy : HoldPolicy.OFF);
                    boolean unlimited =
                            lifetime.strict()
                                    && readers.stream()
                                            .allMatch(one -> one.deadLetters().isEmpty());
                    return new SchedulingLimits(
                            unlimited ? -1 : lifetime.millis(),
                            hasGroup,
                            lifetime.isSizeLimited(),
                            hasGroup && readers.stream().allMatch(lifetime::savesJobsOf));
                });
    }

    private List<ShareGroupConfig> readersOf(TopicImage topic, HoldingGroups.Lookup lookup) {
        List<Group> holders = lookup.holdersOf(topic.id());
        if (!holders.stream().allMatch(Group::isCurrent)) {
            throw new RejectedException(
                    ErrorCode.NOT_READY,
                    "The coordinator of a share group with delays is unavailable.");
        }
        return holders.stream()
                .filter(Group::delays)
                .map(group -> groups.rules(group.id()).config())
                .toList();
    }

    /**
     * Drops the state of deleted topics and ended leader epochs, and updates every topic's holders
     * config.
     */
    public void cleanUp() {
        expiring.keySet().removeIf(leader -> !leader.isLeading());
        MetadataImage image = metadata.get();
        Predicate<Replica> ended =
                replica ->
                        replica.leaderEpoch() < 0
                                || !replica.equals(Replica.of(replica.log(), image));
        compacting.keySet().removeIf(ended);
        following.keySet().removeIf(ended);
        recorder.recordAll();
    }
}
