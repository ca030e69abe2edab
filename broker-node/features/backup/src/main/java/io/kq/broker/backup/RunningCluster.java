package io.kq.broker.backup;

import io.kq.broker.request.RequestContext;
import io.kq.broker.request.admin.LeaderOffsets;
import io.kq.broker.request.transaction.TransactionRouter;
import io.kq.log.remote.ObjectStoreException;
import io.kq.metadata.completion.CutStep;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.TopicImage;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.TopicPartition;
import io.kq.protocol.backup.ClusterBackup.Group;
import io.kq.protocol.schema.RegistryRecord;
import io.kq.runtime.Clock;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The {@link CutSource} over this node's request layer. */
public record RunningCluster(
        Supplier<MetadataImage> images,
        ClusterExport export,
        StoredBackups backups,
        TransactionRouter coordinators,
        LeaderOffsets starts,
        LeaderOffsets ends,
        RecordKeys keys,
        Clock clock)
        implements CutSource {

    private static final Duration TIMEOUT = Duration.ofSeconds(6);

    /** Reads one batch at a partition's leader. */
    @FunctionalInterface
    public interface RecordKeys {
        CompletableFuture<FirstKey> read(int leaderId, TopicPartition partition, long offset);
    }

    /** The key of a batch's first record, which a marker lacks, and the offset after the batch. */
    public record FirstKey(Optional<RecordKey> key, long nextOffset) {}

    @Override
    public MetadataImage image() {
        return images.get();
    }

    @Override
    public Set<String> coordinate(CutStep step) throws InterruptedException {
        RequestContext context = RequestContext.internal("backup", clock).withTimeout(TIMEOUT);
        List<CompletableFuture<Set<String>>> replies =
                IntStream.range(0, image().cluster().coordinationShardCount())
                        .mapToObj(shard ->
                                CompletableFuture.completedFuture(step)
                                        .thenCompose(
                                                same -> coordinators.cut(context, shard, same)))
                        .toList();
        Set<String> groups = new HashSet<>();
        for (CompletableFuture<Set<String>> reply : replies) {
            groups.addAll(ClusterExport.await(reply));
        }
        return groups;
    }

    @Override
    public List<Group> groups() throws InterruptedException {
        return export.groups(topicIds(), this::backedUpGroups);
    }

    /** From the store, because another node may have been the controller until now. */
    private List<Group> backedUpGroups() {
        try {
            return backups.newestGroupsOf(image().cluster().id());
        } catch (ObjectStoreException e) {
            throw new RejectedException(
                    ErrorCode.STORAGE_FAULT,
                    "the last positions of an unavailable queue cannot be read: " + e.getMessage());
        }
    }

    @Override
    public List<Group> consumerGroups(Set<String> ids) throws InterruptedException {
        return ids.isEmpty() ? List.of() : export.consumerGroups(List.copyOf(ids), topicIds());
    }

    private Map<String, UUID> topicIds() {
        return image().topics().values().stream()
                .collect(Collectors.toMap(TopicImage::name, TopicImage::id));
    }

    @Override
    public Map<TopicIdPartition, Long> logStarts(List<TopicIdPartition> partitions)
            throws InterruptedException {
        return ClusterExport.await(starts.of(partitions, image()));
    }

    @Override
    public Map<TopicIdPartition, Long> logEnds(List<TopicIdPartition> partitions)
            throws InterruptedException {
        return ClusterExport.await(ends.of(partitions, image()));
    }

    @Override
    public Optional<RecordKey> firstKey(TopicIdPartition id, long offset, long endOffset)
            throws InterruptedException {
        TopicImage topic = image().topic(id.topicId()).orElseThrow(RunningCluster::unreadable);
        TopicPartition name = new TopicPartition(topic.name(), id.partition());
        int leaderId = image().partition(id).orElseThrow(RunningCluster::unreadable).leader();
        long next = offset;
        while (next < endOffset) {
            FirstKey first = ClusterExport.await(keys.read(leaderId, name, next));
            if (first.key().isPresent()) {
                return first.key();
            }
            if (first.nextOffset() <= next) {
                throw unreadable();
            }
            next = first.nextOffset();
        }
        return Optional.empty();
    }

    private static RejectedException unreadable() {
        return new RejectedException(
                ErrorCode.NO_LEADER, "the newest records of a compacted topic cannot be read");
    }

    @Override
    public List<RegistryRecord> schemas() throws InterruptedException {
        return image().topic(RegistryRecord.TOPIC).isPresent() ? export.schemas() : List.of();
    }
}
