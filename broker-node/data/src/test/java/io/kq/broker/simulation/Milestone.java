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
    RECOVERED_FROM_THE_TIER
}
