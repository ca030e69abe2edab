package io.kq.metadata.restore;

import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.raft.RaftDisk;
import io.kq.metadata.shard.GroupImage;
import io.kq.metadata.shard.ShardImage;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.backup.ClusterBackup;
import io.kq.protocol.backup.ClusterBackup.Group;
import io.kq.protocol.backup.ClusterBackup.Offset;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A backup of what one voter has on its disk: for a cluster whose other voters are lost. It may
 * have changes that were never agreed on, and lack the last ones that were.
 */
public final class DiskBackup {

    private DiskBackup() {}

    /**
     * Reads snapshots and logs. Blocking.
     *
     * @param raftDirectory of a voter that does not run
     * @throws IOException there is no metadata, or it cannot be read
     */
    public static ClusterBackup take(Path raftDirectory, String clusterId, long nowMillis)
            throws IOException {
        MetadataImage metadata = RaftDisk.metadata(raftDirectory, clusterId);
        List<Group> groups = new ArrayList<>();
        for (int shard = 0; shard < metadata.cluster().coordinationShardCount(); shard++) {
            groups.addAll(groups(RaftDisk.shard(raftDirectory, clusterId, shard)));
        }
        return MetadataBackup.of(metadata, nowMillis).withGroups(groups);
    }

    /** The groups of a coordination shard. */
    static List<Group> groups(ShardImage image) {
        return image.groups().values().stream()
                .map(known ->
                        known.ifShare()
                                .map(ShareGroupBackup::of)
                                .orElseGet(() -> new Group(known.group().id(), offsets(known))))
                .toList();
    }

    private static Map<TopicIdPartition, Offset> offsets(GroupImage group) {
        Map<TopicIdPartition, Offset> offsets = new HashMap<>();
        group.offsets()
                .forEach((partition, at) ->
                        offsets.put(
                                partition,
                                new Offset(
                                        at.offset(),
                                        at.leaderEpoch(),
                                        at.metadata(),
                                        at.atMillis(),
                                        at.author().text())));
        return offsets;
    }
}
