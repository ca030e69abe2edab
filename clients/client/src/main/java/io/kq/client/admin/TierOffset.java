package io.kq.client.admin;

/** An offset at the edge of a partition's local or remote tier. */
public enum TierOffset {
    /** The first one on the leader's disk. Lower ones are read from remote storage. */
    EARLIEST_LOCAL,
    /** The last one in remote storage; -1 if there is none. */
    LATEST_TIERED,
    /** The first one that is not uploaded; -1 if the partition has had no upload. */
    EARLIEST_PENDING_UPLOAD
}
