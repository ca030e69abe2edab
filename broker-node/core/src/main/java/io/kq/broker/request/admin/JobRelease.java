package io.kq.broker.request.admin;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.CompletableFuture.completedFuture;

import io.kq.broker.request.RequestContext;
import io.kq.broker.request.group.GroupAdmin;
import io.kq.broker.share.Failures;
import io.kq.broker.share.HoldPolicy;
import io.kq.metadata.MetadataSource;
import io.kq.metadata.decision.MetadataOperation.AlterTopicConfigs;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.TopicImage;
import io.kq.metadata.record.Capability;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.config.JobHolders;
import io.kq.protocol.config.TopicConfig;
import io.kq.runtime.Bugs;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Releases the hold on a topic's jobs, so that retention and compaction may delete them. A job is a
 * record that a share group with delivery delays has not finished, or a scheduled record that no
 * group reads yet. Operators release jobs by deleting a group or its offsets, or through the topic
 * config {@code share.retention.holders}.
 *
 * <p>A release stores the partitions' high watermarks before it responds, so it does not cover jobs
 * that are produced later. If that fails, the jobs stay held. Any thread may call it, and it never
 * blocks.
 */
public final class JobRelease implements GroupAdmin.Holds {

    private static final Logger LOG = LoggerFactory.getLogger(JobRelease.class);
    private static final String KEY = TopicConfig.SHARE_RETENTION_HOLDERS.key();

    /** Kafka's protocol cannot describe a value of more than 32,767 bytes. */
    private static final int VALUE_CHARS_MAX = 30_000;

    private static final Duration RECORDING_WAIT = Duration.ofSeconds(5);

    private final MetadataSource metadata;
    private final MetadataChanges changes;
    private final TopicCatalog catalog;
    private final LeaderOffsets ends;
    private volatile Function<String, CompletableFuture<Void>> recorder =
            groupId -> completedFuture(null);

    JobRelease(
            MetadataSource metadata,
            MetadataChanges changes,
            TopicCatalog catalog,
            LeaderOffsets ends) {
        this.metadata = metadata;
        this.changes = changes;
        this.catalog = catalog;
        this.ends = ends;
    }

    /**
     * Sets the function that adds a share group with delays to the holders config of its topics.
     */
    public void useRecorder(Function<String, CompletableFuture<Void>> holdRecorder) {
        recorder = holdRecorder;
    }

    /**
     * Adds the group to the holders config of its topics. Call it before the group's delay changes,
     * because once the delay is removed nothing else shows that the group has jobs.
     */
    CompletableFuture<Void> record(String groupId) {
        return recorder.apply(groupId);
    }

    @Override
    public CompletableFuture<Void> onNewJobs(RequestContext context, String groupId) {
        // Restores and mirrors copy the holders config, and a forwarding node records it itself.
        if (context.isTrusted() || context.isForwarded()) {
            return completedFuture(null);
        }
        // The client must learn in time that its change has been made.
        long waitMillis = context.timeLeft(RECORDING_WAIT.multipliedBy(2)).toMillis() / 2;
        return record(groupId)
                .exceptionally(Bugs.orSkip("Failed to record the holds on jobs"))
                .completeOnTimeout(null, waitMillis, TimeUnit.MILLISECONDS);
    }

    /**
     * Rewrites a client's changes of a topic's configs. For the holders config, the value {@link
     * JobHolders#RELEASED} becomes a release at the current high watermarks. Any other value is
     * ignored, because tools write back values that they have read earlier or from another topic.
     */
    CompletableFuture<Map<String, Optional<String>>> translate(
            RequestContext context, String topic, Map<String, Optional<String>> requested) {
        if (context.isTrusted() || !requested.containsKey(KEY)) {
            return completedFuture(requested);
        }
        Map<String, Optional<String>> values = new TreeMap<>(requested);
        Optional<String> value =
                requireNonNull(values.remove(KEY))
                        .map(TopicConfig.SHARE_RETENTION_HOLDERS::normalize);
        if (!value.equals(Optional.of(JobHolders.RELEASED))) {
            return completedFuture(values);
        }
        Capability.RECORDED_JOB_HOLDS.require(metadata.image().cluster().metadataVersion(), KEY);
        return catalog.fromController(context, topic, MetadataChanges.TIMEOUT)
                .thenCompose(found -> released(found, id -> true))
                .thenApply(released -> {
                    released.ifPresent(text -> values.put(KEY, released));
                    return values;
                });
    }

    @Override
    public <T> CompletableFuture<T> releaseWith(
            RequestContext context,
            String groupId,
            Predicate<String> topics,
            Supplier<CompletableFuture<T>> deletion) {
        if (context.isTrusted() || context.isForwarded()) {
            return deletion.get();
        }
        return record(groupId)
                .handle((recorded, failure) -> heldBy(groupId, topics))
                .thenCompose(held ->
                        deletion.get()
                                .thenCompose(result ->
                                        releaseAll(context, held, groupId)
                                                .thenApply(done -> result)));
    }

    private CompletableFuture<Void> releaseAll(
            RequestContext context, List<TopicImage> topics, String groupId) {
        return CompletableFuture.allOf(
                topics.stream()
                        .map(topic -> release(context, topic, groupId))
                        .toArray(CompletableFuture[]::new));
    }

    /**
     * Returns the writable topics that list the group as a holder. Read-only mirrored topics are
     * skipped, because they take their holders from the source cluster.
     */
    private List<TopicImage> heldBy(String groupId, Predicate<String> topics) {
        return metadata.image().topics().values().stream()
                .filter(topic -> !topic.isReadOnly() && topics.test(topic.name()))
                .filter(topic ->
                        holders(topic).filter(all -> all.groups().contains(groupId)).isPresent())
                .toList();
    }

    private CompletableFuture<Void> release(
            RequestContext context, TopicImage topic, String groupId) {
        RequestContext self = context.asInternal("share groups");
        return without(groupId, topic)
                .thenCompose(value ->
                        changes.submit(
                                self,
                                changes.newRequestId(),
                                new AlterTopicConfigs(topic.name(), Map.of(KEY, value), false)))
                .handle((applied, failure) -> {
                    if (failure != null) {
                        LOG.warn(
                                "Failed to give up the jobs of a share group, keeping them"
                                        + " as unclaimed topic={} group={} reason={}",
                                topic.name(),
                                groupId,
                                Failures.rejection(failure).getMessage());
                    }
                    return null;
                });
    }

    /**
     * Returns the holders config after a group's deletion. A copy that still waits for each other
     * group of its original releases no jobs, because they are those groups' too.
     */
    private CompletableFuture<Optional<String>> without(String groupId, TopicImage topic) {
        JobHolders before = holders(topic).orElseThrow();
        List<String> others = before.groups().stream().filter(id -> !id.equals(groupId)).toList();
        boolean inherited = !before.origin().equals(HoldPolicy.origin(topic, metadata.image()));
        return inherited && HoldPolicy.awaitsEachGroup(topic, before) && !others.isEmpty()
                ? completedFuture(Optional.of(before.withGroups(others).format()))
                : released(topic, others::contains);
    }

    private static Optional<JobHolders> holders(TopicImage topic) {
        return JobHolders.parse(HoldPolicy.storedText(topic));
    }

    /**
     * Returns the holders config that releases the topic's current jobs, or empty if the topic has
     * no holders config.
     */
    private CompletableFuture<Optional<String>> released(
            TopicImage topic, Predicate<String> remainingGroups) {
        JobHolders before = holders(topic).orElse(null);
        if (before == null) {
            return completedFuture(Optional.empty());
        }
        MetadataImage image = metadata.image();
        List<TopicIdPartition> ids =
                IntStream.range(0, topic.partitions().size())
                        .mapToObj(index -> new TopicIdPartition(topic.id(), index))
                        .toList();
        String origin = HoldPolicy.origin(topic, image);
        // A restored or mirrored topic drops the groups that were recorded for its original.
        List<String> groups =
                origin.equals(before.origin())
                        ? before.groups().stream().filter(remainingGroups).toList()
                        : List.of();
        return ends.of(ids, image)
                .thenApply(offsets -> releases(ids, offsets, image, topic.name()))
                .thenApply(at ->
                        new JobHolders(
                                        origin,
                                        before.holdMillis(),
                                        groups,
                                        at,
                                        before.skipped(),
                                        before.strict(),
                                        before.copied() || !origin.equals(before.origin()))
                                .format())
                .thenApply(value -> Optional.of(requireShort(value, topic.name())));
    }

    private static Map<Integer, JobHolders.Release> releases(
            List<TopicIdPartition> ids,
            Map<TopicIdPartition, Long> offsets,
            MetadataImage image,
            String topic) {
        Map<Integer, JobHolders.Release> releases = new HashMap<>();
        for (TopicIdPartition id : ids) {
            Long offset = offsets.get(id);
            if (offset == null) {
                throw new RejectedException(
                        ErrorCode.NOT_READY,
                        "The jobs of topic '"
                                + topic
                                + "' cannot be given up while partition "
                                + id.partition()
                                + " has no leader that responds.");
            }
            if (offset > 0) {
                int epoch = image.partition(id).orElseThrow().leaderEpoch();
                releases.put(id.partition(), new JobHolders.Release(offset, epoch));
            }
        }
        return releases;
    }

    private static String requireShort(String value, String topic) {
        if (value.length() > VALUE_CHARS_MAX) {
            throw new RejectedException(
                    ErrorCode.LIMIT_EXCEEDED,
                    "The offsets of topic '"
                            + topic
                            + "' exceed the "
                            + VALUE_CHARS_MAX
                            + " characters of "
                            + KEY
                            + ". Set share.retention.hold.ms=-1 until retention has deleted the"
                            + " jobs.");
        }
        return value;
    }
}
