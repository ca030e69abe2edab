package io.kq.broker.partition.files;

import io.kq.broker.partition.core.memory.CheckpointEntry;
import io.kq.broker.partition.core.memory.CheckpointEntry.Absence;
import io.kq.metadata.decision.ReplicaReport.Outage;
import io.kq.protocol.TopicIdPartition;
import io.kq.runtime.io.ChecksummedFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The file {@code replication-checkpoint}: the {@link CheckpointEntry} of every replica on this
 * node, a line each. Blocking.
 */
public final class ReplicationCheckpoint implements CheckpointStore {

    private static final Logger LOG = LoggerFactory.getLogger(ReplicationCheckpoint.class);

    private static final int FIXED_FIELDS = 4;

    private final ChecksummedFile file;

    /**
     * Creates the checkpoint. Its header has the cluster id, so that a restored cluster, whose
     * leader epochs differ, ignores the file.
     */
    public ReplicationCheckpoint(Path dataDirectory, String clusterId) {
        this.file =
                new ChecksummedFile(
                        dataDirectory.resolve("replication-checkpoint"),
                        "kq-replication-checkpoint 1 " + clusterId);
    }

    @Override
    public Optional<Map<TopicIdPartition, CheckpointEntry>> read() {
        if (!Files.exists(file.path())) {
            return Optional.empty();
        }
        try {
            Map<TopicIdPartition, CheckpointEntry> memories = new HashMap<>();
            for (String line : file.read()) {
                String[] fields = line.split(" ", -1);
                memories.put(
                        new TopicIdPartition(
                                UUID.fromString(fields[0]), Integer.parseInt(fields[1])),
                        parse(fields));
            }
            return Optional.of(memories);
        } catch (IOException e) {
            LOG.warn("Ignored the saved high watermarks: {}", e.getMessage());
            return Optional.empty();
        }
    }

    private static CheckpointEntry parse(String[] fields) {
        List<Absence> absences = new ArrayList<>();
        for (int i = FIXED_FIELDS; i < fields.length; i++) {
            String[] parts = fields[i].split(":", -1);
            absences.add(
                    new Absence(
                            new Outage(Integer.parseInt(parts[0]), Long.parseLong(parts[1])),
                            Long.parseLong(parts[2])));
        }
        return new CheckpointEntry(
                Long.parseLong(fields[2]), Integer.parseInt(fields[3]), absences);
    }

    @Override
    public void write(Map<TopicIdPartition, CheckpointEntry> memories) throws IOException {
        List<String> lines = new ArrayList<>(memories.size());
        memories.forEach((id, memory) -> lines.add(format(id, memory)));
        file.write(lines);
    }

    private static String format(TopicIdPartition id, CheckpointEntry memory) {
        StringBuilder line = new StringBuilder();
        line.append(id.topicId()).append(' ').append(id.partition());
        line.append(' ').append(memory.highWatermark()).append(' ').append(memory.watermarkEpoch());
        for (Absence absence : memory.absences()) {
            line.append(' ').append(absence.outage().brokerId());
            line.append(':').append(absence.outage().sinceMillis());
            line.append(':').append(absence.logEndOffset());
        }
        return line.toString();
    }
}
