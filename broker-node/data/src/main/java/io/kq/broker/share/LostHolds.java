package io.kq.broker.share;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.kq.broker.partition.DiskHistory;
import io.kq.broker.partition.Hold;
import io.kq.broker.partition.Holder;
import io.kq.broker.partition.PartitionLeader;
import io.kq.log.PartitionLog;
import io.kq.log.retention.RetentionPolicy;
import io.kq.metadata.decision.MetadataOperation.AlterTopicConfigs;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.TopicImage;
import io.kq.metadata.record.Capability;
import io.kq.protocol.config.JobHolders;
import io.kq.protocol.config.TopicConfig;
import io.kq.runtime.Bugs;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Records the holds again that this node's disks had seen, and that a restore of older metadata has
 * lost. Until a topic's holders config has them, this node removes none of its records. Any thread
 * may call it, and only the constructor blocks.
 */
public final class LostHolds implements Holder {

    private final DiskHistory disks;
    private final Supplier<MetadataImage> metadata;
    private final Function<AlterTopicConfigs, CompletableFuture<?>> configure;
    private final Executor disk;
    private final Map<UUID, JobHolders> lost = new ConcurrentHashMap<>();
    private final Set<UUID> writing = ConcurrentHashMap.newKeySet();
    private final Set<UUID> written = ConcurrentHashMap.newKeySet();

    /** Whether the last {@link #cleanUp} found nothing to record. */
    private volatile boolean wasSettled;

    /** {@code configure} changes a topic's configs with the node's identity. */
    public LostHolds(
            DiskHistory disks,
            Supplier<MetadataImage> metadata,
            Function<AlterTopicConfigs, CompletableFuture<?>> configure,
            Executor disk) {
        this.disks = disks;
        this.metadata = metadata;
        this.configure = configure;
        this.disk = disk;
        disks.readLostHolds()
                .forEach(
                        (id, value) -> JobHolders.parse(value).ifPresent(one -> lost.put(id, one)));
    }

    @Override
    public <E extends Exception> CompletableFuture<List<Hold>> onRetention(
            PartitionLeader leader, RetentionPolicy policy, long expiredEnd, Search<E> search) {
        return completedFuture(holdsOn(leader.topicId()));
    }

    @Override
    public List<Hold> onCompaction(PartitionLog log, long committedEnd) {
        return holdsOn(log.partition().topicId());
    }

    private List<Hold> holdsOn(UUID topicId) {
        return recordIfMissing(topicId) ? List.of(new Hold(Hold.Kind.UNCHECKED, "", 0)) : List.of();
    }

    /**
     * Forgets the holds once two rounds have found them recorded. One is not enough, because
     * another node can overwrite them with a value that it has computed just before.
     */
    public void cleanUp() {
        if (lost.isEmpty() || !canRecord(metadata.get())) {
            return;
        }
        boolean settled = true;
        for (UUID topicId : lost.keySet()) {
            settled &= !recordIfMissing(topicId);
        }
        if (settled && wasSettled) {
            lost.clear();
            var _ =
                    completedFuture(disks)
                            .thenAcceptAsync(DiskHistory::deleteLostHolds, disk)
                            .exceptionally(Bugs.orSkip("Failed to forget the recorded holds"));
        }
        wasSettled = settled;
    }

    private static boolean canRecord(MetadataImage image) {
        return image.cluster().supports(Capability.RECORDED_JOB_HOLDS);
    }

    /** Returns whether the topic lacks its hold, and then starts to record it. */
    private boolean recordIfMissing(UUID topicId) {
        JobHolders former = lost.get(topicId);
        if (former == null) {
            return false;
        }
        MetadataImage image = metadata.get();
        TopicImage topic = image.topic(topicId).orElse(null);
        // A read-only copy gets its holders only from its source.
        if (topic == null || topic.isReadOnly() || !canRecord(image)) {
            return false;
        }
        HoldPolicy policy = HoldPolicy.of(topic, image, QueueHolds.OFF);
        JobHolders stored = policy.stored().orElse(former);
        boolean givenUp =
                policy.stored().isPresent() && !policy.inherited() && !stored.released().isEmpty();
        // An earlier release cannot have meant these groups' jobs.
        if (written.contains(topicId)
                && (givenUp || policy.groups().containsAll(former.groups()))) {
            return false;
        }
        if (writing.add(topicId)) {
            Map<String, Optional<String>> change =
                    Map.of(
                            TopicConfig.SHARE_RETENTION_HOLDERS.key(),
                            Optional.of(union(former, stored).format()));
            var _ =
                    completedFuture(new AlterTopicConfigs(topic.name(), change, false))
                            .thenCompose(
                                    one -> configure.apply(one).thenRun(() -> written.add(topicId)))
                            .exceptionally(Bugs.orSkip("Failed to record the holds on jobs"))
                            .thenRun(() -> writing.remove(topicId));
        }
        return true;
    }

    /** Has no releases, like any copy: the restored log may have reused their offsets. */
    private static JobHolders union(JobHolders former, JobHolders stored) {
        Map<Integer, Long> skipped = new HashMap<>(former.skipped());
        stored.skipped().forEach((partition, end) -> skipped.merge(partition, end, Math::max));
        return new JobHolders(
                JobHolders.LOST_ORIGIN,
                Math.max(former.holdMillis(), stored.holdMillis()),
                Stream.concat(former.groups().stream(), stored.groups().stream()).toList(),
                Map.of(),
                skipped,
                former.strict() || stored.strict(),
                true);
    }
}
