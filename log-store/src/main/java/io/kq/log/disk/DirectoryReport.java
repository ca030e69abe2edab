package io.kq.log.disk;

import io.kq.runtime.Durations;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * What one data directory is like at the moment.
 *
 * @param problem why it is not writable; empty if it is
 * @param partitionCount partitions that have a log in it
 * @param quarantinedCount those of them whose data are damaged: they are not served
 * @param segmentCount of the logs that are open
 * @param usedBytes of all these segments
 * @param reserveBytes of its file system that records leave free
 * @param freeBytes that its file system still has for kq; -1 if it does not say
 * @param totalBytes of its file system; -1 if it does not say
 * @param syncs how long it took to bring a log's new bytes to the disk, since the start
 * @param indexOpen false: its RocksDB index is unavailable and reads scan the segments
 * @param overdueSync the age of its oldest unsynced record, if that exceeds the sync interval
 */
public record DirectoryReport(
        Path directory,
        DiskHealth health,
        String problem,
        int partitionCount,
        int quarantinedCount,
        long segmentCount,
        long usedBytes,
        long reserveBytes,
        long freeBytes,
        long totalBytes,
        Durations.Counts syncs,
        boolean indexOpen,
        Optional<Duration> overdueSync) {

    /** The same with another number of partitions. */
    public DirectoryReport withPartitions(int count) {
        return new DirectoryReport(
                directory,
                health,
                problem,
                count,
                quarantinedCount,
                segmentCount,
                usedBytes,
                reserveBytes,
                freeBytes,
                totalBytes,
                syncs,
                indexOpen,
                overdueSync);
    }
}
