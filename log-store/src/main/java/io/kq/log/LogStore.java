package io.kq.log;

import io.kq.log.Housekeeping.Loops;
import io.kq.log.compaction.LookPace;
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
 * The logs of all partitions that a node stores, in one data directory or several, locked against
 * other processes while open. Blocking; any thread, one call per partition at a time.
 */
public interface LogStore extends AutoCloseable {

    /**
     * Opens a data directory, made if there is none, and locks it. Threads of its own serve fsync
     * and background work until it is closed.
     *
     * @param faults told once when the directory stops taking writes, with the cause, on the thread
     *     that met the fault and perhaps under a log's lock: it must neither block nor call back
     * @throws RejectedException NOT_READY if another process holds the directory (the message names
     *     it), STORAGE_FAULT if it cannot be read or written, DISK_FULL
     */
    static LogStore open(Path directory, LogStoreConfig config, Clock clock, FaultHandler faults) {
        LogStoreConfig bounded = config.withinFileLimit(OpenFiles.limitOfProcess(), 1);
        return DirectoryLogStore.open(
                directory, parts(directory, bounded, clock, faults, new LookPace()));
    }

    /**
     * Opens several data directories as one store. A partition lives in one of them; one that has
     * no log yet is placed by {@link io.kq.log.disk.Placement}. A directory that fails takes only
     * its own partitions with it.
     *
     * @param directories the first one must open; another one that cannot be read or written counts
     *     as offline, which is logged and seen in {@link #directories}
     * @param offline directories that cannot be used, and why: they are not touched
     * @param faults told once for each directory that stops taking writes, as above
     * @throws RejectedException NOT_READY if another process holds one of them; what the first one
     *     answers
     */
    static LogStore open(
            List<Path> directories,
            Map<Path, String> offline,
            LogStoreConfig config,
            Clock clock,
            FaultHandler faults) {
        LogStoreConfig bounded =
                config.withinFileLimit(OpenFiles.limitOfProcess(), directories.size());
        LookPace shared = new LookPace();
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
            LookPace lookPace) {
        LogFiles files =
                OperatingSystem.isWindows()
                        ? new WindowsLogFiles(LogFiles.onDisk(), new StoreLayout(directory))
                        : LogFiles.onDisk();
        Loops loops = Loops.start(faults);
        return new DirectoryLogStore.Parts(
                config, clock, faults, files, DiskSpace::of, loops, lookPace);
    }

    /** Partitions that have a log here, opened or not. */
    Set<TopicIdPartition> partitions();

    /** The partitions in one of the {@link #directories}: all of them, if there is only one. */
    default Set<TopicIdPartition> partitionsIn(Path directory) {
        return partitions();
    }

    /**
     * Opens the log of a partition, made if there is none. Recovers its tail if the last stop was
     * not clean; {@link PartitionLog#recovery()} tells what was done.
     *
     * @param topicName for {@code partition.properties} and log lines
     * @throws RejectedException DISK_FULL; STORAGE_FAULT, also if the partition's data is damaged
     *     below the point up to which it was known to be on disk: then nothing is changed, the
     *     message names file and position, and the replica is in quarantine until it is deleted and
     *     fetched anew; also if its log is in two directories, or may be in one that is offline
     */
    PartitionLog open(TopicIdPartition partition, String topicName, LogConfig config);

    /**
     * Tells which partitions an earlier process may have stored. No other can be in a directory
     * that has been offline since, so {@link #open} creates its log in another one. Any thread.
     */
    default void setPreexisting(Predicate<TopicIdPartition> preexisting) {}

    /**
     * Closes and deletes a partition's log, opened or not: renamed at once, its files freed in the
     * background, also over a crash. Slices that were handed out stay readable. Does nothing if
     * there is none.
     */
    default void delete(TopicIdPartition partition) {
        delete(Set.of(partition));
    }

    /**
     * The same for many, with no more syncs than for one.
     *
     * @throws RejectedException STORAGE_FAULT, DISK_FULL: of one that is left; all were tried
     */
    void delete(Set<TopicIdPartition> partitions);

    /**
     * Like {@link #delete}, but keeps the files until {@link #releaseDamaged} if the disk has room
     * for a second copy.
     */
    void setAsideDamaged(TopicIdPartition partition);

    /** Like {@link #delete}, but keeps the files until an operator removes them. */
    void setAsideStray(TopicIdPartition partition);

    /** The directories that {@link #setAsideStray} has left, also in earlier processes. */
    List<Path> strays();

    /** Deletes, in the background, the damaged copies of these partitions. Never blocks. */
    void releaseDamaged(Predicate<TopicIdPartition> replaced);

    /**
     * Whether the last process that held the directories stopped in good order. False if one is
     * offline: nobody knows what is in it.
     */
    boolean wasCleanShutdown();

    /** Each data directory at the moment, in the order in which they were given. */
    List<DirectoryReport> directories();

    /** The idempotent producers that the logs remember, in the directory that has the most. */
    Usage producerUsage();

    /** Appends leave so much free on each directory's file system from now on. Any thread. */
    void keepFree(DiskReserve reserve);

    /** Syncs, writes the clean-shutdown marker and unlocks. */
    @Override
    void close();
}
