package io.kq.broker.partition.files;

import io.kq.metadata.record.ControllerTerm;
import io.kq.protocol.TopicIdPartition;
import io.kq.runtime.io.ChecksummedFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The file {@code seen-metadata} of a data directory: a line for the position, then a line for each
 * topic with the partitions that the node hosts, and the word {@code jobs} if it has some.
 * Blocking; one writer at a time.
 */
public final class SeenMetadataFile {
    private static final Logger LOG = LoggerFactory.getLogger(SeenMetadataFile.class);

    private static final String JOBS = "jobs";

    private final ChecksummedFile file;

    private boolean writesFail;

    /**
     * Creates the accessor. The file's header has the cluster id, so that a restored cluster, whose
     * metadata log differs, ignores it.
     */
    public SeenMetadataFile(Path dataDirectory, String clusterId) {
        this.file =
                new ChecksummedFile(
                        dataDirectory.resolve("seen-metadata"), "kq-seen-metadata 1 " + clusterId);
    }

    /** Empty if the file is missing, damaged or of another cluster. */
    public Optional<SeenMetadata> read() {
        try {
            List<String> lines = file.read();
            return lines.isEmpty() ? Optional.empty() : Optional.of(parse(lines));
        } catch (IOException e) {
            LOG.warn("Ignored the saved metadata position: {}", e.getMessage());
            return Optional.empty();
        }
    }

    private static SeenMetadata parse(List<String> lines) {
        Set<TopicIdPartition> replicas = new HashSet<>();
        Set<UUID> withJobs = new HashSet<>();
        for (String line : lines.subList(1, lines.size())) {
            String[] fields = line.split(" ", -1);
            UUID topicId = UUID.fromString(fields[0]);
            for (int i = 1; i < fields.length; i++) {
                if (fields[i].equals(JOBS)) {
                    withJobs.add(topicId);
                } else {
                    replicas.add(new TopicIdPartition(topicId, Integer.parseInt(fields[i])));
                }
            }
        }
        String[] position = lines.get(0).split(" ", -1);
        Optional<ControllerTerm> term =
                position.length == 2
                        ? Optional.empty()
                        : Optional.of(
                                new ControllerTerm(
                                        Long.parseLong(position[2]),
                                        Long.parseLong(position[3]),
                                        Long.parseLong(position[4])));
        return new SeenMetadata(
                Long.parseLong(position[0]),
                term,
                replicas,
                withJobs,
                Boolean.parseBoolean(position[1]));
    }

    /**
     * Writes the file, and only logs the first of a series of failures. With an outdated file, the
     * node detects fewer rollbacks and sets aside some logs that it could have deleted.
     */
    public void write(SeenMetadata seen) {
        Map<UUID, StringBuilder> topics = new TreeMap<>();
        for (TopicIdPartition id : seen.replicas()) {
            topics.computeIfAbsent(id.topicId(), topicId -> new StringBuilder(topicId.toString()))
                    .append(' ')
                    .append(id.partition());
        }
        List<String> lines = new ArrayList<>();
        String term = seen.term().map(SeenMetadataFile::format).orElse("");
        lines.add(seen.sequence() + " " + seen.refused() + term);
        topics.forEach((id, line) ->
                lines.add(line + (seen.topicsWithJobs().contains(id) ? " " + JOBS : "")));
        try {
            file.write(lines);
            writesFail = false;
        } catch (IOException e) {
            if (!writesFail) {
                LOG.warn(
                        "Failed to save the metadata position file={}: {}",
                        file.path(),
                        e.toString());
            }
            writesFail = true;
        }
    }

    private static String format(ControllerTerm term) {
        return " " + term.term() + " " + term.firstSequence() + " " + term.startedAtMillis();
    }
}
