package io.kq.broker.restore;

import io.kq.log.io.LogFiles;
import io.kq.log.layout.Checkpoint;
import io.kq.log.layout.PartitionCheckpoint;
import io.kq.log.layout.PartitionProperties;
import io.kq.log.layout.StoreLayout;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.backup.ClusterBackup;
import io.kq.protocol.backup.ClusterBackup.Partition;
import io.kq.protocol.backup.ClusterBackup.Topic;
import io.kq.runtime.io.DurableFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A log that a restored cluster does not keep on this node. It would be deleted when the node
 * starts, and may be all that is left of a topic that is younger than the backup: so it gets a name
 * that means nothing to a node.
 *
 * @param name of the topic and partition, for people
 */
record LeftAside(String name, Path directory, String reason) {

    private static final String SUFFIX = ".kept";

    /** The logs in a data directory that the backup does not give to this node. */
    static List<LeftAside> logsWithoutTopic(Path directory, int nodeId, ClusterBackup backup)
            throws IOException {
        StoreLayout layout = new StoreLayout(directory);
        Map<UUID, List<Partition>> partitions =
                backup.topics().stream().collect(Collectors.toMap(Topic::id, Topic::partitions));
        List<LeftAside> found = new ArrayList<>();
        for (TopicIdPartition log : layout.listPartitions()) {
            List<Partition> known = partitions.getOrDefault(log.topicId(), List.of());
            if (log.partition() >= known.size()
                    || !known.get(log.partition()).replicas().contains(nodeId)) {
                Path path = layout.directoryOf(log);
                String topic =
                        PartitionProperties.read(path)
                                .map(PartitionProperties::topicName)
                                .orElse("unknown");
                found.add(
                        new LeftAside(
                                topic + "-" + log.partition(),
                                path,
                                "which the backup does not assign to this node"));
            }
        }
        return found;
    }

    void rename() throws IOException {
        // A node quarantines a replica that its checkpoint lists and its disk lacks.
        Path file = new StoreLayout(directory.resolve("../..").normalize()).checkpoint();
        Map<TopicIdPartition, PartitionCheckpoint> listed =
                new HashMap<>(Checkpoint.read(file).orElse(Checkpoint.empty()).partitions());
        if (listed.remove(StoreLayout.parse(StoreLayout.nameOf(directory)).orElseThrow()) != null) {
            new Checkpoint(listed).write(LogFiles.onDisk(), file);
        }
        rename(directory);
    }

    /** Gives a directory a name under which nothing looks for it; nothing if it is not there. */
    static void rename(Path directory) throws IOException {
        if (!Files.exists(directory)) {
            return;
        }
        Path aside = directory.resolveSibling(directory.getFileName() + SUFFIX);
        for (int i = 1; Files.exists(aside); i++) {
            aside = directory.resolveSibling(directory.getFileName() + "." + i + SUFFIX);
        }
        Files.move(directory, aside);
        DurableFile.syncDirectory(aside.resolveSibling(""));
    }

    /** When the Raft logs of a voter were written to the last time; none if there are none. */
    static Optional<Long> lastChange(Path raftDirectory) throws IOException {
        if (!Files.isDirectory(raftDirectory)) {
            return Optional.empty();
        }
        try (Stream<Path> files = Files.walk(raftDirectory)) {
            Optional<Long> last = Optional.empty();
            for (Path file : files.filter(LeftAside::isLog).toList()) {
                long changed = Files.getLastModifiedTime(file).toMillis();
                last = Optional.of(Math.max(changed, last.orElse(changed)));
            }
            return last;
        }
    }

    private static boolean isLog(Path file) {
        return String.valueOf(file.getFileName()).startsWith("log_");
    }

    @Override
    public String toString() {
        return name + ", " + reason + " (" + directory + ")";
    }
}
