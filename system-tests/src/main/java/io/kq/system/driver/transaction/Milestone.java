package io.kq.system.driver.transaction;

/** Something that a working cluster lets the workload do again and again. */
public enum Milestone {
    /** A writer committed. */
    COMMIT,
    /** A writer aborted a transaction that had stored records. */
    ABORT,
    /** A copier committed its output and its offsets. */
    COPY,
    /** The tailing read_committed consumer got records. */
    READ,
    /** A producer tried to commit after another had taken its transactional id. */
    ZOMBIE_PRODUCER,
    /** A copier tried to commit after its consumer had left the group. */
    ZOMBIE_CONSUMER,
    /** A producer tried to commit after its transaction's timeout. */
    TIMEOUT
}
