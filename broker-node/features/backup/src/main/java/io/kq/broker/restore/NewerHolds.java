package io.kq.broker.restore;

import io.kq.broker.config.StartRefusedException;
import io.kq.broker.partition.files.SeenMetadataFile;
import io.kq.broker.share.QueueHolds;
import io.kq.metadata.record.Capability;
import io.kq.protocol.backup.ClusterBackup;
import io.kq.protocol.backup.ClusterBackup.Topic;
import io.kq.protocol.config.JobHolders;
import io.kq.protocol.config.TopicConfig;
import java.io.IOException;
import java.io.PrintStream;
import java.util.ArrayList;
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

    static NewerHolds find(StoppedNode node, ClusterBackup backup, String restoredClusterId) {
        List<SeenMetadataFile> before = filesOf(node, backup.clusterId());
        List<SeenMetadataFile> after = filesOf(node, restoredClusterId);
        Map<UUID, String> seen = new HashMap<>();
        NewerHolds found = new NewerHolds(after, new HashMap<>(), new ArrayList<>());
        try {
            seen.putAll(SeenMetadataFile.readHolds(before));
            // The backup's cluster may itself be a restored one that has yet to record these.
            seen.putAll(SeenMetadataFile.readLostHolds(before));
            // An interrupted run of this restore has kept these.
            found.holders.putAll(SeenMetadataFile.readLostHolds(after));
        } catch (IOException e) {
            throw StartRefusedException.unreadableHolds(e);
        }
        for (Topic topic : backup.topics()) {
            found.add(topic, seen.getOrDefault(topic.id(), ""), canHold(backup, topic));
        }
        return found;
    }

    private static List<SeenMetadataFile> filesOf(StoppedNode node, String clusterId) {
        return node.directories().stream()
                .map(directory -> new SeenMetadataFile(directory, clusterId))
                .toList();
    }

    private static boolean canHold(ClusterBackup backup, Topic topic) {
        return Capability.RECORDED_JOB_HOLDS.isSupportedBy(backup)
                && TopicConfig.SHARE_RETENTION_HOLD_MS.number(topic.configs()) != QueueHolds.OFF;
    }

    private void add(Topic topic, String newer, boolean canHold) {
        List<String> missing = new ArrayList<>(JobHolders.groupsOf(newer));
        missing.removeAll(
                JobHolders.groupsOf(TopicConfig.SHARE_RETENTION_HOLDERS.text(topic.configs())));
        for (String group : missing) {
            String jobs = "the jobs of share group '" + group + "' in topic '" + topic.name() + "'";
            if (canHold) {
                holders.put(topic.id(), newer);
                notes.add(
                        "  keeps "
                                + jobs
                                + ": set its delay again, and reset its offsets to the earliest if"
                                + " the backup lacks them");
            } else {
                notes.add(
                        "  cannot keep "
                                + jobs
                                + ": the backup has that hold off, or is below metadata.version 10."
                                + " Raise the topic's retention as soon as the cluster starts");
            }
        }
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
                file.writeLostHolds(holders);
            }
        } catch (IOException e) {
            throw ClusterRestore.unusable(e);
        }
    }
}
