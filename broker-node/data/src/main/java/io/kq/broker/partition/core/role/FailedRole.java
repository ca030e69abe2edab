package io.kq.broker.partition.core.role;

import io.kq.metadata.image.PartitionImage;

/** What a replica does if its log is damaged or its data directory is offline. */
public enum FailedRole {
    /** It is the leader, and proposes an ISR of the other members. */
    HAND_OVER,
    /** It is in the ISR or ELR, and reports its failed disk to the leader. */
    REPORT_FAILURE,
    /** Nobody leads, so it may be the last copy: it stays untouched. */
    KEEP,
    /** Nobody needs its log. It is deleted and fetched again. */
    FETCH_AGAIN;

    /** The role of the failed replica on {@code nodeId}. */
    public static FailedRole of(int nodeId, PartitionImage partition) {
        if (!partition.hasLeader()) {
            return KEEP;
        }
        if (partition.leader() == nodeId) {
            return HAND_OVER;
        }
        boolean mayLead = partition.isr().contains(nodeId) || partition.elr().contains(nodeId);
        return mayLead ? REPORT_FAILURE : FETCH_AGAIN;
    }
}
