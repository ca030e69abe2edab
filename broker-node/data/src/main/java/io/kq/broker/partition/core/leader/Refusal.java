package io.kq.broker.partition.core.leader;

/** Why a leader rejects or ends a subscription (rule 4). */
public enum Refusal {
    /** The follower's leader epoch is older than the leader's. */
    OLDER_EPOCH,
    /** The follower's leader epoch is newer than the leader's, whose metadata is behind. */
    NEWER_EPOCH,
    /** As far as the leader knows, the sender is not a replica of the partition. */
    NO_REPLICA,
    /** The sender is not the registered incarnation, as far as the leader knows. */
    OTHER_INCARNATION,
    /** The same incarnation already has a newer subscription. */
    OLDER_GENERATION
}
