package io.kq.metadata.shard;

import java.util.List;

/**
 * The records that a coordinator decided together. They form one entry of the shard's log, and are
 * applied atomically.
 *
 * @param decidedTerm the coordinator's Raft term. The batch is ignored if it commits in another
 * @param batchSequence the batch is ignored unless this is one above the sequence of the last batch
 *     that took effect
 */
public record ShardBatch(
        long decidedTerm, long batchSequence, long decidedAtMillis, List<ShardRecord> records) {
    public ShardBatch {
        records = List.copyOf(records);
    }
}
