package io.kq.metadata.coordinator;

import io.kq.metadata.coordinator.ShardOperation.Decided;
import io.kq.metadata.group.ClassicGroup;
import io.kq.metadata.shard.GroupEviction;
import io.kq.metadata.shard.GroupImage;
import io.kq.metadata.shard.ShardImage;
import io.kq.metadata.shard.ShardRecord.OffsetsRemoved;
import io.kq.protocol.TopicIdPartition;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes groups that have no members, once {@code offsets.retention} has passed or when the shard
 * is near a limit (rule 14). It also deletes the expired offsets of topics that a group no longer
 * consumes. Each deletion checks its condition again when it runs. Loop thread only.
 */
record GroupExpiry(CoordinatorPorts ports, OperationQueue queue) {

    private static final Logger LOG = LoggerFactory.getLogger(GroupExpiry.class);

    /**
     * The retention of an empty classic group that has no offsets. Kafka applications that use a
     * random group id and never commit rely on the broker to remove the group; otherwise they would
     * fill the shard.
     */
    private static final Duration RETENTION_WITHOUT_OFFSETS = Duration.ofMinutes(10);

    private static final int DELETED_PER_SWEEP_MAX = 10_000;

    void sweep(ShardImage image) {
        long nowMillis = ports.clock().epochMillis();
        List<GroupImage> expired =
                image.groups().values().stream()
                        .filter(group -> isExpired(group, nowMillis))
                        .limit(DELETED_PER_SWEEP_MAX)
                        .toList();
        expired.forEach(this::expire);
        ShardLimits limits = ports.decisions().limits();
        if (limits.expiresUnsubscribed().getAsBoolean()) {
            ports.offsetsRetention()
                    .ifPresent(retention ->
                            expireOffsets(image.without(expired), retention, nowMillis));
        }
        if (limits.evictsGroups().getAsBoolean()) {
            evict(image.without(expired), limits, nowMillis);
        }
    }

    private void expireOffsets(ShardImage image, Duration retention, long nowMillis) {
        image.groups().values().stream()
                .filter(group -> !expiredOffsets(group, retention, nowMillis).isEmpty())
                .limit(DELETED_PER_SWEEP_MAX)
                .forEach(group -> removeExpiredOffsets(group.group().id(), retention));
    }

    private Set<TopicIdPartition> expiredOffsets(
            GroupImage group, Duration retention, long nowMillis) {
        return UnsubscribedOffsets.expired(group, ports.decisions().topics(), retention, nowMillis);
    }

    private void removeExpiredOffsets(String groupId, Duration retention) {
        ShardOperation<Integer> removal =
                (image, nowMillis) -> {
                    Set<TopicIdPartition> expired =
                            expiredOffsets(image.groupOrEmpty(groupId), retention, nowMillis);
                    return new Decided<>(
                            expired.isEmpty()
                                    ? List.of()
                                    : List.of(new OffsetsRemoved(groupId, expired)),
                            expired.size());
                };
        var _ =
                queue.run(removal)
                        .thenAccept(count ->
                                LOG.info(
                                        "Expired offsets of unsubscribed topics group={}"
                                                + " partitions={}",
                                        groupId,
                                        count));
    }

    private boolean isExpired(GroupImage group, long nowMillis) {
        return retentionOf(group).filter(time -> group.isAbandoned(time, nowMillis)).isPresent()
                && group.offsets().values().stream()
                        .allMatch(offset -> offset.keptUntilMillis() <= nowMillis);
    }

    /** How long the group is kept without members or commits; empty if there is no limit. */
    private Optional<Duration> retentionOf(GroupImage group) {
        Optional<Duration> configured = ports.offsetsRetention();
        if (group.group() instanceof ClassicGroup && group.offsets().isEmpty()) {
            return configured
                    .filter(time -> time.compareTo(RETENTION_WITHOUT_OFFSETS) < 0)
                    .or(() -> Optional.of(RETENTION_WITHOUT_OFFSETS));
        }
        return configured;
    }

    private void expire(GroupImage group) {
        String id = group.group().id();
        Duration retention = retentionOf(group).orElseThrow();
        delete(
                id,
                retention,
                () -> LOG.info("Deleted an expired group group={} retention={}", id, retention));
    }

    private void evict(ShardImage image, ShardLimits limits, long nowMillis) {
        GroupEviction.Amounts max =
                new GroupEviction.Amounts(
                        limits.limit(limits.offsets(image)),
                        limits.limit(limits.members(image)),
                        limits.groups(image).limit());
        GroupEviction.choose(image, max, nowMillis).stream()
                .limit(DELETED_PER_SWEEP_MAX)
                .forEach(id -> delete(id, GroupEviction.IDLE_MIN, () -> logEviction(id)));
    }

    private static void logEviction(String groupId) {
        LOG.info(
                "Deleted an idle group and its offsets, because its shard is near a limit and"
                        + " offsets.eviction.enable is true group={}",
                groupId);
    }

    private void delete(String groupId, Duration idleMin, Runnable onDeleted) {
        var _ =
                queue.run(ports.decisions().expire(groupId, idleMin))
                        .thenAccept(deleted -> {
                            if (deleted) {
                                onDeleted.run();
                            }
                        });
    }
}
