package io.kq.log;

import io.kq.log.io.LogFiles;
import io.kq.log.layout.Checkpoint;
import io.kq.log.layout.CleanMarker;
import io.kq.log.layout.PartitionCheckpoint;
import io.kq.log.layout.StoreLayout;
import io.kq.protocol.TopicIdPartition;
import java.io.IOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Owns a data directory's checkpoint file, which holds the recovery point of each log, and its
 * clean-shutdown marker.
 *
 * <p>An entry stays until its partition is explicitly deleted, even if the partition's directory is
 * missing. That is how a lost directory is distinguished from a new partition. Thread-safe; methods
 * block.
 */
final class LogCheckpoints {

    private static final Logger LOG = LoggerFactory.getLogger(LogCheckpoints.class);

    /** An upper estimate for one line of the checkpoint file. */
    private static final int LINE_BYTES = 160;

    private final StoreLayout layout;
    private final LogFiles files;
    private final boolean cleanShutdown;

    /** The entries that were last written, or are about to be. Guarded by this. */
    private final Map<TopicIdPartition, PartitionCheckpoint> entries;

    /** The contents of the file. Guarded by this. */
    private Checkpoint written;

    private LogCheckpoints(
            StoreLayout layout, LogFiles files, boolean cleanShutdown, Checkpoint written) {
        this.layout = layout;
        this.files = files;
        this.cleanShutdown = cleanShutdown;
        this.written = written;
        this.entries = new HashMap<>(written.partitions());
    }

    /**
     * Reads the previous process's checkpoint, and removes its clean-shutdown marker.
     *
     * @param hasPartitions whether the directory has data, so that a checkpoint should exist
     */
    static LogCheckpoints open(StoreLayout layout, LogFiles files, boolean hasPartitions)
            throws IOException {
        Optional<Checkpoint> found = Checkpoint.read(layout.checkpoint());
        if (found.isEmpty() && hasPartitions) {
            LOG.warn("No valid checkpoint, scanning all segments file={}", layout.checkpoint());
        }
        boolean clean =
                found.isPresent()
                        ? CleanMarker.matches(layout.cleanMarker(), found.get())
                        : !hasPartitions;
        CleanMarker.remove(files, layout.cleanMarker());
        return new LogCheckpoints(layout, files, clean, found.orElse(Checkpoint.empty()));
    }

    /** Whether the last shutdown was clean. Also true for a directory that was never used. */
    boolean cleanShutdown() {
        return cleanShutdown;
    }

    /** Returns the partition's latest checkpoint entry. */
    synchronized Optional<PartitionCheckpoint> find(TopicIdPartition partition) {
        return Optional.ofNullable(entries.get(partition));
    }

    /** Removes the entry of a deleted partition. {@link #write} makes that durable. */
    synchronized void forget(TopicIdPartition partition) {
        entries.remove(partition);
    }

    /** Writes the current recovery points of the open logs, and keeps the entries of the others. */
    synchronized void write(Collection<ReplicaLog> open) throws IOException {
        for (ReplicaLog log : open) {
            entries.put(log.partition(), log.checkpoint());
        }
        Checkpoint now = new Checkpoint(entries);
        if (!now.equals(written)) {
            now.write(files, layout.checkpoint());
            written = now;
        }
    }

    /** Estimates the size of the next checkpoint file. */
    synchronized long sizeBytes() {
        return LINE_BYTES * (1L + entries.size());
    }

    /** Writes the clean-shutdown marker. The caller has synced every log. */
    synchronized void markClean() throws IOException {
        if (written.partitions().isEmpty()) {
            written.write(files, layout.checkpoint());
        }
        CleanMarker.write(files, layout.cleanMarker(), written);
    }
}
