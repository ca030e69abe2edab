package io.kq.log;

import io.kq.log.disk.DiskReserve;
import io.kq.log.disk.DiskTuning;
import java.time.Duration;

/**
 * The settings of one data directory. They may differ between nodes.
 *
 * @param hotBytes this many of the directory's most recently appended bytes are assumed to be in
 *     the page cache
 * @param openFilesMax the limit on open segment files, above which idle ones are closed
 * @param syncInterval the time within which {@code flush=os} writes are synced, which limits what
 *     crash recovery has to read
 * @param unsyncedBytesMax a partition is synced early when it has this many unsynced bytes, and all
 *     are when together they have {@value #PARTITIONS_UNSYNCED} times as many
 * @param producerExpiry the idle time after which a producer's state is dropped
 * @param diskProbeInterval how often a full disk is checked for free space
 * @param indexMemoryBytes the memory for the index's cache and write buffers
 * @param reserve the space that appends leave free on the file system
 * @param tuning the kernel features that may be used
 */
public record LogStoreConfig(
        long hotBytes,
        int openFilesMax,
        Duration syncInterval,
        long unsyncedBytesMax,
        Duration producerExpiry,
        Duration diskProbeInterval,
        long indexMemoryBytes,
        DiskReserve reserve,
        DiskTuning tuning) {

    private static final int PARTITIONS_UNSYNCED = 8;
    private static final int OPEN_FILES_MIN = 16;

    /** The total of unsynced bytes at which all partitions are synced early. */
    long unsyncedBytesMaxOfAll() {
        return unsyncedBytesMax > Long.MAX_VALUE / PARTITIONS_UNSYNCED
                ? Long.MAX_VALUE
                : unsyncedBytesMax * PARTITIONS_UNSYNCED;
    }

    /** The defaults, for a node on a dedicated machine. */
    public static LogStoreConfig defaults() {
        return new LogStoreConfig(
                256L << 20,
                4096,
                Duration.ofSeconds(30),
                256L << 20,
                Duration.ofDays(1),
                Duration.ofSeconds(2),
                48L << 20,
                DiskReserve.STANDARD,
                DiskTuning.STANDARD);
    }

    /** Returns a copy with another disk reserve. */
    public LogStoreConfig withReserve(DiskReserve changed) {
        return new LogStoreConfig(
                hotBytes,
                openFilesMax,
                syncInterval,
                unsyncedBytesMax,
                producerExpiry,
                diskProbeInterval,
                indexMemoryBytes,
                changed,
                tuning);
    }

    /** Returns a copy with other kernel features. */
    public LogStoreConfig withTuning(DiskTuning changed) {
        return new LogStoreConfig(
                hotBytes,
                openFilesMax,
                syncInterval,
                unsyncedBytesMax,
                producerExpiry,
                diskProbeInterval,
                indexMemoryBytes,
                reserve,
                changed);
    }

    /** Returns a copy with another expiry time for idle producers. */
    public LogStoreConfig withProducerExpiry(Duration changed) {
        return new LogStoreConfig(
                hotBytes,
                openFilesMax,
                syncInterval,
                unsyncedBytesMax,
                changed,
                diskProbeInterval,
                indexMemoryBytes,
                reserve,
                tuning);
    }

    /**
     * Limits open segment files to half of the process's file descriptors, divided among its
     * directories. The rest is for sockets and the index. An append that ran out of descriptors
     * would look like a disk failure.
     */
    LogStoreConfig withinFileLimit(long limit, int directories) {
        long share = Math.max(OPEN_FILES_MIN, limit / 2 / directories);
        return new LogStoreConfig(
                hotBytes,
                (int) Math.min(openFilesMax, share),
                syncInterval,
                unsyncedBytesMax,
                producerExpiry,
                diskProbeInterval,
                indexMemoryBytes,
                reserve,
                tuning);
    }
}
