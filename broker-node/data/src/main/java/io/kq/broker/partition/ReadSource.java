package io.kq.broker.partition;

/** The role of the replica that answers a read. Each returns only committed records. */
public enum ReadSource {
    LEADER,
    /** An in-sync follower that is subscribed to its leader (rule 43). */
    FOLLOWER,
    /** A replica that cannot find out how much more is committed than it knows (rule 44). */
    STALE
}
