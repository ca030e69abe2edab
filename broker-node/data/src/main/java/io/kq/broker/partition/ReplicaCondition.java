package io.kq.broker.partition;

/** Whether a replica that is assigned to this node can do its work. */
public enum ReplicaCondition {
    /** Its log is being opened or recovered. */
    OPENING,
    /** Its log is open. */
    OPEN,
    /** Its log could not be opened, or is damaged. */
    FAILED,
    /** It hit a bug, and is out of service until the node restarts. Its files are kept. */
    STOPPED,
    /** It stopped replicating because following its leader would truncate committed records. */
    HALTED
}
