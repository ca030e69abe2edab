package io.kq.broker.simulation;

import java.util.List;

/** What the clients of a run do. All workloads but the last meet the same faults. */
enum Workload {
    /** Idempotent producers, tiered topics and a share group. */
    QUEUES,
    /** Transactions across a tiered and a local topic. */
    TRANSACTIONS,
    /** Values and tombstones in two compacted topics. */
    COMPACTION,
    /** Transactions across two compacted topics. */
    COMPACTED_TRANSACTIONS,
    /**
     * Like {@link #COMPACTION}, with one fault: a broker misses the last writes, and stays away
     * until their tombstones are due. Random faults are rarely that long and that late.
     */
    COMPACTION_DURING_OUTAGE;

    /** Records of the first are deleted on request. */
    List<Topic> topics() {
        return switch (this) {
            case QUEUES ->
                    List.of(Topic.EVENTS, Topic.JOBS, Topic.SHARE_STATES, Topic.DEAD_LETTERS);
            case TRANSACTIONS -> List.of(Topic.EVENTS, Topic.PAYMENTS);
            case COMPACTION, COMPACTED_TRANSACTIONS, COMPACTION_DURING_OUTAGE ->
                    List.of(Topic.SESSIONS, Topic.BALANCES);
        };
    }

    boolean hasTransactions() {
        return this == TRANSACTIONS || this == COMPACTED_TRANSACTIONS;
    }

    boolean hasCompaction() {
        return topics().stream().anyMatch(Topic::isCompacted);
    }

    boolean hasTier() {
        return topics().stream().anyMatch(Topic::isTiered);
    }
}
