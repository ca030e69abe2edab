package io.kq.log.index;

import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores the indexes of all partitions of a data directory in one RocksDB. It has no write-ahead
 * log: a crash loses the rows since the last flush, and they are rebuilt from the segments.
 *
 * <p>A RocksDB error never reaches the caller. A database that cannot be opened is recreated, and
 * after an error in an open one, lookups find nothing until {@link #reopenIfBroken}. Thread-safe;
 * methods block.
 */
public final class IndexStore implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(IndexStore.class);

    private final Path directory;
    private final long memoryBytes;

    /** Read-locked for each use of the database, and write-locked to close or replace it. */
    private final ReentrantReadWriteLock lifecycleLock = new ReentrantReadWriteLock();

    /**
     * Null if the database has failed or is closed. Written and used under {@link #lifecycleLock}.
     */
    private volatile @Nullable RocksIndex rocks;

    /** Incremented each time the database is reopened, so that partitions rebuild their rows. */
    private final AtomicInteger generation = new AtomicInteger();

    private volatile boolean closed;

    private IndexStore(Path directory, long memoryBytes) {
        this.directory = directory;
        this.memoryBytes = memoryBytes;
    }

    /**
     * Preloads RocksDB's native library, which takes a third of a second, to speed up the first
     * open.
     */
    public static void loadLibrary() {
        try {
            NativeLibrary.load();
        } catch (IOException e) {
            LOG.warn("Index cannot be opened yet", e);
        }
    }

    /** Opens the index in {@code directory}, or recreates it if it is unusable. */
    public static IndexStore open(Path directory, long memoryBytes) {
        IndexStore store = new IndexStore(directory, memoryBytes);
        store.rocks = store.openOrRecreate();
        return store;
    }

    private @Nullable RocksIndex openOrRecreate() {
        try {
            NativeLibrary.load();
        } catch (IOException e) {
            // The index is not at fault, so its files are kept.
            LOG.error("Index cannot be opened, reads will scan directory={}", directory, e);
            return null;
        }
        try {
            return RocksIndex.open(directory, memoryBytes);
        } catch (RocksDBException | IOException e) {
            LOG.warn("Index is unusable, recreating it directory={}", directory, e);
        }
        try {
            RocksIndex.erase(directory);
            return RocksIndex.open(directory, memoryBytes);
        } catch (RocksDBException | IOException e) {
            LOG.error("Index cannot be created, reads will scan directory={}", directory, e);
            return null;
        }
    }

    int generation() {
        return generation.get();
    }

    /** Reopens or recreates the database if it has failed. Runs on the background thread. */
    public void reopenIfBroken() {
        if (closed || isUsable()) {
            return;
        }
        lifecycleLock.writeLock().lock();
        try {
            if (!closed && rocks == null) {
                rocks = openOrRecreate();
                generation.incrementAndGet();
            }
        } finally {
            lifecycleLock.writeLock().unlock();
        }
    }

    /** Whether the database is open. Takes no lock, so it never waits for the disk. */
    public boolean isOpen() {
        return rocks != null;
    }

    /** Whether the database is open. Unlike {@link #isOpen}, it waits for a reopening to finish. */
    boolean isUsable() {
        lifecycleLock.readLock().lock();
        try {
            return rocks != null;
        } finally {
            lifecycleLock.readLock().unlock();
        }
    }

    Optional<IndexedUpTo> indexedUpTo(int id) {
        return use(
                Optional.empty(),
                index -> {
                    byte @Nullable [] value = index.get(IndexRows.upToKey(id));
                    return value == null ? Optional.empty() : Optional.of(IndexRows.upTo(value));
                });
    }

    /** The last entry whose base offset is at most {@code offset}. */
    Optional<SparseEntry> floor(int id, long offset) {
        if (offset < 0) {
            return Optional.empty();
        }
        return use(
                Optional.empty(),
                index -> {
                    try (RocksIterator rows = index.iterator()) {
                        rows.seekForPrev(IndexRows.entryKey(id, offset));
                        if (!rows.isValid()) {
                            rows.status();
                            return Optional.empty();
                        }
                        byte[] key = rows.key();
                        return IndexRows.isEntry(key, id)
                                ? Optional.of(IndexRows.entry(key, rows.value()))
                                : Optional.empty();
                    }
                });
    }

    /**
     * Returns the entries from {@code fromOffset} on, for as long as they satisfy {@code wanted}.
     */
    List<SparseEntry> entriesFrom(int id, long fromOffset, Predicate<SparseEntry> wanted) {
        return use(
                List.of(),
                index -> {
                    List<SparseEntry> found = new ArrayList<>();
                    try (RocksIterator rows = index.iterator()) {
                        rows.seek(IndexRows.entryKey(id, fromOffset));
                        while (rows.isValid() && IndexRows.isEntry(rows.key(), id)) {
                            SparseEntry entry = IndexRows.entry(rows.key(), rows.value());
                            if (!wanted.test(entry)) {
                                break;
                            }
                            found.add(entry);
                            rows.next();
                        }
                        rows.status();
                    }
                    return found;
                });
    }

    /** Returns the start of each leader epoch, oldest first. */
    List<LeaderEpochStart> epochs(int id) {
        return use(
                List.of(),
                index -> {
                    List<LeaderEpochStart> found = new ArrayList<>();
                    try (RocksIterator rows = index.iterator()) {
                        rows.seek(IndexRows.epochKey(id, 0));
                        while (rows.isValid() && IndexRows.isEpoch(rows.key(), id)) {
                            found.add(IndexRows.epoch(rows.key(), rows.value()));
                            rows.next();
                        }
                        rows.status();
                    }
                    return found;
                });
    }

    /** Adds rows and updates the indexed offset in one atomic batch. Returns false on failure. */
    boolean write(
            int id, IndexedUpTo upTo, List<SparseEntry> entries, List<LeaderEpochStart> epochs) {
        return use(
                false,
                index -> {
                    index.write(batch -> {
                        for (SparseEntry entry : entries) {
                            batch.put(
                                    IndexRows.entryKey(id, entry.baseOffset()),
                                    IndexRows.value(entry));
                        }
                        for (LeaderEpochStart start : epochs) {
                            batch.put(
                                    IndexRows.epochKey(id, start.leaderEpoch()),
                                    IndexRows.value(start));
                        }
                        batch.put(IndexRows.upToKey(id), IndexRows.value(upTo));
                    });
                    return true;
                });
    }

    /**
     * Removes the entries from {@code endOffset} on, and the epochs from {@code firstRemovedEpoch}
     * on.
     *
     * @param firstRemovedEpoch the smallest epoch that does not start before {@code endOffset}
     */
    boolean cut(int id, long endOffset, int firstRemovedEpoch, IndexedUpTo upTo) {
        return use(
                false,
                index -> {
                    index.write(batch -> {
                        index.removeRange(
                                batch,
                                IndexRows.entryKey(id, endOffset),
                                IndexRows.epochKey(id, 0));
                        index.removeRange(
                                batch,
                                IndexRows.epochKey(id, firstRemovedEpoch),
                                IndexRows.firstKey(id + 1));
                        batch.put(IndexRows.upToKey(id), IndexRows.value(upTo));
                    });
                    return true;
                });
    }

    /**
     * Removes the entries before {@code startOffset} and the epochs before {@code firstKept}. A
     * crash may restore them, which is harmless because they are below the log start.
     */
    boolean forgetBelow(int id, long startOffset, int firstKept) {
        return use(
                false,
                index -> {
                    index.write(batch -> {
                        index.removeRange(
                                batch,
                                IndexRows.entryKey(id, 0),
                                IndexRows.entryKey(id, startOffset));
                        index.removeRange(
                                batch,
                                IndexRows.epochKey(id, 0),
                                IndexRows.epochKey(id, firstKept));
                    });
                    return true;
                });
    }

    /** Replaces the entries in {@code [fromOffset, toOffset)} by {@code entries}. */
    boolean replace(int id, long fromOffset, long toOffset, List<SparseEntry> entries) {
        return use(
                false,
                index -> {
                    index.write(batch -> {
                        index.removeRange(
                                batch,
                                IndexRows.entryKey(id, fromOffset),
                                IndexRows.entryKey(id, toOffset));
                        for (SparseEntry entry : entries) {
                            batch.put(
                                    IndexRows.entryKey(id, entry.baseOffset()),
                                    IndexRows.value(entry));
                        }
                    });
                    return true;
                });
    }

    /** Removes all rows of a partition. */
    public void forget(int id) {
        use(
                false,
                index -> {
                    index.write(batch ->
                            index.removeRange(
                                    batch, IndexRows.firstKey(id), IndexRows.firstKey(id + 1)));
                    return true;
                });
    }

    /** Returns the largest id that has rows, or -1. New partitions get larger ids. */
    public int largestId() {
        return use(
                -1,
                index -> {
                    try (RocksIterator rows = index.iterator()) {
                        rows.seekToLast();
                        return rows.isValid() ? IndexRows.idOf(rows.key()) : -1;
                    }
                });
    }

    /** Flushes the memtable, so that the rows written so far survive a crash. */
    public void flush() {
        use(
                false,
                index -> {
                    index.flush();
                    return true;
                });
    }

    @Override
    public void close() {
        lifecycleLock.writeLock().lock();
        try {
            closed = true;
            if (rocks != null) {
                rocks.close();
                rocks = null;
            }
        } finally {
            lifecycleLock.writeLock().unlock();
        }
    }

    @FunctionalInterface
    private interface Operation<T> {
        T of(RocksIndex index) throws RocksDBException;
    }

    /**
     * Runs an operation on the database. Returns {@code fallback} if the database is unavailable or
     * the operation fails, which also closes it.
     */
    private <T> T use(T fallback, Operation<T> use) {
        RocksIndex used = null;
        lifecycleLock.readLock().lock();
        try {
            used = rocks;
            if (used == null) {
                return fallback;
            }
            return use.of(used);
        } catch (RocksDBException | IllegalArgumentException | BufferUnderflowException e) {
            LOG.warn(
                    "Index failed, reads will scan until it is rebuilt directory={}", directory, e);
        } finally {
            lifecycleLock.readLock().unlock();
        }
        closeBroken(used);
        return fallback;
    }

    private void closeBroken(@Nullable RocksIndex broken) {
        lifecycleLock.writeLock().lock();
        try {
            if (broken != null && rocks == broken) {
                broken.close();
                rocks = null;
            }
        } finally {
            lifecycleLock.writeLock().unlock();
        }
    }
}
