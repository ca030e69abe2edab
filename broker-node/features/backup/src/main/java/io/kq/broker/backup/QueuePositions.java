package io.kq.broker.backup;

import io.kq.protocol.SharePosition;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.backup.ClusterBackup.Group;
import io.kq.protocol.backup.ClusterBackup.ShareOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Collects the positions of the queues for one backup or cut. An offline partition must not stop
 * all backups, so it keeps its last known position.
 */
final class QueuePositions {
    private static final ShareOffset FIRST = ShareOffset.of(SharePosition.at(0));

    private final Set<UUID> topicIds;

    /** By group. */
    private final Map<String, Set<TopicIdPartition>> unreported = new ConcurrentHashMap<>();

    /** {@code topicIds}: those in the backup. */
    QueuePositions(Set<UUID> topicIds) {
        this.topicIds = topicIds;
    }

    /** Any thread. */
    Group add(String groupId, Map<TopicIdPartition, Optional<SharePosition>> positions) {
        Map<TopicIdPartition, ShareOffset> offsets = new HashMap<>();
        positions.forEach((partition, position) -> {
            if (topicIds.contains(partition.topicId())) {
                offsets.put(partition, position.map(ShareOffset::of).orElse(FIRST));
                if (position.isEmpty()) {
                    unreported
                            .computeIfAbsent(groupId, any -> ConcurrentHashMap.newKeySet())
                            .add(partition);
                }
            }
        });
        return Group.share(groupId, offsets);
    }

    /** {@code earlier} is asked only if a leader has not reported a position. */
    List<Group> complete(List<Group> groups, Supplier<List<Group>> earlier) {
        if (unreported.isEmpty()) {
            return groups;
        }
        Map<String, Map<TopicIdPartition, ShareOffset>> last = new HashMap<>();
        earlier.get().forEach(one -> one.shareOffsets().ifPresent(at -> last.put(one.id(), at)));
        return groups.stream()
                .map(group -> complete(group, last.getOrDefault(group.id(), Map.of())))
                .toList();
    }

    private Group complete(Group group, Map<TopicIdPartition, ShareOffset> last) {
        Set<TopicIdPartition> missing = unreported.get(group.id());
        if (missing == null) {
            return group;
        }
        Map<TopicIdPartition, ShareOffset> offsets =
                new HashMap<>(group.shareOffsets().orElseThrow());
        missing.forEach(partition -> offsets.put(partition, last.getOrDefault(partition, FIRST)));
        return Group.share(group.id(), offsets);
    }
}
