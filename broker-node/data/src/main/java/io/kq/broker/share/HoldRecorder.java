package io.kq.broker.share;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.kq.broker.partition.PartitionLeader;
import io.kq.broker.share.HoldingGroups.Group;
import io.kq.broker.share.HoldingGroups.Lookup;
import io.kq.broker.share.HoldingGroups.Readers;
import io.kq.metadata.decision.MetadataOperation.AlterTopicConfigs;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.TopicImage;
import io.kq.metadata.record.Capability;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.config.JobHolders;
import io.kq.protocol.config.TopicConfig;
import io.kq.runtime.Bugs;
import io.kq.runtime.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Maintains the topic config {@code share.retention.holders} ({@link JobHolders}). It records that
 * a topic has jobs, which are records awaiting delayed delivery, and which share groups hold them
 * against retention. Every node writes it, and all compute the same value, so the next round
 * corrects a write that failed or was overwritten. Any thread may call it, and it never blocks.
 */
final class HoldRecorder {

    private final HoldingGroups groups;
    private final QueueHolds.Directory directory;
    private final Supplier<MetadataImage> metadata;
    private final LongSupplier setting;
    private final Clock clock;

    /**
     * The topics in which this node has seen a scheduled job, until their holders config shows
     * that.
     */
    private final Set<UUID> unrecorded = ConcurrentHashMap.newKeySet();

    /** The groups for which each leader has completed {@link #recordEarlierSkips}. */
    private final Map<PartitionLeader, List<String>> skipsRecorded = new ConcurrentHashMap<>();

    HoldRecorder(
            HoldingGroups groups,
            QueueHolds.Directory directory,
            Supplier<MetadataImage> metadata,
            LongSupplier setting,
            Clock clock) {
        this.groups = groups;
        this.directory = directory;
        this.metadata = metadata;
        this.setting = setting;
        this.clock = clock;
    }

    /** Whether the topic is known to have jobs. */
    boolean hasJobs(TopicImage topic) {
        return JobHolders.isHeld(HoldPolicy.storedText(topic)) || unrecorded.contains(topic.id());
    }

    void onScheduledJob(TopicImage topic) {
        if (!hasJobs(topic) && unrecorded.add(topic.id())) {
            recordAll();
        }
    }

    /**
     * Records that the topic has jobs. Completes when this node's own metadata shows it, because
     * its retention and compaction rely on that.
     */
    CompletableFuture<Void> recordJob(UUID topicId) {
        return groups.find()
                .thenCompose(lookup -> store(topicId, lookup, true))
                .thenRun(() -> requireRecorded(topicId));
    }

    private void requireRecorded(UUID topicId) {
        if (metadata.get()
                .topic(topicId)
                .map(HoldPolicy::storedText)
                .filter(JobHolders::isHeld)
                .isEmpty()) {
            throw new RejectedException(
                    ErrorCode.NOT_READY, "The leader's metadata does not show it yet.");
        }
    }

    /** Completes when the topic records that a group has skipped the jobs before an offset. */
    CompletableFuture<?> recordSkip(TopicImage topic, int partition, long endOffset) {
        Map<String, Optional<String>> change =
                Map.of(
                        TopicConfig.SHARE_RETENTION_HOLDERS.key(),
                        Optional.of(JobHolders.skip(partition, endOffset)));
        // The controller adds a skip only to a stored value.
        CompletableFuture<Void> held =
                JobHolders.isHeld(HoldPolicy.storedText(topic))
                        ? completedFuture(null)
                        : recordJob(topic.id());
        return held.thenCompose(
                stored -> directory.configure(new AlterTopicConfigs(topic.name(), change, false)));
    }

    /** Like {@link #recordSkip}, without a result. */
    void recordSkipInBackground(TopicImage topic, int partition, long endOffset) {
        inBackground(recordSkip(topic, partition, endOffset).thenRun(() -> {}));
    }

    /**
     * Records, in the background, what a partition's groups skipped while its policy was not
     * strict. Only their snapshots show that, and a restore or mirror does not copy those. It does
     * not wait for a strict policy, because a copy can have one first.
     */
    void recordEarlierSkips(TopicImage topic, HoldPolicy policy, PartitionLeader leader) {
        if (!topic.isReadOnly()
                && !policy.groups().equals(skipsRecorded.getOrDefault(leader, List.of()))) {
            inBackground(
                    groups.readersOf(leader.log().partition(), policy.asStrict())
                            .thenCompose(readers -> recordSkipOf(readers, topic, policy, leader)));
        }
    }

    private CompletableFuture<Void> recordSkipOf(
            Readers readers, TopicImage topic, HoldPolicy policy, PartitionLeader leader) {
        long end = readers.claimedFrom();
        if (end == Long.MAX_VALUE || !readers.groups().stream().allMatch(Group::isCurrent)) {
            return completedFuture(null);
        }
        int partition = leader.partition().partition();
        long releasedEnd = policy.releasedEnd(topic, partition, epoch -> Long.MAX_VALUE);
        long knownEnd = Math.max(policy.skippedEnd(partition), releasedEnd);
        CompletableFuture<?> recorded =
                end > Math.max(knownEnd, leader.reads().logStartOffset())
                        ? recordSkip(topic, partition, end)
                        : completedFuture(null);
        return recorded.thenRun(() -> skipsRecorded.put(leader, policy.groups()));
    }

    void recordAll() {
        skipsRecorded.keySet().removeIf(leader -> !leader.isLeading());
        inBackground(groups.find().thenCompose(this::store));
    }

    /** Like {@link #recordAll}, for one topic. */
    void recordInBackground(UUID topicId) {
        inBackground(groups.find().thenAccept(lookup -> update(topicId, lookup)));
    }

    /** Updates one topic's holders in the background, from a lookup that the caller has made. */
    void update(UUID topicId, Lookup lookup) {
        inBackground(
                completedFuture(topicId)
                        .thenCompose(id -> store(id, lookup, unrecorded.contains(id))));
    }

    private static void inBackground(CompletableFuture<Void> write) {
        var _ = write.exceptionally(Bugs.orSkip("Failed to record the holds on jobs"));
    }

    /**
     * Completes when the group is in the holders config of its topics. Does nothing if the group
     * sets no delay.
     */
    CompletableFuture<Void> record(String groupId) {
        if (!isSupported(metadata.get()) || !groups.delaying().contains(groupId)) {
            return completedFuture(null);
        }
        return groups.find()
                .thenCompose(lookup -> {
                    if (lookup.groups().stream()
                            .anyMatch(one -> one.id().equals(groupId) && !one.isCurrent())) {
                        throw new RejectedException(
                                ErrorCode.NOT_READY,
                                "The delay of share group '"
                                        + groupId
                                        + "' cannot be changed while its coordinator is"
                                        + " unavailable, because its topics must first"
                                        + " record its scheduled jobs.");
                    }
                    return store(lookup);
                });
    }

    private static boolean isSupported(MetadataImage image) {
        return image.cluster().supports(Capability.RECORDED_JOB_HOLDS);
    }

    private CompletableFuture<Void> store(Lookup lookup) {
        MetadataImage latest = metadata.get();
        unrecorded.removeIf(id ->
                latest.topic(id).map(HoldPolicy::storedText).map(JobHolders::isHeld).orElse(true));
        return CompletableFuture.allOf(
                lookup.image().topics().values().stream()
                        .map(topic -> store(topic.id(), lookup, unrecorded.contains(topic.id())))
                        .toArray(CompletableFuture[]::new));
    }

    private CompletableFuture<Void> store(UUID topicId, Lookup lookup, boolean scheduled) {
        TopicImage topic = lookup.image().topic(topicId).orElse(null);
        // Do not overwrite a value that was stored during the lookup: it may be based on newer
        // responses from the coordinators.
        Optional<String> latest = metadata.get().topic(topicId).map(HoldPolicy::storedText);
        if (topic == null
                || !isSupported(lookup.image())
                || !latest.equals(Optional.of(HoldPolicy.storedText(topic)))) {
            return completedFuture(null);
        }
        Map<String, Optional<String>> changes =
                changes(topic, lookup, scheduled, setting.getAsLong(), clock.epochMillis());
        return changes.isEmpty()
                ? completedFuture(null)
                : directory
                        .configure(new AlterTopicConfigs(topic.name(), changes, false))
                        .thenRun(() -> {});
    }

    /**
     * Returns the config changes that bring the topic's holders up to date, which may be none.
     * Pure.
     *
     * @param scheduled whether a scheduled job was seen that the holders config does not show yet
     */
    static Map<String, Optional<String>> changes(
            TopicImage topic, Lookup lookup, boolean scheduled, long setting, long nowMillis) {
        HoldPolicy policy = HoldPolicy.of(topic, lookup.image(), setting);
        // With its hold off, a topic still records its first job, because the hold can be turned on
        // later. A read-only mirrored topic takes its holders from the source cluster.
        boolean firstJob = scheduled && policy.stored().isEmpty();
        if ((policy.millis() == QueueHolds.OFF && !firstJob) || topic.isReadOnly()) {
            return Map.of();
        }
        List<Group> holders =
                lookup.holdersOf(topic.id()).stream()
                        .filter(group -> group.isCurrent() || policy.groups().contains(group.id()))
                        .toList();
        List<Group> confirmed = holders.stream().filter(Group::isCurrent).toList();
        if (policy.awaitsGroups(topic, lookup.image(), confirmed, nowMillis)) {
            List<String> all =
                    Stream.concat(
                                    policy.groups().stream(),
                                    policy.arrived(topic, confirmed).stream())
                            .toList();
            return changeTo(policy.stored().orElseThrow().withGroups(all), topic);
        }
        if (confirmed.isEmpty()
                && (!holders.isEmpty() || (!scheduled && policy.stored().isEmpty()))) {
            return Map.of();
        }

        // The recorded hold time never decreases. Otherwise nodes with different settings would
        // keep overwriting each other.
        long holdMillis =
                Math.max(
                        policy.millis(),
                        policy.stored().map(JobHolders::holdMillis).orElse(QueueHolds.OFF));
        return changeTo(
                new JobHolders(
                        HoldPolicy.origin(topic, lookup.image()),
                        holdMillis,
                        holders.stream().map(Group::id).toList(),
                        policy.stored()
                                .filter(any -> !policy.inherited())
                                .map(JobHolders::released)
                                .orElse(Map.of()),
                        policy.stored().map(JobHolders::skipped).orElse(Map.of()),
                        policy.strict(),
                        policy.inherited()
                                || policy.stored().filter(JobHolders::copied).isPresent()),
                topic);
    }

    private static Map<String, Optional<String>> changeTo(JobHolders holders, TopicImage topic) {
        String value = holders.format();
        return value.equals(HoldPolicy.storedText(topic))
                ? Map.of()
                : Map.of(TopicConfig.SHARE_RETENTION_HOLDERS.key(), Optional.of(value));
    }
}
