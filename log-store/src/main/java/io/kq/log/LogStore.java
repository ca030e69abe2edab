package io.kq.log;

import io.kq.log.Housekeeping.Loops;
import io.kq.log.compaction.DecompressionLimiter;
import io.kq.log.disk.DirectoryReport;
import io.kq.log.disk.DiskReserve;
import io.kq.log.disk.DiskSpace;
import io.kq.log.io.LogFiles;
import io.kq.log.io.OpenFiles;
import io.kq.log.layout.StoreLayout;
import io.kq.log.layout.WindowsLogFiles;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import io.kq.runtime.Clock;
import io.kq.runtime.FaultHandler;
import io.kq.runtime.OperatingSystem;
import io.kq.runtime.Usage;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The logs of all partition replicas on a node, like Kafka's {@code LogManager}. It spans one or
 * more data directories, which it locks against other processes while it is open. Methods block and
 * may be called on any thread, one call per partition at a time.
 */
public interface LogStore extends AutoCloseable {

    /**
     * Opens and locks a data directory, creating it if necessary. The store runs its own threads
     * for fsyncs and background work until it is closed.
     *
     * @param faults called once, with the cause, when the directory stops accepting writes. It runs
     *     on the thread that hit the fault, possibly under a log's lock, so it must not block or
     *     call the store.
     * @throws RejectedException NOT_READY if another process has locked the directory, which the
     *     message names; STORAGE_FAULT if it cannot be read or written; DISK_FULL
     */
    static LogStore open(Path directory, LogStoreConfig config, Clock clock, FaultHandler faults) {
        LogStoreConfig bounded = config.withinFileLimit(OpenFiles.limitOfProcess(), 1);
        return DirectoryLogStore.open(
                directory, parts(directory, bounded, clock, faults, new DecompressionLimiter()));
    }

    /**
     * Opens several data directories as one store. Each partition is in one of them, and {@link
     * io.kq.log.disk.Placement} places new ones. A failed directory affects only its own
     * partitions.
     *
     * @param directories the data directories. The call fails if the first cannot be opened. Any
     *     other that cannot be read or written is offline, which is logged and reported by {@link
     *     #directories}.
     * @param offline directories that are known to be unusable, with the reason; they are not
     *     touched
     * @param faults called once for each directory that stops accepting writes. It must not block
     *     or call the store.
     * @throws RejectedException NOT_READY if another process has locked one of them, or the error
     *     from opening the first
     */
    static LogStore open(
            List<Path> directories,
            Map<Path, String> offline,
            LogStoreConfig config,
            Clock clock,
            FaultHandler faults) {
        LogStoreConfig bounded =
                config.withinFileLimit(OpenFiles.limitOfProcess(), directories.size());
        DecompressionLimiter shared = new DecompressionLimiter();
        return LogDirectories.open(
                directories,
                offline,
                path -> DirectoryLogStore.open(path, parts(path, bounded, clock, faults, shared)));
    }

    private static DirectoryLogStore.Parts parts(
            Path directory,
            LogStoreConfig config,
            Clock clock,
            FaultHandler faults,
            DecompressionLimiter decompressionLimiter) {
        LogFiles files =
                OperatingSystem.isWindows()
                        ? new WindowsLogFiles(LogFiles.onDisk(), new StoreLayout(directory))
                        : LogFiles.onDisk();
        Loops loops = Loops.start(faults);
        return new DirectoryLogStore.Parts(
                config, clock, faults, files, DiskSpace::of, loops, decompressionLimiter);
    }

    /** The partitions that have a log here, open or not. */
    Set<TopicIdPartition> partitions();

    /**
     * Returns the partitions that have a log in the given data directory. The default
     * implementation is for a store with a single directory, and returns all partitions.
     */
    default Set<TopicIdPartition> partitionsIn(Path directory) {
        return partitions();
    }

    /**
     * Opens a partition's log, creating it if there is none. After an unclean shutdown it recovers
     * the log's tail, and {@link PartitionLog#recovery()} reports the result.
     *
     * @param topicName used in {@code partition.properties} and in log messages
     * @throws RejectedException DISK_FULL or STORAGE_FAULT. STORAGE_FAULT is also thrown if the log
     *     exists in two directories, may be in an offline directory, or is corrupt below its
     *     recovery point. A corrupt log is left unchanged, and cannot be opened until it is deleted
     *     and fetched again from the leader; the message names the file and position.
     */
    PartitionLog open(TopicIdPartition partition, String topicName, LogConfig config);

    /**
     * Tells the store which partitions existed before this process started. While a data directory
     * is offline, {@link #open} refuses to create a missing log for those, because the log may be
     * in the offline directory. It still creates the logs of newer partitions. Any thread may call
     * this.
     */
    default void setPreexisting(Predicate<TopicIdPartition> preexisting) {}

    /**
     * Closes and deletes a partition's log, open or not, if there is one. Its directory is renamed
     * at once and its files are deleted in the background, which resumes after a crash. The results
     * of earlier reads stay readable until they are closed.
     */
    default void delete(TopicIdPartition partition) {
        delete(Set.of(partition));
    }

    /**
     * Deletes several logs, with no more fsyncs than for one.
     *
     * @throws RejectedException STORAGE_FAULT or DISK_FULL if any log could not be deleted. The
     *     others are deleted all the same.
     */
    void delete(Set<TopicIdPartition> partitions);

    /**
     * Removes a corrupt log from the store, so that the replica can be fetched again. Unlike {@link
     * #delete}, it moves the files to another directory and keeps them until {@link
     * #releaseDamaged}, provided that the disk has room for both them and the new copy.
     */
    void setAsideDamaged(TopicIdPartition partition);

    /**
     * Removes a stray log from the store: one that the cluster metadata does not account for.
     * Unlike {@link #delete}, it moves the files to another directory and keeps them until an
     * operator removes them.
     */
    void setAsideStray(TopicIdPartition partition);

    /**
     * Returns the directories of the stray logs that {@link #setAsideStray} has moved, in this
     * process or an earlier one.
     */
    List<Path> strays();

    /**
     * Deletes, in the background, corrupt logs that {@link #setAsideDamaged} has kept. Never
     * blocks.
     *
     * @param replaced selects the partitions whose corrupt copy is no longer needed
     */
    void releaseDamaged(Predicate<TopicIdPartition> replaced);

    /**
     * Whether the previous process shut down cleanly in every directory. False if one is offline,
     * because its state is unknown.
     */
    boolean wasCleanShutdown();

    /** The current state of each data directory, in the configured order. */
    List<DirectoryReport> directories();

    /**
     * Returns the number of idempotent producers that the logs track, with its limit. The limit
     * applies to each data directory, so this reports the fullest one.
     */
    Usage producerUsage();

    /** Sets the space that appends must leave free on each directory's file system. Any thread. */
    void keepFree(DiskReserve reserve);

    /** Syncs all logs, writes the clean-shutdown marker, and unlocks the data directories. */
    @Override
    void close();
}
