package io.kq.broker.restore;

import io.kq.broker.partition.files.SeenMetadata;
import io.kq.broker.partition.files.SeenMetadataFile;
import io.kq.protocol.backup.ClusterBackup;
import io.kq.protocol.backup.ClusterBackup.Topic;
import io.kq.protocol.config.JobHolders;
import io.kq.protocol.config.TopicConfig;
import java.io.IOException;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * The share groups that hold jobs on a stopped node's disks, but not in the backup. A record that
 * only its group's delay makes a job shows nothing of that itself, so the restored cluster would
 * let it expire. The node records these holds when it starts, because the one that bootstraps the
 * cluster may not have the topic. Blocking.
 *
 * @param holders the holders configs by topic
 * @param notes for the operator
 */
record NewerHolds(List<SeenMetadataFile> files, Map<UUID, String> holders, List<String> notes) {

    static final NewerHolds NONE = new NewerHolds(List.of(), Map.of(), List.of());

    static NewerHolds find(StoppedNode node, ClusterBackup backup) {
        List<SeenMetadataFile> files =
                node.directories().stream()
                        .map(directory -> new SeenMetadataFile(directory, backup.clusterId()))
                        .toList();
        Map<UUID, String> seen =
                files.stream()
                        .flatMap(file -> file.read().stream())
                        .max(Comparator.comparingLong(SeenMetadata::sequence))
                        .map(SeenMetadata::holders)
                        .orElse(Map.of());
        NewerHolds found = new NewerHolds(files, new HashMap<>(), new ArrayList<>());
        for (Topic topic : backup.topics()) {
            String newer = seen.getOrDefault(topic.id(), "");
            List<String> missing = new ArrayList<>(JobHolders.groupsOf(newer));
            missing.removeAll(
                    JobHolders.groupsOf(TopicConfig.SHARE_RETENTION_HOLDERS.text(topic.configs())));
            for (String group : missing) {
                found.holders.put(topic.id(), newer);
                found.notes.add(
                        "  keeps the jobs of share group '"
                                + group
                                + "' in topic '"
                                + topic.name()
                                + "': set its delay again, and reset its offsets if the backup"
                                + " lacks them");
            }
        }
        return found;
    }

    void describe(PrintStream out) {
        notes.forEach(out::println);
    }

    /** Stores them in each directory, because the node can start without some. */
    void keep() {
        if (holders.isEmpty()) {
            return;
        }
        try {
            for (SeenMetadataFile file : files) {
                file.addLostHolds(holders);
            }
        } catch (IOException e) {
            throw ClusterRestore.unusable(e);
        }
    }
}
