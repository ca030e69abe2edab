package io.kq.broker.backup;

import io.kq.broker.request.RequestContext;
import io.kq.broker.request.Retries;
import io.kq.broker.request.admin.LeaderOffsets;
import io.kq.broker.request.group.GroupLists;
import io.kq.broker.request.group.GroupRequests;
import io.kq.broker.request.group.ListedGroup;
import io.kq.broker.request.group.NamedPartition;
import io.kq.broker.request.group.PartitionOffset;
import io.kq.broker.request.schema.LazyRegistry;
import io.kq.metadata.group.ConsumerGroup;
import io.kq.metadata.image.MetadataImage;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.backup.ClusterBackup;
import io.kq.protocol.backup.ClusterBackup.Group;
import io.kq.protocol.backup.ClusterBackup.Offset;
import io.kq.protocol.schema.LogPage;
import io.kq.protocol.schema.LogPosition;
import io.kq.protocol.schema.RegistryRecord;
import io.kq.runtime.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;

/** Reads the groups and schemas of the running cluster through this node's request layer. */
public final class ClusterExport implements BackupSource {

    private static final int GROUPS_AT_ONCE = 100;
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    private final Supplier<MetadataImage> image;
    private final GroupRequests groups;
    private final LazyRegistry registry;
    private final LeaderOffsets ends;
    private final Clock clock;

    private LogPosition schemasEnd = LogPosition.START;

    public ClusterExport(
            Supplier<MetadataImage> image,
            GroupRequests groups,
            LazyRegistry registry,
            LeaderOffsets ends,
            Clock clock) {
        this.ends = ends;
        this.image = image;
        this.groups = groups;
        this.registry = registry;
        this.clock = clock;
    }

    @Override
    public ClusterBackup complete(ClusterBackup metadata, List<Group> earlier)
            throws InterruptedException {
        Map<String, UUID> topicIds = new HashMap<>();
        metadata.topics().forEach(topic -> topicIds.put(topic.name(), topic.id()));
        ClusterBackup backup = metadata.withGroups(groups(topicIds, () -> earlier));
        if (Coverage.recordsLogEnds(metadata)) {
            // After the groups, so that the ends include all that was written before their commits.
            Map<TopicIdPartition, Long> logEnds =
                    await(ends.of(Coverage.uploading(metadata).toList(), image.get()));
            backup = backup.withTiers(metadata.tiers().withLogEnds(logEnds));
        }
        return backup.withSchemas(
                topicIds.containsKey(RegistryRecord.TOPIC) ? schemas() : List.of());
    }

    /** A queue whose partition does not respond keeps its position in {@code earlier}. */
    List<Group> groups(Map<String, UUID> topicIds, Supplier<List<Group>> earlier)
            throws InterruptedException {
        QueuePositions queues = new QueuePositions(Set.copyOf(topicIds.values()));
        List<Group> all = new ArrayList<>();
        String after = "";
        while (true) {
            GroupLists.Query query =
                    new GroupLists.Query(
                            after, GROUPS_AT_ONCE, EnumSet.allOf(ConsumerGroup.State.class));
            GroupLists.Page page = await(groups.lists().page(context(), Set.of(), query));
            List<CompletableFuture<Group>> reads =
                    page.groups().stream().map(group -> read(group, topicIds, queues)).toList();
            all.addAll(existing(reads));
            if (!page.more()) {
                return queues.complete(all, earlier);
            }
            after = page.lastId();
        }
    }

    List<Group> consumerGroups(List<String> ids, Map<String, UUID> topicIds)
            throws InterruptedException {
        List<Group> all = new ArrayList<>();
        for (int from = 0; from < ids.size(); from += GROUPS_AT_ONCE) {
            all.addAll(
                    existing(
                            ids.subList(from, Math.min(ids.size(), from + GROUPS_AT_ONCE)).stream()
                                    .map(id -> consumerGroup(id, topicIds))
                                    .toList()));
        }
        return all;
    }

    private static List<Group> existing(List<CompletableFuture<Group>> reads)
            throws InterruptedException {
        List<Group> found = new ArrayList<>();
        for (CompletableFuture<Group> read : reads) {
            try {
                found.add(await(read));
            } catch (RejectedException e) {
                // Deleted since it was listed.
                if (e.code() != ErrorCode.GROUP_NOT_FOUND) {
                    throw e;
                }
            }
        }
        return found;
    }

    private CompletableFuture<Group> read(
            ListedGroup group, Map<String, UUID> topicIds, QueuePositions queues) {
        String id = group.id();
        if (group.type().equals(ListedGroup.SHARE)) {
            return groups.share()
                    .offsets()
                    .positions(context(), id)
                    .thenApply(positions -> queues.add(id, positions));
        }
        return consumerGroup(id, topicIds);
    }

    private CompletableFuture<Group> consumerGroup(String id, Map<String, UUID> topicIds) {
        return groups.admin()
                .describe(context(), id)
                .thenApply(described -> new Group(id, offsets(described.offsets(), topicIds)));
    }

    private static Map<TopicIdPartition, Offset> offsets(
            List<PartitionOffset> committed, Map<String, UUID> topicIds) {
        Map<TopicIdPartition, Offset> offsets = new HashMap<>();
        for (PartitionOffset at : committed) {
            resolve(at.partition(), at.topicId(), topicIds)
                    .ifPresent(partition ->
                            offsets.put(
                                    partition,
                                    new Offset(
                                            at.offset(),
                                            at.leaderEpoch(),
                                            at.metadata(),
                                            at.committedAtMillis(),
                                            at.author().text())));
        }
        return offsets;
    }

    /** Empty if the topic was created, or recreated, after the backup's metadata was taken. */
    private static Optional<TopicIdPartition> resolve(
            NamedPartition partition, Optional<UUID> topicId, Map<String, UUID> topicIds) {
        return Optional.ofNullable(topicIds.get(partition.topic()))
                .filter(id -> topicId.orElse(id).equals(id))
                .map(id -> new TopicIdPartition(id, partition.partition()));
    }

    List<RegistryRecord> schemas() throws InterruptedException {
        Map<String, RegistryRecord> byKey = new LinkedHashMap<>();
        LogPosition from = LogPosition.START;
        while (true) {
            LogPage page = await(registry.get().readLog(context(), from));
            if (page.restarted()) {
                byKey.clear();
            }
            page.records().forEach(record -> byKey.put(record.key(), record));
            from = page.next();
            if (page.complete()) {
                schemasEnd = from;
                return List.copyOf(byKey.values());
            }
        }
    }

    @Override
    public boolean hasNewSchemas() throws InterruptedException {
        return image.get().topic(RegistryRecord.TOPIC).isPresent()
                && !await(registry.get().readLog(context(), schemasEnd)).records().isEmpty();
    }

    private RequestContext context() {
        return RequestContext.internal("backup", clock).withTimeout(TIMEOUT);
    }

    static <T> T await(CompletableFuture<T> reply) throws InterruptedException {
        try {
            return reply.get();
        } catch (ExecutionException e) {
            throw Retries.rejection(Objects.requireNonNull(e.getCause()))
                    .orElseThrow(() -> new IllegalStateException(e));
        }
    }
}
