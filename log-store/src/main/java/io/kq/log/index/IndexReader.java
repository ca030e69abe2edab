package io.kq.log.index;

import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;

/**
 * Read-only access to a data directory's index. It also works while a broker has the index open,
 * and then sees the rows as of the broker's last flush. Not thread-safe.
 */
public final class IndexReader implements AutoCloseable {

    private final RocksIndex index;

    private IndexReader(RocksIndex index) {
        this.index = index;
    }

    /**
     * Opens an existing index.
     *
     * @throws IOException if it cannot be opened, which can be transient while a broker writes to
     *     it
     */
    public static IndexReader open(Path directory) throws IOException {
        try {
            return new IndexReader(RocksIndex.openReadOnly(directory));
        } catch (RocksDBException e) {
            throw unreadable(e);
        }
    }

    /**
     * Returns all entries of a partition, in offset order.
     *
     * @param id the partition's index id
     * @throws IOException if the rows are unreadable or malformed
     */
    public List<SparseEntry> entries(int id) throws IOException {
        try (RocksIterator rows = index.iterator()) {
            List<SparseEntry> found = new ArrayList<>();
            rows.seek(IndexRows.entryKey(id, 0));
            while (rows.isValid() && IndexRows.isEntry(rows.key(), id)) {
                found.add(IndexRows.entry(rows.key(), rows.value()));
                rows.next();
            }
            rows.status();
            return found;
        } catch (RocksDBException | BufferUnderflowException e) {
            throw unreadable(e);
        }
    }

    /** Keeps the first line of RocksDB's message, which is the human-readable part. */
    private static IOException unreadable(Exception e) {
        String firstLine = String.valueOf(e.getMessage()).lines().findFirst().orElse("");
        return new IOException(firstLine, e);
    }

    @Override
    public void close() {
        index.close();
    }
}
