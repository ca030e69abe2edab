package io.kq.log;

import io.kq.log.Housekeeping.Loops;
import io.kq.log.compaction.DecompressionLimiter;
import io.kq.log.disk.DirectoryReport;
import io.kq.log.disk.DiskHealth;
import io.kq.log.disk.DiskProbe;
import io.kq.log.disk.DiskReserve;
import io.kq.log.disk.DiskSpace;
import io.kq.log.disk.DiskState;
import io.kq.log.disk.SpareSpace;
import io.kq.log.index.IndexStore;
import io.kq.log.io.LogFiles;
import io.kq.log.io.StorageFaultException;
import io.kq.log.layout.DamagedCopies;
import io.kq.log.layout.DeletedDirectories;
import io.kq.log.layout.PartitionCheckpoint;
import io.kq.log.layout.PartitionProperties;
import io.kq.log.layout.PartitionRemoval;
import io.kq.log.layout.StoreLayout;
import io.kq.log.layout.StrayLogs;
import io.kq.log.recovery.Damage;
import io.kq.log.recovery.DamagedLogException;
import io.kq.log.recovery.LogRecovery;
import io.kq.log.recovery.RecoveredLog;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import io.kq.runtime.Clock;
import io.kq.runtime.FaultHandler;
import io.kq.runtime.Usage;
import io.kq.runtime.io.DirectoryLock;
import io.kq.runtime.io.DiskFull;
import io.kq.runtime.io.DurableFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The logs of one data directory. It holds the directory's lock, recovers each log when it is
 * opened, deletes logs, and owns the checkpoint and the services that the logs share. The files are
 * described in docs/internals/data-layout.md.
 *
 * <p>Methods block and may be called on any thread, one call per partition at a time. The
 * clean-shutdown marker is written only if every log was synced and the disk has not failed.
 */
final class DirectoryLogStore implements LogStore {

    private static final Logger LOG = LoggerFactory.getLogger(DirectoryLogStore.class);

    private final StoreLayout layout;
    private final DirectoryLock lock;
    private final StoreServices services;
    private final LogCheckpoints checkpoints;

    /** A file that reserves disk space, so that a checkpoint can be written on a full disk. */
    private final SpareSpace spare;

    private final PartitionRemoval removal;

    /** The directories of damaged logs, which are kept while their replicas are fetched again. */
    private final DamagedCopies damaged;

    /**
     * The directories of logs that the metadata does not account for. They are set aside, not
     * deleted.
     */
    private final StrayLogs strays;

    /** The partitions that have a directory here. */
    private final Set<TopicIdPartition> present = ConcurrentHashMap.newKeySet();

    /** The open logs. {@link #present} also has the partitions that are on disk but not open. */
    private final Map<TopicIdPartition, ReplicaLog> logs = new ConcurrentHashMap<>();

    /** The numbers that prefix each partition's rows in the RocksDB index. */
    private final IndexIds ids;

    private boolean closed;

    /** The store's dependencies, which tests replace. */
    record Parts(
            LogStoreConfig config,
            Clock clock,
            FaultHandler faults,
            LogFiles files,
            DiskSpace.Meter meter,
            Loops loops,
            DecompressionLimiter decompressionLimiter) {}

    private DirectoryLogStore(StoreLayout layout, DirectoryLock lock, Parts parts)
            throws IOException {
        this.layout = layout;
        this.lock = lock;
        parts.loops().background().submit(IndexStore::loadLibrary);
        parts.files().createDirectory(layout.partitions());
        // This process relies on directory entries that the previous one may not have synced.
        parts.files().syncDirectory(layout.root());
        this.removal = new PartitionRemoval(layout, parts.files());
        removal.finishAll();
        this.damaged = new DamagedCopies(layout);
        this.strays = new StrayLogs(layout);
        present.addAll(layout.listPartitions());
        this.checkpoints = LogCheckpoints.open(layout, parts.files(), !present.isEmpty());
        this.spare = new SpareSpace(layout.root(), parts.files());
        spare.keep(checkpoints.sizeBytes());
        Housekeeping housekeeping =
                new Housekeeping(
                        parts.loops(), parts.clock(), parts.config(), this::writeCheckpoint);
        IndexStore index = IndexStore.open(layout.index(), parts.config().indexMemoryBytes());
        this.ids = new IndexIds(layout, index, present);
        this.services = StoreServices.of(layout, parts, housekeeping, index);
        DiskState disk = services.disk();
        disk.onDiskFull(
                new DiskProbe(
                                layout.root(),
                                parts.files(),
                                disk,
                                services.space(),
                                housekeeping::later)
                        .every(parts.config().diskProbeInterval()));
        for (TopicIdPartition partition : present) {
            services.quarantine().recall(partition, layout.directoryOf(partition));
        }
        for (Path leftover : layout.listDeleted()) {
            housekeeping.later(() -> DeletedDirectories.free(leftover));
        }
    }

    /** Implements {@link LogStore#open} with the given dependencies. */
    static DirectoryLogStore open(Path directory, Parts parts) {
        try {
            Optional<DirectoryLock> lock = DirectoryLock.tryTake(directory);
            if (lock.isEmpty()) {
                parts.loops().close();
                throw new RejectedException(
                        ErrorCode.NOT_READY,
                        "data directory " + directory + " is in use by another process");
            }
            try {
                return new DirectoryLogStore(new StoreLayout(directory), lock.get(), parts);
            } catch (IOException e) {
                lock.get().close();
                throw e;
            }
        } catch (IOException e) {
            parts.loops().close();
            throw storageError("open", directory, e);
        }
    }

    private static RejectedException storageError(String action, Path path, IOException cause) {
        StorageFaultException fault = StorageFaultException.of(action, path, cause);
        return new RejectedException(
                fault.diskFull() ? ErrorCode.DISK_FULL : ErrorCode.STORAGE_FAULT,
                String.valueOf(fault.getMessage()));
    }

    @Override
    public Set<TopicIdPartition> partitions() {
        return Set.copyOf(present);
    }

    @Override
    public PartitionLog open(TopicIdPartition partition, String topicName, LogConfig config) {
        ReplicaLog open = logs.get(partition);
        if (open != null) {
            open.configure(config);
            return open;
        }
        Path directory = layout.directoryOf(partition);
        finishRemoval(partition);
        Optional<Damage> damage = services.quarantine().find(partition);
        if (damage.isPresent()) {
            throw damage.get().refusal();
        }
        try {
            boolean isNew = !Files.isDirectory(directory); // A new log needs no recovery.
            if (isNew) {
                services.openFiles().files().createDirectory(directory);
            }
            PartitionProperties properties =
                    isNew
                            ? newProperties(partition, topicName, directory)
                            : propertiesOf(partition, topicName, directory);
            LogRecovery recovery =
                    new LogRecovery(
                            services.openFiles(), directory, services.clock().epochMillis());
            RecoveredLog recovered =
                    isNew
                            ? recovery.begin(
                                    checkpoints.find(partition), checkpoints.cleanShutdown())
                            : recovery.recover(
                                    checkpoints.find(partition), checkpoints.cleanShutdown());
            if (!recovered.report().clean()) {
                syncRecoveredEnd(directory, recovered, checkpoints.find(partition));
            }
            recovered.report().logTo(LOG, partition, topicName);
            ReplicaLog log =
                    new ReplicaLog(
                            properties,
                            directory,
                            services,
                            recovered,
                            config,
                            this::checkpointUsingSpareSpace);
            logs.put(partition, log);
            present.add(partition);
            return log;
        } catch (DamagedLogException e) {
            present.add(partition);
            throw services.quarantine().enter(partition, directory, e.damage());
        } catch (IOException e) {
            undoCreate(partition, directory);
            throw storageError("open", directory, e);
        }
    }

    private void finishRemoval(TopicIdPartition partition) {
        try {
            removal.finish(partition).ifPresent(movedTo -> freeLater(movedTo, -1));
        } catch (IOException e) {
            throw storageError("delete", layout.directoryOf(partition), e);
        }
    }

    /**
     * Removes the directory of a new log that failed to open, so that the log can be created in
     * another data directory. If the removal fails too, the partition stays in this one.
     */
    private void undoCreate(TopicIdPartition partition, Path directory) {
        if (!present.contains(partition)) {
            DeletedDirectories.free(directory);
            if (Files.exists(directory)) {
                present.add(partition);
            }
        }
    }

    /**
     * Makes the recovered log end durable before it is reported. The previous process may have
     * deleted or truncated a segment without syncing, and a power loss could bring that data back.
     */
    private void syncRecoveredEnd(
            Path directory, RecoveredLog recovered, Optional<PartitionCheckpoint> checkpoint)
            throws IOException {
        services.openFiles().files().syncDirectory(directory);
        boolean mayBeTruncated =
                checkpoint.filter(PartitionCheckpoint::mayBeFromTruncation).isPresent();
        if (mayBeTruncated && !recovered.segments().isEmpty()) {
            recovered.segments().last().sync();
        }
    }

    private PartitionProperties propertiesOf(
            TopicIdPartition partition, String topicName, Path directory) throws IOException {
        Optional<PartitionProperties> found =
                PartitionProperties.read(directory)
                        .filter(properties -> properties.partition().equals(partition));
        return found.isPresent() ? found.get() : newProperties(partition, topicName, directory);
    }

    private PartitionProperties newProperties(
            TopicIdPartition partition, String topicName, Path directory) throws IOException {
        PartitionProperties created = new PartitionProperties(partition, topicName, ids.newId());
        created.write(services.openFiles().files(), directory);
        return created;
    }

    @Override
    public void delete(Set<TopicIdPartition> partitions) {
        remove(partitions, layout::nameForDeletion);
    }

    @Override
    public void setAsideDamaged(TopicIdPartition partition) {
        DiskSpace space = services.space().measured();
        long roomBytes =
                space.freeBytes() < 0
                        ? Long.MAX_VALUE
                        : space.freeBytes() - services.space().reserveBytes(space);
        remove(Set.of(partition), same -> damaged.place(partition, roomBytes));
    }

    @Override
    public void setAsideStray(TopicIdPartition partition) {
        remove(Set.of(partition), strays::place);
    }

    @Override
    public List<Path> strays() {
        return strays.list();
    }

    @Override
    public void releaseDamaged(Predicate<TopicIdPartition> replaced) {
        damaged.release(replaced).forEach(directory -> freeLater(directory, -1));
    }

    private void remove(Set<TopicIdPartition> partitions, Function<TopicIdPartition, Path> target) {
        Map<TopicIdPartition, Integer> indexIds = new HashMap<>();
        partitions.forEach(partition -> indexIds.put(partition, abandon(partition)));
        // Index rows are deleted in the background by index id. That deletion would also remove the
        // rows of a new log with the same id, so the ids must not be reused.
        indexIds.values().forEach(ids::retireId);
        removeFromCheckpoint(partitions);
        Map<Path, Integer> renamed = new HashMap<>();
        RejectedException failure = null;
        for (var entry : indexIds.entrySet()) {
            try {
                rename(entry.getKey(), target.apply(entry.getKey()))
                        .ifPresent(movedTo -> renamed.put(movedTo, entry.getValue()));
            } catch (IOException e) {
                failure = storageError("delete", layout.directoryOf(entry.getKey()), e);
            }
        }
        try {
            DurableFile.syncDirectory(layout.partitions());
        } catch (IOException e) {
            throw storageError("delete in", layout.partitions(), e);
        }
        renamed.forEach(this::freeLater);
        if (failure != null) {
            throw failure;
        }
    }

    /** Closes the log without syncing, if it is open. Returns its index id, or -1 if unknown. */
    private int abandon(TopicIdPartition partition) {
        ReplicaLog log = logs.remove(partition);
        if (log != null) {
            String message = "the log of " + partition + " was deleted";
            log.abandon(new RejectedException(ErrorCode.PARTITION_NOT_FOUND, message));
            return log.indexId();
        }
        try {
            return ids.of(partition);
        } catch (IOException e) {
            LOG.warn("Could not unindex a deleted partition partition={}", partition, e);
            return -1;
        }
    }

    private Optional<Path> rename(TopicIdPartition partition, Path movedTo) throws IOException {
        services.quarantine().leave(partition);
        present.remove(partition);
        return removal.setAside(partition, movedTo);
    }

    /**
     * Removes partitions from the checkpoint before their directories are deleted. A crash in
     * between then leaves a directory without an entry, which is scanned in full, and not an entry
     * without a directory, which means data loss. A failed write is only logged, because deletion
     * must work on a full disk.
     */
    private void removeFromCheckpoint(Set<TopicIdPartition> partitions) {
        partitions.forEach(checkpoints::forget);
        try {
            checkpointUsingSpareSpace();
        } catch (IOException e) {
            LOG.warn("Checkpoint still lists deleted partitions count={}", partitions.size(), e);
        }
    }

    private void freeLater(Path directory, int indexId) {
        services.housekeeping()
                .later(() -> {
                    if (!damaged.contains(directory) && !strays.contains(directory)) {
                        DeletedDirectories.free(directory);
                    }
                    if (indexId >= 0) {
                        services.indexStore().forget(indexId);
                    }
                });
    }

    @Override
    public boolean wasCleanShutdown() {
        return checkpoints.cleanShutdown();
    }

    @Override
    public Usage producerUsage() {
        return services.producers().usage();
    }

    @Override
    public List<DirectoryReport> directories() {
        return List.of(report());
    }

    @Override
    public void keepFree(DiskReserve reserve) {
        services.space().keepFree(reserve);
    }

    /** Reports the directory's current health and usage. */
    DirectoryReport report() {
        return report(
                logs.values().stream().mapToLong(ReplicaLog::segmentCount).sum(),
                logs.values().stream().mapToLong(ReplicaLog::sizeBytes).sum(),
                overdueSync());
    }

    private Optional<Duration> overdueSync() {
        return logs.values().stream()
                .flatMap(log -> log.unsyncedAge().stream())
                .max(Comparator.naturalOrder())
                .filter(age -> age.compareTo(services.config().syncInterval()) > 0);
    }

    /** Reports what placement needs. Omits the figures that visit every log. */
    DirectoryReport placementReport() {
        return report(0, 0, Optional.empty());
    }

    private DirectoryReport report(
            long segmentCount, long usedBytes, Optional<Duration> overdueSync) {
        DiskSpace space = services.space().measured();
        return new DirectoryReport(
                layout.root(),
                services.disk().current(),
                services.disk().problem(),
                present.size(),
                services.quarantine().size(),
                segmentCount,
                usedBytes,
                services.space().reserveBytes(space),
                space.freeBytes(),
                space.totalBytes(),
                services.syncs().counts(),
                services.indexStore().isOpen(),
                overdueSync);
    }

    /** Whether the partition has a log here, open or not. */
    boolean has(TopicIdPartition partition) {
        return present.contains(partition);
    }

    /** Whether the checkpoint lists the partition although its directory is missing. */
    boolean isListedButMissing(TopicIdPartition partition) {
        return !has(partition) && checkpoints.find(partition).isPresent();
    }

    Path root() {
        return layout.root();
    }

    private void checkpoint() throws IOException {
        checkpoints.write(logs.values());
    }

    /**
     * Writes the checkpoint that must precede a deletion. On a full disk it deletes the spare file,
     * which exists only to reserve space for this write, because otherwise no space could ever be
     * freed.
     */
    private void checkpointUsingSpareSpace() throws IOException {
        try {
            checkpoint();
        } catch (IOException e) {
            if (!DiskFull.caused(e) || !spare.giveUp()) {
                throw e;
            }
            LOG.info("Released spare space for a deletion directory={}", layout.root());
            checkpoint();
        }
    }

    private void writeCheckpoint() {
        services.indexStore().flush();
        try {
            checkpoint();
        } catch (IOException e) {
            services.disk().failed(StorageFaultException.of("write", layout.checkpoint(), e));
        }
        if (services.disk().current() == DiskHealth.WRITABLE) {
            spare.keep(checkpoints.sizeBytes());
        }
    }

    @Override
    public synchronized void close() {
        if (closed) {
            return;
        }
        closed = true;
        services.housekeeping().close();
        @Nullable Exception failure =
                services.disk().current() == DiskHealth.FAILED ? null : closeLogs();
        services.indexStore().flush();
        services.indexStore().close();
        try {
            if (failure == null && services.disk().current() != DiskHealth.FAILED) {
                checkpointUsingSpareSpace();
                checkpoints.markClean();
            } else {
                LOG.warn("Stopped uncleanly directory={}", layout.root(), failure);
            }
        } catch (IOException e) {
            LOG.warn("Stopped uncleanly directory={}", layout.root(), e);
        } finally {
            unlock();
        }
    }

    /** Closes every log cleanly. Returns the last failure, or null if there was none. */
    private @Nullable Exception closeLogs() {
        Exception failure = null;
        for (ReplicaLog log : logs.values()) {
            try {
                log.closeCleanly();
            } catch (IOException | RejectedException | StorageFaultException e) {
                failure = e;
            }
        }
        return failure;
    }

    private void unlock() {
        try {
            lock.close();
        } catch (IOException e) {
            LOG.warn("Unlocking failed directory={}", layout.root(), e);
        }
    }
}
