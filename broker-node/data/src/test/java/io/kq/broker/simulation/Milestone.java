package io.kq.broker.simulation;

/** What a run of many seeds must reach, or it proves too little. */
enum Milestone {
    FOLLOWER_DIVERGED,
    FOLLOWER_STARTED_AT_THE_TIER,
    POWER_CUT_IN_AN_OPERATION,
    DUPLICATE_ACKNOWLEDGED,
    READ_FROM_A_FOLLOWER,
    READ_FROM_THE_TIER,
    RECORDS_DELETED,
    JOB_REDELIVERED,
    JOB_FROM_THE_TIER,
    DEAD_LETTER,
    RECOVERED_FROM_THE_TIER,
    TRANSACTION_SPANS_LEADERS,
    MARKER_REPEATED_AT_NEW_LEADER,
    LATE_MARKER_IN_NEXT_TRANSACTION,
    PRODUCER_FENCED,
    READ_STOPPED_AT_STABLE_OFFSET,
    ABORTED_RECORD_HIDDEN,
    ABORTED_RECORD_IN_THE_TIER,
    SUPERSEDED_RECORD_REMOVED,
    TOMBSTONE_EXPIRED,
    CRASH_DURING_COMPACTION,
    APPEND_DURING_COMPACTION,
    COMPACTED_BATCH_REPLICATED,
    ABORTED_RECORD_REMOVED,
    REMOVED_MARKER_REPLICATED;

    boolean isExpectedIn(Workload workload) {
        if (workload == Workload.COMPACTION_DURING_OUTAGE) {
            return this == TOMBSTONE_EXPIRED;
        }
        return switch (this) {
            case DUPLICATE_ACKNOWLEDGED, READ_FROM_A_FOLLOWER -> true;
            // Every workload reaches these, but only this one has enough seeds to rely on it.
            case FOLLOWER_DIVERGED, POWER_CUT_IN_AN_OPERATION, RECORDS_DELETED ->
                    workload == Workload.QUEUES;
            case FOLLOWER_STARTED_AT_THE_TIER, READ_FROM_THE_TIER -> workload.hasTier();
            case JOB_REDELIVERED, JOB_FROM_THE_TIER, DEAD_LETTER, RECOVERED_FROM_THE_TIER ->
                    workload == Workload.QUEUES;
            case TRANSACTION_SPANS_LEADERS,
                    MARKER_REPEATED_AT_NEW_LEADER,
                    LATE_MARKER_IN_NEXT_TRANSACTION,
                    PRODUCER_FENCED,
                    READ_STOPPED_AT_STABLE_OFFSET,
                    ABORTED_RECORD_HIDDEN ->
                    workload.hasTransactions();
            case ABORTED_RECORD_IN_THE_TIER -> workload.hasTransactions() && workload.hasTier();
            case SUPERSEDED_RECORD_REMOVED,
                    TOMBSTONE_EXPIRED,
                    CRASH_DURING_COMPACTION,
                    APPEND_DURING_COMPACTION,
                    COMPACTED_BATCH_REPLICATED ->
                    workload.hasCompaction();
            case ABORTED_RECORD_REMOVED, REMOVED_MARKER_REPLICATED ->
                    workload.hasTransactions() && workload.hasCompaction();
        };
    }
}
