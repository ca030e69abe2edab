package io.kq.broker.partition;

/**
 * A follower's request to replicate the leader's log from its own log end.
 *
 * @param replica the follower's node id
 * @param brokerEpoch the follower's broker epoch
 * @param generation increases with each subscription of one incarnation of the follower
 * @param leaderEpoch the follower's current leader epoch
 * @param endOffset the follower's log end offset
 * @param lastEpoch the leader epoch of its last batch, or -1 if it has none
 */
public record ReplicaSubscription(
        int replica,
        long brokerEpoch,
        long generation,
        int leaderEpoch,
        long endOffset,
        int lastEpoch) {

    /**
     * Rejects an impossible log end.
     *
     * @throws IllegalArgumentException an end below 0, or an epoch below -1
     */
    public ReplicaSubscription {
        if (endOffset < 0 || lastEpoch < -1) {
            throw new IllegalArgumentException(
                    "invalid log end: offset " + endOffset + " in epoch " + lastEpoch);
        }
    }
}
