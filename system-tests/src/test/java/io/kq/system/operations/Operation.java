package io.kq.system.operations;

/** What a schedule does to the cluster. Each begins and ends with a healthy cluster. */
enum Operation {
    /** kill -9 of a node, and its restart. */
    KILL,
    /** SIGTERM of a node, and its restart. */
    RESTART,
    /** A voter returns with an empty disk and is replaced; then another node is killed. */
    REPLACE_DISK,
    /** A node's volume is restored from an older copy while the others run. */
    RESTORE_VOLUME,
    /** The same after all nodes were killed; all start together. */
    RESTORE_AFTER_CRASH,
    /** The same after all nodes were stopped in turn, the restored one last. */
    RESTORE_AFTER_SHUTDOWN,
    /** A killed node loses what it had not synced, under the same boot id. */
    LOSE_TAIL,
    /** The same when only one other node has those records, and that one returns last. */
    LOSE_TAIL_IN_OUTAGE,
    /** Records are deleted, and their leader is killed at once. */
    DELETE_RECORDS,
    /** The same while the only follower is down; it leads next. */
    DELETE_RECORDS_WITHOUT_FOLLOWER,
    /** Certificates are renewed, the old ones expire, and the controller is killed. */
    RENEW_CERTIFICATES,
    /** All nodes stop, and start with other node and Raft ports. */
    MOVE_PORTS
}
