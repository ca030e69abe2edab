package io.kq.metadata.coordinator;

import io.kq.metadata.shard.CommittedOffset;
import io.kq.metadata.shard.ShardRecord;
import io.kq.metadata.shard.ShardRecord.OffsetsCommitted;
import io.kq.metadata.shard.ShardRecordSize;
import io.kq.protocol.TopicIdPartition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Collects the records of one log entry, and merges offset commits. Of a group's consecutive
 * commits, only the newest offset of each partition is kept, so the cost of a commit falls as more
 * of them share an entry (rule 15). Loop thread only.
 */
final class EntryRecords {

    private final List<ShardRecord> records = new ArrayList<>();

    /**
     * The merged commits by group id. They are not in {@link #records} yet, and follow all records
     * of their group that are.
     */
    private final Map<String, Map<TopicIdPartition, CommittedOffset>> commits =
            new LinkedHashMap<>();

    private long bytes;

    void add(ShardRecord record) {
        if (record instanceof OffsetsCommitted committed) {
            commit(committed);
        } else {
            flushCommits(record.groupId());
            bytes += ShardRecordSize.bound(record);
            records.add(record);
        }
    }

    private void commit(OffsetsCommitted committed) {
        Map<TopicIdPartition, CommittedOffset> newest = commits.get(committed.groupId());
        if (newest == null) {
            newest = new HashMap<>();
            commits.put(committed.groupId(), newest);
            bytes += ShardRecordSize.frame(committed);
        }
        for (Map.Entry<TopicIdPartition, CommittedOffset> one : committed.offsets().entrySet()) {
            CommittedOffset older = newest.put(one.getKey(), one.getValue());
            bytes += ShardRecordSize.bound(one.getValue());
            if (older != null) {
                bytes -= ShardRecordSize.bound(older);
            }
        }
    }

    private void flushCommits(String groupId) {
        Map<TopicIdPartition, CommittedOffset> newest = commits.remove(groupId);
        if (newest != null) {
            records.add(new OffsetsCommitted(groupId, newest));
        }
    }

    /** Returns all records, in an order that has the same effect as the order of their arrival. */
    List<ShardRecord> all() {
        commits.forEach((groupId, newest) -> records.add(new OffsetsCommitted(groupId, newest)));
        commits.clear();
        return records;
    }

    boolean isEmpty() {
        return records.isEmpty() && commits.isEmpty();
    }

    /** An upper bound of the records' encoded size. */
    long bytes() {
        return bytes;
    }
}
