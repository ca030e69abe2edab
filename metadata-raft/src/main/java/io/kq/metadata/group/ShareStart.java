package io.kq.metadata.group;

/**
 * Where a share group begins in one partition. The partition's leader tracks the records from there
 * on, and stores that state under the state epoch.
 *
 * @param stateEpoch grows with each reset, and when the offsets or the group are deleted and come
 *     back. State of a lower epoch is void.
 * @param offset applies while the leader has no state of this epoch; may be {@link #BY_CONFIG}, or
 *     outside the log
 * @param leaderEpoch the offset applies only as far as the log has records of this epoch or earlier
 *     ones: after a restore, new records can have the offsets of lost ones. May be {@link
 *     #ANY_EPOCH}
 */
public record ShareStart(long stateEpoch, long offset, int leaderEpoch) {
    /** The leader applies {@code share.auto.offset.reset} at the first fetch. */
    public static final long BY_CONFIG = -1;

    public static final int ANY_EPOCH = -1;

    public ShareStart(long stateEpoch, long offset) {
        this(stateEpoch, offset, ANY_EPOCH);
    }
}
