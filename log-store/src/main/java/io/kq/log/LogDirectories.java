package io.kq.log;

import io.kq.log.disk.DirectoryReport;
import io.kq.log.disk.DiskHealth;
import io.kq.log.disk.DiskReserve;
import io.kq.log.disk.DiskSpace;
import io.kq.log.disk.Placement;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import io.kq.runtime.Durations;
import io.kq.runtime.Usage;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Combines several data directories into one store (JBOD). Each directory is a {@link
 * DirectoryLogStore} with its own lock, index, checkpoint and threads. This class routes calls to a
 * partition's directory, and places new partitions. Thread-safe.
 *
 * <p>While a directory is offline, a missing log is not recreated, because it may be in that
 * directory. An empty replacement would look like a complete replica and could become leader, and
 * all replicas would then lose acknowledged records. The partition waits until the directory is
 * back or is removed from the configuration. Logs that cannot be in it are exempt: those of new
 * partitions, and those that this process has deleted from another directory.
 */
final class LogDirectories implements LogStore {

    private static final Logger LOG = LoggerFactory.getLogger(LogDirectories.class);

    private final List<Path> order;
    private final Map<Path, DirectoryLogStore> stores;
    private final Map<Path, String> offline;

    /**
     * The directory chosen for each new partition whose log is still being created. Guarded by
     * this.
     */
    private final Map<TopicIdPartition, Path> placed = new HashMap<>();

    /** The partitions whose logs an earlier process may have created. Guarded by this. */
    private Predicate<TopicIdPartition> preexisting = any -> true;

    /** Logs that were deleted while a directory is offline. Guarded by this. */
    private final Set<TopicIdPartition> deleted = new HashSet<>();

    private LogDirectories(
            List<Path> order, Map<Path, DirectoryLogStore> stores, Map<Path, String> offline) {
        this.order = order;
        this.stores = stores;
        this.offline = offline;
    }

    /**
     * Implements {@link LogStore#open(List, Map, LogStoreConfig, io.kq.runtime.Clock,
     * FaultHandler)}.
     */
    static LogDirectories open(
            List<Path> directories,
            Map<Path, String> unusable,
            Function<Path, DirectoryLogStore> opener) {
        Map<Path, DirectoryLogStore> stores = new LinkedHashMap<>();
        Map<Path, String> offline = new LinkedHashMap<>(unusable);
        for (Path directory : directories) {
            if (offline.containsKey(directory)) {
                continue;
            }
            try {
                stores.put(directory, opener.apply(directory));
            } catch (RejectedException e) {
                if (stores.isEmpty() || e.code() == ErrorCode.NOT_READY) {
                    stores.values().forEach(DirectoryLogStore::close);
                    throw e;
                }
                offline.put(directory, e.getMessage());
            }
        }
        LogDirectories opened = new LogDirectories(List.copyOf(directories), stores, offline);
        opened.logProblems();
        return opened;
    }

    private void logProblems() {
        offline.forEach((directory, reason) ->
                LOG.error(
                        "Data directory is offline, its partitions are not served"
                                + " directory={} reason={}",
                        directory,
                        reason));
        Map<TopicIdPartition, Long> copies =
                stores.values().stream()
                        .flatMap(store -> store.partitions().stream())
                        .collect(Collectors.groupingBy(p -> p, Collectors.counting()));
        copies.forEach((partition, count) -> {
            if (count > 1) {
                LOG.error("Cannot serve partition reason={}", duplicateMessage(partition));
            }
        });
    }

    @Override
    public Set<TopicIdPartition> partitions() {
        Set<TopicIdPartition> all = new HashSet<>();
        stores.values().forEach(store -> all.addAll(store.partitions()));
        return all;
    }

    @Override
    public Set<TopicIdPartition> partitionsIn(Path directory) {
        return stores.values().stream()
                .filter(store -> store.root().equals(directory))
                .findFirst()
                .map(DirectoryLogStore::partitions)
                .orElse(Set.of());
    }

    @Override
    public PartitionLog open(TopicIdPartition partition, String topicName, LogConfig config) {
        DirectoryLogStore store = storeFor(partition);
        try {
            return store.open(partition, topicName, config);
        } finally {
            clearPlacement(partition);
        }
    }

    /** Returns the directory that has the partition's log, or chooses one for a new log. */
    private synchronized DirectoryLogStore storeFor(TopicIdPartition partition) {
        List<DirectoryLogStore> candidates = candidates(partition);
        if (candidates.size() == 1) {
            return candidates.get(0);
        }
        if (candidates.size() > 1) {
            throw new RejectedException(ErrorCode.STORAGE_FAULT, duplicateMessage(partition));
        }
        if (mayBeOffline(partition)) {
            Map.Entry<Path, String> missing = offline.entrySet().iterator().next();
            throw new RejectedException(
                    ErrorCode.STORAGE_FAULT,
                    "the log of "
                            + partition
                            + " may be in data directory "
                            + missing.getKey()
                            + ", which is offline: "
                            + missing.getValue());
        }
        Path chosen = place();
        placed.put(partition, chosen);
        return storeAt(chosen);
    }

    @Override
    public synchronized void setPreexisting(Predicate<TopicIdPartition> partitions) {
        // The predicate may retain much memory, so it is kept only if it is needed.
        if (!offline.isEmpty()) {
            preexisting = partitions;
        }
    }

    private synchronized boolean mayBeOffline(TopicIdPartition partition) {
        return !offline.isEmpty() && preexisting.test(partition) && !deleted.contains(partition);
    }

    private synchronized void noteDeleted(TopicIdPartition partition) {
        if (mayBeOffline(partition)) {
            deleted.add(partition);
        }
    }

    private Path place() {
        List<DirectoryReport> reports =
                stores.values().stream().map(this::reportWithPending).toList();
        return Placement.choose(reports)
                .map(index -> reports.get(index).directory())
                .orElseThrow(() -> noUsableDirectory(reports));
    }

    /** Returns the directory's report, counting also the logs that are being created in it. */
    private DirectoryReport reportWithPending(DirectoryLogStore store) {
        while (true) {
            long pendingCount = pendingCount(store);
            DirectoryReport report = store.placementReport();
            // A log that was created in between would be counted twice, so retry.
            if (pendingCount == pendingCount(store)) {
                return report.withPartitions(report.partitionCount() + (int) pendingCount);
            }
        }
    }

    private long pendingCount(DirectoryLogStore store) {
        return placed.entrySet().stream()
                .filter(place ->
                        place.getValue().equals(store.root()) && !store.has(place.getKey()))
                .count();
    }

    private static RejectedException noUsableDirectory(List<DirectoryReport> reports) {
        boolean full = reports.stream().anyMatch(r -> r.health() == DiskHealth.DISK_FULL);
        String problems =
                reports.stream().map(DirectoryReport::problem).collect(Collectors.joining("; "));
        return new RejectedException(
                full ? ErrorCode.DISK_FULL : ErrorCode.STORAGE_FAULT,
                "no data directory can accept a new partition: " + problems);
    }

    private DirectoryLogStore storeAt(Path directory) {
        DirectoryLogStore store = stores.get(directory);
        if (store == null) {
            throw new IllegalStateException("no store in " + directory);
        }
        return store;
    }

    private synchronized void clearPlacement(TopicIdPartition partition) {
        placed.remove(partition);
    }

    /**
     * Returns the directories that have the partition's log. If none has, returns those whose
     * checkpoint still lists it: they know what the log held, and refuse to recreate it empty.
     */
    private List<DirectoryLogStore> candidates(TopicIdPartition partition) {
        List<DirectoryLogStore> candidates =
                stores.values().stream().filter(store -> store.has(partition)).toList();
        return candidates.isEmpty()
                ? stores.values().stream()
                        .filter(store -> store.isListedButMissing(partition))
                        .toList()
                : candidates;
    }

    private String duplicateMessage(TopicIdPartition partition) {
        return "the log of "
                + partition
                + " is in several data directories: "
                + candidates(partition).stream()
                        .map(store -> store.root().toString())
                        .collect(Collectors.joining(", "))
                + "; nothing was changed, move all but one of them away and restart the node";
    }

    /** Deletes every copy in every directory, because the topic no longer exists. */
    @Override
    public void delete(Set<TopicIdPartition> partitions) {
        remove(partitions, DirectoryLogStore::delete);
    }

    @Override
    public void setAsideDamaged(TopicIdPartition partition) {
        remove(Set.of(partition), (store, same) -> store.setAsideDamaged(partition));
    }

    @Override
    public void setAsideStray(TopicIdPartition partition) {
        remove(Set.of(partition), (store, same) -> store.setAsideStray(partition));
    }

    @Override
    public List<Path> strays() {
        return stores.values().stream().flatMap(store -> store.strays().stream()).toList();
    }

    @Override
    public void releaseDamaged(Predicate<TopicIdPartition> replaced) {
        stores.values().forEach(store -> store.releaseDamaged(replaced));
    }

    private void remove(
            Set<TopicIdPartition> partitions,
            BiConsumer<DirectoryLogStore, Set<TopicIdPartition>> removal) {
        Map<DirectoryLogStore, Set<TopicIdPartition>> byStore = new HashMap<>();
        for (TopicIdPartition partition : partitions) {
            for (DirectoryLogStore store : candidates(partition)) {
                byStore.computeIfAbsent(store, s -> new HashSet<>()).add(partition);
                if (store.has(partition)) {
                    noteDeleted(partition);
                }
            }
        }
        RejectedException failure = null;
        for (var entry : byStore.entrySet()) {
            try {
                removal.accept(entry.getKey(), entry.getValue());
            } catch (RejectedException e) {
                failure = e;
            }
        }
        if (failure != null) {
            throw failure;
        }
    }

    @Override
    public boolean wasCleanShutdown() {
        return offline.isEmpty()
                && stores.values().stream().allMatch(DirectoryLogStore::wasCleanShutdown);
    }

    @Override
    public void keepFree(DiskReserve reserve) {
        stores.values().forEach(store -> store.keepFree(reserve));
    }

    @Override
    public Usage producerUsage() {
        return Usage.fullest(stores.values().stream().map(DirectoryLogStore::producerUsage));
    }

    @Override
    public List<DirectoryReport> directories() {
        return order.stream().map(this::report).toList();
    }

    private DirectoryReport report(Path directory) {
        DirectoryLogStore store = stores.get(directory);
        if (store != null) {
            return store.report();
        }
        DiskSpace space = DiskSpace.of(directory);
        return new DirectoryReport(
                directory,
                DiskHealth.OFFLINE,
                offline.getOrDefault(directory, ""),
                0,
                0,
                0,
                0,
                0,
                space.freeBytes(),
                space.totalBytes(),
                Durations.Counts.NONE,
                false,
                Optional.empty());
    }

    @Override
    public void close() {
        stores.values().forEach(DirectoryLogStore::close);
    }
}
