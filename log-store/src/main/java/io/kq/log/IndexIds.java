package io.kq.log;

import io.kq.log.index.IndexStore;
import io.kq.log.layout.PartitionProperties;
import io.kq.log.layout.StoreLayout;
import io.kq.protocol.TopicIdPartition;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;

/**
 * Assigns index ids: the numbers that prefix each partition's rows in the RocksDB index of one data
 * directory. Thread-safe.
 */
final class IndexIds {

    private final StoreLayout layout;
    private final IndexStore index;
    private final Set<TopicIdPartition> present;

    /** The next id to assign. A lower bound until existing ids are loaded. Guarded by this. */
    private int next;

    /** Whether the ids of existing partitions and index rows have been loaded. Guarded by this. */
    private boolean loaded;

    /**
     * @param present a live view of the directory's partitions
     */
    IndexIds(StoreLayout layout, IndexStore index, Set<TopicIdPartition> present) {
        this.layout = layout;
        this.index = index;
        this.present = present;
    }

    /** Returns an id above that of every partition in the directory and of every index row. */
    synchronized int newId() throws IOException {
        if (!loaded) {
            retireId(Math.max(index.largestId(), largestId()));
            loaded = true;
        }
        return next++;
    }

    /** Ensures that no new partition gets this id. */
    synchronized void retireId(int indexId) {
        next = Math.max(next, indexId + 1);
    }

    /**
     * Returns the largest index id of the directory's partitions, or -1. It reads one file per
     * partition, so it runs when the first new partition is created, and not at startup.
     */
    private int largestId() throws IOException {
        int largest = -1;
        for (TopicIdPartition partition : present) {
            largest = Math.max(largest, of(partition));
        }
        return largest;
    }

    /** Returns the partition's index id, or -1 if it has none. */
    int of(TopicIdPartition partition) throws IOException {
        Path directory = layout.directoryOf(partition);
        return PartitionProperties.read(directory).map(PartitionProperties::indexId).orElse(-1);
    }
}
