package io.kq.protocol.balance;

/** Why the balancer moves a partition, in order of priority. */
public enum MoveReason {
    /** A replica is on a broker that has been down past the timeout. */
    BROKER_LOST,
    /** The replicas could be spread over more racks. */
    RACK,
    /** A replica is on a broker whose disks are nearly full. */
    DISK_FULL,
    REPLICA_COUNT,
    DISK_USE,
    /** Only the preferred leader changes, so nothing is copied. */
    LEADER_COUNT,
    /** A newer node reported a reason that this client does not know. */
    UNKNOWN
}
