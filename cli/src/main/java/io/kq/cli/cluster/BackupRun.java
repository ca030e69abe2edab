package io.kq.cli.cluster;

import io.kq.cli.shell.Session;
import io.kq.client.admin.GroupDescription;
import io.kq.client.admin.GroupListing;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.SharePosition;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.TopicPartition;
import io.kq.protocol.backup.ClusterBackup;
import io.kq.protocol.backup.ClusterBackup.Group;
import io.kq.protocol.backup.ClusterBackup.Offset;
import io.kq.protocol.backup.ClusterBackup.ShareOffset;
import io.kq.protocol.schema.RegistryRecord;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/** Asks a cluster for all that a backup has. */
final class BackupRun {

    /** Groups that are asked for at a time. */
    private static final int GROUPS_AT_ONCE = 100;

    private BackupRun() {}

    /** Topics first: of a group's offsets those count whose topic is in the backup. */
    static ClusterBackup take(Session session) {
        ClusterBackup metadata = session.await(session.admin().exportMetadata());
        Map<String, UUID> ids = new HashMap<>();
        metadata.topics().forEach(topic -> ids.put(topic.name(), topic.id()));
        List<Group> groups = new ArrayList<>();
        List<GroupListing> all = session.await(session.admin().listGroups());
        all.stream()
                .filter(GroupListing::isShare)
                .forEach(group -> addShareGroup(session, group.group(), ids, groups));
        List<GroupListing> listed = all.stream().filter(group -> !group.isShare()).toList();
        for (int from = 0; from < listed.size(); from += GROUPS_AT_ONCE) {
            List<CompletableFuture<GroupDescription>> asked =
                    listed.subList(from, Math.min(listed.size(), from + GROUPS_AT_ONCE)).stream()
                            .map(group -> session.admin().describeGroup(group.group()))
                            .toList();
            asked.forEach(group -> add(session, group, ids, groups));
        }
        boolean hasSchemas =
                metadata.topics().stream()
                        .anyMatch(topic ->
                                topic.internal() && topic.name().equals(RegistryRecord.TOPIC));
        return metadata.withGroups(groups)
                .withSchemas(
                        hasSchemas ? session.await(session.admin().schemas().export()) : List.of());
    }

    private static void add(
            Session session,
            CompletableFuture<GroupDescription> asked,
            Map<String, UUID> ids,
            List<Group> groups) {
        try {
            GroupDescription group = session.await(asked);
            groups.add(new Group(group.listing().group(), offsets(group, ids)));
        } catch (RejectedException gone) {
            // Deleted since it was listed.
            if (gone.code() != ErrorCode.GROUP_NOT_FOUND) {
                throw gone;
            }
        }
    }

    /** Fails if a leader does not respond: without an offset the queue could skip its backlog. */
    private static void addShareGroup(
            Session session, String id, Map<String, UUID> ids, List<Group> groups) {
        Map<TopicPartition, SharePosition> positions;
        try {
            positions = session.await(session.admin().shareGroups().positions(id));
        } catch (RejectedException gone) {
            if (gone.code() == ErrorCode.GROUP_NOT_FOUND) {
                return;
            }
            throw gone;
        }
        Map<TopicIdPartition, ShareOffset> offsets = new HashMap<>();
        positions.forEach((partition, position) -> {
            UUID topicId = ids.get(partition.topic());
            if (topicId != null) {
                offsets.put(
                        new TopicIdPartition(topicId, partition.partition()),
                        ShareOffset.of(position));
            }
        });
        groups.add(Group.share(id, offsets));
    }

    private static Map<TopicIdPartition, Offset> offsets(
            GroupDescription group, Map<String, UUID> ids) {
        Map<TopicIdPartition, Offset> offsets = new HashMap<>();
        group.offsets()
                .forEach((partition, at) -> {
                    UUID id = ids.get(partition.topic());
                    if (id != null) {
                        offsets.put(
                                new TopicIdPartition(id, partition.partition()),
                                new Offset(
                                        at.offset(),
                                        at.leaderEpoch().orElse(-1),
                                        at.metadata(),
                                        at.committedAt().toEpochMilli(),
                                        at.author()));
                    }
                });
        return offsets;
    }
}
