package io.kq.broker.partition;

/** The role of the replica that answers a read. Each returns only committed records. */
public enum ReadSource {
    LEADER,
    /** An in-sync follower that is replicating from its leader (KIP-392). */
    FOLLOWER,
    /** A replica without controller contact. More records may be committed than it knows of. */
    STALE
}
