package io.kq.broker.partition.files;

import io.kq.metadata.record.ControllerTerm;
import io.kq.protocol.TopicIdPartition;
import io.kq.runtime.io.ChecksummedFile;
import io.kq.runtime.io.DurableFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The file {@code seen-metadata} of a data directory: a line for the position, then a line for each
 * topic with the partitions that the node hosts, and {@code jobs=} with its holders config if it
 * has jobs. A restore copies the holds that its backup lacks to {@code seen-metadata.former}.
 * Blocking; one writer at a time.
 */
public final class SeenMetadataFile {
    private static final Logger LOG = LoggerFactory.getLogger(SeenMetadataFile.class);

    private static final String JOBS = "jobs";
    private static final String HEADER = "kq-seen-metadata 1 ";

    private final ChecksummedFile file;
    private final ChecksummedFile former;

    private boolean writesFail;

    /**
     * Creates the accessor. The file's header has the cluster id, so that a restored cluster, whose
     * metadata log differs, ignores it.
     */
    public SeenMetadataFile(Path dataDirectory, String clusterId) {
        this.file = new ChecksummedFile(dataDirectory.resolve("seen-metadata"), HEADER + clusterId);
        this.former =
                new ChecksummedFile(
                        dataDirectory.resolve("seen-metadata.former"), HEADER + clusterId);
    }

    /** Empty if the file is missing, damaged or of another cluster. */
    public Optional<SeenMetadata> read() {
        try {
            return read(file);
        } catch (IOException e) {
            LOG.warn("Ignored the saved metadata position: {}", e.getMessage());
            return Optional.empty();
        }
    }

    private static Optional<SeenMetadata> read(ChecksummedFile file) throws IOException {
        try {
            List<String> lines = file.read();
            return lines.isEmpty() ? Optional.empty() : Optional.of(parse(lines));
        } catch (ChecksummedFile.OtherHeaderException ofAnotherCluster) {
            return Optional.empty();
        }
    }

    /**
     * The newest holders configs, by topic, that a node's directories have seen.
     *
     * @throws IOException if no directory has an intact file, but one has an unreadable one
     */
    public static Map<UUID, String> readHolds(List<SeenMetadataFile> node) throws IOException {
        return readCopies(node.stream().map(one -> one.file).toList()).stream()
                .max(Comparator.comparingLong(SeenMetadata::sequence))
                .map(SeenMetadata::holders)
                .orElse(Map.of());
    }

    /**
     * The holders configs, by topic, that restores have kept for a node to record again.
     *
     * @throws IOException as {@link #readHolds}
     */
    public static Map<UUID, String> readLostHolds(List<SeenMetadataFile> node) throws IOException {
        Map<UUID, String> all = new HashMap<>();
        readCopies(node.stream().map(one -> one.former).toList())
                .forEach(copy -> all.putAll(copy.holders()));
        return all;
    }

    private static List<SeenMetadata> readCopies(List<ChecksummedFile> copies) throws IOException {
        List<SeenMetadata> intact = new ArrayList<>();
        List<IOException> failures = new ArrayList<>();
        for (ChecksummedFile copy : copies) {
            try {
                read(copy).ifPresent(intact::add);
            } catch (IOException e) {
                failures.add(e);
            }
        }
        if (intact.isEmpty() && !failures.isEmpty()) {
            throw failures.getFirst();
        }
        return intact;
    }

    private static SeenMetadata parse(List<String> lines) {
        Set<TopicIdPartition> replicas = new HashSet<>();
        Map<UUID, String> holders = new HashMap<>();
        for (String line : lines.subList(1, lines.size())) {
            String[] fields = line.split(" ", -1);
            UUID topicId = UUID.fromString(fields[0]);
            for (int i = 1; i < fields.length; i++) {
                if (fields[i].startsWith(JOBS)) {
                    holders.put(topicId, fields[i].substring(JOBS.length()).replaceFirst("^=", ""));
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
                holders,
                Boolean.parseBoolean(position[1]));
    }

    /**
     * Writes the file, and only logs the first of a series of failures. With an outdated file, the
     * node detects fewer rollbacks and sets aside some logs that it could have deleted.
     */
    public void write(SeenMetadata seen) {
        try {
            file.write(lines(seen));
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

    /** Replaces what {@link #readLostHolds} finds in this directory. */
    public void writeLostHolds(Map<UUID, String> holders) throws IOException {
        former.write(lines(new SeenMetadata(0, Optional.empty(), Set.of(), holders, false)));
    }

    /** Only logs a failure, after which the next start records the holds once more. */
    public void deleteLostHolds() {
        try {
            DurableFile.delete(former.path());
        } catch (IOException e) {
            LOG.warn("Failed to delete file={}: {}", former.path(), e.toString());
        }
    }

    private static List<String> lines(SeenMetadata seen) {
        Map<UUID, StringBuilder> topics = new TreeMap<>();
        Function<UUID, StringBuilder> lineOf =
                id -> topics.computeIfAbsent(id, first -> new StringBuilder(id.toString()));
        for (TopicIdPartition id : seen.replicas()) {
            lineOf.apply(id.topicId()).append(' ').append(id.partition());
        }
        seen.holders()
                .forEach((id, value) -> lineOf.apply(id).append(" " + JOBS + "=").append(value));
        List<String> lines = new ArrayList<>();
        String term = seen.term().map(SeenMetadataFile::format).orElse("");
        lines.add(seen.sequence() + " " + seen.refused() + term);
        topics.values().forEach(line -> lines.add(line.toString()));
        return lines;
    }

    private static String format(ControllerTerm term) {
        return " " + term.term() + " " + term.firstSequence() + " " + term.startedAtMillis();
    }
}
