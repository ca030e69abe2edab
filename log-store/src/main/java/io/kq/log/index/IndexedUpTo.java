package io.kq.log.index;

import io.kq.protocol.TopicIdPartition;

/**
 * How far a partition's log is indexed in RocksDB. It is written atomically with the rows that it
 * covers.
 *
 * @param partition the owner of the rows; ids can be reused after a directory has lost partitions
 * @param offset the exclusive end of the indexed range, at a batch boundary
 * @param lastLeaderEpoch the epoch of the batch before it, or -1 if there is none
 * @param maxTimestampMillis an upper bound on the timestamps before it, or -1 if there are none
 * @param lastEntryOffset the base offset of the last entry before it, or -1 if there is none
 */
record IndexedUpTo(
        TopicIdPartition partition,
        long offset,
        int lastLeaderEpoch,
        long maxTimestampMillis,
        long lastEntryOffset) {

    static IndexedUpTo nothing(TopicIdPartition partition, long logStart) {
        return new IndexedUpTo(partition, logStart, -1, -1, -1);
    }
}
